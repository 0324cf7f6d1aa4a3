package io.operatorlib.internal.schema;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.annotations.SerializedName;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.BeanProperty;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.ForeignClasses;
import io.operatorlib.internal.json.JavaNames;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.RecordShape;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compares the schema that a cluster has for a kind with the kind's Java types. */
public final class InstalledSchema {
    /** Finding them takes as long as generating a schema, and a simulation starts its operator thousands of times. */
    private static final Map<Kind<?, ?>, Renamings> RENAMED = Collections.synchronizedMap(new WeakHashMap<>());

    private final Kind<?, ?> kind;
    private final DroppedFields dropped;
    private final Map<String, JsonObject> byPath = new HashMap<>();

    /** A component or a constant that Jackson's annotations change, and how a schema without that change is recognized. */
    private record Renamed(String path, AnnotatedElement element, Predicate<InstalledSchema> hasJavaName) {}

    /** A field of the bean at a path that Jackson's annotations rename or exclude. */
    private record RenamedField(String parent, BeanProperty property) {
        String javaPath() {
            return parent + "." + property.field().getName();
        }
    }

    /** What Jackson's annotations change in the types of a kind. */
    private record Renamings(List<Renamed> ofRecordsAndEnums, List<RenamedField> ofBeans) {}

    /** Indexes the schema of a whole object. */
    public InstalledSchema(Kind<?, ?> kind, JsonObject schema) {
        this(kind, schema, DroppedFields.in());
    }

    private InstalledSchema(Kind<?, ?> kind, JsonObject schema, DroppedFields dropped) {
        this.kind = kind;
        this.dropped = dropped;
        List.of("spec", "status").forEach(part -> index(part, Json.at(schema, "properties", part)));
    }

    /** The schema of the kind's version in a CRD; one without fields if the CRD lacks that version. */
    public static InstalledSchema inCrd(Kind<?, ?> kind, JsonObject crd) {
        return new InstalledSchema(kind, new CrdManifest(crd).schema(kind.version()), DroppedFields.in(crd));
    }

    private void index(String path, @Nullable JsonElement element) {
        if (element instanceof JsonObject schema) {
            byPath.put(path, schema);
            Json.object(schema, "properties").asMap().forEach((name, inner) -> index(path + "." + name, inner));
            index(path + "[]", schema.get("items"));
            index(path + "{}", schema.get("additionalProperties"));
        }
    }

    /** Tells whether the names that are written for a kind depend on its installed schema. */
    public static boolean decidesNames(Kind<?, ?> kind) {
        return !renamingsOf(kind).ofRecordsAndEnums().isEmpty();
    }

    /** Tells whether {@link #findJavaNamesOfBeans} can find anything for a kind. */
    public static boolean renamesFieldsOfBeans(Kind<?, ?> kind) {
        return !renamingsOf(kind).ofBeans().isEmpty();
    }

    private static Renamings renamingsOf(Kind<?, ?> kind) {
        return RENAMED.computeIfAbsent(kind, _ -> {
            TypeSchemas plain = inspect(kind, JavaNames.ALL);
            return new Renamings(findRenamed(plain), findRenamedFields(plain));
        });
    }

    /** The components and constants that this schema has under their Java names instead of Jackson's, each with its path. */
    public Map<AnnotatedElement, String> findJavaNames() {
        var found = new LinkedHashMap<AnnotatedElement, String>();
        for (Renamed each : renamingsOf(kind).ofRecordsAndEnums()) {
            if (each.hasJavaName().test(this)) {
                found.putIfAbsent(each.element(), each.path());
            }
        }
        return found;
    }

    /**
     * The paths of the fields of beans that this schema has only under their Java names. A bean is always written as Jackson's annotations
     * say, so each write would remove their values.
     */
    public List<String> findJavaNamesOfBeans() {
        return renamingsOf(kind).ofBeans().stream()
                .filter(field -> byPath.containsKey(field.javaPath()) && !dropped.covers("." + field.javaPath()))
                .filter(this::hasNoPlaceFor)
                .map(RenamedField::javaPath)
                .toList();
    }

    private boolean hasNoPlaceFor(RenamedField field) {
        // in another generator's CRD, an ignored field is one that is meant to be left alone
        return field.property().ignored()
                ? KindSchema.isOwnGeneration(at("status.observedGeneration"))
                : prunes(field.parent())
                        && !byPath.containsKey(
                                field.parent() + "." + field.property().name());
    }

    /** The names that fit this schema. */
    private JavaNames names() {
        return JavaNames.DEFAULT.plus(findJavaNames().keySet());
    }

    /**
     * The fields of the status that the API server would drop. The conditions and the generation do not count: the library
     * writes them again at each reconcile, and works with CRDs of other generators that have no place for them.
     */
    public List<String> findMissingStatusFields() {
        return inspect(kind, names()).members().stream()
                .filter(member -> member.path().matches("status\\.(?!(conditions|observedGeneration)\\b).*"))
                .filter(member -> !byPath.containsKey(member.path()) && prunes(member.parent()))
                .map(TypeSchemas.Member::path)
                .filter(path -> !dropped.covers("." + path))
                .toList();
    }

