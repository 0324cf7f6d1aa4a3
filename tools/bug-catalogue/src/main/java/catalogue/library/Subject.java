package catalogue.library;

import catalogue.Variant;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.testing.SimCluster;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What adapts the archetype's tests to an operator. The archetype edits a title and looks for it in a page; here that is the first
 * field of the spec, and the child that shows it.
 *
 * @param example the spec of example.yaml
 * @param edit changes the first field
 * @param revert changes it back
 */
public record Subject<S, C extends KubernetesObject>(
        Kind<S, Status> kind,
        Supplier<Operator> operator,
        Function<Observed<S, Status>, Plan<Status>> reconciler,
        S example,
        UnaryOperator<S> edit,
        UnaryOperator<S> revert,
        Class<C> childType,
        Function<S, String> childName,
        Function<S, Predicate<C>> shows) {

    /** The operator's present release. */
    public static Subject<?, ?> of(Variant variant) {
        return of(variant, 2);
    }

    /** The release before it, from which users upgrade. */
    public static Subject<?, ?> released(Variant variant) {
        return of(variant, 1);
    }

    private static Subject<?, ?> of(Variant variant, int release) {
        return switch (variant.host()) {
            case APP -> describe(new AppOperator(variant, release));
            case PROXY -> describe(new ProxyOperator(variant));
            case EXPORT -> describe(new ExportOperator(variant));
            default -> throw new IllegalArgumentException(variant.host() + " is not on operator-lib");
        };
    }

    private static Subject<AppOperator.Spec, V1Deployment> describe(AppOperator app) {
        return new Subject<>(
                AppOperator.KIND,
                app::operator,
                app::reconcile,
                new AppOperator.Spec("1"),
                spec -> new AppOperator.Spec("2"),
                spec -> new AppOperator.Spec("1"),
                V1Deployment.class,
                spec -> "hello-web",
                spec -> child -> child.getSpec().getTemplate().getSpec().getContainers().stream()
                        .anyMatch(container -> AppOperator.image(spec).equals(container.getImage())));
    }

    private static Subject<ProxyOperator.Spec, V1ConfigMap> describe(ProxyOperator proxy) {
        var hosts = new ProxyOperator.Hosts(List.of("shop", "blog", "wiki", "mail", "chat"));
        return new Subject<>(
                ProxyOperator.KIND,
                proxy::operator,
                proxy::reconcile,
                new ProxyOperator.Spec("info", hosts, true),
                spec -> new ProxyOperator.Spec("debug", spec.hosts(), spec.metrics()),
                spec -> new ProxyOperator.Spec("info", spec.hosts(), spec.metrics()),
                V1ConfigMap.class,
                spec -> "hello-config",
                spec -> child -> spec.logLevel().equals(child.getData().get("LOG_LEVEL")));
    }

    private static Subject<ExportOperator.Spec, V1ConfigMap> describe(ExportOperator export) {
        return new Subject<>(
                ExportOperator.KIND,
                export::operator,
                export::reconcile,
                new ExportOperator.Spec("first", "Hello"),
                spec -> new ExportOperator.Spec("second", spec.text()),
                spec -> new ExportOperator.Spec("first", spec.text()),
                V1ConfigMap.class,
                spec -> "hello-" + spec.suffix(),
                spec -> child -> spec.text().equals(child.getData().get("text")));
    }

    /** Whether the child shows the spec that the resource has now. */
    public boolean followsSpec(SimCluster cluster) {
        return cluster.get(kind, "hello")
                .map(hello -> hello.spec())
                .flatMap(spec -> cluster.get(childType, childName.apply(spec)).filter(shows.apply(spec)))
                .isPresent();
    }
}
