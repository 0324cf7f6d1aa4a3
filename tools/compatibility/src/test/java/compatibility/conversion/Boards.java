package compatibility.conversion;

import com.google.gson.Gson;
import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.ListMapKeys;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A user's conversion of an object to a version, which runs with a release's jars and with today's. The panels of each of the three
 * versions have a field that the others lack, and v1 does not show the list entries whose names end in 0.
 */
public final class Boards implements BinaryOperator<String> {
    record Panel1(String name, String text, @Nullable String onlyV1) {}

    record Panel2(String name, String text, @Nullable String onlyV2) {}

    record Panel3(String name, String text, @Nullable String onlyV3) {}

    record Panels<P>(
            @Nullable P main,
            List<P> plain,
            @ListMapKeys("name") List<P> keyed,
            Map<String, P> byName) {}

    record Board1(@Nullable String title, Panels<Panel1> panels) {}

    record Board2(@Nullable String title, Panels<Panel2> panels) {}

    record Board3(@Nullable String title, Panels<Panel3> panels) {}

    private static final Gson GSON = new Gson();

    private final Conversion<?, ?> conversion = Conversion.hub(kind("v3", Board3.class))
            .spoke(kind("v1", Board1.class), Boards::toHub, Boards::toV1, Boards::toHub, Boards::toV1)
            .spoke(kind("v2", Board2.class), Boards::toHub, Boards::toV2, Boards::toHub, Boards::toV2);

    @Override
    public String apply(String object, String version) {
        return conversion.convert(object, version);
    }

    private static <B> Kind<B, B> kind(String version, Class<B> type) {
        return Kind.of("example.com", version, "Board", type, type);
    }

    private static Board3 toHub(Object board) {
        return GSON.fromJson(GSON.toJsonTree(board), Board3.class);
    }

    /** Fills in an absent title, so that a preserved body cannot simply leave it out. */
    private static Board2 toV2(Board3 board) {
        Board2 copy = GSON.fromJson(GSON.toJsonTree(board), Board2.class);
        return copy.title() == null ? new Board2("untitled", copy.panels()) : copy;
    }

    private static Board1 toV1(Board3 board) {
        Board1 copy = GSON.fromJson(GSON.toJsonTree(board), Board1.class);
        copy.panels().keyed().removeIf(panel -> panel.name().matches("n.*0"));
        copy.panels().plain().removeIf(panel -> panel.name().matches("n.*0"));
        return copy;
    }
}
