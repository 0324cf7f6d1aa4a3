package io.operatorlib.crd;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.AcceptedNarrowing;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DefaultStatus;
import io.operatorlib.internal.schema.DroppedFields;
import io.operatorlib.internal.schema.InstalledSchema;
import io.operatorlib.internal.schema.KeepAnnotations;
import io.operatorlib.internal.schema.KindSchema;
import io.operatorlib.internal.schema.Release;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.internal.yaml.YamlWriter;
import java.io.IOException;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The CustomResourceDefinition of a kind. Pass it to {@code Operator.crd}, and the operator applies it at startup. An
 * immutable value: each setting returns a new CRD.
 *
 * <pre>{@code
 * static final Crd CRD = Crd.hub(Kind.of("example.com", "v1", "Site", SiteSpec.class, SiteStatus.class))
 *         .revision(1)
 *         .shortNames("st")
 *         .printerColumn("Host", ".spec.host");
 * }</pre>
 *
 * <p>The <em>hub</em> is the API version in which Kubernetes stores the resources. If your kind has only one version,
 * that version is the hub. Raise the {@linkplain #revision(int) revision} whenever you change the CRD, so that an older
 * release of your operator leaves the newer CRD alone.
 *
 * <p>The schema is generated from the kind's types, which are records, beans, Immutables values or client-java's model classes,
 * and from the annotations of this package. The status subresource is always on. The status has {@code conditions} and
 * {@code observedGeneration} even if its type does not name them. To keep a CRD that you already publish, use
 * {@link #fromManifest(URL, Kind)} instead.
 *
 * <p>A new resource has the status {@code observedGeneration: 0}, so that Flux and Helm 4 wait for the operator. Reconcilers do not see it. An
 * operator leaves this default out if it has no controller for the kind, or one that writes a plain status. So does a CRD whose status has a
 * rule of its own, or a field with a default.
 */
public final class Crd {
    private final CrdVersion hub;
    private final ImmutableCrdSettings settings;

    /** The manifest, once it has been derived from the types: that takes some milliseconds. */
    private volatile @Nullable JsonObject tree;

    private Crd(CrdVersion hub, ImmutableCrdSettings settings) {
        this.hub = hub;
        this.settings = settings;
    }

    /**
     * Generates a CRD from the types of a kind. The kind's version becomes the <i>hub</i>: the version in which the API
     * server stores objects. You can add other versions with {@link #spoke}.
     *
     * @throws IllegalArgumentException if a field has a type or a default without a schema; the message names each such field
     *     and what to use instead
     */
    public static Crd hub(Kind<?, ?> kind) {
        return hub(CrdVersion.of(kind));
    }

    /** The CRD of a kind, with this version as the stored one. */
    public static Crd hub(CrdVersion version) {
        Kind<?, ?> kind = version.kind();
        if (kind.group().isEmpty() || !kind.group().contains(".")) {
            throw new IllegalArgumentException("the group of a custom resource must contain a dot: " + kind);
        }
        version.tree(true); // reports a type without a schema at the line that declares the CRD
        return new Crd(version, ImmutableCrdSettings.of().withRevision(1));
    }

    /**
     * The CRD in a file of your own, in YAML or JSON. No schema is generated, and nothing is added to those in the file.
     *
     * <pre>{@code
     * static final Crd CRD = Crd.fromManifest(ShopOperator.class.getResource("/crds.yaml"), SHOP).revision(1);
     * }</pre>
     *
     * <p>The file states the versions, names, columns, rules and defaults, so the methods that set those throw an
     * {@link IllegalStateException}.
     *
     * @param resource a file in UTF-8, or in UTF-16 with a byte order mark, usually on the class path; its other documents are ignored
     * @param hub the kind at the file's storage version
     * @throws IllegalArgumentException if the file is missing or malformed, or has no CRD that stores this kind
     */
    public static Crd fromManifest(@Nullable URL resource, Kind<?, ?> hub) {
        if (resource == null) {
            throw new IllegalArgumentException(
                    "the manifest of " + hub
                            + " is not on the class path: put it into src/main/resources, and begin its name with a slash in Class.getResource");
        }
        try (var in = resource.openStream()) {
            return fromManifest(YamlReader.text(in), hub);
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("cannot use " + resource + ": " + e.getMessage(), e);
        }
    }

    /** As {@link #fromManifest(URL, Kind)}, for the text of the file. */
    public static Crd fromManifest(String text, Kind<?, ?> hub) {
        return new Crd(CrdVersion.of(hub), GivenManifest.parse(text, hub).readSettings());
    }

    /**
     * Tells whether the schemas are generated from the types of the kinds.
     *
     * @hidden
     */
    public boolean isGenerated() {
        return settings.given().isEmpty();
    }

    private void requireGenerated() {
        if (!isGenerated()) {
            throw new IllegalStateException(
                    "the CRD " + name() + " comes from a manifest: make this change in that file");
        }
    }

    private Crd with(CrdVersion otherHub) {
        requireGenerated();
        return new Crd(otherHub, settings);
    }

    private Crd with(ImmutableCrdSettings changed) {
        return new Crd(hub, changed);
    }

    /**
     * Adds a <i>spoke</i>: a version that clients can use, but in which nothing is stored. If its fields differ from
     * the hub's, the operator also needs a {@code Conversion}. An operator does not start if it would serve such a spoke without one, or a
     * spoke without rules beside a hub that has {@linkplain #rule some}.
     *
     * <p>Columns, scale and rules that you set on the CRD belong to the hub. kubectl prefers the newest served version, so release
     * a future hub {@linkplain CrdVersion#unserved unserved}.
     *
     * <p>The schema is generated from the version's types. A spec is optional unless the version is
     * {@link CrdVersion#strict}. If the status type has conditions, their schema follows that type. If the version has
     * been the hub of the installed CRD, the conditions keep their installed schema instead.
     *
     * @throws IllegalArgumentException if the version belongs to another kind, or was added already
     */
    public Crd spoke(CrdVersion version) {
        requireGenerated();
        Kind<?, ?> kind = version.kind();
        if (!(kind.plural() + "." + kind.group()).equals(name())
                || !kind.kind().equals(kind().kind())
                || kind.namespaced() != kind().namespaced()) {
            throw new IllegalArgumentException(kind + " is not a version of " + kind());
        }
        if (versions().stream().anyMatch(known -> known.kind().version().equals(kind.version()))) {
            throw new IllegalArgumentException(kind + " was added twice");
        }
        version.tree(false);
        return with(settings.withSpokes(CrdVersion.plus(settings.spokes(), version)));
    }

    /** Stops serving those spokes whose version the predicate does not accept. They stay in the CRD. */
    public Crd serving(Predicate<String> which) {
        return with(settings.withSpokes(settings.spokes().stream()
                .map(spoke -> which.test(spoke.kind().version()) ? spoke : spoke.unserved())
                .toList()));
    }

    /** Tells whether the API server is to serve this version. */
    public boolean serves(String version) {
        return versions().stream().anyMatch(known -> known.kind().version().equals(version) && known.isServed());
    }

    /** Sets the webhook that converts between the versions. Without one, versions differ in {@code apiVersion} only. */
    public Crd convertedBy(ConversionWebhook webhook) {
        return with(settings.withConversion(webhook));
    }

    /**
     * Sets the release of your operator in which the CRD changed last, for example {@code 1.4.0}. An operator leaves a CRD
     * of a newer release as it is. It compares releases only if the {@linkplain #revision revisions} are equal, or if the
     * installed CRD has no revision.
     */
    public Crd release(String text) {
        return with(settings.withRelease(Release.of(text)));
    }

    /**
     * Sets the revision of the schema, which rises with each change. {@code CrdRevisions} of the test kit checks that. Without this
     * call, a generated CRD has the revision 1, and one from a manifest has that of its file, if any. A revision makes rollbacks safe:
     *
     * <ul>
     *   <li>The operator leaves a CRD of a higher revision as it is. Between equal ones, {@link #release(String)} decides.
     *   <li>It does not reconcile a resource whose spec sets fields of a higher revision, or has lost fields under an older
     *       CRD. The condition {@code Reconciled} names them.
     *   <li>The CRD has the annotations that keep Argo CD, Flux and Helm from deleting it.
     * </ul>
     *
     * <p>A rollback may also cross a change of the hub. If the field exists only in the newer version, the message names that version, as in
     * "spec.archive in v1", and a user removes the field by an edit in that version. If both versions have the field, give it the same
     * {@link Default} in both. Otherwise the conversion copies the new hub's default into the older version, where it counts as set.
     *
     * <p>If the newer release has added a field of its hub to the former hub, the older release does not convert that field. The first write after
     * the rollback, also one of the status, can then move the value into the conversion's annotation. Only the former hub shows it until you upgrade again.
     *
     * @throws IllegalArgumentException if the number is not positive
     */
    public Crd revision(int number) {
        return with(settings.withRevision(checkRevision(number)));
    }

    private static int checkRevision(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("schema revisions start at 1, not at " + number);
        }
        return number;
    }

    /**
     * Declares that users must install this {@linkplain #revision revision} or a later one first, for example because
     * it deprecates a version that you now stop serving. {@code CrdRevisions} of the test kit then ignores earlier
     * revisions. If the operator refuses to replace an earlier revision, its message names the revision to install
     * first.
     *
     * @throws IllegalArgumentException if the number is not positive
     */
    public Crd upgradesFrom(int revision) {
        return with(settings.withOldestRevision(checkRevision(revision)));
    }

    /**
     * Accepts that this {@linkplain #revision revision} allows fewer values than the one before: by a rule, a bound, a pattern, a format,
     * an enum, a required field or the keys of a list. The build and the start refuse such a change without this call, and print the call.
     *
     * <pre>{@code
     * Crd.hub(SHOP).revision(5).acceptNarrowing(5)
     * }</pre>
     *
     * <p>Stored objects keep their values, and the leader logs those that have become invalid. A removed field, another type,
     * and a field that no longer keeps {@code null} or unknown values are still refused.
     *
     * <p>Keep the call in later releases, for users who skip this one; it accepts no change of a later revision.
     *
     * @param revision for a CRD without revisions, a higher number than in the last release
     * @throws IllegalArgumentException if the number is not positive
     */
    public Crd acceptNarrowing(int revision) {
        return with(settings.withAcceptedNarrowing(Math.max(checkRevision(revision), settings.acceptedNarrowing())));
    }

    /**
     * Declares that the values of these fields may be lost, in any version. Removing such a field, or storing objects in a hub
     * that lacks it, is then no breaking change, and does not stop the storage migration. Keep the declaration in later releases.
     *
     * @param paths as the checks name them, for example {@code .spec.motto} or {@code .spec.pages[].style}; a path includes the
     *     fields within it
     * @throws IllegalArgumentException if a path has another form
     */
    public Crd dropping(String... paths) {
        for (String path : paths) {
            if (!DroppedFields.isPath(path)) {
                throw new IllegalArgumentException(
                        "not the path of a field, such as .spec.motto or .spec.pages[].style: \"" + path + "\"");
            }
        }
        return with(settings.withDropped(Stream.concat(settings.dropped().stream(), Stream.of(paths))
                .distinct()
                .toList()));
    }

    /**
     * Makes the leader rewrite stored objects in the hub's version under every {@link CrdPolicy}, for a CRD that Helm or OLM
     * installs. By default it does so only under {@link CrdPolicy#APPLY}. In the CRD, the migration writes only its progress and
     * {@code status.storedVersions}. The generated roles get the permissions.
     *
     * <p>Under any policy, the migration rewrites an object by an empty patch. It first reads the object in the old version, unless the CRD has no
     * webhook and the hub has all fields. With a webhook it also makes a dry run, so an object costs up to three requests. That check fails if the
     * old version is no longer served, or if an admission webhook or policy refuses the dry run. The migration then goes on if the conversion is
     * the operator's own, which preserves every value. If another program converts, the operator repeats a refused dry run through the
     * {@code status} subresource, which needs {@code patch} on it.
     *
     * <p>Until an object is migrated, the controller skips it if a write would lose a value:
     *
     * <ul>
     *   <li>Without a webhook, if it has a value in a field that the hub lacks. If the old version is not served either, if its
     *       {@code managedFields} name such a field, and no client has written it in a served version.
     *   <li>With the operator's webhook and a hub that lacks one of your fields, if a dry run changes a value.
     *   <li>With the webhook of another program, if a dry run removes a value other than {@code 0}, {@code false} or an empty string.
     * </ul>
     */
    public Crd migratingStorage() {
        return with(settings.withMigrating(true));
    }

    /**
     * Tells whether an operator with this policy migrates the stored objects.
     *
     * @hidden
     */
    public boolean migratesStorage(CrdPolicy policy) {
        return !settings.spokes().isEmpty() && (policy == CrdPolicy.APPLY || settings.migrating());
    }

    /**
     * The argument of {@link #upgradesFrom}; 0 without one.
     *
     * @hidden
     */
    public int oldestRevision() {
        return settings.oldestRevision();
    }

    /**
     * Lets the operator replace a CRD that another program has installed, either without a schema or from a generator
     * such as fabric8's. The operator waits until all stored objects fit the new schema.
     *
     * <p>The constraints that this library adds by itself, such as the bounds of an {@code int}, then do not count as
     * breaking changes. A removed field or a changed type is still refused.
     *
     * <p>If the installed CRD has no schema, declare every other version that it serves as a spoke, because clients may still use it. Otherwise
     * the operator refuses the change. The check of stored objects leaves out formats and CEL rules.
     */
    public Crd adoptExisting() {
        return with(settings.withAdopting(true));
    }

    /**
     * Sets further names that kubectl accepts, for example {@code po} for pods.
     *
     * <p>Choose names that no other CRD of the group has, because a first installation waits until all names are free. If a
     * later release adds a name that is taken, the API server serves the kind without that name, and the operator logs the
     * conflict at its next start.
     */
    public Crd shortNames(String... shortNames) {
        requireGenerated();
        return with(settings.withShortNames(List.of(shortNames)));
    }

    /** Sets the categories that kubectl lists the kind in, for example {@code all}. */
    public Crd categories(String... categories) {
        requireGenerated();
        return with(settings.withCategories(List.of(categories)));
    }

    /** Adds a column to {@code kubectl get}; see {@link CrdVersion#printerColumn}. */
    public Crd printerColumn(String name, String jsonPath, String type) {
        return with(hub.printerColumn(name, jsonPath, type));
    }

    /** Adds a column of type {@code string} to {@code kubectl get}. */
    public Crd printerColumn(String name, String jsonPath) {
        return printerColumn(name, jsonPath, "string");
    }

    /**
     * Turns on the scale subresource, which {@code kubectl scale} and autoscalers use.
     *
     * @param specPath the field with the desired number, for example {@code .spec.size}
     * @param statusPath the field with the observed number, for example {@code .status.size}
     */
    public Crd scale(String specPath, String statusPath) {
        return scale(specPath, statusPath, "");
    }

    /**
     * Turns on the scale subresource, with a label selector for autoscalers.
     *
     * @param selectorPath the status field with the selector, as a string
     */
    public Crd scale(String specPath, String statusPath, String selectorPath) {
        return with(hub.scale(specPath, statusPath, selectorPath));
    }

    /** Adds a validation rule over the whole object, including {@code self.metadata.name}; see {@link Rule}. */
    public Crd rule(String expression, String message) {
        return with(hub.rule(expression, message));
    }

    /** Sets the description of the kind, which {@code kubectl explain} shows. */
    public Crd description(String text) {
        return with(hub.description(text));
    }

    /** Sets the fields that field selectors can use; see {@link CrdVersion#selectableFields}. */
    public Crd selectableFields(String... jsonPaths) {
        return with(hub.selectableFields(jsonPaths));
    }

    /** The kind at the version that is stored. */
    public Kind<?, ?> kind() {
        return hub.kind();
    }

    /** All versions, the stored one first. */
    public List<CrdVersion> versions() {
        return Stream.concat(Stream.of(hub), settings.spokes().stream()).toList();
    }

    /** The name of the CRD: {@code plural.group}. */
    public String name() {
        return kind().plural() + "." + kind().group();
    }

    /** This CRD with the Java names that the live one has in place of Jackson's, because values are stored under them. */
    Crd withNamesOf(CrdManifest live) {
        if (!isGenerated() || versions().stream().noneMatch(version -> InstalledSchema.decidesNames(version.kind()))) {
            return this;
        }
        var spokes = settings.spokes().stream().map(spoke -> spoke.withNamesOf(live));
        return new Crd(hub.withNamesOf(live), settings.withSpokes(spokes.toList()));
    }

    /** This CRD with the conditions of a hub in each spoke that has them in the live one, so that a rollback can write a status. */
    Crd withConditionsOf(CrdManifest live) {
        if (!isGenerated()) {
            return this;
        }
        var own = manifest();
        List<CrdVersion> spokes = settings.spokes().stream()
                .map(spoke -> {
                    String version = spoke.kind().version();
                    return KindSchema.losesHubConditions(live.schema(version), own.schema(version))
                            ? spoke.asFormerHub()
                            : spoke;
                })
                .toList();
        return spokes.equals(settings.spokes()) ? this : with(settings.withSpokes(spokes));
    }

    /** This CRD with what only its operator knows. The manifest is the same. */
    Crd withUse(Optional<UnaryOperator<String>> toHub) {
        Crd used = with(settings.withOperated(true).withToHub(toHub));
        used.tree = sharedTree();
        return used;
    }

    /** This CRD for an operator that never reports a generation, so that a tool would wait for ever. */
    Crd withoutDefaultStatus() {
        return with(settings.withDefaultStatus(false));
    }

    CrdSettings settings() {
        return settings;
    }

    /** The manifest, which the caller must not change. */
    CrdManifest manifest() {
        return new CrdManifest(sharedTree());
    }

    /** The manifest in YAML: identical, byte for byte, for the same types. */
    public String yaml() {
        return YamlWriter.of(tree());
    }

    /** The manifest in JSON: identical, byte for byte, for the same types. */
    public String json() {
        return sharedTree().toString();
    }

    JsonObject tree() {
        return sharedTree().deepCopy();
    }

    private JsonObject sharedTree() {
        JsonObject known = tree;
        if (known == null) {
            known = derived();
            tree = known;
        }
        return known;
    }

    private JsonObject derived() {
        JsonObject manifest =
                settings.given().map(given -> given.copyServing(this::serves)).orElseGet(this::generate);
        if (!isGenerated() && hasDefaultStatus()) {
            DefaultStatus.addToGiven(new CrdManifest(manifest));
        }
        annotate(manifest);
        settings.conversion().ifPresent(webhook -> Json.object(manifest, "spec").add("conversion", webhook.tree()));
        return manifest;
    }

    private void annotate(JsonObject manifest) {
        JsonObject metadata = Json.object(manifest, "metadata");
        JsonObject annotations = Json.object(metadata, "annotations");
        settings.release().ifPresent(of -> annotations.addProperty(Release.ANNOTATION, of.text()));
        if (settings.revision() != SchemaRevision.NONE) {
            annotations.addProperty(SchemaRevision.ANNOTATION, String.valueOf(settings.revision()));
            metadata.add("annotations", annotations);
            KeepAnnotations.addTo(manifest);
        }
        if (settings.acceptedNarrowing() != SchemaRevision.NONE) {
            annotations.addProperty(AcceptedNarrowing.ANNOTATION, String.valueOf(settings.acceptedNarrowing()));
        }
        if (!settings.dropped().isEmpty()) {
            annotations.addProperty(DroppedFields.ANNOTATION, String.join(",", settings.dropped()));
        }
        if (!annotations.isEmpty()) {
            metadata.add("annotations", annotations);
        }
    }

    /** The library writes no status of a kind whose status is {@code Void}. */
    private boolean hasDefaultStatus() {
        return settings.defaultStatus() && kind().status() != Void.class;
    }

    private JsonObject generate() {
        var metadata = new JsonObject();
        metadata.addProperty("name", name());
        var manifest = new JsonObject();
        manifest.addProperty("apiVersion", "apiextensions.k8s.io/v1");
        manifest.addProperty("kind", "CustomResourceDefinition");
        manifest.add("metadata", metadata);
        manifest.add("spec", spec());
        return manifest;
    }

    private JsonObject spec() {
        var versions = new JsonArray();
        JsonObject stored = hub.tree(true).deepCopy();
        if (hasDefaultStatus()) {
            DefaultStatus.addTo(Json.object(stored, "schema", "openAPIV3Schema"));
        }
        versions.add(stored);
        settings.spokes().forEach(spoke -> versions.add(spoke.tree(false)));
        var spec = new JsonObject();
        spec.addProperty("group", kind().group());
        spec.add("names", names());
        spec.addProperty("scope", kind().namespaced() ? "Namespaced" : "Cluster");
        spec.add("versions", versions);
        return spec;
    }

    private JsonObject names() {
        String kind = kind().kind();
        var json = new JsonObject();
        json.addProperty("kind", kind);
        json.addProperty("listKind", kind + "List");
        json.addProperty("plural", kind().plural());
        json.addProperty("singular", kind.toLowerCase(Locale.ROOT));
        if (!settings.shortNames().isEmpty()) {
            json.add("shortNames", Json.array(settings.shortNames()));
        }
        if (!settings.categories().isEmpty()) {
            json.add("categories", Json.array(settings.categories()));
        }
        return json;
    }

    @Override
    public String toString() {
        return name() + "/" + kind().version();
    }
}
