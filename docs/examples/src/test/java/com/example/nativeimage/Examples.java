package com.example.nativeimage;

import com.example.ShareOperator;
import com.example.cache.CacheOperator;
import com.example.foreign.Beans;
import com.example.setting.SettingOperator;
import com.example.sidecar.SidecarOperator;
import io.operatorlib.Kind;
import io.operatorlib.docs.GreetingOperator;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import java.util.Arrays;

/** Several operators in one program, because a native build takes minutes. The first argument chooses. */
public final class Examples {
    static final Kind<Beans.Letter, Void> LETTER =
            Kind.of("example.com", "v1", "Letter", Beans.Letter.class, Void.class);

    private Examples() {}

    public static void main(String[] all) {
        String[] args = Arrays.copyOfRange(all, 1, all.length);
        switch (all[0]) {
            case "cache" -> CacheOperator.main(args);
            case "greeting" -> GreetingOperator.main(args);
            case "note" -> NoteOperator.operator().run(args);
            case "setting" -> SettingOperator.main(args);
            case "share" -> ShareOperator.main(args);
            case "shop" -> ShopOperator.operator().run(args);
            case "sidecar" -> SidecarOperator.main(args);
            case "unlisted-spec" -> NoteOperator.withUnlistedSpec().run(args);
            case "built-in-kinds" -> printBuiltInKinds();
            case "letter" -> printLetter();
            default -> throw new IllegalArgumentException("there is no example " + all[0]);
        }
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
