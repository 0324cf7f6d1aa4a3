package compatibility.program;

import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxItems;
import io.operatorlib.crd.Maximum;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.Pattern;
import io.operatorlib.crd.Rule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The custom resource: its versions, its definition, and the conversion between the versions. */
public final class Cache {
    private Cache() {}

    /** The desired state. */
    @Rule(
            value = "self.replicas > 0 || !has(self.hosts) || self.hosts.size() == 0",
            message = "a cache without replicas has no hosts")
    public record Spec(
            @Description("The number of replicas.") @Minimum(0) @Maximum(9)
            int replicas,

            @Description("The host names under which clients find the cache.") @MaxItems(8)
            List<String> hosts,

            @Description("How many seconds entries are kept. The ConfigMap cache-defaults has the default.")
            @Nullable
            @Minimum(1)
            Long timeToLive,

            @Pattern("^[0-9]+Gi$") @Default("1Gi") @Nullable String storage) {}

    /** The observed state. */
    public record Status(int published, @Nullable String primary) {}

    /** The desired state as the first version had it. */
    public record OldSpec(
            @Minimum(0) @Maximum(9) int copies,
            @MaxItems(8) List<String> names,
            @Minimum(1) @Nullable Long timeToLive,
            @Pattern("^[0-9]+Gi$") @Default("1Gi") @Nullable String storage) {}

    public static final Kind<Spec, Status> KIND = Kind.of("example.com", "v1", "Cache", Spec.class, Status.class);

    public static final Kind<OldSpec, Status> OLD =
            Kind.of("example.com", "v1beta1", "Cache", OldSpec.class, Status.class);

    public static final Crd DEFINITION = Crd.hub(KIND)
            .spoke(CrdVersion.of(OLD).deprecated("use example.com/v1"))
            .release("2.0.0")
            .takingOver()
            .shortNames("ca")
            .categories("all")
            .column("Replicas", ".spec.replicas", "integer")
            .column("Primary", ".status.primary")
            .scale(".spec.replicas", ".status.published")
            .selectable(".spec.storage")
            .description("A replicated cache.");

    public static final Conversion<Spec, Status> CONVERSION = Conversion.hub(KIND)
            .spoke(
                    OLD,
                    old -> new Spec(old.copies(), old.names(), old.timeToLive(), old.storage()),
                    now -> new OldSpec(now.replicas(), now.hosts(), now.timeToLive(), now.storage()));

    /** The same conversion, on untyped objects. */
    public static final Conversion<Spec, Status> UNTYPED = Conversion.hub(KIND)
            .spokeOfTrees(
                    OLD,
                    old -> renamed(old, Map.of("copies", "replicas", "names", "hosts")),
                    now -> renamed(now, Map.of("replicas", "copies", "hosts", "names")));

    private static Map<String, Object> renamed(Map<String, Object> object, Map<String, String> names) {
        if (object.get("spec") instanceof Map<?, ?> spec) {
            var renamed = new LinkedHashMap<String, Object>();
            spec.forEach((name, value) -> renamed.put(names.getOrDefault(name, String.valueOf(name)), value));
            object.put("spec", renamed);
        }
        return object;
    }
}
