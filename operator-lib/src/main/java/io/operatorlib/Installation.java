package io.operatorlib;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1PolicyRule;
import io.operatorlib.internal.install.HelmChart;
import io.operatorlib.internal.install.ImmutableInstallSettings;
import io.operatorlib.internal.install.InstallOptions;
import io.operatorlib.internal.install.InstallSettings;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.internal.pods.TemplateReader;
import io.operatorlib.internal.yaml.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the install manifest and the Helm chart of an operator need beyond its definition. An immutable value: each method
 * returns a new one.
 *
 * <pre>{@code
 * operator.installation(Installation.defaults()
 *         .image("registry.example.com/site-operator:1")
 *         .env("DNS_URL", "http://dns.example.com")
 *         .withhold("services", "delete"));
 * }</pre>
 *
 * <p>Namespaces and replicas differ between clusters, so they are options of {@link Operator#installManifest}.
 */
public final class Installation {
    private final ImmutableInstallSettings settings;

    private Installation(ImmutableInstallSettings settings) {
        this.settings = settings;
    }

    /**
     * An installation that has only what follows from the operator's definition. To keep the settings that an operator
     * already has, begin with {@link Operator#installation()} instead.
     */
    public static Installation defaults() {
        return new Installation(ImmutableInstallSettings.of(""));
    }

    /** Sets the default of the option {@code --image}. The image must have a numeric user other than root. */
    public Installation image(String image) {
        return new Installation(settings.withImage(InstallOptions.checkedImage(image)));
    }

    /** Sets an environment variable of the operator, which the option {@code --env} and the chart's values can override. */
    public Installation env(String name, String value) {
        return new Installation(settings.withEnv(plus(settings.env(), InstallOptions.checkedVariable(name), value)));
    }

    /**
     * Passes a value of the chart to the operator, if a user has changed it. Otherwise the variable is not set.
     *
     * @param value a top-level string, number or boolean, which {@link #chartFile} adds to {@code values.yaml}
     */
    public Installation envFromValue(String name, String value) {
        return new Installation(settings.withValueVariables(
                plus(settings.valueVariables(), InstallOptions.checkedVariable(name), value)));
    }

    /** Passes the watched namespaces in a variable that the operator reads itself, instead of {@code OPERATORLIB_NAMESPACES}. */
    public Installation namespacesVariable(String name) {
        return new Installation(settings.withNamespacesVariable(InstallOptions.checkedVariable(name)));
    }

    /**
     * Merges a template over the operator's pods, after those of earlier calls: for resources, volumes or variables from
     * Secrets. The container has the operator's name.
     *
     * @throws IllegalArgumentException if the template has {@link PartialPodTemplate#problems()}
     */
    public Installation podTemplate(PartialPodTemplate template) {
        var read = TemplateReader.read(Json.parse(template.toString()));
        if (!read.problems().isEmpty()) {
            throw new IllegalArgumentException("the pod template is invalid: " + String.join("; ", read.problems()));
        }
        return new Installation(settings.withPodPatches(plus(settings.podPatches(), read.patch())));
    }

    /**
     * Leaves the PodDisruptionBudget out of the manifest, and makes {@code false} the default of the chart's value
     * {@code podDisruptionBudget}. Call it if users may have a budget of their own for the operator: Kubernetes evicts no pod that
     * two budgets select.
     */
    public Installation withoutDisruptionBudget() {
        return new Installation(settings.withBudgetByDefault(false));
    }

    /**
     * Leaves the webhook configurations of the manifest and the chart empty. The operator fills them in when it starts, and repairs them within 10
     * seconds. <b>Until then, nothing is checked</b>: at each installation, and after a tool has replaced the configurations.
     * Without this call they list the webhooks, so the API server rejects their requests until a replica answers.
     *
     * <p>Call it if your manifest or chart contains a resource that a webhook must admit, or if a script creates one without waiting for the operator.
     *
     * <p>The operator then repairs its configurations within 10 seconds. Some platforms, such as AKS, add selectors of their own, so it resets
     * only what it uses itself: in the {@code namespaceSelector}, {@code matchLabels} and its expressions on the namespace's name; in the
     * {@code objectSelector} of a built-in kind, {@code matchLabels} and the expressions with {@code Exists}; and its own entry in
     * {@code matchConditions}.
     */
    public Installation withOpenAdmission() {
        return new Installation(settings.withOpenAdmission(true));
    }

    /**
     * Grants a rule in the namespaces that the operator watches. It is for what {@link ControllerOptions} cannot declare,
     * such as {@code bind} on a role, or a subresource that another client uses.
     *
     * @throws IllegalArgumentException if the rule lacks API groups, resources or verbs
     */
    public Installation grant(V1PolicyRule rule) {
        return new Installation(settings.withGranted(plus(settings.granted(), encodeRule(rule))));
    }

    /** Grants a rule in the operator's own namespace, unless the operator has it in all namespaces. */
    public Installation grantInOwnNamespace(V1PolicyRule rule) {
        return new Installation(
                settings.withGrantedInOwnNamespace(plus(settings.grantedInOwnNamespace(), encodeRule(rule))));
    }

    /** Grants a cluster-wide rule, but only to an operator that watches all namespaces. */
    public Installation grantIfClusterWide(V1PolicyRule rule) {
        return new Installation(
                settings.withGrantedIfClusterWide(plus(settings.grantedIfClusterWide(), encodeRule(rule))));
    }

    private static JsonObject encodeRule(V1PolicyRule rule) {
        JsonObject tree = Codec.SHARED.encodeObject(rule);
        if (Stream.of("apiGroups", "resources", "verbs")
                .anyMatch(field -> Json.list(tree, field).isEmpty())) {
            throw new IllegalArgumentException(
                    "a rule needs apiGroups (\"\" is the core group), resources and verbs: " + tree);
        }
        return tree;
    }

    /**
     * Names the ClusterRole, the Roles in the watched namespaces, and their bindings, for example as a former manifest did.
     * The name is the same in whichever namespace the operator runs, so it can be installed only once per cluster. The Role
     * in its own namespace gets the suffix {@code -own}.
     */
    public Installation roleName(String name) {
        return new Installation(settings.withRoleName(checkRoleName(name)));
    }

    /**
     * Moves permissions in the operator's own namespace into a separate Role, for example as a former manifest had them.
     *
     * @param resources plurals without an API group, such as {@code leases}
     */
    public Installation ownRole(String name, String... resources) {
        var roles = new LinkedHashMap<>(settings.ownRoles());
        Stream.of(resources).forEach(resource -> roles.put(resource, checkRoleName(name)));
        return new Installation(settings.withOwnRoles(roles));
    }

    private static String checkRoleName(String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a role needs a name");
        }
        Names.requireLabelOrEmpty("a role", name);
        return name;
    }

    /**
     * Leaves out permissions that the plans never use. By default, plans may create, patch and delete each owned kind, and
     * patch the operator's own resources. The generation fails if one of the permissions is always needed.
     *
     * @param resource the plural with its API group, such as {@code secrets} or {@code deployments.apps}
     */
    public Installation withhold(String resource, String... verbs) {
        if (verbs.length == 0) {
            throw new IllegalArgumentException("name the verbs to withhold on " + resource + ", such as delete");
        }
        var withheld = new ArrayList<>(settings.withheld());
        Stream.of(verbs).forEach(verb -> withheld.add(verb + " " + resource));
        return new Installation(settings.withWithheld(withheld));
    }

    /**
     * Adds an object of a built-in kind, such as a NetworkPolicy. If its kind is namespaced, it goes into the operator's
     * namespace. The manifest and the chart refuse an added CRD, because an uninstall would delete all its resources.
     *
     * @throws IllegalArgumentException if it has no name, or has a namespace
     */
    public Installation add(KubernetesObject object) {
        KindRef kind = BuiltInKinds.of(object.getClass());
        var tree = new JsonObject();
        tree.addProperty("apiVersion", kind.apiVersion());
        tree.addProperty("kind", kind.kind());
        Codec.SHARED.encodeObject(object).asMap().forEach(tree.asMap()::putIfAbsent);
        if (Json.text(tree, "metadata", "name").isEmpty()
                || !Json.text(tree, "metadata", "namespace").isEmpty()) {
            throw new IllegalArgumentException("give the added " + kind.kind() + " a name, and no namespace");
        }
        return new Installation(
                kind.namespaced()
                        ? settings.withNamespacedObjects(plus(settings.namespacedObjects(), tree))
                        : settings.withClusterObjects(plus(settings.clusterObjects(), tree)));
    }

    /**
     * Adds cluster-scoped objects, such as admission policies, and a value with which users of the chart can leave them out.
     * The chart also leaves out an object that exists and is not part of the release. As with {@link #add}, none may be a CRD.
     *
     * @param value the name of the value, whose default is {@code true}
     * @param manifest the objects in YAML
     * @throws IllegalArgumentException if an object lacks its apiVersion, kind or name, or has a namespace
     */
    public Installation addOptional(String value, String manifest) {
        var objects = new ArrayList<>(settings.optionalObjects().getOrDefault(value, List.of()));
        for (JsonElement document : YamlReader.STRICT.documents(manifest)) {
            if (!(document instanceof JsonObject object)
                    || Json.text(object, "apiVersion").isEmpty()
                    || Json.text(object, "kind").isEmpty()
                    || Json.text(object, "metadata", "name").isEmpty()
                    || !Json.text(object, "metadata", "namespace").isEmpty()) {
                throw new IllegalArgumentException(
                        "give each object of " + value + " an apiVersion, a kind and a name, and no namespace");
            }
            objects.add(object);
        }
        return new Installation(settings.withOptionalObjects(plus(settings.optionalObjects(), value, objects)));
    }

    /**
     * Adds a file to the chart, such as a template. The keys of {@code Chart.yaml} and {@code values.yaml}, and the
     * {@code properties} and {@code definitions} of {@code values.schema.json}, are added to the generated ones.
     *
     * <p>A value replaces a generated one of the same name. What {@link #podTemplate} sets for that field then stays in the
     * Deployment: a list in the value is appended to it, and any other value that is not empty replaces it.
     *
     * @param path relative to the chart, such as {@code templates/monitoring.yaml}
     * @throws IllegalArgumentException if the path leaves the chart, or is that of a generated template
     */
    public Installation chartFile(String path, String content) {
        return new Installation(
                settings.withChartFiles(plus(settings.chartFiles(), HelmChart.checkPath(path), content)));
    }

    private static <V> Map<String, V> plus(Map<String, V> map, String key, V value) {
        var more = new LinkedHashMap<>(map);
        more.put(key, value);
        return more;
    }

    private static List<JsonObject> plus(List<JsonObject> list, JsonObject more) {
        return Stream.concat(list.stream(), Stream.of(more)).toList();
    }

    InstallSettings settings() {
        return settings;
    }
}
