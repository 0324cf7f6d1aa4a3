package io.operatorlib.internal.json;

import com.google.common.reflect.TypeToken;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the values that Jackson would read into a class, and that the codec skips, because it reads only fields. An example is
 * a configuration that a {@code @JsonAnySetter} collects. A value that the class has no place for is merely unknown, and not
 * among them.
 */
public final class UnreadValues {
    /** With one of these annotations, Jackson reads members under other names than those of the class's fields. */
    private static final Set<String> OPEN =
            Set.of("JsonAnySetter", "JsonUnwrapped", "JsonTypeInfo", "JsonNaming", "JsonCreator");

    private static final ClassValue<Members> MEMBERS = new ClassValue<>() {
        @Override
        protected Members computeValue(Class<?> type) {
            return Members.of(type);
        }
    };

    private static final ClassValue<Boolean> MAY_SKIP = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                return !ForeignClasses.isMadeForJackson(type)
                        && JacksonClasses.findReachable(type).stream()
                                .map(MEMBERS::get)
                                .anyMatch(members ->
                                        members.open() || !members.skipped().isEmpty());
            } catch (LinkageError | TypeNotPresentException | IllegalArgumentException _) {
                return false; // the class of an ignored field may need a missing jar, or have no JSON form
            }
        }
    };

    /**
     * The JSON members of a class.
     *
     * @param read those that the codec reads, with their types
     * @param skipped further ones that Jackson reads, through a setter
     * @param open whether Jackson may read any other member, too
     */
    private record Members(Map<String, Type> read, Set<String> skipped, boolean open) {
        static Members of(Class<?> type) {
            var read = new HashMap<String, Type>();
            if (!JacksonClasses.isReadByFields(type)) {
                return new Members(read, Set.of(), JacksonClasses.isTree(type));
            }
            for (BeanProperty property : type.isRecord() ? BeanProperty.all(type) : BeanProperty.of(type)) {
                Stream.concat(Stream.of(property.name()), new BeanNaming().alternateNames(property.field()).stream())
                        .forEach(name -> read.put(name, property.field().getGenericType()));
            }
            if (type.isRecord()) {
                RecordShape.of(type, JavaNames.DEFAULT)
                        .components()
                        .forEach(
                                component -> Stream.concat(Stream.of(component.name()), component.otherNames().stream())
                                        .forEach(name -> read.put(name, component.type())));
            }
            Set<String> skipped = findSetters(type);
            skipped.removeAll(read.keySet());
            return new Members(
                    read, skipped, JacksonClasses.findAnnotations(type).stream().anyMatch(Members::opens));
        }

        private static boolean opens(Annotation annotation) {
            String name = annotation.annotationType().getSimpleName();
            return OPEN.contains(name) || (name.equals("JsonDeserialize") && JacksonCheck.setsMore(annotation));
        }

        private static Set<String> findSetters(Class<?> type) {
            var names = new HashSet<String>();
            for (var method : type.getMethods()) {
                var jackson = JacksonAnnotations.on(method);
                String name = method.getName();
                var explicit = jackson.text("JsonProperty").or(() -> jackson.text("JsonSetter"));
                if (method.getParameterCount() == 1
                        && !jackson.flag("JsonIgnore")
                        && (explicit.isPresent() || name.matches("set[A-Z].*"))) {
                    boolean backed = BeanProperty.all(type).stream()
                            .anyMatch(field -> field.accessors().contains(method));
                    if (explicit.isPresent() || !backed) {
                        names.add(explicit.orElseGet(() -> Character.toLowerCase(name.charAt(3)) + name.substring(4)));
                    }
                }
            }
            return names;
        }
    }

    private UnreadValues() {}

    /** The paths of such values in the spec of a resource. */
    public static List<String> findInSpec(Type spec, JsonObject resource) {
        var found = new ArrayList<String>();
        if (ForeignClasses.findDeclared(spec).isEmpty()) {
            collect(TypeToken.of(spec), Json.object(resource, "spec"), "spec", found);
        }
        return found;
    }

    private static void collect(TypeToken<?> type, JsonElement json, String path, List<String> found) {
        Class<?> raw = type.getRawType();
        if (json instanceof JsonArray list) {
            TypeToken<?> item = raw.isArray()
                    ? TypeToken.of(raw.getComponentType())
                    : type.resolveType(Collection.class.getTypeParameters()[0]);
            for (int i = 0; i < list.size(); i++) {
                collect(item, list.get(i), path + "[" + i + "]", found);
            }
        } else if (json instanceof JsonObject map && Map.class.isAssignableFrom(raw)) {
            TypeToken<?> entry = type.resolveType(Map.class.getTypeParameters()[1]);
            map.asMap().forEach((key, value) -> collect(entry, value, path + "." + key, found));
        } else if (raw == Optional.class) {
            collect(type.resolveType(raw.getTypeParameters()[0]), json, path, found);
        } else if (json instanceof JsonObject object && (raw.getTypeParameters().length > 0 || MAY_SKIP.get(raw))) {
            Members members = MEMBERS.get(raw);
            object.asMap().forEach((name, value) -> {
                Type field = members.read().get(name);
                if (field != null) {
                    collect(type.resolveType(field), value, path + "." + name, found);
                } else if (!value.isJsonNull()
                        && (members.open() || members.skipped().contains(name))) {
                    found.add(path + "." + name);
                }
            });
        }
    }
}
