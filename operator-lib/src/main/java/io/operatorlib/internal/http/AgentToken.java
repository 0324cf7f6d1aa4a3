package io.operatorlib.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * The secret with which an operator and its agents sign requests and replies. It is never sent, because the connection is not
 * encrypted, and another pod may have the agent's address. A reply's signature covers that of its request, and with it the
 * agent's name and a nonce. Agents and operators of different releases meet, so the signed texts must not change.
 */
public final class AgentToken {
    static final String NONCE = "Agent-Nonce";
    static final String SIGNATURE = "Agent-Signature";

    /** A shorter token could be found by trying, from one recorded request. */
    private static final int SHORTEST = 16;

    private final HashFunction hmac;

    public AgentToken(@Nullable String token) {
        if (token == null || token.length() < SHORTEST) {
            throw new IllegalArgumentException("the token of an agent is missing, or has fewer than " + SHORTEST
                    + " characters: generate one with GeneratedSecret.password");
        }
        this.hmac = Hashing.hmacSha256(token.getBytes(UTF_8));
    }

    String signRequest(String query, String nonce) {
        return hmac.hashString("request\n" + query + "\n" + nonce, UTF_8).toString();
    }

    String signReply(String requestSignature, String body) {
        return hmac.hashString("reply\n" + requestSignature + "\n" + body, UTF_8)
                .toString();
    }

    /** Compares signatures in constant time. */
    static boolean matches(String expected, String received) {
        return MessageDigest.isEqual(expected.getBytes(UTF_8), received.getBytes(UTF_8));
    }
}
