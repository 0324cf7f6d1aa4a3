package com.example.wiki;

import static java.util.Objects.requireNonNull;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1SecretEnvSource;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.ClaimMark;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import java.lang.module.ModuleDescriptor;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a wiki: a database, a migration of its schema, and a web server. The images and the path of the data are placeholders. Add the
 * Services that your images need.
 */
final class WikiOperator {
    record WikiSpec(
            @Default("wiki:1") String image,
            @Default("1Gi") String storage,
            @Default("false") boolean metrics) {}

    record WikiStatus(boolean migrated) {}

    static final Kind<WikiSpec, WikiStatus> WIKI =
            Kind.of("example.com", "v1", "Wiki", WikiSpec.class, WikiStatus.class);

    /** The name of the database's claim is built by hand, so the name of its StatefulSet must be valid as it is. */
    private static final Crd CRD = Crd.hub(WIKI)
            .revision(2)
            .acceptNarrowing(2)
            .rule("size(self.metadata.name) <= 49", "a name has at most 49 characters")
            .rule("!self.metadata.name.contains('.')", "a name has no dot");

    private static final Pattern RELEASE = Pattern.compile("(.+):v?(\\d{1,4}(\\.\\d{1,4}){0,3})");

    private WikiOperator() {}

    static Operator operator() {
        // region wiki-controller
        var controller = Controller.of(WIKI)
                .owns(V1Secret.class)
                .owns(V1Service.class)
                .owns(V1StatefulSet.class)
                .owns(V1Job.class)
                .owns(V1Deployment.class)
                .referencesLocal(V1PersistentVolumeClaim.class, wiki -> Set.of(claim(wiki.meta())))
                .reconcile("wiki", seen -> firstImage(seen).and(reconcile(seen)));
        var options = ControllerOptions.of(WIKI).plansMay(V1PersistentVolumeClaim.class, "patch");
        // endregion
        return Operator.named("wiki-operator").crd(CRD).controller(controller).options(options);
    }

    // region wiki-reconcile
    static Plan<WikiStatus> reconcile(Observed<WikiSpec, WikiStatus> seen) {
        var secret = new V1Secret().metadata(seen.childMeta("login"));
        var login = GeneratedSecret.of(secret).password("password").retained();
        var database = Rollout.of(seen, database(seen)).replaceable();
        var migration = migration(seen);
        var web = Rollout.of(seen, web(seen)).autoscaled();

        return Plan.of(new WikiStatus(migration.complete()))
                .independently(part -> seen.spec().metrics() ? part.apply(metrics(seen)) : part)
                .generate(login)
                .applyAndWait(database)
                .applyAndWait(migration)
                .apply(web)
                .prune()
                .condition(Rollout.allReady(database, migration, web));
    }
    // endregion

    // region wiki-migration
    private static Rollout migration(Observed<WikiSpec, WikiStatus> seen) {
        var schema = ClaimMark.of(seen, "schema", claim(seen.meta()));
        String wanted = seen.spec().image();
        String image = schema.text().filter(done -> isNewer(done, wanted)).orElse(wanted);
        return Rollout.of(seen, migrationJob(seen, image)).onceOn(schema, image);
    }

    /** A StatefulSet names a claim after its template, itself and the pod's number. */
    private static String claim(Meta wiki) {
        return "data-" + wiki.name() + "-db-0";
    }
    // endregion

    /** Compares images such as {@code wiki:2} and {@code wiki:10.1}. Other tags, and images of two repositories, have no order. */
    static boolean isNewer(String image, String other) {
        Matcher one = RELEASE.matcher(image);
        Matcher two = RELEASE.matcher(other);
        return one.matches()
                && two.matches()
                && one.group(1).equals(two.group(1))
                && ModuleDescriptor.Version.parse(one.group(2)).compareTo(ModuleDescriptor.Version.parse(two.group(2)))
                        > 0;
    }

    // region wiki-remember
    /** Records the image with which the wiki was installed, because later versions must keep its defaults. */
    static Plan<WikiStatus> firstImage(Observed<WikiSpec, WikiStatus> seen) {
        String first = seen.remembered("first-image").orElse(seen.spec().image());
        return Plan.<WikiStatus>withoutStatus().remember("first-image", first);
    }
    // endregion

    // region wiki-database
    private static V1StatefulSet database(Observed<WikiSpec, WikiStatus> seen) {
        var claim = Resources.persistentVolumeClaim(
                new V1ObjectMeta().name("data"), seen.spec().storage(), null);
        var template = pods(seen, "db", "wiki-db:1", "Always");
        var mount = new V1VolumeMount().name("data").mountPath("/var/lib/wiki-db");
        requireNonNull(template.getSpec()).getContainers().getFirst().addVolumeMountsItem(mount);
        var set = Resources.statefulSet(seen.childMeta("db"), labels(seen, "db"), 1, template);
        requireNonNull(set.getSpec()).serviceName(seen.meta().name() + "-db").addVolumeClaimTemplatesItem(claim);
        return set;
    }
    // endregion

    // region wiki-job
    private static V1Job migrationJob(Observed<WikiSpec, WikiStatus> seen, String image) {
        return new V1Job()
                .metadata(seen.childMeta("migration"))
                .spec(new V1JobSpec().template(pods(seen, "migration", image, "Never")));
    }
    // endregion

    private static V1Deployment web(Observed<WikiSpec, WikiStatus> seen) {
        var template = pods(seen, "web", seen.spec().image(), "Always");
        return Resources.deployment(seen.childMeta("web"), labels(seen, "web"), 1, template);
    }

    private static V1Service metrics(Observed<WikiSpec, WikiStatus> seen) {
        return Resources.service(seen.childMeta("metrics"), labels(seen, "web"), Map.of("metrics", 9000));
    }

    // region wiki-pods
    private static V1PodTemplateSpec pods(Observed<?, ?> seen, String role, String image, String restart) {
        var login = new V1EnvFromSource()
                .secretRef(new V1SecretEnvSource().name(seen.meta().name() + "-login"));
        return new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta().labels(labels(seen, role)))
                .spec(new V1PodSpec()
                        .restartPolicy(restart)
                        .addContainersItem(
                                new V1Container().name(role).image(image).addEnvFromItem(login)));
    }

    private static Map<String, String> labels(Observed<?, ?> seen, String role) {
        return Map.of("example.com/wiki", seen.meta().name(), "example.com/role", role);
    }
    // endregion
}
