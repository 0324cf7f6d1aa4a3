package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.internal.maintenance.Databases;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsSafetyTest {
    private static final String TYPE = "SettingsSafe";
    private static final String VOLUMES = "'storage':{'persistent':{'size':'1Gi'}}";

    private static ClusterFixture running(String fields) {
        return new ClusterFixture("{'size':3,'version':'3.6.18'," + fields + "}")
                .formed()
                .known();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'storage':{'emptyDir':{'sizeLimit':'256Mi'}}                  | False StorageTooSmall         | lose the data
            'storage':{'persistent':{'size':'256Mi'}}                     | False StorageTooSmall         | persistent.size
            'userSecret':'root'                                           | False UsersWithoutTls         | peer port
            'userSecret':'root','tls':{'clients':'Optional'}              | False UsersWithoutTls         | plain text
            'tls':{'clients':'Required','requireClientCertificate':false} | False ClientsNotAuthenticated | any client
            'tls':{'clients':'Required'}                                  | False WeaknessNotStated       | no volumes
            'options':{'maxRequestBytes':'50Mi'}                          | False LargeRequests           | 2000Mi
            'options':{'maxRequestBytes':'16Mi'}                          | False WeaknessNotStated       | no volumes
            'storage':{'persistent':{'size':'1Gi'}}                       | False WeaknessNotStated       | autoCompactionMode
            'storage':{'emptyDir':{}},'options':{'autoCompactionMode':'periodic','autoCompactionRetention':'0'} | True Safe | no problem
            'tls':{'clients':'Required','secrets':{'server':'s','client':'c'}} | False WeaknessNotStated  | tls.updates
            """)
    void aRiskIsNamed(String fields, String reason, String text) {
        var cluster = running(fields);
        assertThat(cluster.reason(TYPE)).isEqualTo(reason);
        assertThat(cluster.message(TYPE)).contains(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                               | False WeaknessNotStated | request no cpu and no memory
            {requests: {cpu: 50m}}           | False WeaknessNotStated | request no memory,
            {requests: {cpu: 1, memory: 1G}} | True Safe               | no problem
            """)
    void theRequestsThatAPodLacksAreNamed(String resources, String reason, String text) {
        var cluster = running(VOLUMES + ",'options':{'autoCompactionMode':'periodic','autoCompactionRetention':'1h'}");

        Objects.requireNonNull(cluster.pods.get("db-b"))
                .getSpec()
                .getContainers()
                .getFirst()
                .resources(new Gson().fromJson(resources, V1ResourceRequirements.class));

        assertThat(cluster.reason(TYPE)).isEqualTo(reason);
        assertThat(cluster.message(TYPE)).contains(text);
    }

    @Test
    void aDatabaseThatOutgrowsItsStorageIsNamed() {
        var cluster = running(
                VOLUMES
                        + ",'tls':{'clients':'Required'},'options':{'autoCompactionMode':'periodic','autoCompactionRetention':'1h'}");
        assertThat(cluster.message(TYPE)).startsWith("no problem");

        cluster.databases = new Databases(List.of(new Etcd.Database(1, 700 << 20, 700 << 20, 0, false)));

        assertThat(cluster.reason(TYPE)).isEqualTo("False StorageTooSmall");
    }
}
