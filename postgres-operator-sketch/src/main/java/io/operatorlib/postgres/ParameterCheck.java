package io.operatorlib.postgres;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the parts of a spec that the operator cannot carry out. They change nothing, and a condition names them. */
final class ParameterCheck {
    /**
     * Parameters that replication depends on. A replica cannot follow a primary that has higher values of the last ones. One
     * with a recovery target would promote itself, and one that delays the replay could not tell what it has received.
     */
    private static final Set<String> MANAGED = Set.of("""
            listen_addresses port unix_socket_directories unix_socket_permissions data_directory config_file hba_file
            ident_file include include_dir include_if_exists cluster_name logging_collector fsync full_page_writes
            wal_level wal_log_hints hot_standby primary_conninfo primary_slot_name restore_command
            recovery_target recovery_target_action recovery_target_inclusive recovery_target_lsn recovery_target_name
            recovery_target_time recovery_target_timeline recovery_target_xid recovery_min_apply_delay
            recovery_end_command archive_cleanup_command promote_trigger_file wal_receiver_create_temp_slot
            wal_retrieve_retry_interval wal_receiver_timeout wal_sender_timeout wal_keep_size synchronous_standby_names synchronous_commit max_replication_slots
            max_slot_wal_keep_size max_connections max_worker_processes max_wal_senders max_prepared_transactions
            max_locks_per_transaction""".split("\\s+"));

    private ParameterCheck() {}

    /** The parameters that users may set, with their names in lower case: PostgreSQL ignores the case. */
    static SortedMap<String, String> allowed(Map<String, String> parameters) {
        var allowed = new TreeMap<String, String>();
        new TreeMap<>(parameters).forEach((name, value) -> {
            if (findProblem(name, value, parameters).isEmpty()) {
                allowed.put(name.toLowerCase(Locale.ROOT), value);
            }
        });
        return allowed;
    }

    private static Optional<String> findProblem(String name, String value, Map<String, String> all) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        if (!name.matches("[A-Za-z][A-Za-z0-9_.]*")) {
            return Optional.of("is no valid name: use letters, digits, underscores and dots");
        }
        if (MANAGED.contains(lowerCase)) {
            return Optional.of("is managed by the operator");
        }
        if (!name.equals(lowerCase) && all.containsKey(lowerCase)) {
            return Optional.of("is also set as " + lowerCase + ": remove one of the two");
        }
        // a line break would add another setting to the configuration file
        boolean control = value.chars().anyMatch(character -> character < ' ' && character != '\t');
        return control ? Optional.of("has a line break or another control character") : Optional.empty();
    }

    /** The image of a pod that counts as up to date and has another one. */
    private static Optional<String> unchanged(V1Pod pod, PodTemplate template) {
        String image = InstancePod.container(pod).getImage();
        boolean other = template.image() != null && !template.image().equals(image);
        return other && PodTemplate.read(pod).orElse(template).equals(template)
                ? Optional.ofNullable(image)
                : Optional.empty();
    }

    /** What a volume has instead of the declared storage. Without a declared class, any class fits. */
    private static Optional<String> difference(V1PersistentVolumeClaim claim, ClusterSpec.Storage storage) {
        var has = Objects.requireNonNull(claim.getSpec());
        String name = Objects.requireNonNull(claim.getMetadata()).getName();
        if (storage.storageClassName() != null && !storage.storageClassName().equals(has.getStorageClassName())) {
            return Optional.of(name + " keeps the class " + Objects.toString(has.getStorageClassName(), "<none>"));
        }
        return Optional.ofNullable(has.getResources())
                .map(resources -> resources.getRequests())
                .map(requests -> requests.get("storage"))
                .filter(size -> !isSame(size, Objects.requireNonNull(storage.size())))
                .map(size -> name + " keeps the size " + size.toSuffixedString());
    }

    private static boolean isSame(Quantity size, String declared) {
        try {
            double bytes = Quantity.fromString(declared).getNumber().doubleValue();
            return Math.abs(size.getNumber().doubleValue() - bytes) < 1; // fractions of a byte are rounded
        } catch (RuntimeException _) {
            return false; // a mistyped size must not stop failovers
        }
    }

    /**
     * The condition that names all refused parts of the spec.
     *
     * @param refusal why PostgreSQL refuses the parameters
     */
    static Condition condition(
            Observed<ClusterSpec, PostgresStatus> seen, Designation designation, Optional<String> refusal) {
        var refused = new ArrayList<String>();
        refusal.ifPresent(refused::add);
        var parameters = seen.spec().settings();
        new TreeMap<>(parameters)
                .forEach((name, value) -> findProblem(name, value, parameters)
                        .ifPresent(problem -> refused.add("parameters." + name + " " + problem)));
        var template = PodTemplate.of(seen.spec());
        seen.owned(V1Pod.class).stream()
                .flatMap(pod -> unchanged(pod, template).stream())
                .findFirst()
                .ifPresent(image -> refused.add("image stays " + image + ", because an earlier release of the operator"
                        + " refused the change: set spec.image to it, and then to the new image again"));
        boolean volumes = !Claims.of(seen).isEmpty();
        if (volumes != seen.spec().volumes().isPresent()
                && !seen.owned(V1Pod.class).isEmpty()) {
            refused.add("storage cannot be changed");
        }
        var storage = seen.spec().volumes().orElse(null);
        String kept = Claims.of(seen).stream()
                .flatMap(claim -> storage == null ? Stream.empty() : difference(claim, storage).stream())
                .collect(Collectors.joining(", "));
        if (!kept.isEmpty()) {
            refused.add("storage applies to new volumes only (" + kept
                    + "): set it back or, for a larger size, expand these PersistentVolumeClaims yourself");
        }
        boolean all = refused.isEmpty();
        String message = all ? "the whole spec is accepted" : String.join("; ", refused);
        return Condition.of(
                "SpecAccepted",
                all,
                all ? "Accepted" : "Refused",
                message + describeUnknownPrimary(seen.spec(), designation));
    }

    /** An unknown name is not refused, because a rollout can give the preferred instance another name. */
    private static String describeUnknownPrimary(ClusterSpec spec, Designation designation) {
        String preferred = Objects.requireNonNullElse(spec.primary(), "");
        var members = designation.members();
        return preferred.isEmpty() || members.contains(preferred) || members.size() < spec.instances()
                ? ""
                : "; primary " + preferred + " is no instance, and has no effect: choose one of "
                        + String.join(", ", members);
    }
}
