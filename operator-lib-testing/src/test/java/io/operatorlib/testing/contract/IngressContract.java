package io.operatorlib.testing.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes of a valid Ingress an API server refuses, with the reason and the field. The messages are not compared. */
abstract class IngressContract {
    private static final String VALID = """
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {generateName: shop-}
            spec: {ingressClassName: nginx, tls: [{hosts: [b.example.com], secretName: certificate}],
              rules: [{host: a.example.com, http: {paths: [
                {path: /api, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}
            """;

    private static final String INGRESSES = "/apis/networking.k8s.io/v1/namespaces/default/ingresses";

    abstract KubeApi api();

    private JsonObject create(String yaml) {
        return send(ApiRequest.of(ApiRequest.Method.POST, INGRESSES)
                .withBody(
                        "application/json",
                        YamlReader.KUBECTL.objects(yaml).get(0).toString()));
    }

    private JsonObject send(ApiRequest request) {
        try (var reply = api().send(request)) {
            return Json.parse(reply.text());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.example.com          | "*.example.com"                             |              |
            a.example.com          | ""                                          |              |
            a.example.com          | "https://a.example.com"                     | Invalid      | rules[0].host
            a.example.com          | "a.example.com:80"                          | Invalid      | rules[0].host
            a.example.com          | a.*.com                                     | Invalid      | rules[0].host
            a.example.com          | 10.0.0.1                                    | Invalid      | rules[0].host
            rules:                 | unknown:                                    | Invalid      | spec
            rules:                 | defaultBackend: {service: {name: a, port: {name: http}}}, unknown: |              |
            rules:                 | defaultBackend: {}, rules:                  | Invalid      | defaultBackend
            paths:                 | unknown:                                    | Required     | http.paths
            pathType:              | unknown:                                    | Required     | paths[0].pathType
            Prefix                 | prefix                                      | NotSupported | paths[0].pathType
            /api                   | api                                         | Invalid      | paths[0].path
            /api                   | ""                                          | Invalid      | paths[0].path
            /api                   | //api                                       | Invalid      | paths[0].path
            /api                   | /api/..                                     | Invalid      | paths[0].path
            /api                   | /a%2Fb                                      | Invalid      | paths[0].path
            /api                   | /.well-known/                               |              |
            /api, pathType: Prefix | "", pathType: ImplementationSpecific        |              |
            /api, pathType: Prefix | api, pathType: ImplementationSpecific       | Invalid      | paths[0].path
            service:               | resource: {kind: A, name: a}, unknown:      |              |
            service:               | resource: {kind: A}, unknown:               | Required     | backend.resource.name
            service:               | resource: {kind: A, name: a}, service:      | Invalid      | paths[0].backend
            name: web              | name: ""                                    | Required     | backend.service.name
            name: web              | name: web.shop                              | Invalid      | backend.service.name
            number: 80             | number: 0                                   | Required     | paths[0].backend
            number: 80             | number: 65536                               | Invalid      | service.port.number
            number: 80             | name: "80"                                  | Invalid      | service.port.name
            number: 80             | number: 80, name: http                      | Invalid      | paths[0].backend
            b.example.com          | B.example.com                               | Invalid      | tls[0].hosts[0]
            certificate            | shop/tls                                    | Invalid      | tls[0].secretName
            nginx                  | Nginx                                       | Invalid      | ingressClassName
            nginx                  | ""                                          | Invalid      | ingressClassName
            shop-                  | shop-, annotations: {kubernetes.io/ingress.class: nginx} |  |
            shop-                  | shop-, annotations: {kubernetes.io/ingress.class: other} | Invalid | kubernetes.io/ingress.class
            """)
    void aNewIngressIsValidated(String part, String replacement, @Nullable String reason, @Nullable String field) {
        assertThat(VALID).containsOnlyOnce(part);

        JsonObject reply = create(VALID.replace(part, replacement));

        if (reason == null) {
            assertThat(Json.uid(reply)).as("%s", reply).isNotEmpty();
        } else {
            assertThat(Json.objects(reply, "details", "causes")).singleElement().satisfies(cause -> {
                assertThat(Json.text(cause, "reason")).isEqualTo("FieldValue" + reason);
                assertThat(Json.text(cause, "field")).endsWith(field);
            });
        }
    }

    @Test
    void anUpdateIsValidated() {
        var patch = ApiRequest.of(
                        ApiRequest.Method.PATCH,
                        INGRESSES + "/" + Json.key(create(VALID)).name())
                .withBody("application/merge-patch+json", "{\"spec\": {\"rules\": [{\"host\": \"A\"}]}}");

        assertThat(Json.text(send(patch), "message")).contains("spec.rules[0].host: Invalid value");
    }

    @Test
    void anUpdateMayAnnotateAnotherClass() {
        var patch = ApiRequest.of(
                        ApiRequest.Method.PATCH,
                        INGRESSES + "/" + Json.key(create(VALID)).name())
                .withBody(
                        "application/merge-patch+json",
                        "{\"metadata\": {\"annotations\": {\"kubernetes.io/ingress.class\": \"other\"}}}");

        assertThat(Json.uid(send(patch))).isNotEmpty();
    }
}