    /** The fields of the status that another schema has, and that the API server would drop. */
    public List<String> findMissingStatusFields(InstalledSchema wanted) {
        return wanted.byPath.entrySet().stream()
                .filter(parent -> parent.getKey().startsWith("status") && prunes(parent.getKey()))
                .flatMap(parent -> Json.object(parent.getValue(), "properties").keySet().stream()
                        .map(name -> parent.getKey() + "." + name))
                .filter(path -> !byPath.containsKey(path) && !dropped.covers("." + path))
                .sorted()
                .toList();
    }

    private boolean prunes(String path) {
        JsonObject schema = byPath.get(path);
        return schema != null && !Json.flag(schema, TypeLimits.PRESERVING) && !schema.has("additionalProperties");
    }

    private static TypeSchemas inspect(Kind<?, ?> kind, JavaNames names) {
        var schemas = new TypeSchemas(names);
        for (var part : List.of(Map.entry("spec", kind.spec()), Map.entry("status", kind.status()))) {
            try {
                // the fields of a class do not tell what another serializer writes
                if (!ForeignClasses.includes(part.getValue())) {
                    schemas.of(part.getValue(), part.getKey());
                }
            } catch (IllegalArgumentException _) {
                // only a kind that has a Crd needs one; the members up to this point are known
            }
        }
        return schemas;
    }

    private static List<Renamed> findRenamed(TypeSchemas plain) {
        var renamed = new ArrayList<Renamed>();
        for (TypeSchemas.Member member : plain.members()) {
            SchemaProperty property = member.property();
            if ((property.ignored() || !property.otherNames().isEmpty())
                    && property.annotations() instanceof Method accessor) {
                RecordShape.of(accessor.getDeclaringClass(), JavaNames.DEFAULT).components().stream()
                        .filter(annotated -> annotated.accessor().equals(accessor))
                        .filter(annotated ->
                                !annotated.written() || !annotated.name().equals(property.name()))
                        .forEach(annotated -> renamed.add(
                                new Renamed(member.path(), accessor, schema -> schema.hasJavaName(member, annotated))));
            }
        }
        plain.enums().forEach((path, type) -> {
            var javaWords = Codec.words(type, JavaNames.ALL).iterator();
            var jacksonWords = Codec.words(type, JavaNames.DEFAULT).iterator();
            for (Object constant : type.getEnumConstants()) {
                var java = new JsonPrimitive(javaWords.next());
                var jackson = new JsonPrimitive(jacksonWords.next());
                if (!java.equals(jackson)) {
                    renamed.add(new Renamed(
                            path,
                            JavaNames.fieldOf((Enum<?>) constant),
                            schema -> schema.listsFirst(path, java, jackson)));
                }
            }
        });
        return List.copyOf(renamed);
    }

    private static List<RenamedField> findRenamedFields(TypeSchemas plain) {
        var renamed = new ArrayList<RenamedField>();
        plain.beans().forEach((path, type) -> {
            List<String> written =
                    BeanProperty.of(type).stream().map(BeanProperty::name).toList();
            BeanProperty.all(type).stream()
                    .filter(property -> !written.contains(property.field().getName())
                            && !property.field().isAnnotationPresent(SerializedName.class)
                            && !BeanProperty.isFabric8Model(property.field().getDeclaringClass()))
                    .forEach(property -> renamed.add(new RenamedField(path, property)));
        });
        return List.copyOf(renamed);
    }

    private boolean hasJavaName(TypeSchemas.Member member, RecordShape.Component annotated) {
        JsonObject java = byPath.get(member.path());
        if (java == null
                || OtherNames.isOtherName(
                        java, Json.object(at(member.parent()), "properties").keySet())) {
            return false;
        }
        if (!annotated.written()) {
            // in the spec of another program's kind, an ignored component is one that is meant to be only read
            return !Json.text(java, "description").equals(OtherNames.IGNORED)
                    && (member.path().startsWith("status")
                            || KindSchema.isOwnGeneration(at("status.observedGeneration")));
        }
        JsonObject jackson = byPath.get(member.parent() + "." + annotated.name());
        return jackson == null
                || Json.text(jackson, "description")
                        .equals(OtherNames.describe(member.property().name()));
    }

    /** A generated schema lists the words that are written before those that are only read. */
    private boolean listsFirst(String path, JsonElement word, JsonElement other) {
        List<JsonElement> words = Json.list(at(path), "enum");
        return words.contains(word) && !words.subList(0, words.indexOf(word)).contains(other);
    }

    private JsonObject at(String path) {
        return byPath.getOrDefault(path, new JsonObject());
    }
}
