package com.example.blog;

import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

/** A sample of each check's runs; {@code -Doperatorlib.sim.every=1} runs all. */
@Slow
class BlogChaosTest {
    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        var scenario = ChaosScenario.ofOperator("blog", BlogOperator::operator)
                .exempt(
                        "acceptedNames",
                        "blogs",
                        "the CRD must stay as JOSDK has generated it, and so accepts any name")
                .given("""
                        apiVersion: example.com/v1
                        kind: Blog
                        metadata: {name: news}
                        spec: {title: News, instances: 1}
                        """)
                .patch("scale", "/apis/example.com/v1/namespaces/default/blogs/news", "{\"spec\": {\"instances\": 2}}")
                .eventually(
                        "the Deployment has the Blog's size",
                        cluster -> cluster.get(V1Deployment.class, "news")
                                .map(deployment -> deployment.getSpec().getReplicas())
                                .equals(cluster.get(BlogOperator.BLOG, "news").map(blog -> blog.spec().replicas)));
        return Checks.tests(
                scenario, Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(25));
    }
}
