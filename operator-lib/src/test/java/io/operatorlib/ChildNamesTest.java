package io.operatorlib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Service;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rules are those of Kubernetes' page "Object Names and IDs", and of its validation of CronJobs. */
class ChildNamesTest {
    private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
    private static final String SUBDOMAIN = LABEL + "(\\." + LABEL + ")*";
    private static final Map<String, String> SELECTOR = Map.of("app", "shop");
    private static final V1PodTemplateSpec PODS = new V1PodTemplateSpec().spec(new V1PodSpec());
    private static final Kind<String, Void> KIND = Kind.of("example.com", "v1", "Shop", String.class, Void.class);

    @Test
    void eachNameOfAResourceGivesValidAndDistinctNamesAndAValidOneStays() {
        var random = new Random(1);
        Set<String> resources = new HashSet<>();
        Set<String> sets = new HashSet<>();
        for (int length = 1; length <= 253; length++) {
            var name = new StringBuilder("a");
            while (name.length() < length) {
                boolean mayBreak = name.length() < length - 1 && name.charAt(name.length() - 1) == 'a';
                name.append(mayBreak ? "aaa-.".charAt(random.nextInt(length % 2 == 0 ? 4 : 5)) : 'a');
            }
            resources.add(name.toString());
            V1ObjectMeta meta =
                    Observed.of(KIND, "default", name.toString(), "").build().childMeta("db");
            V1Service service = Resources.headlessService(meta, SELECTOR, Map.of());
            var set = Resources.statefulSet(service, 1, PODS);

            check(name + "-db", meta, SUBDOMAIN, 253);
            check(name + "-db", service.getMetadata(), LABEL, 63);
            check(name + "-db", set.getMetadata(), LABEL, 52);
            check(name + "-db", Resources.statefulSet(meta, SELECTOR, 1, PODS).getMetadata(), LABEL, 63);
            check(name + "-db", Resources.cronJob(meta, "@daily", PODS).getMetadata(), SUBDOMAIN, 52);
            assertThat(set.getSpec().getServiceName())
                    .isEqualTo(service.getMetadata().getName());
            sets.add(set.getMetadata().getName());
        }
        assertThat(sets).hasSameSizeAs(resources);
    }

    @Test
    void aServiceAndABudgetSelectThePodsOfTheirWorkloadWithALabelOfAnyLength() {
        var meta = new V1ObjectMeta().name("shop");
        Set<Map<String, String>> selectors = new HashSet<>();
        for (int length = 1; length <= 253; length++) {
            var wanted = Map.of("app", "a".repeat(length));
            var selector = Resources.service(meta, wanted, Map.of()).getSpec().getSelector();
            var deployment = Resources.deployment(meta, wanted, 1, PODS).getSpec();
            var set = Resources.statefulSet(meta, wanted, 1, PODS).getSpec();
            var budget = Resources.disruptionBudget(meta, wanted, 1).getSpec();

            check("a".repeat(length), new V1ObjectMeta().name(selector.get("app")), LABEL, 63);
            assertThat(List.of(
                            deployment.getSelector().getMatchLabels(),
                            deployment.getTemplate().getMetadata().getLabels(),
                            set.getSelector().getMatchLabels(),
                            set.getTemplate().getMetadata().getLabels(),
                            budget.getSelector().getMatchLabels()))
                    .containsOnly(selector);
            selectors.add(selector);
        }
        assertThat(selectors).hasSize(253);
    }

    private static void check(String wanted, V1ObjectMeta meta, String form, int longest) {
        assertThat(meta.getName()).matches(form).hasSizeLessThanOrEqualTo(longest);
        if (wanted.matches(form) && wanted.length() <= longest) {
            assertThat(meta.getName()).isEqualTo(wanted);
        }
    }

    /** Another name in a later release would start a StatefulSet on empty claims. */
    @Test
    void aShortenedNameIsTheSameInEachRelease() {
        var service = Resources.headlessService(new V1ObjectMeta().name("shop.example"), SELECTOR, Map.of());

        assertThat(service.getMetadata().getName()).isEqualTo("shop-example-bba0300f");
    }

    @Test
    void anEmptySelectorIsRefused() {
        var meta = new V1ObjectMeta().name("shop");

        assertThatThrownBy(() -> Resources.service(meta, Map.of(), Map.of())).hasMessageContaining("empty selector");
        assertThatThrownBy(() -> Resources.headlessService(meta, Map.of(), Map.of()))
                .hasMessageContaining("empty selector");
        assertThatThrownBy(() -> Resources.disruptionBudget(meta, Map.of(), 1)).hasMessageContaining("empty selector");
    }
}
