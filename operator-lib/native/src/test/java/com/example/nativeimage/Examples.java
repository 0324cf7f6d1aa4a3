package com.example.nativeimage;

import com.example.foreign.Beans;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import java.util.Arrays;

/** Several operators in one program, because a native build takes minutes. The first argument chooses. */
public final class Examples {
    static final Kind<Beans.Letter, Void> LETTER =
            Kind.of("example.com", "v1", "Letter", Beans.Letter.class, Void.class);

    private Examples() {}

    public static void main(String[] all) throws ReflectiveOperationException {
        String[] args = Arrays.copyOfRange(all, 1, all.length);
        switch (all[0]) {
            case "cache" -> runOfManual("com.example.cache.CacheOperator", args);
            case "greeting" -> runOfManual("io.operatorlib.docs.GreetingOperator", args);
            case "note" -> NoteOperator.operator().run(args);
            case "setting" -> runOfManual("com.example.setting.SettingOperator", args);
            case "share" -> runOfManual("com.example.ShareOperator", args);
            case "shop" -> ShopOperator.operator().run(args);
            case "sidecar" -> runOfManual("com.example.sidecar.SidecarOperator", args);
            case "unlisted-spec" -> NoteOperator.withUnlistedSpec().run(args);
            case "built-in-kinds" -> printBuiltInKinds();
            case "letter" -> printLetter();
            default -> throw new IllegalArgumentException("there is no example " + all[0]);
        }
    }

    /** Only {@code tools/native-tests} puts the manual's examples on the class path. The folder {@code launcher} has their metadata. */
    private static void runOfManual(String operator, String[] args) throws ReflectiveOperationException {
        var main = Class.forName(operator).getDeclaredMethod("main", String[].class);
        main.setAccessible(true);
        main.invoke(null, (Object) args);
    }

    private static void printLetter() {
        var letter = Json.parse("{\"spec\":{\"signature\":{\"author\":\"Ada\"}}}");
        System.out.println(Codec.SHARED.resource(LETTER, letter).spec().signature.author);
    }

    private static void printBuiltInKinds() {
        BuiltInKinds.all().stream()
                .flatMap(kind -> BuiltInKinds.findModel(kind).stream())
                .map(BuiltInKinds::kind)
                .map(kind -> kind.spec() + " " + kind.status())
                .sorted()
                .forEach(System.out::println);
    }
}
