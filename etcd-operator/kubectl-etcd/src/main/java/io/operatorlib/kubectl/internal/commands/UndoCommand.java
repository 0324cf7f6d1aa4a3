package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Undoes a restore. An undo is itself a restore, and is undone only by name. */
@Command(name = "undo", description = "Get back the data that a restore has replaced.")
final class UndoCommand extends ReplaceDataCommand {
    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "RESTORE",
            converter = Resources.Name.class,
            description = "The EtcdRestore. Default: the last one.")
    String restore = "";

    UndoCommand(Plugin plugin) {
        super(plugin, "undo");
    }

    @Override
    boolean agreesWith(Doc spec, Doc cluster) {
        return restore.isEmpty() || spec.is("undo", restore);
    }

    @Override
    Proposal propose(Kubectl kubectl, Doc cluster, List<Doc> done) {
        var last = done.stream().findFirst().orElse(Doc.NONE);
        // if the data of an undo is lost, only its source can help
        if (last.has("spec.undo") && agreesWith(last.at("spec"), cluster) && !isLost(cluster)) {
            throw new Failure(
                    last.text("spec.undo") + " has already been undone. Nothing was changed. To undo that undo: "
                            + kubectl.suggest("etcd", "undo", cluster.name(), last.name()));
        }
        String name = Text.or(restore, Text.or(last.text("spec.undo"), last.name()));
        if (name.isEmpty()) {
            throw new Failure("no EtcdRestore has replaced the data of " + cluster.name()
                    + " since that was created. For an older or a deleted one, give its name");
        }
        // the old volumes outlive a deleted EtcdRestore, and the operator finds them by its name
        var known = done.stream().filter(any -> any.name().equals(name)).findFirst();
        if (known.isPresent() && !known.get().has("status.undo")) {
            throw new Failure(
                    "the EtcdRestore " + name + " has not kept the data that it replaced: restore a snapshot instead");
        }
        return new Proposal(
                Doc.NONE.with("undo", name),
                "the data from before the EtcdRestore " + name,
                "all writes since that restore"
                        + known.map(any -> ", which began "
                                        + Text.age(any.time("metadata.creationTimestamp"), host.now()) + " ago")
                                .orElse(""));
    }
}
