package io.operatorlib.internal.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretValuesTest {
    private static SecretValues of(String key, String value) {
        var data = new JsonObject();
        data.addProperty(key, value);
        return SecretValues.of(Json.with(new JsonObject(), "stringData", data));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            password   | admin                          | admin is no administrator     | *** is no administrator
            PGPASSWORD | hunter2                        | -p hunter2                    | -p ***
            password   | abc                            | abc                           | abc
            useToken   | true                           | true                          | true
            username   | shop-admin                     | shop-admin is unknown         | shop-admin is unknown
            DB_HOST    | db.example.com                 | db.example.com is down        | db.example.com is down
            dbUser     | shop-admin                     | shop-admin                    | shop-admin
            superuser  | correct-horse                  | xcorrect-horsex               | x***x
            KEYCLOAK_ADMIN | admin | admin is unknown | admin is unknown
            apiKey     | admin | admin is unknown | *** is unknown
            ENVIRONMENT | production | not in production | not in production
            sslmode    | require                        | require                       | require
            endpoint   | https://me:hunter2@db          | at https://me:hunter2@db      | at ***
            endpoint   | https://db:9000                | at https://db:9000            | at https://db:9000
            endpoint   | https://hooks/T0/abc           | at https://hooks/T0/abc       | at ***
            database   | me:hun/ter2@tcp(db)/shop       | open me:hun/ter2@tcp(db)/shop | open ***
            password   | a<b&c=d                        | a\\u003cb\\u0026c\\u003dd      | ***
            url        | jdbc:x://db?password=hunter2&a | hunter2 is wrong              | *** is wrong
            token      | open sesame!                   | ?a=open+sesame%21             | ?a=***
            token      | open sesame!                   | /open%20sesame%21             | /***
            token      | open sesame!                   | b3BlbiBzZXNhbWUh              | ***
            """)
    void aValueIsConcealedUnlessItIsShortOrPublic(String key, String value, String message, String shown) {
        assertThat(of(key, value).conceal(message)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(strings = {"h4x0", "admin", "sésame", "correct-horse-battery", "???>>>???"})
    void theBase64OfATextWithTheValueIsConcealedAsAWhole(String password) {
        SecretValues values = of("password", password);
        for (String before : List.of("", "u:", "me:", "bob:")) {
            for (String after : List.of("", "@", "@d", "@db")) {
                byte[] login = (before + password + after).getBytes(StandardCharsets.UTF_8);
                for (var encoder : List.of(Base64.getEncoder(), Base64.getUrlEncoder())) {
                    assertThat(values.conceal("401 for Basic " + encoder.encodeToString(login) + ", twice"))
                            .isEqualTo("401 for Basic ***, twice");
                }
            }
        }
    }

    @Test
    void theBase64OfAnotherPasswordOrOfAPublicValueStays() {
        String header = "Basic c2hvcC1hZG1pbjpodW50ZXIy"; // shop-admin:hunter2

        assertThat(of("password", "hunter2").conceal(header)).isEqualTo("Basic ***");
        assertThat(of("password", "hunter3").conceal(header)).isEqualTo(header);
        assertThat(of("username", "shop-admin").conceal(header)).isEqualTo(header);
    }

    @Test
    void aValueFromAFileIsFoundWithoutItsLineBreakAndInJson() {
        assertThat(of("password", "say \"yes\"\n").conceal("{\"p\":\"say \\\"yes\\\"\"}"))
                .isEqualTo("{\"p\":\"***\"}");
    }

    @Test
    void oneLineOfAKeyOrOfAConfigurationFileIsConcealed() {
        String line = "abcd".repeat(16);

        assertThat(of("tls.key", "-----BEGIN-----\n" + line + "\n-----END-----").conceal("at " + line))
                .isEqualTo("at ***");
        assertThat(of("app.yaml", "port: 5432\npassword: hunter2\n").conceal("5432, password: hunter2"))
                .isEqualTo("5432, password: ***");
    }

    @Test
    void valuesThatOverlapLeaveNoPartOfEither() {
        var secret = Json.parse("{\"stringData\": {\"a\": \"first-shared\", \"b\": \"shared-second\"}}");

        assertThat(SecretValues.of(secret).conceal("(first-shared-second)")).isEqualTo("(***)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            url      | https://me:q7Rw2LxZ9vKd4TnB/m3@db:9200     | bad port "q7Rw2LxZ9vKd4TnB" | bad port "***"
            url      | https://me:Winter27#x@db:9200              | bad port "Winter27"         | bad port "***"
            url      | https://me:a@q7Rw2LxZ9vKd4TnB@db           | no host q7Rw2LxZ9vKd4TnB@db | no host ***@db
            dsn      | me:q7Rw2LxZ9vKd4TnB)m3@tcp(db)/shop        | at q7Rw2LxZ9vKd4TnB)        | at ***
            password | correct horse battery staple               | near "se battery sta"       | near "***"
            app.yaml | 'port: 5432\nauth: q7Rw2LxZ9vKd4TnB{m3\n' | in w2LxZ9vKd4TnB{           | in ***
            """)
    void aPartOfAValueIsConcealedWhereverAParserCutsIt(String key, String value, String message, String shown) {
        assertThat(of(key, value).conceal(message)).isEqualTo(shown);
    }

    @Test
    void eachRunOfTwelveCharactersIsConcealedAndNoShorterOne() {
        String token = "q7Rw2LxZ9vKd4TnB8sYhJm3AAAAAAAAAAAAAAAAAAAAfP5cVu6";
        SecretValues values = of("token", token);
        for (int start = 0; start < token.length(); start++) {
            for (int end = start + 1; end <= token.length(); end++) {
                String part = token.substring(start, end);
                String shown = part.length() < 12 ? part : "***";

                assertThat(values.conceal(part)).isEqualTo(shown);
                assertThat(values.conceal("at <" + part + ">")).isEqualTo("at <" + shown + ">");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://me:hunter2@search.example.com:9200            | cannot reach search.example.com:9200
            postgres://me:hunter2@postgres-primary:5432/shop      | postgres-primary:5432 refuses
            jdbc:postgresql://postgres-primary/shop?password=1234 | no driver for jdbc:postgresql://postgres-primary
            me:hunter2@tcp(db.shop.svc.cluster.local)/shop        | unknown host db.shop.svc.cluster.local
            {"auths":{"registry.example.com":{"auth":"bWU6eA"}}}  | cannot pull registry.example.com/shop
            'scrape_interval: 30s\nlog: connection refused\n'     | scrape_interval: connection refused
            """)
    void theHostsAndTheWordsOfAValueStayReadable(String value, String message) {
        assertThat(of("settings", value).conceal(message)).isEqualTo(message);
    }

    @Test
    void aPartThatAProjectionKeepsIsFound() {
        assertThat(of("token", "q7Rw2LxZ9vKd4TnB.8sYhJm3").findIn("{\"id\":\"q7Rw2LxZ9vKd4TnB\"}"))
                .containsExactly("q7Rw2LxZ9vKd4TnB");
    }
}
