package io.operatorlib.etcd.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1KeyToPath;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.etcd.internal.cluster.spec.StoreSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the fields of a store become in the pod of a Job. */
final class SnapshotAccessTest {
    private static V1PodTemplateSpec pod(String store) {
        return new BackupFixture("{'cluster':'db','store':{'path':'a/b'," + store + "}}")
                .created()
                .getSpec()
                .getTemplate();
    }

    private static V1Container container(String store) {
        return pod(store).getSpec().getContainers().get(0);
    }

    private static SnapshotAccess access(String store) {
        return new SnapshotAccess(new Gson().fromJson("{'path':'a/b'," + store + "}", StoreSpec.class), null, null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'type':'ABS'                                           | azblob://a/b
            'type':'ABS','endpoint':'https://x'                    | azblob://a/b --store-endpoint https://x
            'type':'GCS','workloadIdentity':true                   | gs://a/b --workload-identity
            'type':'S3','workloadIdentity':true                    | s3://a/b
            'type':'S3','serverSideEncryption':'AES256'            | s3://a/b --s3-encryption AES256
            'type':'S3','kmsKeyId':'k'                             | s3://a/b --s3-kms-key-id k
            'type':'GCS','proxy':'http://p:1','noProxy':'.a,b'     | gs://a/b --proxy http://p:1 --no-proxy .a,b
            'type':'S3','proxy':'','kmsKeyId':'','region':'','ca':{} | s3://a/b
            """)
    void fieldsBecomeArguments(String store, String arguments) {
        var access = access(store);
        assertThat(access.problem("spec.")).isEmpty();
        assertThat((access.url() + " " + String.join(" ", access.options())).strip())
                .isEqualTo(arguments);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'type':'S3','proxy':'http://user:hidden@p:1'                | proxy-password
            'type':'S3','proxy':'https://p'                             | spec.store.proxy is no URL
            'type':'S3','ca':{'configMap':'a','secret':'b'}             | remove one of them
            'type':'S3','serverSideEncryption':'KMS'                    | AES256, aws:kms, aws:kms:dsse
            'type':'S3','serverSideEncryption':'AES256','kmsKeyId':'k'  | kmsKeyId does not apply to AES256
            'type':'GCS','serverSideEncryption':'AES256'                | apply only to S3
            """)
    void aMistakeIsNamedWithItsRepair(String store, String words) {
        assertThat(access(store).problem("spec.").orElseThrow()).contains(words).doesNotContain("hidden");
    }

    @Test
    void googleGetsAnHmacKeyAsWellAsTheFilesOfItsSecret() {
        assertThat(container("'type':'GCS','secret':'google'").getEnv())
                .extracting(V1EnvVar::getName)
                .contains("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "STORE_SECRET_DIR");
    }

    @Test
    void onlyTheWorkloadIdentityOfAzureNeedsALabel() {
        String label = "azure.workload.identity/use";
        assertThat(pod("'type':'ABS','workloadIdentity':true").getMetadata().getLabels())
                .containsEntry(label, "true");
        assertThat(pod("'type':'ABS','secret':'azure'").getMetadata().getLabels())
                .doesNotContainKey(label);
        assertThat(pod("'type':'GCS','workloadIdentity':true").getMetadata().getLabels())
                .doesNotContainKey(label);
    }

    @Test
    void aPodGetsOnlyTheCertificateFromTheSecretOfACa() {
        String store = "'type':'S3','ca':{'secret':'company','key':'tls.crt'}";
        assertThat(pod(store).getSpec().getVolumes())
                .filteredOn(volume -> volume.getName().equals("store-ca"))
                .singleElement()
                .satisfies(volume -> {
                    assertThat(volume.getSecret().getSecretName()).isEqualTo("company");
                    assertThat(volume.getSecret().getItems())
                            .containsExactly(new V1KeyToPath().key("tls.crt").path("ca.crt"));
                });
        assertThat(container(store).getArgs()).containsSequence("--store-ca", "/etc/store-ca/ca.crt");
    }
}
