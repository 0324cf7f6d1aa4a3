package io.operatorlib.etcd.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.Selection;
import io.operatorlib.ValueInternals;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.JetcdEtcd;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.continuous.Uploaders;
import io.operatorlib.etcd.internal.operator.Controllers;
import io.operatorlib.internal.kube.KindRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The memory of the operator follows its own objects, not the size of the Kubernetes cluster. */
final class WatchedObjectsTest {
    @Test
    void everyWatchOfAnotherApiGroupSelectsByALabelOrAName() {
        var image = OperatorImage.of(Map.of("POD_NAME", "operator", "POD_NAMESPACE", "platform"));
        var selections = new ArrayList<Selection<?, ?>>();
        try (var etcd = new JetcdEtcd()) {
            for (Controller<?, ?> controller : List.of(
                    Controllers.clusters(etcd, image),
                    Controllers.backups(image, Uploaders.overHttp()),
                    Controllers.restores(image))) {
                selections.addAll(controller.owned());
                ValueInternals.declarationsOf(controller)
                        .watches()
                        .forEach(watched -> selections.add(watched.selection()));
            }
        }

        assertThat(selections)
                .filteredOn(selection -> !KindRef.of(selection).group().equals(EtcdCluster.GROUP))
                .isNotEmpty()
                .allMatch(selection ->
                        !selection.labels().isEmpty() || selection.fields().containsKey("metadata.name"));
    }
}
