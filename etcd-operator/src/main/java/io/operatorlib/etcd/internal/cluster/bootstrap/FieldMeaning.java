package io.operatorlib.etcd.internal.cluster.bootstrap;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.custom.QuantityFormatException;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares fields of a template by what they mean: {@code 1Gi} is {@code 1024Mi}, and a default that is written down is the
 * same as one that is left out.
 */
final class FieldMeaning {
    /** Objects whose values are all quantities. */
    private static final Set<String> QUANTITIES = Set.of("requests", "limits");

    /** Single fields that are quantities. */
    private static final Set<String> QUANTITY = Set.of("size", "sizeLimit");

    /** What a field means when it is left out, by its path. A test compares these with the descriptions of the fields. */
    static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("tls.secrets.layout", "CertManager"),
            Map.entry("pod.ids", "Fixed"),
            Map.entry("scheduling.antiAffinity", "Preferred"),
            Map.entry("scheduling.nodeGoneAfterSeconds", "300"),
            Map.entry("options.quotaBackendBytes", "2147483648"),
            Map.entry("options.maxRequestBytes", "1572864"),
            Map.entry("options.maxTxnOps", "128"),
            Map.entry("options.heartbeatIntervalMillis", "100"),
            Map.entry("options.electionTimeoutMillis", "1000"));

    private static final String TLS = "tls";
    private static final String TRUST = "trust";

    /** A time as etcd's options have it; without a unit, it is a number of hours. */
    private static final Pattern TIME = Pattern.compile("([0-9]{1,9})([hms]?)");

    private static final Map<String, Long> SECONDS = Map.of("", 3600L, "h", 3600L, "m", 60L, "s", 1L);

    private FieldMeaning() {}

    /** Tells whether two values of a field mean the same; null stands for a field that is left out. */
    static boolean same(String field, @Nullable JsonElement one, @Nullable JsonElement other) {
        if (Objects.equals(one, other)) {
            return true;
        }
        return field.equals(TLS)
                ? sameTls(meaning(field, one), meaning(field, other))
                : meaning(field, one).equals(meaning(field, other));
    }

    /** While the authorities that members have to trust are not known, no member is changed because of them. */
    private static boolean sameTls(JsonElement one, JsonElement other) {
        if (one instanceof JsonObject here && other instanceof JsonObject there) {
            if (!(here.has(TRUST) && there.has(TRUST))
                    || ClusterTls.isSameTrust(
                            here.get(TRUST).getAsString(), there.get(TRUST).getAsString())) {
                here.remove(TRUST);
                there.remove(TRUST);
            }
            ofMembers(here);
            ofMembers(there);
        }
        return one.equals(other);
    }

    /** Removes the client's Secret, which members do not mount, and writes down which one they use between them. */
    private static void ofMembers(JsonObject tls) {
        if (tls.get("secrets") instanceof JsonObject secrets) {
            secrets.remove("client");
            if (!secrets.has("peer")) {
                secrets.add("peer", secrets.get("server"));
            }
        }
    }

    private static JsonElement meaning(String path, @Nullable JsonElement value) {
        if (value == null) {
            return JsonNull.INSTANCE;
        }
        if (value instanceof JsonObject object) {
            return ofObject(path, object);
        }
        if (value instanceof JsonPrimitive primitive) {
            return ofPrimitive(path, primitive);
        }
        if (path.equals("scheduling.tolerations")) {
            var texts = new TreeSet<String>(); // their order has no meaning
            value.getAsJsonArray().forEach(each -> texts.add(sorted(each)));
            return new JsonPrimitive(texts.toString());
        }
        return value;
    }

    private static JsonElement ofObject(String path, JsonObject object) {
        var meaning = new JsonObject();
        for (var entry : object.entrySet()) {
            var value = meaning(path + "." + entry.getKey(), entry.getValue());
            if (!value.isJsonNull()) {
                meaning.add(entry.getKey(), value);
            }
        }
        if (path.equals("options") && meaning.has("autoCompactionRetention")) {
            retention(meaning);
        }
        return meaning.isEmpty() ? JsonNull.INSTANCE : meaning;
    }

    private static JsonElement ofPrimitive(String path, JsonPrimitive value) {
        String text = value.getAsString();
        // the retention is a matter of the volume claim, and changes no member
        if (text.equals(DEFAULTS.get(path)) || path.equals("storage.persistent.retention")) {
            return JsonNull.INSTANCE;
        }
        if (path.equals("version")) {
            return new JsonPrimitive(text.replaceFirst("^v", ""));
        }
        var names = path.split("[.]", -1);
        boolean quantity = QUANTITY.contains(names[names.length - 1])
                || (names.length > 1 && QUANTITIES.contains(names[names.length - 2]));
        return quantity ? new JsonPrimitive(number(text)) : value;
    }

    private static String number(String quantity) {
        try {
            BigDecimal number = Quantity.fromString(quantity).getNumber();
            return number.stripTrailingZeros().toPlainString();
        } catch (QuantityFormatException _) {
            return quantity;
        }
    }

    /** Makes the retention a number of seconds, if it is a time. Without any, etcd does not compact. */
    private static void retention(JsonObject options) {
        var mode = options.get("autoCompactionMode");
        String text = options.get("autoCompactionRetention").getAsString();
        var time = TIME.matcher(text);
        if (text.matches("0+[hms]?")) {
            options.remove("autoCompactionMode");
            options.remove("autoCompactionRetention");
        } else if (mode != null && mode.getAsString().equals("periodic") && time.matches()) {
            long seconds = Long.parseLong(time.group(1)) * SECONDS.getOrDefault(time.group(2), 1L);
            options.addProperty("autoCompactionRetention", seconds);
        }
    }

    /** The same text for all orders of a toleration's fields, and without its default operator. */
    private static String sorted(JsonElement element) {
        if (!(element instanceof JsonObject object)) {
            return element.toString();
        }
        var fields = new TreeSet<String>();
        object.entrySet().forEach(entry -> fields.add(entry.getKey() + "=" + sorted(entry.getValue())));
        fields.remove("operator=\"Equal\"");
        return fields.toString();
    }
}
