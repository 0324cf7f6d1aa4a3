package io.operatorlib.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/** Answers the requests on one path of a {@link WebhookServer}. Bodies and answers are JSON in UTF-8. */
public interface ReviewHandler {
    /**
     * The bytes that the work on a body and its answer take at most, beside the body itself. It must take next to none to tell.
     *
     * @param most what a request can get; with a greater result, it is refused
     */
    long estimateMemory(byte[] body, long most);

    /**
     * Computes the answer, in pieces, so that a large one is never copied.
     *
     * @param most as for {@link #estimateMemory}
     * @throws IllegalArgumentException if the body is no review, which makes the reply a 400
     */
    List<byte[]> answer(byte[] body, long most);

    /** Answers a review that is a text already. */
    default String answer(String review) {
        var answer = new ByteArrayOutputStream();
        answer(review.getBytes(UTF_8), Long.MAX_VALUE).forEach(answer::writeBytes);
        return answer.toString(UTF_8);
    }

    /**
     * Adapts a function that parses its whole text.
     *
     * @param memory estimates the bytes that the function needs for a body
     */
    static ReviewHandler of(UnaryOperator<String> function, ToLongFunction<byte[]> memory) {
        return new ReviewHandler() {
            @Override
            public long estimateMemory(byte[] body, long most) {
                return memory.applyAsLong(body);
            }

            @Override
            public List<byte[]> answer(byte[] body, long most) {
                return List.of(function.apply(new String(body, UTF_8)).getBytes(UTF_8));
            }
        };
    }
}
