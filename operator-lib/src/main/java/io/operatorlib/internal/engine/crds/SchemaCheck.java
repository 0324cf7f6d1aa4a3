package io.operatorlib.internal.engine.crds;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.access.AccessCheck;
import io.operatorlib.internal.access.RequiredPermission;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.json.JavaNames;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.InstalledSchema;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Checks before the first reconcile that the installed CRDs can store what the operator writes. The API server drops a field of
 * a status without an error if the schema lacks it. That causes a warning, because nothing is decided from a status. The operator
 * waits only while its webhooks or its beans would lose values that are stored under their Java names.
 *
 * <p><b>Limits.</b> Missing fields are looked for only in the operator's own CRDs. A controller of another program's kind may
 * know more fields than it writes.
 */
public final class SchemaCheck {
    private static final Logger LOG = Loggers.get(SchemaCheck.class);
    /** Short, because a person applies the CRD and waits for the operator. */
    private static final Duration RETRY = Duration.ofSeconds(3);

    /** Longer, because the operator works meanwhile, perhaps for weeks. */
    private static final Duration STATUS_RETRY = Duration.ofSeconds(10);

    private static final String KEEP_JAVA_NAMES =
            "replace @JsonProperty by @JsonAlias on these fields, and do not let Jackson's annotations ignore them";

    private final KubeClient client;
    private final InstalledCrds crds;
    private final Scheduler scheduler;
    private final CrdRegistration registration;
    private final List<Declarations<?, ?>> controllers;

    /** The kinds whose CRDs lack fields of the status. */
    private final Set<Kind<?, ?>> outdated = new CopyOnWriteArraySet<>();

    public SchemaCheck(
            KubeClient client,
            InstalledCrds crds,
            Scheduler scheduler,
            CrdRegistration registration,
            List<Declarations<?, ?>> controllers) {
        this.controllers = controllers;
        this.client = client;
        this.crds = crds;
        this.scheduler = scheduler;
        this.registration = registration;
    }

