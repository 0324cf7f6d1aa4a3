package bench;

import io.kubernetes.client.common.KubernetesListObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.extended.controller.Controller;
import io.kubernetes.client.extended.controller.builder.ControllerBuilder;
import io.kubernetes.client.extended.controller.reconciler.Reconciler;
import io.kubernetes.client.extended.controller.reconciler.Request;
import io.kubernetes.client.extended.controller.reconciler.Result;
import io.kubernetes.client.informer.SharedIndexInformer;
import io.kubernetes.client.informer.SharedInformerFactory;
import io.kubernetes.client.informer.cache.Lister;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.apis.CustomObjectsApi;
import io.kubernetes.client.openapi.models.V1Condition;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapList;
import io.kubernetes.client.openapi.models.V1ListMeta;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.generic.GenericKubernetesApi;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Gadget operator on io.kubernetes:client-java-extended (its builder API, as in its ControllerExample). */
public class GadgetOperator {

    public static class GadgetSpec {
        String text;
    }

    public static class GadgetStatus {
        Boolean ready;
        Long observedGeneration;
        List<V1Condition> conditions;
    }

    public static class Gadget implements KubernetesObject {
        String apiVersion = "bench.example.io/v1";
        String kind = "Gadget";
        V1ObjectMeta metadata;
        GadgetSpec spec;
        GadgetStatus status;

        public V1ObjectMeta getMetadata() {
            return metadata;
        }

        public String getApiVersion() {
            return apiVersion;
        }

        public String getKind() {
            return kind;
        }
    }

    public static class GadgetList implements KubernetesListObject {
        String apiVersion = "bench.example.io/v1";
        String kind = "GadgetList";
        V1ListMeta metadata;
        List<Gadget> items;

        public V1ListMeta getMetadata() {
            return metadata;
        }

        public List<Gadget> getItems() {
            return items;
        }

        public String getApiVersion() {
            return apiVersion;
        }

        public String getKind() {
            return kind;
        }
    }

    static final Logger LOG = LoggerFactory.getLogger(GadgetOperator.class);

    static class GadgetReconciler implements Reconciler {
        final Lister<Gadget> gadgets;
        final Lister<V1ConfigMap> configMaps;
        final GenericKubernetesApi<Gadget, GadgetList> gadgetApi;
        final GenericKubernetesApi<V1ConfigMap, V1ConfigMapList> configMapApi;

        GadgetReconciler(
                Lister<Gadget> gadgets,
                Lister<V1ConfigMap> configMaps,
                GenericKubernetesApi<Gadget, GadgetList> gadgetApi,
                GenericKubernetesApi<V1ConfigMap, V1ConfigMapList> configMapApi) {
            this.gadgets = gadgets;
            this.configMaps = configMaps;
            this.gadgetApi = gadgetApi;
            this.configMapApi = configMapApi;
        }

        @Override
        public Result reconcile(Request request) {
            Reconciles.count();
            try {
                Gadget gadget = gadgets.namespace(request.getNamespace()).get(request.getName());
                if (gadget == null) {
                    return new Result(false);
                }
                V1ConfigMap existing =
                        configMaps.namespace(request.getNamespace()).get(request.getName());
                Map<String, String> data = Map.of("text", gadget.spec.text);
                if (existing == null) {
                    configMapApi.create(desired(gadget, data)).throwsApiException();
                } else if (!data.equals(existing.getData()) || !owned(existing, gadget)) {
                    V1ConfigMap updated = desired(gadget, data);
                    updated.getMetadata()
                            .setResourceVersion(existing.getMetadata().getResourceVersion());
                    configMapApi.update(updated).throwsApiException();
                }
                Long generation = gadget.metadata.getGeneration();
                if (gadget.status == null
                        || !Boolean.TRUE.equals(gadget.status.ready)
                        || !generation.equals(gadget.status.observedGeneration)) {
                    GadgetStatus status = new GadgetStatus();
                    status.ready = true;
                    status.observedGeneration = generation;
                    status.conditions = List.of(new V1Condition()
                            .type("Reconciled")
                            .status("True")
                            .reason("Reconciled")
                            .message("the last plan was carried out")
                            .observedGeneration(generation)
                            .lastTransitionTime(
                                    gadget.status == null
                                            ? OffsetDateTime.now()
                                            : gadget.status.conditions.get(0).getLastTransitionTime()));
                    replaceStatus(gadget, status); // GenericKubernetesApi.updateStatus gets the reply 415
                    LOG.info("reconciled controller=gadget object={} generation={}", request, generation);
                }
                return new Result(false);
            } catch (Exception e) {
                System.err.println("reconcile " + request + ": " + e);
                return new Result(true);
            }
        }

