package catalogue.josdk;

import catalogue.Bug;
import catalogue.Variant;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import io.operatorlib.crashtest.CrashTests;
import java.nio.file.Path;

/** Starts and installs the operators on JOSDK. */
public final class JosdkOperators {
    /** Shared, because Jackson would otherwise analyse the model classes again at each start. */
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private JosdkOperators() {}

    /** Starts an operator as the first example of the manual does. */
    public static AutoCloseable start(Variant variant, CrashTests.Run run) {
        var client = new KubernetesClientBuilder()
                .withKubernetesSerialization(JSON)
                .withConfig(Config.fromKubeconfig(run.kubeconfig()));
        var operator = new Operator(ConfigurationService.newOverriddenConfigurationService(
                o -> o.withKubernetesClient(client.build()).withUseSSAToPatchPrimaryResource(false)));
        switch (variant.host()) {
            case TENANT -> operator.register(TenantReconciler.of(variant, run.fixture(Billing.class)));
            case BINDING -> operator.register(new BindingReconciler(variant));
            case POOL -> operator.register(new PoolReconciler(variant));
            default -> throw new IllegalArgumentException(variant.host() + " is not on JOSDK");
        }
        operator.start();
        return operator::stop;
    }

    public static Path role(Variant variant) {
        return variant.file(variant.has(Bug.NO_PERMISSION_TO_DELETE) ? "narrow-role.yaml" : "role.yaml");
    }

    /** The number of external accounts that the example needs. */
    public static int accounts(Variant variant) {
        return variant.host() == Bug.Host.TENANT ? 1 : 0;
    }
}
