package io.operatorlib.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1Probe;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each generated value comes back equal, or is refused with its path. The generator knows which of both must happen. */
class CodecPropertyTest {
    private static final Codec CODEC = Codec.SHARED;
    private static final int SEEDS = 1000;

    record Numbers(byte tiny, short small, int usual, long wide) {}

    record Node(
            Numbers numbers,
            @Nullable V1Probe probe,
            V1Container container,
            V1LabelSelector selector,
            Map<String, V1Probe> probes,
            List<? extends V1Probe> spares,
            @Nullable Object free,
            JsonObject tree,
            Map<String, Node> children) {}

    static final class NewerProbe extends V1Probe {
        final Integer jitterSeconds = 3;
    }

    @Test
    void aValueComesBackEqualOrIsRefusedWithItsPath() {
        int refused = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            var generator = new Generator(new Random(seed), false);
            Node node = generator.createNode("", 2);
            if (generator.planted == null) {
                JsonElement json = CODEC.encode(node);
                assertThat(CODEC.decode(Node.class, json)).as("seed %d", seed).isEqualTo(node);
                assertThat(CODEC.decode(Node.class, json.toString()))
                        .as("seed %d", seed)
                        .isEqualTo(node);
            } else {
                assertRefused(seed, () -> CODEC.encode(node), generator.planted);
                refused++;
            }
        }
        assertThat(refused).isBetween(SEEDS / 5, SEEDS * 4 / 5);
    }

    @Test
    void aValueThatIsPassedOnComesBackWithItsNulls() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Node node = new Generator(new Random(seed), true).createNode("", 2);

            assertThat(CODEC.decode(Node.class, CODEC.encodeWithNulls(node, Node.class)))
                    .as("seed %d", seed)
                    .isEqualTo(node);
        }
    }

    @Test
    void aNumberNearTheBoundOfItsTypeIsReadExactlyOrRefusedWithItsPath() {
        List<String> names = List.of("tiny", "small", "usual", "wide");
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            int place = random.nextInt(names.size());
            String name = names.get(place);
            BigDecimal bound = BigDecimal.valueOf(2).pow((8 << place) - 1);
            BigDecimal number = bound.multiply(BigDecimal.valueOf(random.nextInt(4) - 1))
                    .add(BigDecimal.valueOf(random.nextInt(9) - 4).multiply(new BigDecimal("0.5")));
            JsonObject json = CODEC.encodeObject(new Numbers((byte) 0, (short) 0, 0, 0));
            List<String> notations = List.of(
                    number.toPlainString(),
                    number.stripTrailingZeros().toPlainString(),
                    number.movePointLeft(3).toPlainString() + "e3");
            json.add(name, JsonParser.parseString(notations.get(random.nextInt(notations.size()))));
            Supplier<Numbers> reading = random.nextBoolean()
                    ? () -> CODEC.decode(Numbers.class, json)
                    : () -> CODEC.decode(Numbers.class, json.toString());

            if (number.stripTrailingZeros().scale() <= 0
                    && number.compareTo(bound) < 0
                    && number.compareTo(bound.negate()) >= 0) {
                assertThat(CODEC.encodeObject(reading.get()).get(name).getAsBigDecimal())
                        .as("seed %d", seed)
                        .isEqualByComparingTo(number);
            } else {
                assertRefused(seed, reading::get, name);
            }
        }
    }

    private static void assertRefused(int seed, ThrowingCallable call, String path) {
        assertThatThrownBy(call, "seed %d", seed)
                .isInstanceOfSatisfying(
                        CodecException.class,
                        e -> assertThat(e.path()).as("seed %d", seed).isEqualTo(path));
    }

    /** Plants at most one value that cannot be written; or, for a value that is passed on, only nulls, and many of them. */
    private static final class Generator {
        private final Random random;
        private final boolean passedOn;
        private @Nullable String planted;

        Generator(Random random, boolean passedOn) {
            this.random = random;
            this.passedOn = passedOn;
        }

        private boolean plant(String path) {
            if (passedOn || planted != null || random.nextInt(40) > 0) {
                return false;
            }
            planted = path;
            return true;
        }

        private boolean plantNull(String path) {
            return passedOn ? random.nextInt(4) == 0 : plant(path);
        }

        private long nearBound(long largest) {
            return List.of(largest, largest - 1, -largest, -largest - 1, 0L).get(random.nextInt(5));
        }

        Node createNode(String at, int depth) {
            var numbers = new Numbers(
                    (byte) nearBound(Byte.MAX_VALUE),
                    (short) nearBound(Short.MAX_VALUE),
                    (int) nearBound(Integer.MAX_VALUE),
                    nearBound(Long.MAX_VALUE));
            var container = new V1Container()
                    .livenessProbe(plant(at + "container.livenessProbe") ? new V1Probe() {} : null)
                    .addEnvItem(new V1EnvVar().name("a"))
                    .addEnvItem(plant(at + "container.env[1]") ? new V1EnvVar() {} : new V1EnvVar());
            var selector = new V1LabelSelector()
                    .putMatchLabelsItem("team", plantNull(at + "selector.matchLabels.team") ? null : "shop");
            var tree = new JsonObject();
            tree.addProperty("a", random.nextInt(4) == 0 ? null : "text");
            var children = new HashMap<String, Node>();
            for (int left = depth == 0 ? 0 : random.nextInt(3); left > 0; left--) {
                children.put("c" + left, createNode(at + "children.c" + left + ".", depth - 1));
            }
            return new Node(
                    numbers,
                    random.nextBoolean() ? createProbe(at + "probe") : null,
                    container,
                    selector,
                    Map.of("a", createProbe(at + "probes.a"), "b", createProbe(at + "probes.b")),
                    List.of(createProbe(at + "spares[0]")),
                    random.nextBoolean() ? createFree(at + "free", 3) : null,
                    tree,
                    random.nextBoolean() ? children : Map.copyOf(children));
        }

        private V1Probe createProbe(String path) {
            return (plant(path) ? new NewerProbe() : new V1Probe())
                    .terminationGracePeriodSeconds(nearBound(Long.MAX_VALUE));
        }

        private Object createFree(String path, int depth) {
            if (plant(path)) {
                return new Object() {};
            }
            return switch (random.nextInt(depth == 0 ? 3 : 6)) {
                case 0 -> nearBound(Long.MAX_VALUE);
                case 1 -> random.nextBoolean() ? Double.MAX_VALUE : 0.1;
                case 2 -> "yes";
                case 3 -> {
                    var list = new ArrayList<@Nullable Object>();
                    list.add(null);
                    list.add(createFree(path + "[1]", depth - 1));
                    yield list;
                }
                default -> {
                    var map = new LinkedHashMap<String, @Nullable Object>();
                    for (String key : List.of("x", "y")) {
                        map.put(key, random.nextInt(4) == 0 ? null : createFree(path + "." + key, depth - 1));
                    }
                    yield map.containsValue(null) || random.nextBoolean() ? map : Map.copyOf(map);
                }
            };
        }
    }
}
