// region share-operator
package com.example;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Keeps the folders of each Share on a file server. */
public final class ShareOperator {
    record ShareSpec(List<String> folders, String note) {}

    record ShareStatus() {}

    record Folder(String note, String id) {}

    static final Kind<ShareSpec, ShareStatus> SHARE =
            Kind.of("example.com", "v1", "Share", ShareSpec.class, ShareStatus.class);
    static final ExternalKind<Folder> FOLDER = ExternalKind.of("folder", Folder.class)
            .comparing(Folder::note)
            .holdsData()
            .identifiedBy(Folder::id);

    private ShareOperator() {}

    static Plan<ShareStatus> reconcile(Observed<ShareSpec, ShareStatus> seen) {
        var plan = Plan.of(new ShareStatus());
        for (String name : seen.spec().folders()) {
            plan = plan.apply(FOLDER, name, new Folder(seen.spec().note(), ""));
        }
        return plan.prune(FOLDER).condition(Condition.ready(true, "Created", "all folders exist"));
    }

    static void main(String[] args) {
        var server = ExternalSystem.of(SHARE, "example.com/files", ShareOperator::prefix)
                .kind(FOLDER, new FileServer(Path.of("target/server")))
                .keptIf(_ -> true) // a deleted Share leaves its folders on the server
                .listingDelay(Duration.ofMillis(200)) // a network file system may show a change late
                .interval(Duration.ofSeconds(2));
        Operator.named("share-operator")
                .crd(Crd.hub(SHARE))
                .controller(Controller.of(SHARE).manages(server).reconcile(ShareOperator::reconcile))
                .withoutHttpServer()
                .run(args);
    }

    /** The cluster, the namespace and the name. None of them can contain the separator. */
    private static String prefix(String cluster, Meta share) {
        return cluster + "_" + share.namespace() + "_" + share.name() + "_";
    }
}
// endregion
