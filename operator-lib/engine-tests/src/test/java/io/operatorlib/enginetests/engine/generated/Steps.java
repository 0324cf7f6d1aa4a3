package io.operatorlib.enginetests.engine.generated;

import io.kubernetes.client.openapi.models.RbacV1Subject;
import io.kubernetes.client.openapi.models.V1ClusterRoleBinding;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1RoleRef;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1SecretEnvSource;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.ClaimMark;
import io.operatorlib.Condition;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import io.operatorlib.enginetests.engine.generated.ProgramOperator.Call;
import io.operatorlib.enginetests.engine.generated.ProgramOperator.Status;
import io.operatorlib.enginetests.engine.generated.Situation.Spec;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The steps of one part. A part that takes time reports what it has finished in a condition with its name. */
final class Steps {
    private static final Plan<Status> EMPTY = Plan.withoutStatus();

    private final Situation now;
    private final Program program;
    private final int release;
    private final int start;
    private final boolean awaited;
    private final String site;
    private final Observed<Spec, Status> seen;
    private final String name;
    private final Feature feature;
    private final String version;
    private boolean complete = true;

    Steps(Situation now, int release, int start, Observed<Spec, Status> seen, String name, Part part) {
        this.now = now;
        this.program = now.program;
        this.release = release;
        this.start = start;
        this.awaited = now.isAwaited(name, part);
        this.site = ProgramOperator.site(seen);
        this.seen = seen;
        this.name = name;
        this.feature = part.feature();
        this.version = String.valueOf(seen.spec().version());
    }

    Plan<Status> turnOn() {
        return switch (feature) {
            case MAP -> EMPTY.apply(map(meta()));
            case RENAMED -> EMPTY.apply(map(meta().name(childName() + "-" + version)));
            case KEPT -> observedMap().map(EMPTY::keep).orElseGet(() -> EMPTY.apply(map(meta())));
            case CREATED -> observedMap().map(this::patchVersion).orElseGet(() -> EMPTY.create(map(meta())));
            case ROUTED -> seen.watched(V1ServiceAccount.class).isEmpty() ? EMPTY : EMPTY.apply(map(meta()));
            case REMOTE ->
                EMPTY.apply(map(program.is(Trait.CLUSTER_SCOPED) ? meta().namespace(now.namespace("remote")) : meta()));
            case CLAIM -> applyClaim(meta());
            case PASSWORD -> release == 1 ? generate(meta()) : labelSecret();
            case DATABASE ->
                generate(meta()).and(roll(Rollout.of(seen, database()).replaceable()));
            case SERVER -> roll(server());
            case MIGRATION ->
                release == 1 ? EMPTY.apply(job("migrate:1")) : roll(Rollout.of(seen, job("migrate:" + release)));
            case IMPORT -> roll(Rollout.of(seen, job("import:" + release)).oncePer("ever"));
            case BACKUP -> runOnce("backup", version);
            case BINDING -> EMPTY.apply(binding());
            case REGISTRATION -> runOnce("register", "yes");
            case LAST_BACKUP -> EMPTY;
            case ROTATED -> EMPTY.generate(secret(meta()).rotatedPer(version.equals("1") ? "" : version));
            case FILLED -> applyClaim(meta()).and(roll(fill(childName())));
            case COPIED -> applyClaim(meta().name(childName() + "-" + version)).and(roll(copy()));
            case ACCOUNT -> runOnce("register", account()).and(roll(server()));
            case LOADED -> roll(store()).and(roll(fill(claimOfStatefulSet(childName()))));
            case INITIALIZED -> roll(store()).and(initialize());
        };
    }

    Plan<Status> turnOff() {
        return switch (feature) {
            case CREATED -> observedMap().map(EMPTY::delete).orElse(EMPTY);
            case BACKUP -> EMPTY.forget(name);
            default -> EMPTY;
        };
    }

    Plan<Status> cleanUp() {
        return switch (feature) {
            case BINDING ->
                seen.watched(V1ClusterRoleBinding.class).stream()
                        .filter(binding -> binding.getMetadata().getName().endsWith(name))
                        .findFirst()
                        .map(EMPTY::delete)
                        .orElse(EMPTY);
            case REGISTRATION -> EMPTY.run(new Call(name, "unregister"));
            case ACCOUNT -> closeAccount();
            default -> roll(Rollout.of(seen, job("last-backup:1")));
        };
    }

    private Plan<Status> closeAccount() {
        Rollout server = server();
        Plan<Status> backup = roll(Rollout.of(seen, job("last-backup:1")));
        return EMPTY.applyAndWait(server).and(backup).run(new Call(name, "drop " + account()));
    }

    private String account() {
        return seen.remembered(name).orElse(seen.meta().name());
    }

    private Plan<Status> runOnce(String verb, String token) {
        complete &= seen.remembered(name).equals(Optional.of(token));
        return report(EMPTY.runOnce(name, token, new Call(name, verb)));
    }

