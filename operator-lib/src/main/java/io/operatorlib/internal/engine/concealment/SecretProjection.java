package io.operatorlib.internal.engine.concealment;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.cache.Projection;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.secrets.SecretValues;
import java.util.Set;

/** An author's projection of Secrets. Only here is the whole Secret at hand, so only here can its values be recognized. */
public record SecretProjection(Projection ofAuthor) implements Projection {
    @Override
    public JsonElement of(JsonObject secret) {
        try {
            return ofAuthor.of(secret);
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            String concealed = SecretValues.of(secret).conceal(e.toString());
            if (concealed.equals(e.toString())) {
                throw e;
            }
            throw new CodecException("", "the projection has failed: " + concealed);
        }
    }

    @Override
    public Set<String> findConfidential(JsonObject secret, String kept) {
        return SecretValues.of(secret).findIn(kept);
    }
}