    /**
     * Blocks until no webhook and no bean would lose a value, and returns the names that the CRDs have.
     *
     * @param problem receives the reason for the wait, and an empty text at its end
     */
    public JavaNames await(Consumer<String> problem) throws InterruptedException {
        String last = "";
        while (true) {
            try {
                JavaNames names = check();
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

    public boolean lacksStatusFields() {
        return !outdated.isEmpty();
    }

    /** Reports each kind whose CRD gets its missing fields, and ends after the last one. */
    public void followStatusFields(BooleanSupplier running, Consumer<Kind<?, ?>> completed) {
        try {
            while (lacksStatusFields() && running.getAsBoolean()) {
                scheduler.sleep(STATUS_RETRY);
                for (Kind<?, ?> kind : List.copyOf(outdated)) {
                    if (hasStatusFields(kind)) {
                        scheduler.sleep(RETRY); // until all API servers know the changed CRD
                        outdated.remove(kind);
                        completed.accept(kind);
                    }
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean hasStatusFields(Kind<?, ?> kind) {
        try {
            return findMissingStatusFields(kind, readSchema(kind, true)).isEmpty();
        } catch (ApiException | KubeApi.NoReplyException _) {
            return false; // the next round asks again
        }
    }

    private List<String> findMissingStatusFields(Kind<?, ?> kind, InstalledSchema installed) {
        return registration.crds().stream()
                .filter(own -> own.name().equals(crdName(kind)) && !own.isGenerated())
                .findFirst()
                .map(own -> installed.findMissingStatusFields(InstalledSchema.inCrd(kind, Json.parse(own.json()))))
                .orElseGet(installed::findMissingStatusFields);
    }

    private JavaNames check() throws MissingFieldsException {
        JavaNames names = JavaNames.DEFAULT;
        for (Kind<?, ?> kind : findWrittenKinds()) {
            Optional<Crd> crd = registration.crds().stream()
                    .filter(own -> own.name().equals(crdName(kind)))
                    .findFirst();
            boolean applied = crd.isPresent() && registration.policy() == CrdPolicy.APPLY;
            boolean mayLackFields = crd.isPresent()
                    && !applied
                    && controllers.stream().map(Declarations::kind).anyMatch(kind::equals);
            boolean mayLoseFieldsOfBeans = InstalledSchema.renamesFieldsOfBeans(kind);
            if (!mayLackFields && !mayLoseFieldsOfBeans && !InstalledSchema.decidesNames(kind)) {
                continue;
            }
            InstalledSchema schema = readSchema(kind, crd.isPresent());
            if (mayLoseFieldsOfBeans) {
                checkBeans(kind, schema);
            }
            List<String> missing = mayLackFields ? findMissingStatusFields(kind, schema) : List.of();
            if (!missing.isEmpty() && outdated.add(kind)) {
                LOG.warn(
                        "the installed CRD lacks fields, and the API server drops them from each write: apply the CRD of this release kind={} fields={}",
                        kind,
                        missing);
            }
            var kept = schema.findJavaNames();
            checkWebhooks(kind, crd.filter(own -> own.versions().size() > 1).isPresent(), applied, kept);
            if (!kept.isEmpty()) {
                LOG.warn(
                        "Jackson's annotations do not count where the installed CRD has the Java names kind={} fields={} advice=\"to keep these"
                                + " names in printed CRDs too, {}\"",
                        kind,
                        kept.values(),
                        KEEP_JAVA_NAMES);
            }
            names = names.plus(kept.keySet());
        }
        return names;
    }

    private Set<Kind<?, ?>> findWrittenKinds() {
        var kinds = new LinkedHashSet<>(registration.defaulted());
        registration.crds().forEach(crd -> crd.versions().forEach(version -> kinds.add(version.kind())));
        for (Declarations<?, ?> controller : controllers) {
            kinds.add(controller.kind());
            controller
                    .selections()
                    .<Object>flatMap(selection -> selection.kind().stream())
                    .filter(Kind.class::isInstance)
                    .forEach(kind -> kinds.add((Kind<?, ?>) kind));
        }
        kinds.removeIf(kind -> BuiltInKinds.known(KindRef.of(kind)).isPresent());
        return kinds;
    }

    /**
     * Webhooks do not know the installed CRD. If the operator has applied it, it has Jackson's names too, and only the ignored
     * components of a spec would be lost.
     */
    private void checkWebhooks(Kind<?, ?> kind, boolean converted, boolean applied, Map<AnnotatedElement, String> kept)
            throws MissingFieldsException {
        List<String> written = kept.entrySet().stream()
                .filter(each -> !applied
                        || (converted
                                && each.getKey() instanceof Method
                                && each.getValue().startsWith("spec")))
                .map(Map.Entry::getValue)
                .filter(path -> converted
                        || (path.startsWith("spec") && registration.defaulted().contains(kind)))
                .toList();
        if (!written.isEmpty()) {
            throw new MissingFieldsException("the CRD of " + kind + " has the Java names " + written
                    + ", but webhooks follow Jackson's annotations: apply the printed CRD, or " + KEEP_JAVA_NAMES);
        }
    }

    /** Only what the operator writes counts, because a bean is still read under its Java names. */
    private void checkBeans(Kind<?, ?> kind, InstalledSchema schema) throws MissingFieldsException {
        boolean writesStatus = controllers.stream().map(Declarations::kind).anyMatch(kind::equals);
        boolean writesSpec = registration.defaulted().contains(kind)
                || controllers.stream()
                        .flatMap(controller -> controller.owned().stream())
                        .anyMatch(owned -> owned.kind().filter(kind::equals).isPresent());
        List<String> lost = schema.findJavaNamesOfBeans().stream()
                .filter(path -> path.startsWith("status") ? writesStatus : writesSpec)
                .toList();
        if (!lost.isEmpty()) {
            throw new MissingFieldsException("the CRD of " + kind + " has the Java names " + lost
                    + ", but beans follow Jackson's annotations, so each write would remove these values: "
                    + KEEP_JAVA_NAMES);
        }
    }

    private static String crdName(Kind<?, ?> kind) {
        return kind.plural() + "." + kind.group();
    }

    /** Every authenticated client may read the OpenAPI documents, but they follow the CRDs with a delay. */
    private InstalledSchema readSchema(Kind<?, ?> kind, boolean own) {
        // the generated roles cover only the operator's own CRDs, and a refused request fails users' tests of their
        // roles
        var permission = new RequiredPermission(
                CrdManifest.KIND.group(),
                CrdManifest.KIND.plural(),
                crdName(kind),
                "get",
                "",
                RequiredPermission.Need.AT_TIMES);
        return Optional.of(KindRef.of(kind))
                .filter(_ -> own || AccessCheck.isGranted(client, permission, ""))
                .flatMap(readable -> crds.reread(readable).find())
                .map(crd -> InstalledSchema.inCrd(kind, crd.json()))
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
