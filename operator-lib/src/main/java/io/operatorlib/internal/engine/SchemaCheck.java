package io.operatorlib.internal.engine;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.compat.FormerBehavior;
import io.operatorlib.internal.json.JavaNames;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.schema.InstalledSchema;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks before the first reconcile that the installed CRDs can store what the operator writes. The API server drops a field of
 * a status without an error if the schema lacks it.
 *
 * <p><b>Limits.</b> Missing fields are looked for only in the operator's own CRDs. A controller of another program's kind may
 * know more fields than it writes.
 */
final class SchemaCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaCheck.class);
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/";

    /** Short, because a person applies the CRD and waits for the operator. */
    private static final Duration RETRY = Duration.ofSeconds(3);

    private final KubeClient client;
    private final Scheduler scheduler;
    private final CrdRegistration registration;

    SchemaCheck(KubeClient client, Scheduler scheduler, CrdRegistration registration) {
        this.client = client;
        this.scheduler = scheduler;
        this.registration = registration;
    }

    /**
     * Blocks until no field is missing, and returns the names that the CRDs have.
     *
     * @param problem receives the reason for the wait, and an empty text at its end
     */
    JavaNames await(List<Kind<?, ?>> reconciled, Consumer<String> problem) throws InterruptedException {
        String last = "";
        while (true) {
            try {
                JavaNames names = check(reconciled);
                if (!last.isEmpty()) {
                    scheduler.sleep(RETRY); // until all API servers know the changed CRD
                }
                problem.accept("");
                return names;
            } catch (MissingFieldsException | ApiException | KubeApi.NoReplyException e) {
                String reason = String.valueOf(e.getMessage());
                if (!reason.equals(last)) {
                    LOG.error("the check of the installed CRDs has failed and will be retried problem=\"{}\"", reason);
                }
                last = reason;
                problem.accept(reason);
                scheduler.sleep(RETRY);
            }
        }
    }

    private JavaNames check(List<Kind<?, ?>> reconciled) throws MissingFieldsException {
        List<Kind<?, ?>> own =
                registration.crds().stream().<Kind<?, ?>>map(Crd::kind).toList();
        var kinds = new LinkedHashSet<>(reconciled);
        List<Kind<?, ?>> converted = registration.crds().stream()
                .filter(crd -> crd.versions().size() > 1)
                .flatMap(crd -> crd.versions().stream().<Kind<?, ?>>map(CrdVersion::kind))
                .toList();
        kinds.addAll(own);
        kinds.addAll(converted);
        boolean checksOnly = registration.policy() != CrdPolicy.APPLY;
        kinds.removeIf(kind -> BuiltInKinds.known(KindRef.of(kind)).isPresent());
        JavaNames names = JavaNames.DEFAULT;
        for (Kind<?, ?> kind : kinds) {
            boolean mayLackFields = checksOnly && own.contains(kind) && reconciled.contains(kind);
            if (!mayLackFields && !InstalledSchema.decidesNames(kind)) {
                continue;
            }
            InstalledSchema schema = readSchema(kind);
            List<String> missing = mayLackFields ? schema.findMissingStatusFields() : List.of();
            if (!missing.isEmpty()) {
                throw new MissingFieldsException("the CRD of " + kind + " lacks " + String.join(", ", missing)
                        + ", which the API server would drop from each write: apply the CRD of this release");
            }
            var kept = schema.findJavaNames();
            if (!kept.isEmpty() && checksOnly && converted.contains(kind)) {
                throw new MissingFieldsException("the CRD of " + kind + " has the Java names " + kept.values()
                        + ", but conversions write those of Jackson's annotations: set " + FormerBehavior.VARIABLE
                        + "=765abb2c");
            }
            if (!kept.isEmpty()) {
                LOG.warn(
                        "Jackson's annotations do not count where the installed CRD has the Java names; set {}=765abb2c to keep"
                                + " these in printed CRDs, too kind={} fields={}",
                        FormerBehavior.VARIABLE,
                        kind,
                        kept.values());
            }
            names = names.plus(kept.keySet());
        }
        return names;
    }

    /** Every authenticated client may read the OpenAPI documents, but they follow the CRDs with a delay. */
    private InstalledSchema readSchema(Kind<?, ?> kind) {
        return read(CRDS + kind.plural() + "." + kind.group())
                .map(crd -> InstalledSchema.inCrd(kind, crd))
                .or(() -> read("/openapi/v3/apis/" + kind.apiVersion()).flatMap(document -> findSchema(kind, document)))
                .orElseGet(() -> {
                    LOG.warn("the installed schema cannot be read, and is taken to be the generated one kind={}", kind);
                    return new InstalledSchema(kind, new JsonObject());
                });
    }

    private static Optional<InstalledSchema> findSchema(Kind<?, ?> kind, JsonObject document) {
        return Json.object(document, "components", "schemas").asMap().values().stream()
                .filter(schema -> Json.objects(schema, "x-kubernetes-group-version-kind").stream()
                        .anyMatch(named -> Json.text(named, "group").equals(kind.group())
                                && Json.text(named, "kind").equals(kind.kind())))
                .findFirst()
                .map(schema -> new InstalledSchema(kind, schema.getAsJsonObject()));
    }

    private Optional<JsonObject> read(String path) {
        try {
            return Optional.of(client.send(ApiRequest.of(ApiRequest.Method.GET, path)));
        } catch (ApiException e) {
            if (e.code() == 403 || e.code() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static final class MissingFieldsException extends Exception {
        private static final long serialVersionUID = 1;

        MissingFieldsException(String message) {
            super(message);
        }
    }
}
