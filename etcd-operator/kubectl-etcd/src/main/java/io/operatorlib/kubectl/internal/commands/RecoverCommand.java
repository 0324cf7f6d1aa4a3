package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Applies the recovery that the operator proposes in {@code status.recovery}. */
@Command(name = "recover", description = "After a loss of the quorum, go on with the data of one member.")
final class RecoverCommand extends ReplaceDataCommand {
    @Option(
            names = "--member",
            paramLabel = "MEMBER",
            converter = Resources.Name.class,
            description = "Default: the one that the operator proposes.")
    String member = "";

    RecoverCommand(Plugin plugin) {
        super(plugin, "recover");
    }

    @Override
    boolean agreesWith(Doc spec, Doc cluster) {
        String wanted = Text.or(member, spec.has("bestVolume") ? "" : cluster.text("status.recovery.member"));
        return wanted.isEmpty() || spec.is("member", wanted) || spec.is("volume.claimName", wanted);
    }

    /** The quorum may come back while the user reads the question. */
    @Override
    List<Object> readPremises(Doc cluster) {
        return List.of(super.readPremises(cluster), cluster.text("status.recovery.manifest"), isIntact(cluster));
    }

    /** The operator refuses a recovery then, so the user is not asked to confirm one. */
    private static boolean isIntact(Doc cluster) {
        var available = cluster.condition("Available");
        return (available.is("status", "True") || available.is("reason", "NoSpace"))
                && !cluster.has("status.recovery")
                && !cluster.condition("DataConsistent").is("status", "False");
    }

    @Override
    Proposal propose(Kubectl kubectl, Doc cluster, List<Doc> done) {
        var recovery = cluster.at("status.recovery");
        var spec = Doc.parse(recovery.text("manifest")).at("spec");
        if (!member.isEmpty()) {
            Resources.requireMember(cluster, member);
            if (!dryRun && isIntact(cluster)) {
                throw new Failure(cluster.name()
                        + " has a quorum, so a recovery would only lose writes. Nothing was changed. For the next step: "
                        + kubectl.suggest("etcd", "status", cluster.name()));
            }
            // the operator proposes a volume if no member can be asked
            return new Proposal(
                    spec.exists() && !spec.has("member")
                            ? Doc.NONE.with("volume.claimName", member).with("file", "data/member/snap/db")
                            : Doc.NONE.with("member", member),
                    "the data of " + member,
                    "all writes that this member does not have when it is copied");
        }

        if (!spec.exists()) {
            throw new Failure("the operator proposes no recovery for " + cluster.name() + ", whose state is "
                    + Text.or(cluster.condition("Ready").text("reason"), "unknown")
                    + ". It does once the quorum is lost, if a member has its data. Nothing was changed. For the next step: "
                    + kubectl.suggest("etcd", "status", cluster.name()));
        }
        return new Proposal(
                spec,
                spec.has("bestVolume")
                        ? "the newest data on the volumes of the members"
                        : "the data of " + recovery.text("member"),
                recovery.text("loses"));
    }
}
