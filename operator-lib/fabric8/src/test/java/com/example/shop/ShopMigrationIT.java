package com.example.shop;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.operatorlib.Observed;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.fabric8.Fabric8;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/**
 * The page on migration, with the real JOSDK and a real kube-apiserver. That server runs no pods. The test compares the UID and
 * the spec of the Deployment instead, since Kubernetes restarts pods only if one of them changes.
 */
class ShopMigrationIT {
    private static final Duration DEADLINE = Duration.ofMinutes(1);
    private static final String HAND_BACK = "tools/hand-back";
    private static final PatchContext MERGE = new PatchContext.Builder()
            .withPatchType(PatchType.JSON_MERGE)
            .withFieldManager("user")
            .build();

    private final Accounts billing = new Accounts();
    private KubeApiServerProcess server;
    private KubernetesClient user;
    private Operator josdk;
    private RunningOperator port;

    @TempDir
    private Path folder;

    @BeforeEach
    void startServer() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
        user = connect();
    }

    @AfterEach
    void stopAll() throws Exception {
        if (josdk != null) {
            josdk.stop();
        }
        if (port != null) {
            port.stop(DEADLINE);
        }
        if (server != null) {
            user.close();
            server.close();
        }
    }

    private Resource<CustomResourceDefinition> installCrdAndShop() throws InterruptedException {
        Resource<CustomResourceDefinition> crd =
                user.apiextensions().v1().customResourceDefinitions().load(Shop.class.getResource("/crd.yaml"));
        crd.create();
        await(
                "Shops are served",
                // the API server first stores a CRD with conditions: null
                () -> Stream.ofNullable(crd.get().getStatus().getConditions())
                        .flatMap(List::stream)
                        .anyMatch(each -> each.getType().equals("Established")
                                && each.getStatus().equals("True")));
        user.resources(Shop.class)
                .inNamespace("default")
                .load(Shop.class.getResource("/shop.yaml"))
                .create();
        return crd;
    }

    @Test
    void thePortTakesOverTheLeaseAndTheChildrenAndHandsThemBack() throws Exception {
        Resource<CustomResourceDefinition> crd = installCrdAndShop();
        var published = crd.get().getSpec();
        startJosdk();
        awaitStatus("USD");
        List<Object> before = describeChildren();

        String preview = ShopOperator.operator(billing).dryRun(OperatorEnvironment.of(server.api()), DEADLINE);
        assertThat(preview).contains("deployments/a").doesNotContain(".spec.template", "! ");
        takeOver(() -> {});
        assertThat(describeChildren()).isEqualTo(before);
        assertThat(crd.get().getSpec()).isEqualTo(published);

        edit("EUR");
        before = describeChildren();
        assertThat(port.stop(DEADLINE)).isTrue();
        shop().subresource("status").patch(MERGE, "{\"status\": null}");
        startJosdk();
        awaitStatus("EUR");
        assertThat(describeChildren()).isEqualTo(before);

        // the sample applies without force, and by now shares each field with the port
        handBack("shop-operator fabric8 deployments,configmaps,persistentvolumeclaims")
                .successful();
        edit("CHF");

        before = describeChildren();
        takeOver(this::releaseLease);
        assertThat(describeChildren()).isEqualTo(before);
        shop().delete();
        shop().waitUntilCondition(Objects::isNull, 1, MINUTES);
        assertThat(billing.owners).containsExactly(Accounts.CLOSED);
    }

    @Slow
    @Test
    void aStatefulSetKeepsItsTemplateBothWaysAndThenLosesAVariable() throws Exception {
        installCrdAndShop();
        startJosdkWithDatabase();
        awaitStatus("USD");
        String template = printTemplate();
        assertThat(template).contains("1536Mi", "SALES_TAX");
        josdk.stop();

        port = ShopPlanTest.portWith(ShopMigrationIT::planWithDatabase).start(OperatorEnvironment.of(server.api()));
        await(
                "the port has the database and the status",
                () -> isAppliedByPort(database()) && !managers(shop().get()).contains("shopreconciler"));
        assertThat(printTemplate()).isEqualTo(template);
        assertThat(port.stop(DEADLINE)).isTrue();

        assertThat(handBack("misspelled shopreconciler statefulsets").expect(1)).contains("nothing to hand back");
        handBack("shop-operator shopreconciler statefulsets --namespace kube-system")
                .expect(1);
        handBack("shop-operator shopreconciler statefulsets --selector app=other")
                .expect(1);
        handBack("shop-operator statefulsets").expect(2);
        String controller = "shop-operator/shops.example.com";
        handBack("shop-operator " + controller + " statefulsets").successful();
        assertThat(handBack("shop-operator shopreconciler shops,statefulsets").expect(1))
                .contains("First hand back " + controller);
        handBack(controller + " shop-operator statefulsets").successful();
        for (String line : Files.readAllLines(Checkout.file("docs/getting-started/migrate-from-josdk.md"))) {
            if (line.startsWith(HAND_BACK)) {
                handBack(line.substring(HAND_BACK.length()).strip()).successful();
            }
        }
        assertThat(shop().get().getMetadata().getManagedFields())
                .filteredOn(entry -> "status".equals(entry.getSubresource()))
                .extracting(entry -> entry.getManager() + " " + entry.getOperation())
                .containsExactly("shopreconciler Apply");
        startJosdkWithDatabase();
        await("JOSDK has applied the database", () -> !isAppliedByPort(database()));
        assertThat(printTemplate()).isEqualTo(template);

        edit("EUR");
        assertThat(printTemplate()).doesNotContain("SALES_TAX");
        shop().delete();
        shop().waitUntilCondition(Objects::isNull, 1, MINUTES);
    }

    /** The Service of the conversion webhook does not exist, as after both operators have been stopped. */
    @Test
    void handBackRefusesToEraseTheManagersAndWarnsOfAnUnknownTarget() throws Exception {
        String version =
                "served: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}";
        kubectl("create -f -", """
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: tills.example.com},
                 spec: {group: example.com, scope: Namespaced, names: {kind: Till, plural: tills},
                        versions: [{name: v1, storage: false, %1$s}, {name: v2, storage: true, %1$s}]}}""".formatted(version));
        kubectl("wait --for=condition=Established crd/tills.example.com", "");
        kubectl(
                "apply --server-side --field-manager=gitops -f -",
                "{apiVersion: example.com/v1, kind: Till, metadata: {name: a}, spec: {size: 1}}");
        kubectl(
                "patch tills.v2.example.com a --subresource=status --type=merge --field-manager=port -p {\"status\":{\"ready\":true}}",
                "");
        assertThat(handBack("port formr tills").expect(0))
                .contains("warning: none of these objects has a manager formr");

        kubectl("patch crd tills.example.com --type=merge --patch-file=/dev/stdin", """
                spec: {conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1],
                                    clientConfig: {service: {namespace: default, name: stopped}}}}}""");
        await(
                "the conversion fails",
                () -> server.api()
                        .send(ApiRequest.of(ApiRequest.Method.GET, "/apis/example.com/v1/namespaces/default/tills/a"))
                        .text()
                        .contains("conversion webhook"));

        assertThat(handBack("formr former tills").expect(1)).contains("would not store the field managers");
        assertThat(kubectl("get tills.v2.example.com a --show-managed-fields -o yaml", ""))
                .contains("manager: gitops", "manager: formr");
    }

    private String kubectl(String arguments, String input) throws IOException {
        return Command.of(Programs.kubectl())
                .with((Object[]) arguments.split(" ", -1))
                .env("KUBECONFIG", Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig()))
                .env("KUBECACHEDIR", folder)
                .input(input)
                .run(DEADLINE)
                .expect(0);
    }

    private static Plan<Shop.Status> planWithDatabase(Observed<Shop.Spec, Shop.Status> seen) {
        Shop shop = Fabric8.model(seen.resource(), Shop.class);
        return ShopOperator.reconcile(seen).apply(Fabric8.child(seen, DatabaseReconciler.database(shop)));
    }

    private ChildProcess handBack(String arguments) throws IOException {
        Programs.onPath("jq");
        return Command.of(Checkout.file(HAND_BACK))
                .with((Object[]) arguments.split(" ", -1))
                .env("KUBECONFIG", Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig()))
                .env("KUBECACHEDIR", folder)
                .env("PATH", Programs.kubectl().getParent() + File.pathSeparator + System.getenv("PATH"))
                .run(DEADLINE);
    }

    private static boolean isAppliedByPort(HasMetadata child) {
        return child.getMetadata().getAnnotations().containsKey("child.operatorlib.io/shops.example.com");
    }

    private StatefulSet database() {
        return user.apps().statefulSets().inNamespace("default").withName("a").get();
    }

    /** A StatefulSet's revision is a hash of this text. fabric8's {@code equals} ignores the spelling of a quantity. */
    private String printTemplate() {
        return user.getKubernetesSerialization().asJson(database().getSpec().getTemplate());
    }

    private void startJosdkWithDatabase() {
        josdk = new Operator(ConfigurationService.newOverriddenConfigurationService(
                settings -> settings.withKubernetesClient(connect())));
        josdk.register(new DatabaseReconciler(billing));
        josdk.start();
    }

    private void takeOver(Runnable afterStop) throws InterruptedException {
        port = ShopOperator.operator(billing).start(OperatorEnvironment.of(server.api()));
        await("the port is ready", port::ready);
        assertThat(leader()).isEqualTo("josdk");
        assertThat(children()).allSatisfy(child -> assertThat(managers(child)).containsExactly("fabric8"));

        josdk.stop();
        afterStop.run();
        await(
                "the port has the children",
                () -> children().stream().noneMatch(child -> managers(child).contains("fabric8"))
                        && isAppliedByPort(deployment()));
        assertThat(leader()).isNotEmpty().isNotEqualTo("josdk");
    }

    /** Saves the second wait for the expiry of the Lease. */
    private void releaseLease() {
        if ("josdk".equals(leader())) {
            user.leases()
                    .inNamespace("default")
                    .withName("shop-operator")
                    .patch(MERGE, "{\"spec\": {\"holderIdentity\": \"\"}}");
        }
    }

    private void startJosdk() {
        var election = LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration("shop-operator")
                .withLeaseNamespace("default")
                .withIdentity("josdk")
                .withRetryPeriod(Duration.ofMillis(300))
                .buildForTest(false);
        josdk = new Operator(ConfigurationService.newOverriddenConfigurationService(
                settings -> settings.withKubernetesClient(connect()).withLeaderElectionConfiguration(election)));
        josdk.register(new ShopReconciler(billing));
        josdk.start();
    }

    private void edit(String currency) throws InterruptedException {
        shop().patch(MERGE, "{\"spec\": {\"currency\": \"" + currency + "\"}}");
        awaitStatus(currency);
        await(
                "the server has the currency",
                () -> deployment()
                        .getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getAnnotations()
                        .containsValue(currency));
    }

    private void awaitStatus(String currency) throws InterruptedException {
        await(
                "the status has " + currency,
                () -> new Shop.Status(currency).equals(shop().get().getStatus()));
    }

    private List<Object> describeChildren() {
        return List.of(
                children().stream().map(child -> child.getMetadata().getUid()).toList(),
                children().stream()
                        .map(child -> child.getMetadata().getOwnerReferences().stream()
                                // a reference to itself holds the claim for the cleanup
                                .filter(owner -> !owner.getUid()
                                        .equals(child.getMetadata().getUid()))
                                .toList())
                        .toList(),
                deployment().getSpec(),
                user.configMaps().inNamespace("default").withName("a").get().getData());
    }

    private List<HasMetadata> children() {
        return List.of(
                deployment(),
                user.configMaps().inNamespace("default").withName("a").get(),
                user.persistentVolumeClaims()
                        .inNamespace("default")
                        .withName("a")
                        .get());
    }

    /** Leaves out the patch that holds the claim for the cleanup, which is not handed back. */
    private static List<String> managers(HasMetadata object) {
        return object.getMetadata().getManagedFields().stream()
                .filter(entry -> !(entry.getOperation().equals("Update")
                        && entry.getFieldsV1().toString().contains("held-for")))
                .map(ManagedFieldsEntry::getManager)
                .toList();
    }

    private Deployment deployment() {
        return user.apps().deployments().inNamespace("default").withName("a").get();
    }

    private Resource<Shop> shop() {
        return user.resources(Shop.class).inNamespace("default").withName("a");
    }

    private String leader() {
        return user.leases()
                .inNamespace("default")
                .withName("shop-operator")
                .get()
                .getSpec()
                .getHolderIdentity();
    }

    private KubernetesClient connect() {
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(server.kubeconfig()))
                .build();
    }

    private static void await(String what, BooleanSupplier condition) {
        Await.within(DEADLINE).until(what, condition);
    }
}
