package io.operatorlib.conversion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.webhook.ConversionReviews;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A conversion keeps values of any depth, and its memory follows the largest object of a review. */
class DeepAndLargeReviewsTest {
    record Spec(int size, @Nullable Object settings) {}

    record Wrapped(Spec inner) {}

    record Narrow(int size) {}

    private static final Kind<Spec, Void> HUB = kind("v1", Spec.class);
    private static final Conversion<Spec, Void> CONVERSION = Conversion.hub(HUB)
            .spoke(kind("v2", Wrapped.class), Wrapped::inner, Wrapped::new)
            .spoke(kind("v3", Narrow.class), spec -> new Spec(spec.size(), null), spec -> new Narrow(spec.size()));

    private static <S> Kind<S, Void> kind(String version, Class<S> spec) {
        return Kind.of("example.com", version, "App", spec, Void.class);
    }

    private static String nest(int levels) {
        return "{\"a\":".repeat(levels) + "\"x\\\"}\"" + "}".repeat(levels);
    }

    private static String app(String settings) {
        return "{\"apiVersion\":\"example.com/v1\",\"kind\":\"App\",\"metadata\":{\"name\":\"a\"},"
                + "\"spec\":{\"size\":1,\"settings\":" + settings + "}}";
    }

    private static String review(List<String> objects) {
        return ConversionReviewsTest.REVIEW
                .replace("demo.operatorlib.io", "example.com")
                .replace("OBJECTS", String.join(",", objects));
    }

    @ParameterizedTest
    @ValueSource(ints = {237, 238, 239, 240, 254, 300, 9_000})
    void aDeepValueMovesToAnotherFieldAndBack(int levels) {
        String moved = CONVERSION.convert(app(nest(levels)), "v2");

        assertThat(moved).contains("\"inner\":{\"size\":1,\"settings\":" + nest(levels) + "}");
        assertThat(moved).doesNotContain("annotations");
        assertThat(CONVERSION.convert(moved, "v1")).isEqualTo(app(nest(levels)));
    }

    @ParameterizedTest
    @ValueSource(ints = {237, 238, 239, 240, 254, 300, 9_000})
    void aDeepValueSurvivesAnEditInAVersionThatLacksItsField(int levels) {
        String narrow = CONVERSION.convert(app(nest(levels)), "v3");
        String edited = narrow.replace("\"spec\":{\"size\":1}", "\"spec\":{\"size\":2}");

        assertThat(narrow).doesNotContain("operatorlib-deep");
        assertThat(CONVERSION.convert(edited, "v1")).isEqualTo(app(nest(levels)).replace("\"size\":1", "\"size\":2"));
    }

    @Test
    void aFunctionThatEncodesThePlaceholderFailsInsteadOfLosingTheValue() {
        UnaryOperator<String> encode = text -> Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
        UnaryOperator<String> decode = text -> new String(Base64.getDecoder().decode(text), UTF_8);
        var gson = new Gson();
        var encoding = Conversion.hub(HUB)
                .spoke(
                        kind("v2", Spec.class),
                        spec -> new Spec(1, Json.parse(decode.apply(String.valueOf(spec.settings())))),
                        spec -> new Spec(1, encode.apply(gson.toJson(spec.settings()))));

        assertThat(encoding.convert(app(nest(3)), "v2")).doesNotContain("annotations");
        assertThatThrownBy(() -> encoding.convert(app(nest(300)), "v2"))
                .isInstanceOf(ConversionException.class)
                .hasMessageContaining("does not pass it on");
    }

    @Test
    void oneDeepObjectDoesNotFailItsReview() {
        String answer = ConversionReviews.of(List.of(CONVERSION)).answer(review(List.of(app("1"), app(nest(300)))));

        assertThat(Json.text(Json.parse(answer), "response", "result", "status"))
                .isEqualTo("Success");
        assertThat(answer).contains("\"settings\":1}", "\"settings\":" + nest(300));
    }

    @Test
    void manySmallObjectsNeedLittleMoreThanTheirTextAndOneLargeObjectNeedsItsTree() {
        var reviews = ConversionReviews.of(List.of(CONVERSION));
        byte[] many = review(Collections.nCopies(
                        100, app(Collections.nCopies(100, nest(3)).toString())))
                .getBytes(UTF_8);
        byte[] one = review(List.of(app(Collections.nCopies(10_000, nest(3)).toString())))
                .getBytes(UTF_8);

        assertThat(reviews.estimateMemory(many, 0)).isLessThan(5L * many.length);
        assertThat(reviews.estimateMemory(one, 0)).isGreaterThan(50L * one.length);
    }

    @Test
    void anIncompleteObjectWaitsForMoreMemoryAndFailsIfItCannotHaveIt() {
        var reviews = ConversionReviews.of(List.of(Websites.CONVERSION));
        String pages = String.join(",", Collections.nCopies(100, "{\"name\":\"x\"}"));
        String object = ConversionReviewsTest.OLD.replace("{\"name\":\"x\"}", pages);
        String review = ConversionReviewsTest.REVIEW.replace("OBJECTS", object);
        byte[] whole = review.getBytes(UTF_8);
        byte[] incomplete = review.replace("\"name\":\"x\"", "\"text\":\"x\"").getBytes(UTF_8);
        long least = reviews.estimateMemory(whole, 0);

        assertThat(reviews.estimateMemory(whole, least)).isEqualTo(least);
        assertThat(reviews.estimateMemory(whole, Long.MAX_VALUE)).isGreaterThan(2 * least);
        assertThat(readResult(reviews.answer(whole, least))).contains("Success");
        assertThat(readResult(reviews.answer(incomplete, least))).contains("raise the memory limit");
    }

    private static String readResult(List<byte[]> answer) {
        return new String(answer.get(answer.size() - 1), UTF_8);
    }
}
