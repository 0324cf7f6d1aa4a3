package io.operatorlib.testing.apiserver.internal.kinds;

import com.google.common.base.Suppliers;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.Webhooks;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.schema.Decoded;
import io.operatorlib.testing.apiserver.internal.schema.KindRules;
import io.operatorlib.testing.apiserver.internal.schema.RuleBook;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The registry of served kinds: built-in kinds and those of established CustomResourceDefinitions. */
public final class Kinds {
    static final String CRD_GROUP = "apiextensions.k8s.io";
    public static final String CRDS = "customresourcedefinitions." + CRD_GROUP;

    private final RuleBook rules;
    private final Supplier<Webhooks> webhooks;
    private final List<ServedKind> builtIn;
    /** By {@code group/version/plural}; replaced as a whole, so readers need no lock. */
    private volatile Map<String, ServedKind> served;
    /** The served versions of each definition, by its name. */
    private final Map<String, List<ServedKind>> custom = new TreeMap<>();

    public Kinds(RuleBook rules, Supplier<Webhooks> webhooks) {
        this.rules = rules;
        this.webhooks = webhooks;
        this.builtIn = BuiltInKinds.of(rules);
        this.served = index(List.of());
    }

    private Map<String, ServedKind> index(List<ServedKind> customKinds) {
        var index = new TreeMap<String, ServedKind>();
        builtIn.forEach(kind -> index.put(path(kind.group(), kind.version(), kind.plural()), kind));
        customKinds.forEach(kind -> index.put(path(kind.group(), kind.version(), kind.plural()), kind));
        return index;
    }

    private static String path(String group, String version, String plural) {
        return group + "/" + version + "/" + plural;
    }

    public Optional<ServedKind> find(String group, String version, String plural) {
        return Optional.ofNullable(served.get(path(group, version, plural)));
    }

    /** Whether any kind of the group's version is served. */
    public boolean serves(String group, String version) {
        return all().stream()
                .anyMatch(kind -> kind.group().equals(group) && kind.version().equals(version));
    }

    /** All kinds, ordered by group, version and plural. */
    public List<ServedKind> all() {
        return List.copyOf(served.values());
    }

    /** The versions of a definition that are served now. */
    public synchronized List<ServedKind> of(String definition) {
        return custom.getOrDefault(definition, List.of());
    }

    /**
     * Registers a stored definition, or removes it if the argument is null.
     *
     * @param name the definition's name
     */
    public synchronized void follow(String name, @Nullable JsonObject definition) {
        if (definition == null) {
            custom.remove(name);
        } else {
            custom.put(name, versions(definition));
        }
        var all = new ArrayList<ServedKind>();
        custom.values().forEach(all::addAll);
        served = index(all);
    }

    private List<ServedKind> versions(JsonObject definition) {
        JsonObject spec = Json.object(definition, "spec");
        JsonObject names = Json.object(spec, "names");
        String kind = Json.text(names, "kind");
        String listKind = Json.text(names, "listKind");
        String singular = Json.text(names, "singular");
        var known = new TreeSet<String>();
        for (JsonElement version : JsonValues.array(spec, "versions")) {
            known.add(Json.text(spec, "group") + "/" + Json.text(version.getAsJsonObject(), "name"));
        }
        Supplier<KindRules> storage = Suppliers.memoize(() -> rules.custom(definition, storageVersion(spec)));
        var conversion = new ObjectVersions(
                known, Json.object(spec, "conversion"), webhooks, object -> prune(storage.get(), object));
        var versions = new ArrayList<ServedKind>();
        for (JsonElement element : JsonValues.array(spec, "versions")) {
            JsonObject version = element.getAsJsonObject();
            if (!isTrue(version, "served")) {
                continue;
            }
            String name = Json.text(version, "name");
            versions.add(new ServedKind(
                    Json.text(spec, "group"),
                    name,
                    kind,
                    listKind.isEmpty() ? kind + "List" : listKind,
                    Json.text(names, "plural"),
                    singular.isEmpty() ? kind.toLowerCase(Locale.ROOT) : singular,
                    JsonValues.strings(names, "shortNames"),
                    JsonValues.strings(names, "categories"),
                    Json.text(spec, "scope").equals("Namespaced"),
                    storageVersion(spec),
                    List.copyOf(Json.object(version, "subresources").keySet()),
                    Optional.of(definition),
                    conversion,
                    rules.custom(definition, name)));
        }
        return List.copyOf(versions);
    }

    private static JsonObject prune(KindRules rules, JsonObject object) {
        return switch (rules.decode(object)) {
            case Decoded.Read(var pruned, var _) -> JsonValues.with(pruned, "metadata", object.get("metadata"));
            case Decoded.Refused _ -> object;
        };
    }

    private static String storageVersion(JsonObject spec) {
        for (JsonElement version : JsonValues.array(spec, "versions")) {
            if (isTrue(version.getAsJsonObject(), "storage")) {
                return Json.text(version.getAsJsonObject(), "name");
            }
        }
        return "";
    }

    private static boolean isTrue(JsonObject object, String name) {
        return object.get(name) != null && object.get(name).getAsBoolean();
    }
}