        private void replaceStatus(Gadget gadget, GadgetStatus status) throws Exception {
            Gadget copy = new Gadget();
            copy.metadata = gadget.metadata;
            copy.spec = gadget.spec;
            copy.status = status;
            new CustomObjectsApi(client)
                    .replaceNamespacedCustomObjectStatus(
                            "bench.example.io",
                            "v1",
                            gadget.metadata.getNamespace(),
                            "gadgets",
                            gadget.metadata.getName(),
                            copy)
                    .execute();
        }

        private static boolean owned(V1ConfigMap configMap, Gadget gadget) {
            List<V1OwnerReference> owners = configMap.getMetadata().getOwnerReferences();
            return owners != null && owners.stream().anyMatch(o -> o.getUid().equals(gadget.metadata.getUid()));
        }

        private static V1ConfigMap desired(Gadget gadget, Map<String, String> data) {
            return new V1ConfigMap()
                    .apiVersion("v1")
                    .kind("ConfigMap")
                    .metadata(new V1ObjectMeta()
                            .namespace(gadget.metadata.getNamespace())
                            .name(gadget.metadata.getName())
                            .addOwnerReferencesItem(new V1OwnerReference()
                                    .apiVersion("bench.example.io/v1")
                                    .kind("Gadget")
                                    .name(gadget.metadata.getName())
                                    .uid(gadget.metadata.getUid())
                                    .controller(true)
                                    .blockOwnerDeletion(true)))
                    .data(data);
        }
    }

    static ApiClient client;

    static Request ownerOf(V1ConfigMap configMap) {
        List<V1OwnerReference> owners = configMap.getMetadata().getOwnerReferences();
        if (owners != null) {
            for (V1OwnerReference owner : owners) {
                if (Boolean.TRUE.equals(owner.getController()) && "Gadget".equals(owner.getKind())) {
                    return new Request(configMap.getMetadata().getNamespace(), owner.getName());
                }
            }
        }
        return new Request("", ""); // the builder offers no way to map an object to nothing but an add filter
    }

    static boolean hasOwner(V1ConfigMap configMap) {
        return !ownerOf(configMap).getName().isEmpty();
    }

    public static void main(String[] args) throws Exception {
        client = ClientBuilder.standard().build();
        client.setReadTimeout(0); // informers need it
        GenericKubernetesApi<Gadget, GadgetList> gadgetApi =
                new GenericKubernetesApi<>(Gadget.class, GadgetList.class, "bench.example.io", "v1", "gadgets", client);
        GenericKubernetesApi<V1ConfigMap, V1ConfigMapList> configMapApi =
                new GenericKubernetesApi<>(V1ConfigMap.class, V1ConfigMapList.class, "", "v1", "configmaps", client);
        String namespace = System.getenv("POD_NAMESPACE");
        SharedInformerFactory factory = new SharedInformerFactory(client);
        SharedIndexInformer<Gadget> gadgets = factory.sharedIndexInformerFor(gadgetApi, Gadget.class, 0, namespace);
        SharedIndexInformer<V1ConfigMap> configMaps =
                factory.sharedIndexInformerFor(configMapApi, V1ConfigMap.class, 0, namespace);
        Controller controller = ControllerBuilder.defaultBuilder(factory)
                .watch(queue -> ControllerBuilder.controllerWatchBuilder(Gadget.class, queue)
                        .build())
                .watch(queue -> ControllerBuilder.controllerWatchBuilder(V1ConfigMap.class, queue)
                        .withWorkQueueKeyFunc(GadgetOperator::ownerOf)
                        .withOnAddFilter(GadgetOperator::hasOwner)
                        .withOnUpdateFilter((_, after) -> hasOwner(after))
                        .withOnDeleteFilter((configMap, _) -> hasOwner(configMap))
                        .build())
                .withReconciler(new GadgetReconciler(
                        new Lister<>(gadgets.getIndexer()),
                        new Lister<>(configMaps.getIndexer()),
                        gadgetApi,
                        configMapApi))
                .withReadyFunc(gadgets::hasSynced)
                .withReadyFunc(configMaps::hasSynced)
                .withWorkerCount(8) // default 16
                .withName("gadget")
                .build();
        ControllerBuilder.controllerManagerBuilder(factory)
                .addController(controller)
                .build()
                .run();
    }
}
