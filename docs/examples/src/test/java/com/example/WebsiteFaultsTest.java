// region website-chaos-test
package com.example;

import static com.example.WebsiteOperator.KIND;

import com.example.WebsiteOperator.WebsiteSpec;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.chaos.Fault;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class WebsiteFaultsTest {

    @TestFactory
    Stream<DynamicTest> theTitleIsServedDespiteFaults() {
        var website = ChaosScenario.ofOperator("website", WebsiteOperator::operator)
                .given(KIND, "hello", new WebsiteSpec("Hello", "It works."))
                .edit("another title", KIND, "hello", spec -> new WebsiteSpec("Good morning", spec.page()))
                .edit("the old title", KIND, "hello", spec -> new WebsiteSpec("Hello", spec.page()))
                .eventually("the page has the title, and somebody serves it", WebsiteFaultsTest::isServed);
        return Checks.tests(website.fault(serviceIsDeleted()));
    }

    static Fault<SimCluster> serviceIsDeleted() {
        return Fault.once(
                "the Service is deleted",
                Fault.Kind.CONFIGURATION,
                (_, cluster, _) -> cluster.delete(V1Service.class, "hello"));
    }

    static boolean isServed(SimCluster cluster) {
        var title = cluster.get(KIND, "hello").map(hello -> hello.spec().title());
        var page = cluster.get(V1ConfigMap.class, "hello-page")
                .map(V1ConfigMap::getData)
                .map(data -> data.get("index.html"));
        return title.isPresent()
                && page.isPresent()
                && page.get().contains("<h1>" + title.get() + "</h1>")
                && cluster.get(V1Deployment.class, "hello-web").isPresent();
    }
}
// endregion
