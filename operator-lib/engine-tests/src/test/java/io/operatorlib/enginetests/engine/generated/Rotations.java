package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The model's rules for {@code rotatedPer}: each new request changes the password, and nothing else does. */
final class Rotations {
    /** The version whose request is the empty text. */
    private static final int NO_REQUEST = 1;

    /** The password that a resource had when it was last reconciled, and the last request until then. */
    private record Confirmed(String resource, int request, String password) {}

    private final Situation now;
    private final Site site;
    private final Map<String, Part> parts;
    private final Map<String, String> passwords = new HashMap<>();
    private final Map<String, Integer> openRequests = new HashMap<>();
    private final Map<String, Confirmed> confirmed = new HashMap<>();
    /** The resource that has last been reconciled with each Secret. */
    private final Map<String, String> users = new HashMap<>();

    private final Set<String> resources = new HashSet<>();
    private int version = NO_REQUEST;
    private boolean everRequested;

    Rotations(Situation now, Site site) {
        this.now = now;
        this.site = site;
        this.parts = now.parts();
        parts.values().removeIf(part -> part.feature() != Feature.ROTATED);
    }

    void check() {
        boolean requested = now.spec.version() != version && now.spec.version() != NO_REQUEST;
        everRequested |= requested;
        version = now.spec.version();
        if (site.isAlive()) {
            resources.add(site.uid());
        }
        // the first request of a new resource rotates nothing
        confirmed.values().removeIf(last -> !last.resource().equals(site.uid()));
        for (String name : parts.keySet()) {
            openRequests.merge(name, requested ? 1 : 0, Integer::sum);
            String password = readPassword(name);
            if (!site.isAlive() && !now.program.retainsSecretOf(Feature.ROTATED)) {
                passwords.remove(name);
            } else if (!password.isEmpty()) {
                String former = passwords.put(name, password);
                if (former != null && !former.equals(password)) {
                    site.require(openRequests.merge(name, -1, Integer::sum) >= 0, "rotated without a request", name);
                }
            }
        }
    }

    boolean isCurrent(String name) {
        Confirmed last = confirmed.get(name);
        String password = readPassword(name);
        return !password.isEmpty()
                && (last == null
                        || version == NO_REQUEST
                        || version == last.request()
                        || !password.equals(last.password()));
    }

    /** Tells whether the resource may have made its first request for a Secret that an earlier resource has left. */
    boolean mayBeRefused(String name) {
        return parts.containsKey(name)
                && version != NO_REQUEST
                && resources.size() > 1
                && !site.uid().equals(users.get(name))
                && !readPassword(name).isEmpty();
    }

    /** Called when the resource is reconciled. */
    void confirm() {
        parts.forEach((name, part) -> {
            if (now.wants(part)) {
                // an empty text leaves the last request in place
                if (version != NO_REQUEST || !everRequested) {
                    confirmed.put(name, new Confirmed(site.uid(), version, readPassword(name)));
                }
                openRequests.put(name, 0);
                users.put(name, site.uid());
            }
        });
    }

    private String readPassword(String name) {
        return site.value(name, "secrets", "data.password");
    }
}
