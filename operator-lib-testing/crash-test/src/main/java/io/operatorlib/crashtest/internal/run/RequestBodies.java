package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Call;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from a request what it does. */
final class RequestBodies {
    private static final String PROTOBUF_MAGIC = "k8s\0";

    private RequestBodies() {}

    /** The name of the object, which a create request has in its body. {@code *} stands for an unknown part. */
    static String name(Call call) {
        if (!call.name().isEmpty()) {
            return call.name();
        }
        String body = call.request().body();
        if (!call.verb().equals("create")) {
            return "*";
        }
        if (!body.startsWith(PROTOBUF_MAGIC)) {
            JsonObject metadata = Json.object(json(body), "metadata");
            return name(Json.text(metadata, "name"), Json.text(metadata, "generateName"));
        }
        // field numbers: Unknown.raw = 2, metadata = 1, ObjectMeta.name = 1, ObjectMeta.generateName = 2
        var envelope = ByteString.copyFrom(body.substring(PROTOBUF_MAGIC.length()), StandardCharsets.ISO_8859_1);
        ByteString metadata = field(field(envelope, 2), 1);
        return name(field(metadata, 1).toStringUtf8(), field(metadata, 2).toStringUtf8());
    }

    private static String name(String name, String prefix) {
        return name.isEmpty() ? prefix + "*" : name;
    }

    /** The fields that a patch sets, two levels deep and without values. */
    static List<String> patchedFields(Call call) {
        JsonElement patch = call.verb().equals("patch") ? json(call.request().body()) : JsonNull.INSTANCE;
        var fields = new TreeSet<String>();
        for (JsonObject operation : Json.objects(patch)) {
            fields.add(Stream.of(Json.text(operation, "path").split("/"))
                    .skip(1)
                    .limit(2)
                    .collect(Collectors.joining(".")));
        }
        Json.object(patch)
                .asMap()
                .forEach((name, value) -> Json.object(value).keySet().forEach(inner -> fields.add(name + "." + inner)));
        fields.removeAll(Set.of("metadata.name", "metadata.namespace", "metadata.resourceVersion", "metadata.uid"));
        return List.copyOf(fields);
    }

    static JsonElement json(String body) {
        try {
            return JsonParser.parseString(body);
        } catch (JsonParseException _) {
            return JsonNull.INSTANCE;
        }
    }

    private static ByteString field(ByteString message, int number) {
        try {
            return UnknownFieldSet.parseFrom(message).getField(number).getLengthDelimitedList().stream()
                    .findFirst()
                    .orElse(ByteString.EMPTY);
        } catch (InvalidProtocolBufferException _) {
            return ByteString.EMPTY;
        }
    }
}
