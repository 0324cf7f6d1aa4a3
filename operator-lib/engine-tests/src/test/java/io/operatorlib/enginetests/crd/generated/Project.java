package io.operatorlib.enginetests.crd.generated;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorInternals;
import io.operatorlib.Plan;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.enginetests.crd.generated.Release.Stage;
import io.operatorlib.enginetests.crd.generated.Release.Version;
import io.operatorlib.enginetests.crd.generated.Sequence.Trait;
import io.operatorlib.testing.CrdRevisions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The team's project: it makes an operator of each release, and checks it as the archetype's test does. The operator keeps a
 * ConfigMap for each field that has a value, and prunes the others.
 *
 * @param id the namespace, and the first part of the API group
 * @param port the port of the conversion webhook
 * @param folder gets the recorded revisions
 * @param operators those that were made already
 */
record Project(Sequence sequence, SpecTypes types, String id, int port, Path folder, Map<Release, Operator> operators) {
    record Status(int children) {}

    record OwnCondition(
            String type,
            String status,
            @Nullable String reason,
            @Nullable String message) {}

    record StatusWithConditions(int children, List<OwnCondition> conditions) {}

    boolean appliesCrd() {
        return !sequence.is(Trait.CHECK) && !sequence.is(Trait.PRINT);
    }

    /** Returns why the build fails. */
    Optional<String> build(Release release) {
        try {
            CrdRevisions.verify(operator(release), folder.resolve("crd-revisions.txt"));
            return Optional.empty();
        } catch (AssertionError | IllegalArgumentException e) {
            // the run that accepts and records a revision fails, too
            return Optional.of(String.valueOf(e.getMessage()))
                    .filter(text -> !text.startsWith("a new revision was added"));
        }
    }

    Operator operator(Release release) {
        return operators.computeIfAbsent(release, this::makeOperator);
    }

    private Operator makeOperator(Release release) {
        var operator = Operator.named("apps")
                .crd(crd(release))
                .crdPolicy(
                        appliesCrd() ? CrdPolicy.APPLY : sequence.is(Trait.CHECK) ? CrdPolicy.CHECK : CrdPolicy.PRINT)
                .namespaces(List.of(id))
                .withoutHttpServer()
                .controller(Controller.of(kind(release.hub()))
                        .owns(V1ConfigMap.class)
                        .reconcile(seen -> reconcile(release.hub(), seen)));
        return webhook(release).map(operator::webhookServer).orElse(operator);
    }

    /** The CRD that an administrator applies, in JSON. */
    String printCrd(Release release) {
        return new OperatorInternals(operator(release)).crds().get(0).json();
    }

    private Crd crd(Release release) {
        Crd crd = Crd.hub(kind(release.hub()))
                .revision(release.revision())
                .upgradesFrom(release.oldestRevision())
                .shortNames(release.shortNames().toArray(String[]::new));
        crd = release.dropped().isEmpty() ? crd : crd.dropping(release.listDroppedPaths());
        crd = release.acceptedNarrowing() == 0 ? crd : crd.acceptNarrowing(release.acceptedNarrowing());
        crd = appliesCrd() ? crd : crd.migratingStorage();
        for (Version version : release.spokes()) {
            var spoke = CrdVersion.of(kind(version));
            spoke = sequence.is(Trait.STRICT_SPOKES) ? spoke.strict() : spoke;
            spoke = version.stage().compareTo(Stage.SERVED) <= 0 ? spoke : spoke.deprecated("use a later version");
            crd = crd.spoke(version.isServed() ? spoke : spoke.unserved());
        }
        return crd;
    }

    Optional<ConversionServer> webhook(Release release) {
        if (sequence.is(Trait.UNCONVERTED) || release.spokes().isEmpty()) {
            return Optional.empty();
        }
        Version hub = release.hub();
        var conversion = Conversion.hub(kind(hub));
        for (Version spoke : release.spokes()) {
            conversion = conversion.spoke(kind(spoke), types.convert(spoke, hub), types.convert(hub, spoke));
        }
        return Optional.of(ConversionServer.at("https://127.0.0.1:" + port, "certificates")
                .namespace(id)
                .converting(conversion));
    }

    @SuppressWarnings("unchecked") // the reconciler's status is of this class
    private Kind<Object, Object> kind(Version version) {
        return Kind.of(id + ".example.com", version.name(), "App", types.of(version), (Class<Object>)
                status(0).getClass());
    }

    private Object status(int children) {
        return sequence.is(Trait.OWN_CONDITIONS) ? new StatusWithConditions(children, List.of()) : new Status(children);
    }

    private Plan<Object> reconcile(Version hub, Observed<Object, Object> seen) {
        var children = new ArrayList<V1ConfigMap>();
        for (Field field : hub.fields().keySet()) {
            Object value = SpecTypes.read(seen.spec(), hub.nameOf(field));
            if (value instanceof List<?> list) {
                value = list.isEmpty() ? null : list.get(0);
            }
            if (value != null) {
                children.add(
                        new V1ConfigMap().metadata(seen.childMeta(field.id())).data(Map.of("value", value.toString())));
            }
        }
        Plan<Object> plan = Plan.of(status(children.size()));
        for (V1ConfigMap child : children) {
            plan = plan.apply(child);
        }
        return plan.prune();
    }
}
