package io.operatorlib.crashtest.internal.scenario;

import com.google.common.base.Suppliers;
import com.google.gson.JsonElement;
import io.operatorlib.crashtest.internal.isolation.Namespaces;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How the operator is started.
 *
 * @param directory its working directory
 * @param ownNetwork whether each copy has a network namespace
 * @param hostPorts the ports of this machine's loopback interface that it reaches from there
 * @param namespaces asks the machine once, when a run first needs them
 * @param inJvm null for an operator that is a process
 * @param test null unless a JUnit test starts the operator
 */
public record Launch(
        List<String> command,
        Map<String, String> environment,
        Path directory,
        Installation installation,
        boolean ownNetwork,
        Set<Integer> hostPorts,
        Supplier<Optional<Namespaces>> namespaces,
        @Nullable JvmLaunch inJvm,
        @Nullable TestLaunch test) {
    public static final List<String> KEYS =
            List.of("command", "env", "install", "container", "network", "hostPorts", "webhookPort");

    public Launch(
            List<String> command,
            Map<String, String> environment,
            Path directory,
            Installation installation,
            boolean ownNetwork,
            Set<Integer> hostPorts,
            Supplier<Optional<Namespaces>> namespaces) {
        this(command, environment, directory, installation, ownNetwork, hostPorts, namespaces, null, null);
    }

    /** An operator in this JVM has the account of the install manifest, but no pod to which webhooks could lead. */
    static Launch read(Settings settings, TestLaunch test, JvmLaunch inJvm) {
        Installation whole = new InstallationReader(settings).read("java");
        var notes = new ArrayList<>(whole.notes());
        if (whole.operator() != null) {
            notes.set(
                    0,
                    "The operator ran under the ServiceAccount " + whole.account()
                            + ", without the variables and volumes of its container.");
        }
        whole.webhooks().forEach(webhook -> notes.add("Not checked, and left out: " + webhook + "."));
        whole.webhooks().forEach(Webhook::remove);
        notes.add(
                "Not checked: the loss of static fields and files in a crash, because the operator ran in the test's JVM.");
        var installation = new Installation(
                whole.shipped(), whole.setup(), whole.operator(), whole.namespace(), List.of(), 0, null, notes);
        return new Launch(
                List.of(), Map.of(), settings.directory(), installation, false, Set.of(), Optional::empty, inJvm, test);
    }

    static Launch read(Settings settings) {
        return read(settings, null);
    }

    static Launch read(Settings settings, @Nullable TestLaunch test) {
        List<String> command = command(settings);
        Installation installation = new InstallationReader(settings).read(command.get(0));
        Supplier<Optional<Namespaces>> namespaces = Suppliers.memoize(Namespaces::find);
        return new Launch(
                command,
                settings.map("env"),
                settings.directory().toAbsolutePath(),
                installation,
                ownNetwork(settings, installation, namespaces),
                settings.list("hostPorts").stream().map(Launch::port).collect(Collectors.toSet()),
                namespaces,
                null,
                test);
    }

    public Launch withVariables(Map<String, String> more) {
        var all = new LinkedHashMap<>(environment);
        all.putAll(more);
        return new Launch(command, all, directory, installation, ownNetwork, hostPorts, namespaces, inJvm, test);
    }

    /** Whether the operator gets the files and variables of a pod from its first start on. */
    public boolean asPod() {
        return inJvm == null && (ownNetwork || installation.leadsWebhooks());
    }

    /**
     * Whether several copies can run at a time. An operator as it is shipped has fixed ports. A JUnit test tries it all
     * the same, unless a webhook could reach the wrong copy.
     */
    public boolean sideBySide() {
        return ownNetwork
                || !asPod()
                || (test != null && installation.webhooks().isEmpty());
    }

    /** Sentences for the report about what the test covers. */
    public List<String> notes() {
        var notes = new ArrayList<>(installation.notes());
        if (asPod() && namespaces.get().isEmpty()) {
            notes.add("This machine allows no namespaces, so the operator had only KUBECONFIG, and its volumes were not"
                    + " at their paths. " + Namespaces.ADVICE);
        }
        if (!sideBySide()) {
            notes.add("The operator used the ports of this machine, so the default is one run at a time.");
        }
        if (inJvm != null) {
            inJvm.warnings().forEach(warning -> notes.add("Warning: " + warning));
        }
        return notes;
    }

    private static boolean ownNetwork(
            Settings settings, Installation installation, Supplier<Optional<Namespaces>> namespaces) {
        JsonElement network = settings.values().get("network");
        if (network == null) {
            boolean fixedPorts = installation.operator() != null
                    || !installation.webhooks().stream().allMatch(Webhook::optional);
            // the programs in pods listen on this machine's loopback addresses
            return fixedPorts
                    && settings.map("programs").isEmpty()
                    && namespaces.get().isPresent();
        }
        if (!Settings.text("network", network).matches("own|host")) {
            throw Settings.wrong("network", "own or host", network);
        }
        boolean own = network.getAsString().equals("own");
        if (own && namespaces.get().isEmpty()) {
            throw new CannotTestException("--network own needs namespaces. " + Namespaces.ADVICE);
        }
        return own;
    }

    private static int port(JsonElement value) {
        if (!Settings.text("a host port", value).matches("[1-9]\\d{0,4}")
                || value.getAsInt() > InstallationReader.MAX_PORT) {
            throw Settings.wrong("a host port", "a number from 1 to " + InstallationReader.MAX_PORT, value);
        }
        return value.getAsInt();
    }

    private static List<String> command(Settings settings) {
        var command = new ArrayList<>(settings.texts("command"));
        if (command.isEmpty()) {
            throw new CannotTestException(
                    "name the operator's command, for example: crash-test ./bin/manager --crd crds --apply db.yaml");
        }
        command.set(0, settings.executable(command.get(0)).toString());
        return List.copyOf(command);
    }
}
