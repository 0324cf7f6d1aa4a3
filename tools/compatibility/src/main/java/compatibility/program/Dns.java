package compatibility.program;

import io.operatorlib.Act;
import io.operatorlib.ActRefused;
import io.operatorlib.Observed;
import io.operatorlib.Performer;
import io.operatorlib.Permission;
import java.time.Duration;
import java.util.SortedSet;

/** The external system: it resolves host names to caches. */
public interface Dns {
    /** The host names that resolve to a target. */
    SortedSet<String> hosts(String target);

    /** The target of a host name; empty for a free one. */
    String target(String host);

    void publish(String host, String target, Duration timeout);

    void withdraw(String host, Duration timeout);

    /** The observed state of one cache: its host names. */
    record Published(SortedSet<String> hosts) {}

    /** A change of one host name. */
    sealed interface Change extends Act {
        String host();

        String target();
    }

    record Publish(String host, String target) implements Change {}

    record Withdraw(String host, String target) implements Change {}

    /** Carries the changes out. Each is safe to repeat. */
    record Changes(Dns dns) implements Performer<Change, Cache.Spec, Cache.Status> {
        static final String TAKEN = "HostTaken";
        private static final Duration TIMEOUT = Duration.ofSeconds(5);

        @Override
        public void perform(Change change, Observed<Cache.Spec, Cache.Status> seen, Permission permission) {
            String target = dns.target(change.host());
            boolean ours = target.equals(change.target());
            if (change instanceof Publish publish && !ours) {
                if (!target.isEmpty()) {
                    throw new ActRefused(TAKEN, publish.host() + " resolves to " + target);
                }
                dns.publish(publish.host(), publish.target(), permission.within(TIMEOUT));
            } else if (change instanceof Withdraw withdraw && ours) {
                dns.withdraw(withdraw.host(), permission.ask());
            }
        }
    }
}
