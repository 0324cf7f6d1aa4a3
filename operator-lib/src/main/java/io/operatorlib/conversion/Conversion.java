package io.operatorlib.conversion;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.DeepValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.Nesting;
import io.operatorlib.internal.schema.TypeSchemas;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The functions that convert a custom resource between its API versions, for example after you have renamed a field.
 * The <i>hub</i> is the version that the API server stores. Each other version is a <i>spoke</i>, with one function to
 * the hub and one back:
 *
 * <pre>{@code
 * Conversion.hub(SITE).spoke(SITE_V1BETA1, SiteOperator::toHub, SiteOperator::fromHub)
 * }</pre>
 *
 * <p>A conversion is immutable. To serve it, pass it to {@link ConversionServer#converting}, and that server to
 * {@code Operator.webhookServer}. Add each spoke to the CRD too. To test it, implement {@code ConversionContract} of
 * the test kit.
 *
 * <p>Your functions may leave out a field that the other version lacks. The library keeps the value in an annotation,
 * and puts it back in the opposite conversion. A client's edits in between take effect, including deletions. List
 * entries are matched by their keys.
 *
 * <p>If a function leaves out {@code observedGeneration} or {@code conditions} of the hub's status, the library adds them to the spoke's status,
 * so that Flux and Helm 4 wait for a resource in each version. It leaves out what the spoke's schema would prune or refuse.
 *
 * <p>Your functions must be pure. During a server-side apply, the API server sends incomplete objects, and the library
 * then calls a typed function several times, with placeholders in the absent fields.
 *
 * <p>Kubernetes allows 256 KiB of annotations on an object. If the preserved original would take them above 128 KiB, the library preserves
 * only the part that does not convert back; a spoke's list without keys is kept whole if it loses anything. It first tries your functions on
 * that part, with the string {@code SeeOther} in place of long required strings, and keeps the whole original if they refuse.
 *
 * @param <S> the type of the hub's spec
 * @param <T> the type of the hub's status
 */
public final class Conversion<S, T> {
    private final Kind<S, T> hub;
    private final Crd crd;
    private final SchemaNode schema;
    private final List<Spoke> spokes;
    private final String annotation;
    private final Converter converter;

    private Conversion(Kind<S, T> hub, Crd crd, SchemaNode schema, List<Spoke> spokes, String annotation) {
        this.hub = hub;
        this.crd = crd;
        this.schema = schema;
        this.spokes = List.copyOf(spokes);
        this.annotation = annotation;
        this.converter = new Converter(hub, schema, this.spokes, annotation);
    }

    /** Begins a conversion with its hub: the stored version, to and from which all other versions are converted. */
    public static <S, T> Conversion<S, T> hub(Kind<S, T> kind) {
        return hub(kind, Crd.hub(kind));
    }

    /**
     * The same for a CRD {@linkplain Crd#fromManifest(String, Kind) from a manifest}. The keys of lists, the required fields and the
     * defaults of each version are those of the manifest, so the types need no schema.
     *
     * @throws IllegalArgumentException if the kind, or a spoke that is added later, is no version of the manifest
     */
    public static <S, T> Conversion<S, T> hub(Kind<S, T> kind, Crd crd) {
        return new Conversion<>(kind, crd, SchemaNode.of(crd, kind), List.of(), kind.group() + "/conversion-data");
    }

    /**
     * Adds a version whose status has the same type as the hub's, so the two functions convert only the spec. Do not
     * throw for an invalid value: one object that cannot be converted makes the whole list unreadable.
     */
    public <A> Conversion<S, T> spoke(Kind<A, T> kind, Function<A, S> toHub, Function<S, A> fromHub) {
        return with(
                kind,
                adapt("spec", kind, kind.spec(), hub.spec(), toHub),
                adapt("spec", hub, hub.spec(), kind.spec(), fromHub));
    }

    /** Adds a version with a status type of its own. */
    public <A, B> Conversion<S, T> spoke(
            Kind<A, B> kind,
            Function<A, S> toHub,
            Function<S, A> fromHub,
            Function<B, T> statusToHub,
            Function<T, B> statusFromHub) {
        var specUp = adapt("spec", kind, kind.spec(), hub.spec(), toHub);
        var specDown = adapt("spec", hub, hub.spec(), kind.spec(), fromHub);
        var statusUp = adapt("status", kind, kind.status(), hub.status(), statusToHub);
        var statusDown = adapt("status", hub, hub.status(), kind.status(), statusFromHub);
        return with(kind, body -> statusUp.apply(specUp.apply(body)), body -> statusDown.apply(specDown.apply(body)));
    }

    /**
     * Adds a version with untyped functions, which work on maps, lists, strings, numbers and booleans. They get the object
     * without its kind and metadata; it may lack its spec or status, and may have any shape that was ever stored. They may
     * change the map that they get.
     */
    public Conversion<S, T> untypedSpoke(
            Kind<?, ?> kind, UnaryOperator<Map<String, Object>> toHub, UnaryOperator<Map<String, Object>> fromHub) {
        return with(kind, Spoke.tree(toHub), Spoke.tree(fromHub));
    }

    private UnaryOperator<JsonObject> adapt(
            String member, Kind<?, ?> source, Type from, Type to, Function<?, ?> function) {
        SchemaNode argument = crd.isGenerated()
                ? new SchemaNode(
                        from == Void.class
                                ? new JsonObject()
                                : TypeSchemas.ofWrittenValues().of(from, member))
                : SchemaNode.of(crd, source).member(member);
        return Spoke.member(member, new TypedFunction(member, argument, from, to, function));
    }

    /**
     * The CRD in JSON, if the schemas come from a manifest.
     *
     * @hidden
     */
    public Optional<String> manifest() {
        return crd.isGenerated() ? Optional.empty() : Optional.of(crd.json());
    }

    private Conversion<S, T> with(Kind<?, ?> kind, UnaryOperator<JsonObject> toHub, UnaryOperator<JsonObject> fromHub) {
        if (versions().contains(kind.version())) {
            throw new IllegalArgumentException(kind + " was added twice");
        }
        var all = new ArrayList<>(spokes);
        var ofSpoke = SchemaNode.of(crd.isGenerated() ? Crd.hub(hub).spoke(CrdVersion.of(kind)) : crd, kind);
        all.add(new Spoke(kind, ofSpoke, toHub, body -> StandardStatus.carryOver(body, fromHub.apply(body), ofSpoke)));
        return new Conversion<>(hub, crd, schema, all, annotation);
    }

    /** Sets the annotation for fields that a version cannot express. The default is {@code <group>/conversion-data}. */
    public Conversion<S, T> keepUnconvertible(String otherAnnotation) {
        return new Conversion<>(hub, crd, schema, spokes, otherAnnotation);
    }

    /** The kind at the version that all others are converted to and from. */
    public Kind<S, T> hub() {
        return hub;
    }

    /** The versions that are not the hub, in the order in which they were added. */
    public List<Kind<?, ?>> spokes() {
        return spokes.stream().<Kind<?, ?>>map(Spoke::kind).toList();
    }

    /** All versions, the hub first. */
    public List<String> versions() {
        var versions = new ArrayList<String>();
        versions.add(hub.version());
        spokes.forEach(spoke -> versions.add(spoke.version()));
        return versions;
    }

    /** The annotation for fields that a version cannot express. */
    public String annotation() {
        return annotation;
    }

    /**
     * Converts an object to another version. In place of an object or a list that is more than 240 levels deep, the functions
     * get a string. They must pass it on unchanged or leave it out, and the result has the whole value again.
     *
     * @param object in JSON, of any version of this kind
     * @param version without its group
     * @throws ConversionException if that cannot be done
     */
    public String convert(String object, String version) {
        try {
            var deep = DeepValues.inObject(object);
            return deep.restore(convert(deep, hub.group() + "/" + version));
        } catch (CodecException e) {
            throw new ConversionException(e.path(), String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Moves values from the annotation of an object in the hub's version to its fields, if an earlier release could not convert
     * them and this one can. The operator stores the result before it calls a reconciler that returns plans. Call this method
     * yourself only if the hub has no such reconciler.
     *
     * @param object in JSON
     * @return an equal object if its annotation is up to date
     * @throws ConversionException if the object is in another version, or its values cannot be moved
     */
    public String refresh(String object) {
        try {
            Nesting.check(Json.parse(object), ""); // the engine's copy may be cut, and must not get into the annotation
            var deep = DeepValues.inObject(object);
            deep.includeAnnotation(annotation);
            return deep.restore(converter.refresh(deep.tree()));
        } catch (CodecException e) {
            throw new ConversionException(e.path(), String.valueOf(e.getMessage()), e);
        }
    }

    boolean isIncomplete(JsonObject object) {
        return converter.isIncomplete(object);
    }

    JsonObject convert(DeepValues object, String apiVersion) {
        object.includeAnnotation(annotation);
        return converter.convert(object.tree(), apiVersion);
    }

    @Override
    public String toString() {
        return hub.plural() + "." + hub.group() + versions();
    }
}
