package io.operatorlib.testing.apiserver.internal.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExtensionColumnsTest {
    private static List<String> cells(String resource, String json) {
        var view = new View(JsonParser.parseString(json.replace('\'', '"')), Instant.parse("2030-01-01T00:01:00Z"));
        return BuiltInColumns.of(resource).stream()
                .map(column -> column.cell().apply(view).getAsString())
                .toList();
    }

    @Test
    void anAutoscalerShowsItsTargetsAsKubectlDoes() {
        String meta = "{'metadata':{'name':'a','creationTimestamp':'2030-01-01T00:00:00Z'},";
        assertThat(cells(
                        "horizontalpodautoscalers.autoscaling",
                        meta
                                + "'spec':{'minReplicas':1,'maxReplicas':5,'scaleTargetRef':{'kind':'Deployment','name':'b'},"
                                + "'metrics':[{'type':'Resource','resource':{'name':'cpu','target':{'averageUtilization':"
                                + "80}}},{'type':'Pods','pods':{'target':{'averageValue':'1k'}}},{'type':'Pods'}]},"
                                + "'status':{'currentReplicas':2,'currentMetrics':[{'resource':{'current':"
                                + "{'averageUtilization':7}}}]}}"))
                .containsExactly("a", "Deployment/b", "cpu: 7%/80%, <unknown>/1k + 1 more...", "1", "5", "2", "60s");
    }

    @Test
    void aCertificateRequestShowsWhatBecameOfIt() {
        assertThat(cells(
                        "certificatesigningrequests.certificates.k8s.io",
                        "{'metadata':{'name':'a','creationTimestamp':'2030-01-01T00:00:00Z'},'spec':{'signerName':'s',"
                                + "'username':'ann','expirationSeconds':3600},'status':{'certificate':'AA==',"
                                + "'conditions':[{'type':'Approved'}]}}"))
                .containsExactly("a", "60s", "s", "ann", "60m", "Approved,Issued");
    }

    @Test
    void anIngressWithoutHostsIsForAll() {
        assertThat(cells(
                        "ingresses.networking.k8s.io",
                        "{'metadata':{'name':'a','creationTimestamp':'2030-01-01T00:00:00Z'},'spec':{}}"))
                .containsExactly("a", "<none>", "*", "", "80", "60s");
    }
}
