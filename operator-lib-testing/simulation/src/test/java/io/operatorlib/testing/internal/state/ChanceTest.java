package io.operatorlib.testing.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.json.Json;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** What chance explains, and what it does not. */
class ChanceTest {
    private static final String EARLY = "2030-01-01T00:00:01Z";
    private static final String LATE = "2030-01-01T00:00:09Z";

    private final Random random = new Random(1);

    private static Snapshot of(String... objects) {
        return Snapshot.of(Stream.of(objects).map(Json::parse).toList());
    }

    private static Snapshot step(Snapshot before, Snapshot after) {
        return new Snapshot(after.objects(), before.objects(), Set.of(), Set.of());
    }

    private static String gadget(String fields) {
        return "{kind: G, metadata: {name: a}, " + fields + "}";
    }

    private static String secret(String name, String value) {
        return "{kind: Secret, metadata: {name: " + name + "}, data: {key: '" + base64(value) + "'}}";
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static Expectation learn(Snapshot... runs) {
        return new Expectation(List.of(runs), List.of());
    }

    private static Expectation learn(Function<String, Snapshot> run, String... values) {
        return new Expectation(Stream.of(values).map(run).toList(), List.of());
    }

    private static List<String> wrong(Expectation expected, Snapshot actual) {
        return expected.differences(actual).stream().map(Difference::toString).toList();
    }

    private String token(int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return Base64.getEncoder().encodeToString(value);
    }

    @Test
    void anObjectThatOneRunLacksKeepsItsName() {
        Snapshot whole = of(secret("child", "x"));
        assertThat(learn(whole, of(), whole).disagreements()).hasToString("[Secret child is missing]");
        assertThat(learn(of(), whole, of()).disagreements()).hasSize(1);
        assertThat(learn(whole, whole, of(secret("draft", "x"))).disagreements())
                .hasSize(2);
    }

    @Test
    void aRandomNameIsReplacedOnlyWhereItStandsAsAName() {
        Function<String, Snapshot> run =
                name -> of(secret(name, "x"), gadget("spec: {resources: outsourced, url: '" + name + ".svc'}"));
        Expectation expected = learn(run, "source", "qwert", "asdfg");
        assertThat(expected.varying()).isEmpty();
        assertThat(wrong(expected, run.apply("zxcvb"))).isEmpty();
    }

    @Test
    void namesAreRandomAlsoIfTwoRunsAgreeOnThem() {
        Function<String, Snapshot> run = time -> of(secret("key-" + time, "x"), secret("log-" + time, "y"));
        Expectation expected = learn(run, "1001", "1001", "1002");
        assertThat(expected.disagreements()).isEmpty();
        assertThat(wrong(expected, of(secret("log-1009", "y")))).containsExactly("Secret key-* is missing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | phase: Ready     | phase: Ready     | phase: Pending
            true  | phase: ready     | phase: new       | phase: pending
            true  | ok: true         | ok: false        | ok: true
            true  | a: 1, b: 1       | a: 1             | a: 1, b: 1
            true  | readyReplicas: 3 | readyReplicas: 1 | readyReplicas: 3
            true  | pods: [a, b]     | pods: [a]        | pods: [a, b]
            false | pods: [a, b]     | pods: [b, a]     | pods: [a, b]
            false | id: qwerty       | id: asdfgh       | id: zxcvbn
            false | hash: a81f03bc   | hash: a81f03bc   | hash: f7702c1d
            false | a: 1, retries: 2 | a: 1             | a: 1, retries: 1
            false | message: Done    | message: Done    | message: Unchanged
            false | by: {qwe: 1}     | by: {asd: 1}     | by: {zxc: 1}
            """)
    void onlySignsOfAnUnfinishedRunAreDisagreements(boolean disagree, String one, String two, String three) {
        Expectation expected = learn(status -> of(gadget("status: {" + status + "}")), one, two, three);
        assertThat(expected.disagreements()).hasSize(disagree ? 1 : 0);
    }

    @Test
    void aValueThatOneRunHasNotUpdatedIsADisagreement() {
        Function<String, Snapshot> run = size -> step(of(gadget("size: 1")), of(gadget("size: " + size)));
        assertThat(learn(run, "2", "1", "2").disagreements()).hasSize(1);
    }

    @Test
    void randomKeysAreCounted() {
        Function<String, Snapshot> run = keys -> of(gadget("data: {" + keys + "}"));
        Expectation expected = learn(run, "qwe: 1", "asd: 1", "zxc: 1");
        assertThat(wrong(expected, run.apply("rty: 1"))).isEmpty();
        assertThat(wrong(expected, run.apply("rty: 1, fgh: 1")))
                .containsExactly("G a: data.* is <2 entries>, should be <1 entry>");
    }

    @Test
    void revisionsAreComparedOnlyWithEachOther() {
        String set = "{apiVersion: 'apps/v1', kind: StatefulSet, status: {currentRevision: %s, updateRevision: %s}}";
        Expectation expected = learn(of(set.formatted("db-111", "db-111")));
        assertThat(wrong(expected, of(set.formatted("db-222", "db-222")))).isEmpty();
        assertThat(wrong(expected, of(set.formatted("db-111", "db-222")))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({EARLY + "," + LATE, "1893456001,1893456009"})
    void aHashMayDifferOnlyTogetherWithATime(String early, String late) {
        String object = gadget("spec: {at: '%s', sum: %s}");
        Expectation expected = learn(time -> of(object.formatted(time, "a81f03bc")), early, early, early);
        assertThat(wrong(expected, of(object.formatted(late, "f7702c1d")))).isEmpty();
        assertThat(wrong(expected, of(object.formatted(early, "f7702c1d")))).hasSize(1);
    }

    @Test
    void aSizeIsNeitherATimeNorAHash() {
        assertThat(wrong(learn(of(gadget("size: '1073741824'"))), of(gadget("size: '2147483648'"))))
                .hasSize(1);
    }

    @LargeOnly
    @ParameterizedTest
    @ValueSource(strings = {"%1$s", "%2$s", "db://admin:%1$s@db:5432", "salt = %3$s\npassword = %1$s\n", "auth: %2$s"})
    void copiesOfARandomValueMustMatch(String form) {
        BiFunction<String, String, Snapshot> run = (server, client) -> {
            String copy = form.formatted(client, base64(client), token(12));
            return of(secret("server", server), secret("client", copy), gadget("spec: '" + copy + "'"));
        };
        List<Supplier<String>> kinds = List.of(
                () -> token(9),
                () -> token(4) + "!$",
                () -> new UUID(random.nextLong(), random.nextLong()).toString(),
                () -> "-----BEGIN KEY-----\n" + token(48) + "\n" + token(20) + "\n-----END KEY-----\n");
        for (int round = 0; round < 100; round++) {
            Supplier<String> next = kinds.get(round % kinds.size());
            Expectation expected = learn(value -> run.apply(value, value), next.get(), next.get(), next.get());
            String value = next.get();
            assertThat(expected.disagreements()).isEmpty();
            assertThat(wrong(expected, run.apply(value, value))).as(value).isEmpty();
            assertThat(wrong(expected, run.apply(value, next.get())).toString())
                    .contains("does not match")
                    .doesNotContain(value, base64(value));
        }
    }

    @Test
    void twoFilesMustAgreeOnTheirPassword() {
        BiFunction<String, String, Snapshot> run =
                (one, two) -> of(secret("a", "requirepass " + one), secret("b", "redis://:" + two + "@db"));
        Expectation expected = learn(value -> run.apply(value, value), "q1w2e3r4", "a1s2d3f4", "z1x2c3v4");
        assertThat(wrong(expected, run.apply("p0o9i8u7", "p0o9i8u7"))).isEmpty();
        assertThat(wrong(expected, run.apply("p0o9i8u7", "l0k9j8h7"))).hasSize(1);
    }

    @Test
    void aRandomValueStaysOrChangesAsWithoutFaults() {
        Function<String, Snapshot> kept = value -> step(of(secret("a", value)), of(secret("a", value)));
        Function<String, Snapshot> rotated = value -> step(of(secret("a", token(9))), of(secret("a", value)));
        Expectation stays = learn(kept, token(9), token(9), token(9));
        Expectation changes = learn(rotated, token(9), token(9), token(9));
        assertThat(wrong(stays, kept.apply(token(9)))).isEmpty();
        assertThat(wrong(changes, rotated.apply(token(9)))).isEmpty();
        assertThat(wrong(stays, rotated.apply(token(9))))
                .containsExactly("Secret a: data.key changed in this step, but should not");
        assertThat(wrong(changes, kept.apply(token(9))))
                .containsExactly("Secret a: data.key did not change in this step, but should");
    }

    @Test
    void aWebhooksCertificateMayBeRenewedTogetherWithItsBundle() {
        BiFunction<String, String, Snapshot> state =
                (ca, bundle) -> of(secret("ca", ca), gadget("clientConfig: {caBundle: '" + base64(bundle) + "'}"));
        Expectation expected =
                learn(ca -> step(state.apply(ca, ca), state.apply(ca, ca)), token(30), token(30), token(30));
        String old = token(30);
        String next = token(30);
        assertThat(wrong(expected, step(state.apply(old, old), state.apply(next, next))))
                .isEmpty();
        assertThat(wrong(expected, step(state.apply(old, old), state.apply(next, old))))
                .hasSize(1);
    }

    @Test
    void aRandomValueMustNotBeEmpty() {
        Function<String, Snapshot> run = value -> of(secret("a", value));
        assertThat(wrong(learn(run, token(9), token(9)), run.apply("")))
                .containsExactly("Secret a: data.key is \"\", should be <random>");
    }

    @Test
    void similarObjectsAreMatchedByTheirLabels() {
        String object = "{kind: G, metadata: {generateName: g-, labels: {role: %s}}, data: {id: %s}}";
        assertThat(learn(
                                of(object.formatted("Primary", "aaa"), object.formatted("Standby", "zzz")),
                                of(object.formatted("Primary", "yyy"), object.formatted("Standby", "bbb")))
                        .disagreements())
                .isEmpty();
    }

    @Test
    void aCopyOfASecretIsConcealedEvenIfTheSecretIsIgnored() {
        String secret = secret("a", "hunter22");
        var expected =
                new Expectation(List.of(of(secret, gadget("url: 'hunter22@a'"))), List.of(Ignore.parse("Secret")));
        assertThat(wrong(expected, of(secret, gadget("url: 'hunter22@b'"))))
                .singleElement()
                .asString()
                .contains("@b")
                .doesNotContain("hunter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 1 | spec: {template: {metadata: {annotations: {lastRestartAt: "%s"}}}}
            1 | 0 | data: {updatedAt: "%s"}
            0 | 0 | data: {lastHeartbeat: "%s"}
            0 | 0 | status: {conditions: [{type: Ready, lastUpdateTime: "%s"}]}
            """)
    void whetherATimeMustMoveOrStayDependsOnItsPlace(int ifStuck, int ifMoved, String fields) {
        Snapshot early = of(gadget(fields.formatted(EARLY)));
        Snapshot moved = step(early, of(gadget(fields.formatted(LATE))));
        Snapshot stuck = step(early, early);
        assertThat(wrong(learn(moved, moved), stuck)).hasSize(ifStuck);
        assertThat(wrong(learn(stuck, stuck), moved)).hasSize(ifMoved);
        assertThat(wrong(learn(moved, stuck), stuck)).isEmpty();
    }

    @Test
    void causesComeBeforeTheirEffects() {
        String object = gadget("spec: {hash: X, size: X}, status: {conditions: [{type: A, message: X, status: X}]}");
        assertThat(learn(of(object, secret("z", "x"))).differences(of(object.replace('X', 'Y'))))
                .extracting(difference -> difference.field().name())
                .containsExactly("", "size", "status", "hash", "message");
    }
}