    private Plan<Status> initialize() {
        if (!program.marksClaimOf(feature)) {
            return runOnce("initialize", "ever");
        }
        var mark = ClaimMark.of(seen, name, claimOfStatefulSet(childName()));
        complete &= mark.text().equals(Optional.of("ever"));
        return report(EMPTY.runOnceOn(mark, "ever", new Call(name, "initialize")));
    }

    private Rollout fill(String claim) {
        var job = Rollout.of(seen, job("fill:" + release));
        return program.marksClaimOf(feature)
                ? job.onceOn(ClaimMark.of(seen, name, claim), "ever")
                : job.oncePer("ever");
    }

    static String claimOfStatefulSet(String set) {
        return "data-" + set + "-0";
    }

    private Plan<Status> roll(Rollout rollout) {
        complete &= rollout.complete();
        return report(awaited ? EMPTY.applyAndWait(rollout) : EMPTY.apply(rollout));
    }

    private Plan<Status> patchVersion(V1ConfigMap map) {
        // after a step that waits, even a patch without an effect would stop the plan
        return version.equals(map.getData().get("version"))
                ? EMPTY
                : EMPTY.patch(map, Map.of("data", Map.of("version", version)));
    }

    private static Plan<Status> applyClaim(V1ObjectMeta meta) {
        return EMPTY.apply(Resources.persistentVolumeClaim(meta, "1Gi", null));
    }

    private Rollout server() {
        return Rollout.of(seen, Resources.deployment(meta(), labels(), 1, pods(image("server"), "Always")))
                .autoscaled();
    }

    private Rollout copy() {
        V1Job job = job(image("copy"));
        job.getSpec().backoffLimit(0);
        var rollout = Rollout.of(seen, job);
        return program.marksClaimOf(feature)
                ? rollout.onceOn(ClaimMark.of(seen, name, childName() + "-" + version), image("copy"))
                : rollout;
    }

    /** Its spec never changes, so its pod can stay unready through edits and releases. */
    private Rollout store() {
        return Rollout.of(seen, statefulSet(pods("store:1", "Always"), "1Gi"));
    }

    private String image(String repository) {
        return seen.spec().typo() ? Situation.TYPO : repository + ":" + version;
    }

    private String childName() {
        return seen.meta().name() + "-" + name;
    }

    private Plan<Status> report(Plan<Status> plan) {
        return plan.condition(Condition.of(name, complete, "Observed", "start " + start));
    }

    private Plan<Status> labelSecret() {
        V1ObjectMeta meta = meta().putLabelsItem("backup", "yes");
        // an apply would give a retained Secret an owner
        return program.is(Trait.RETAINED_SECRETS)
                ? generate(meta)
                : generate(meta()).apply(new V1Secret().metadata(meta));
    }

    private Plan<Status> generate(V1ObjectMeta meta) {
        return EMPTY.generate(secret(meta));
    }

    private GeneratedSecret secret(V1ObjectMeta meta) {
        var secret = GeneratedSecret.of(new V1Secret().metadata(meta)).password("password");

        return program.retainsSecretOf(feature) ? secret.retained() : secret;
    }

    private Optional<V1ConfigMap> observedMap() {
        return seen.owned(V1ConfigMap.class, childName());
    }

    private Map<String, String> labels() {
        return new TreeMap<>(Map.of("run", now.id, "site", site, "part", name));
    }

    private V1ObjectMeta meta() {
        return seen.childMeta(name).namespace(Site.namespaceOf(site)).labels(labels());
    }

    private V1ConfigMap map(V1ObjectMeta meta) {
        return new V1ConfigMap().metadata(meta).putDataItem("version", version);
    }

    private V1PodTemplateSpec pods(String image, String restart) {
        return new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta().labels(labels()))
                .spec(new V1PodSpec()
                        .restartPolicy(restart)
                        .addContainersItem(new V1Container().name("main").image(image)));
    }

    private V1Job job(String image) {
        var pods = pods(image, "Never");
        pods.getMetadata().getLabels().remove("site"); // or another namespace would change the input
        return new V1Job().metadata(meta()).spec(new V1JobSpec().template(pods));
    }

    private V1StatefulSet database() {
        var pods = pods("database:" + release, "Always");
        pods.getSpec()
                .getContainers()
                .get(0)
                .addEnvFromItem(new V1EnvFromSource().secretRef(new V1SecretEnvSource().name(childName())));
        return statefulSet(pods, version + "Gi");
    }

    private V1StatefulSet statefulSet(V1PodTemplateSpec pods, String size) {
        var claim = Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), size, null);
        var set = Resources.statefulSet(meta(), labels(), 1, pods);
        set.getSpec().serviceName(name).addVolumeClaimTemplatesItem(claim);
        return set;
    }

    private V1ClusterRoleBinding binding() {
        // without the site, twins want the same binding, and one of them needs a person

        return new V1ClusterRoleBinding()
                .metadata(new V1ObjectMeta().name(site + "." + childName()).labels(labels()))
                .roleRef(new V1RoleRef()
                        .apiGroup("rbac.authorization.k8s.io")
                        .kind("ClusterRole")
                        .name("view"))
                .addSubjectsItem(
                        new RbacV1Subject().kind("ServiceAccount").name("app").namespace(Site.namespaceOf(site)));
    }
}
