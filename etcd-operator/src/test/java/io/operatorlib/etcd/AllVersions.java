package io.operatorlib.etcd;

import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.continuous.Uploaders;
import io.operatorlib.etcd.internal.operator.Controllers;
import io.operatorlib.etcd.internal.operator.CustomResources;
import io.operatorlib.etcd.model.ModelEtcdClient;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.testing.apiserver.Webhooks;
import java.util.List;
import java.util.Optional;

/** The operator with all versions of its custom resources; the API server calls the conversion within this JVM. */
public final class AllVersions {
    private static final ConversionWebhook HERE = ConversionWebhook.url("https://webhook.invalid/convert");

    private static final List<Crd> CRDS =
            CustomResources.ALL.stream().map(crd -> crd.convertedBy(HERE)).toList();

    private AllVersions() {}

    public static Operator operator(Etcd etcd) {
        var image = OperatorImage.named("model/etcd-operator:1");
        Uploaders uploaders = url -> ((ModelEtcdClient) etcd).askUploader(url);
        var operator = Operator.named("etcd-operator")
                .controller(Controllers.clusters(etcd, image, /* readsNodes= */ false, Optional.of(uploaders)))
                .controller(Controllers.backups(image, uploaders))
                .controller(Controllers.restores(image))
                .options(ControllerOptions.of(ClusterSpec.KIND).expectsFailedPolls())
                .options(ControllerOptions.of(BackupSpec.KIND).expectsFailedPolls());
        for (var crd : CRDS) {
            operator = operator.crd(crd);
        }
        return operator;
    }

    /** One of several replicas of the operator, as they are installed. */
    public static Operator elected(Etcd etcd, String identity) {
        return EtcdOperator.ofClusters(etcd)
                .leaderElection(EtcdOperator.ELECTION.namespace("etcd-operator").identity(identity));
    }

    /** The conversion webhook. */
    public static Webhooks webhooks() {
        var reviews = ConversionReviews.of(CustomResources.WEBHOOK.conversions());
        return (_, review) -> reviews.answer(review);
    }
}
