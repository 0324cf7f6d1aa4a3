package io.operatorlib.internal.install;

import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.kube.Names;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of the commands {@code manifest} and {@code chart}, checked, and with the defaults of an operator.
 *
 * @param watched the namespaces to watch; none means all
 * @param version the version of the chart
 * @param output the file for the manifest; empty to print it
 */
public record InstallOptions(
        String image,
        String namespace,
        List<String> watched,
        int replicas,
        Map<String, String> env,
        boolean skipCrds,
        String version,
        String output) {

    /** Replaces the port of the webhook server. */
    public static final String WEBHOOK_PORT = "OPERATORLIB_WEBHOOK_PORT";

    /** Replaces the Service of the webhook server, for a process outside the cluster. */
    public static final String WEBHOOK_URL = "OPERATORLIB_WEBHOOK_URL";

    /** Replaces a fixed port of the server for probes and metrics. */
    public static final String PROBE_PORT = "OPERATORLIB_PROBE_PORT";

    static final List<String> OF_MANIFEST =
            List.of("--image", "--namespace", "--watch", "--replicas", "--env", "--skip-crds");
    static final List<String> OF_CHART = List.of("--image", "--watch", "--replicas", "--env", "--version");

    private static final List<String> RESERVED =
            List.of("POD_IP", "POD_NAME", "POD_NAMESPACE", InstallSettings.NAMESPACES);
    private static final Pattern IMAGE = Pattern.compile("[\\w\\[][-\\w./:@\\]]{0,511}");
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][-\\w.]*");
    private static final String NUMBER = "(0|[1-9][0-9]{0,8})";
    private static final String IDENTIFIER = "(" + NUMBER + "|[0-9]*[-A-Za-z][-0-9A-Za-z]*)";
    private static final Pattern VERSION =
            Pattern.compile(NUMBER + "(\\." + NUMBER + "){2}(-" + IDENTIFIER + "(\\." + IDENTIFIER + "){0,9})?");

    /** Reads {@code --name value} and {@code --name=value}. Variables and watched namespaces add up; else the last counts. */
    static InstallOptions parse(OperatorDefinition operator, List<String> known, List<String> arguments) {
        var given = new TreeMap<String, String>();
        var env = new LinkedHashMap<>(operator.settings().env());
        for (var rest = new ArrayDeque<>(arguments); !rest.isEmpty(); ) {
            String[] option = rest.remove().split("=", 2);
            if (!known.contains(option[0])) {
                throw new IllegalArgumentException(
                        "\"" + option[0] + "\" is not an option of this command: use " + String.join(", ", known));
            }
            String value = value(option, rest);
            if (option[0].equals("--env")) {
                String[] variable = value.split("=", 2);
                require(variable.length == 2, "--env needs NAME=VALUE");
                env.remove(variable[0]); // it goes last, as with the chart
                env.put(checkedVariable(variable[0]), variable[1]);
            } else if (option[0].equals("--watch")) {
                given.merge("--watch", value, (earlier, later) -> earlier + "," + later);
            } else {
                given.put(option[0], value);
            }
        }
        String image = given.getOrDefault("--image", operator.settings().image());
        require(!image.isEmpty(), "name the operator's image with --image, or with Installation.image");
        return new InstallOptions(
                checkedImage(image),
                namespace(operator, given.get("--namespace")),
                namespaces(given.getOrDefault("--watch", String.join(",", operator.namespaces()))),
                replicas(operator, given.getOrDefault("--replicas", operator.elected() ? "2" : "1")),
                env,
                given.containsKey("--skip-crds"),
                version(image, given.get("--version")),
                given.getOrDefault("--output", ""));
    }

    private static String value(String[] option, ArrayDeque<String> rest) {
        if (option[0].equals("--skip-crds")) {
            require(option.length == 1, "--skip-crds takes no value");
            return "";
        }
        String value = option.length == 2 ? option[1] : Objects.requireNonNullElse(rest.poll(), "");
        // an unset variable of a script must not turn --watch into all namespaces
        require(!value.replace(',', ' ').isBlank() && !value.startsWith("--"), option[0] + " needs a value");
        return value;
    }

    private static String namespace(OperatorDefinition operator, @Nullable String given) {
        String fixed = operator.fixedNamespace();
        if (given == null) {
            return fixed.isEmpty() ? operator.name() : fixed;
        }
        Names.requireLabelOrEmpty("a namespace", given);
        require(
                fixed.isEmpty() || fixed.equals(given),
                "the operator's webhook is in the namespace " + fixed
                        + ": install it there, or remove ConversionServer.namespace");
        return given;
    }

    private static int replicas(OperatorDefinition operator, String given) {
        require(given.matches("[0-9]{1,2}"), "--replicas needs a number from 0 to 99, not \"" + given + "\"");
        int replicas = Integer.parseInt(given);
        require(
                replicas <= 1 || operator.elected(),
                "several replicas would all reconcile: add .leaderElection(...) to the operator, or run one");
        return replicas;
    }

    private static String version(String image, @Nullable String given) {
        if (given == null) {
            String tag = image.replaceFirst("@.*", "").replaceFirst(".*:v?", "");
            return VERSION.matcher(tag).matches() ? tag : "0.1.0";
        }
        require(VERSION.matcher(given).matches(), "--version needs a version such as 1.2.3, not \"" + given + "\"");
        return given;
    }

    /** The namespaces in a list with commas. */
    public static List<String> namespaces(String list) {
        var names = Stream.of(list.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        names.forEach(name -> Names.requireLabelOrEmpty("a namespace to watch", name));
        return names;
    }

    /** The declared server, with the address in {@link #WEBHOOK_URL} and the port in {@link #WEBHOOK_PORT}. */
    public static ConversionServer webhookServer(Map<String, String> environment, ConversionServer declared) {
        String url = environment.getOrDefault(WEBHOOK_URL, "").strip();
        ConversionServer server = url.isEmpty() || declared.service().isEmpty() ? declared : moveTo(url, declared);
        return server.port(webhookPort(environment, server.port()));
    }

    private static ConversionServer moveTo(String url, ConversionServer declared) {
        require(
                isAddress(url),
                WEBHOOK_URL + " needs a URL without a path, such as https://127.0.0.1:9443, not \"" + url + "\"");
        // another program's certificate names only the Service, and its Secret must stay as it is
        String secret = declared.certificatesFromElsewhere() ? declared.service() + "-local" : declared.secret();
        ConversionServer server = ConversionServer.at(url, secret)
                .namespace(declared.namespace())
                .validity(declared.authorityValidity(), declared.servingValidity());
        for (Conversion<?, ?> conversion : declared.conversions()) {
            server = server.converting(conversion);
        }
        return server;
    }

    private static boolean isAddress(String url) {
        try {
            var uri = new URI(url);
            return url.matches("https://[^/?#@]+/?")
                    && uri.getHost() != null
                    && uri.getPort() != 0
                    && uri.getPort() <= 65_535;
        } catch (URISyntaxException _) {
            return false;
        }
    }

    /** The port in {@link #WEBHOOK_PORT}, or the declared one if the variable is not set. */
    public static int webhookPort(Map<String, String> environment, int declared) {
        return readPort(environment, WEBHOOK_PORT, declared);
    }

    /** The same for {@link #PROBE_PORT}, which does not turn on a server that is off. */
    public static int probePort(Map<String, String> environment, int declared) {
        return declared > 0 ? readPort(environment, PROBE_PORT, declared) : declared;
    }

    private static int readPort(Map<String, String> environment, String variable, int otherwise) {
        String text = environment.getOrDefault(variable, "").strip();
        if (text.isEmpty()) {
            return otherwise;
        }
        require(
                text.matches("[1-9][0-9]{0,4}") && Integer.parseInt(text) <= 65_535,
                variable + " needs a number from 1 to 65535, not \"" + text + "\"");
        return Integer.parseInt(text);
    }

    /** Returns the name of an image, or throws if it cannot be one. */
    public static String checkedImage(String image) {
        require(IMAGE.matcher(image).matches(), "\"" + image + "\" is not an image: write REGISTRY/NAME:TAG");
        return image;
    }

    /** Returns the name of an environment variable, or throws if users cannot set it. */
    public static String checkedVariable(String name) {
        require(
                VARIABLE.matcher(name).matches(),
                "\"" + name
                        + "\" cannot be the name of a variable: begin with a letter, and use letters, digits and '_'");
        require(!RESERVED.contains(name), "the installation sets " + name + " itself: use --namespace and --watch");
        return name;
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
