package io.operatorlib.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Probe;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1Volume;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the tables with Gson's own reflection, by which the codec writes patches and reads all models. */
class ModelFieldsTest {
    private static final Codec CODEC = Codec.SHARED;

    static LongStream seeds() {
        return LongStream.range(0, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aModelIsWrittenAsGsonWritesIt(long seed) throws ReflectiveOperationException {
        Object set = generate(V1StatefulSet.class, new Random(seed));

        assertThat(ModelFields.of(V1PodSpec.class)).isPresent();
        assertThat(CODEC.encode(set))
                .hasToString(CODEC.encodePatch(Map.of("set", set)).get("set").toString());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCopyEqualsTheModelThatWasWrittenAndRead(long seed) throws ReflectiveOperationException {
        var template = (V1PodTemplateSpec) generate(V1PodTemplateSpec.class, new Random(seed));
        var read = CODEC.decode(V1PodTemplateSpec.class, CODEC.encode(template));

        var copy = CODEC.copyModel(V1PodTemplateSpec.class, template);

        assertThat(copy).isEqualTo(read);
        assertThat(CODEC.encode(copy))
                .as("with the order of its maps")
                .hasToString(CODEC.encode(read).toString());
    }

    @Test
    void aCopyCanBeChangedWithoutItsOriginal() {
        var original = new V1PodSpec()
                .nodeSelector(Map.of("disk", "ssd"))
                .volumes(List.of())
                .containers(List.of(new V1Container().name("web").args(List.of("serve"))));
        var before = CODEC.encode(original);

        var copy = CODEC.copyModel(V1PodSpec.class, original);
        copy.putNodeSelectorItem("zone", "a").addVolumesItem(new V1Volume()).addContainersItem(new V1Container());
        copy.getContainers().get(0).name("other").addArgsItem("--verbose");

        assertThat(CODEC.encode(original)).isEqualTo(before);
        assertThat(copy.getContainers().get(0).getArgs()).containsExactly("serve", "--verbose");
    }

    static final class NewerProbe extends V1Probe {
        final Integer jitterSeconds = 3;
    }

    @Test
    void aSubclassIsWrittenWithItsOwnFields() {
        assertThat(CODEC.encode(new V1Container().readinessProbe(new NewerProbe())))
                .hasToString("{\"readinessProbe\":{\"jitterSeconds\":3}}");
    }

    private static Object generate(Type type, Random random) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType container) {
            return generateContainer(container, random);
        }
        Map<Type, Object> scalars = Map.of(
                String.class, random.nextBoolean() ? "" : "text <" + random.nextInt(100),
                Integer.class, random.nextInt(3),
                Long.class, random.nextLong(),
                Boolean.class, random.nextBoolean(),
                Quantity.class, Quantity.fromString(random.nextBoolean() ? "1.5Gi" : "1000m"),
                IntOrString.class, random.nextBoolean() ? new IntOrString(80) : new IntOrString("80"),
                OffsetDateTime.class, OffsetDateTime.parse("2026-01-02T03:04:05.123456789+01:00"),
                Object.class, Map.of("f:spec", Map.of()));
        if (scalars.containsKey(type)) {
            return scalars.get(type);
        }
        Object model = ((Class<?>) type).getConstructor().newInstance();
        for (Field field : model.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && random.nextInt(8) > 0) {
                field.setAccessible(true);
                field.set(model, random.nextInt(8) == 0 ? null : generate(field.getGenericType(), random));
            }
        }
        return model;
    }

    private static Object generateContainer(ParameterizedType type, Random random) throws ReflectiveOperationException {
        Type[] arguments = type.getActualTypeArguments();
        var entries = new LinkedHashMap<String, Object>();
        for (int left = random.nextInt(3); left > 0; left--) {
            entries.put(
                    "key-" + left,
                    random.nextInt(10) == 0 && type.getRawType() == List.class
                            ? null
                            : generate(arguments[arguments.length - 1], random));
        }
        if (type.getRawType() == List.class) {
            return new ArrayList<>(entries.values());
        }
        return random.nextBoolean() ? entries : Map.copyOf(entries);
    }
}
