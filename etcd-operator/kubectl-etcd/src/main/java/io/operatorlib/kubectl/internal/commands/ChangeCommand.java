package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.OperatorPresence;
import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Wait;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/**
 * A command that asks the operator for something with one write, and waits for it.
 *
 * <p><b>Guarantees.</b> Nothing is written while the operator is known to be absent: it would act when nobody expects it. Only a
 * status of the written object's UID and generation ends the wait.
 */
abstract class ChangeCommand extends ClusterCommand {
    /** Between two looks at the operator's Lease. */
    private static final Duration LEASE_CHECK = Duration.ofSeconds(20);

    @Option(names = "--dry-run", description = "Print the manifest, and do not apply it.")
    boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = Wait.Limit.class,
            description = "How long to wait. Default: 1h.")
    Duration timeout = Duration.ofHours(1);

    private Instant nextLeaseCheck = Instant.MIN;

    ChangeCommand(Plugin plugin) {
        super(plugin);
    }

    @Override
    final boolean needsName() {
        return true;
    }

    static void requireActive(Doc cluster) {
        if (cluster.is("spec.paused", "true") || cluster.is("spec.size", "0")) {
            throw new Failure(cluster.name()
                    + (cluster.is("spec.size", "0")
                            ? " is hibernated: set spec.size"
                            : " is paused: set spec.paused to false")
                    + " first. Nothing was changed.");
        }
    }

    /** @param goesOn what happens without the plugin, and how to follow or cancel it */
    final Doc submit(Supplier<Doc> write, String goesOn) {
        aftermath = "The request may have been stored. If so:\n" + goesOn;
        try {
            var written = write.get();
            aftermath = goesOn;
            return written;
        } catch (Failure e) {
            aftermath = e.isRefusal() ? "Nothing was changed." : aftermath;
            throw e;
        }
    }

    /** Takes back a request that the operator has refused or never seen. */
    abstract void withdraw(Kubectl kubectl, Doc written);

    final Failure giveUp(Kubectl kubectl, Doc written, String why) {
        try {
            withdraw(kubectl, written);
            aftermath = "The request was withdrawn.";
        } catch (Failure e) {
            aftermath = "The request could not be withdrawn: " + e.text() + "\n" + aftermath;
        }
        return new Failure(why);
    }

    final Doc await(Kubectl kubectl, Wait wait, String resource, Doc written, Predicate<Doc> hasEnded) {
        nextLeaseCheck = host.now().plus(LEASE_CHECK);
        return wait.until(() -> kubectl.get(resource, written.name()), current -> {
            if (!current.is("metadata.uid", written.text("metadata.uid"))) {
                aftermath = "See the cluster: " + kubectl.suggest("etcd", "status", clusterName);
                throw new Failure("the " + written.text("kind") + " " + written.name() + " was deleted");
            }
            if (current.isObserved() && hasEnded.test(current)) {
                return true;
            }
            if (wait.lasts(
                    "unseen", current.number("status.observedGeneration") < written.number("metadata.generation"))) {
                throw giveUp(
                        kubectl,
                        written,
                        "no operator has reacted. Check it with: "
                                + findOperator(kubectl).suggestCheck(kubectl));
            }
            checkOperator(kubectl, wait);
            return false;
        });
    }

    private void checkOperator(Kubectl kubectl, Wait wait) {
        if (host.now().isAfter(nextLeaseCheck)) {
            var operator = findOperator(kubectl);
            nextLeaseCheck = host.now().plus(LEASE_CHECK);
            if (wait.lasts("absent", operator.state() == OperatorPresence.State.Absent)) {
                throw new Failure(describeAbsence(kubectl, operator));
            }
        }
    }
}
