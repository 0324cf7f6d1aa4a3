package io.operatorlib;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The hash of a Secret confirms no guess, and follows from the content alone wherever nothing can be guessed. */
class ContentHashTest {
    private static final String CERTIFICATE = "# root\n-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n";
    private static final String KEY = "-----BEGIN EC PRIVATE KEY-----\nMHcC\n-----END EC PRIVATE KEY-----\n";

    /** The library has generated the key {@code drawn}. */
    private static V1Secret observe(String uid, String entries) {
        var secret = new V1Secret()
                .metadata(new V1ObjectMeta().uid(uid).putAnnotationsItem("operatorlib.io/generated-keys", "drawn"));
        for (String entry : entries.split(" ", -1)) {
            String value = entry.substring(entry.indexOf('=') + 1)
                    .replace("CERTIFICATE", CERTIFICATE)
                    .replace("<key>", KEY)
                    .replace("PKCS12", "0\u0082\u0004");
            secret.putDataItem(entry.substring(0, entry.indexOf('=')), value.getBytes(ISO_8859_1));
        }
        return secret;
    }

    private static String hashContentAlone(V1Secret... secrets) {
        return Resources.contentHash(List.of(secrets).stream()
                .map(secret -> new V1ConfigMap().binaryData(secret.getData()))
                .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password=Winter2027",
                "url=postgres://shop:Winter2027@db:5432/shop",
                "ca.crt=CERTIFICATE password=Winter2027",
                "app.conf=CERTIFICATEpassword=Winter2027",
                "truststore.p12=PKCS12 password=Winter2027",
                "drawn=Winter2027",
                "drawn=MyCompany2027",
                "drawn=Winter2027Admin",
                "drawn=correcthorsebattery",
                "drawn=Correct-Horse-Battery"
            })
    void aValueThatCanBeGuessedIsHashedWithTheUid(String entries) {
        String hash = Resources.contentHash(observe("one", entries));

        assertThat(hash)
                .isEqualTo(Resources.contentHash(observe("one", entries)))
                .isNotEqualTo(hashContentAlone(observe("one", entries)))
                .isNotEqualTo(Resources.contentHash(observe("another", entries)))
                .isNotEqualTo(Resources.contentHash(observe("one", entries + "!")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tls.crt=CERTIFICATE tls.key=<key>",
                "ca.crt=CERTIFICATE",
                "bundle=CERTIFICATECERTIFICATE empty=",
                "truststore.p12=PKCS12",
                "tls.key=<key> passphrase=Winter2027",
                "username=admin drawn=q7Rw2LxZ9vKd",
                "drawn=standine007487fd7d0302ca313fd005"
            })
    void certificatesAndGeneratedValuesAreHashedAlone(String entries) {
        V1Secret secret = observe("one", entries);

        assertThat(Resources.contentHash(secret)).isEqualTo(hashContentAlone(secret));
    }

    @ParameterizedTest
    @CsvSource({"true, 32", "true, 20", "false, 16", "false, 32"})
    void whatTheLibraryDrawsIsRecognized(boolean isText, int length) {
        var template = GeneratedSecret.of(new V1Secret().metadata(new V1ObjectMeta().name("login")));
        var generated = isText ? template.password("drawn", length) : template.bytes("drawn", length);
        var random = new Random(1);
        for (int i = 0; i < 200; i++) {
            V1Secret secret = observe("one", "username=admin").putDataItem("drawn", generated.draw("drawn", random));

            assertThat(Resources.contentHash(secret)).isEqualTo(hashContentAlone(secret));
        }
    }

    @Test
    void aRandomValueProtectsTheOtherSecretsInAnyOrder() {
        V1Secret login = observe("one", "password=Winter2027");
        V1Secret tls = observe("another", "tls.key=<key>");

        assertThat(Resources.contentHash(List.of(login, tls))).isEqualTo(hashContentAlone(login, tls));
        assertThat(Resources.contentHash(List.of(tls, login))).isEqualTo(hashContentAlone(tls, login));
    }

    @Test
    void anObservedSecretProtectsOneThatThePlanBuildsFromIt() {
        var rendered = new V1Secret().putStringDataItem("app.conf", "password=Winter2027");

        assertThat(Resources.contentHash(List.of(rendered, observe("one", "password=Winter2027"))))
                .isNotEqualTo(Resources.contentHash(List.of(rendered, observe("another", "password=Winter2027"))));
    }

    /** Another value would restart the pods of every operator that hashes a user's password. */
    @Test
    void theHashWithAUidNeverChanges() {
        assertThat(Resources.contentHash(observe("one", "password=Winter2027")))
                .isEqualTo("da49af025085a137c659ddb0957fedeb");
    }
}
