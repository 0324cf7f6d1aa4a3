package io.operatorlib;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1PolicyRule;
import io.operatorlib.internal.install.ImmutableInstallSettings;
import io.operatorlib.internal.install.InstallOptions;
import io.operatorlib.internal.install.InstallSettings;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.pods.TemplateReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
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

    /** An installation that has only what follows from the operator's definition. */
    public static Installation defaults() {
        return new Installation(ImmutableInstallSettings.of(""));
    }

    /** Sets the default of the option {@code --image}. The image must have a numeric user other than root. */
    public Installation image(String image) {
        return new Installation(settings.withImage(InstallOptions.checkedImage(image)));
    }

    /** Sets an environment variable of the operator, which the option {@code --env} and the chart's values can override. */
    public Installation env(String name, String value) {
        var env = new LinkedHashMap<>(settings.env());
        env.put(InstallOptions.checkedVariable(name), value);
        return new Installation(settings.withEnv(env));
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
     * Grants a rule in the namespaces that the operator watches. It is for what {@link ControllerOptions} cannot declare,
     * such as {@code bind} on a role, or a subresource that another client uses.
     *
     * @throws IllegalArgumentException if the rule lacks API groups, resources or verbs
     */
    public Installation grant(V1PolicyRule rule) {
        JsonObject tree = Codec.SHARED.encodeObject(rule);
        if (Stream.of("apiGroups", "resources", "verbs")
                .anyMatch(field -> Json.list(tree, field).isEmpty())) {
            throw new IllegalArgumentException(
                    "a rule needs apiGroups (\"\" is the core group), resources and verbs: " + tree);
        }
        return new Installation(settings.withGranted(plus(settings.granted(), tree)));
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
     * namespace.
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

    private static List<JsonObject> plus(List<JsonObject> list, JsonObject more) {
        return Stream.concat(list.stream(), Stream.of(more)).toList();
    }

    InstallSettings settings() {
        return settings;
    }
}
