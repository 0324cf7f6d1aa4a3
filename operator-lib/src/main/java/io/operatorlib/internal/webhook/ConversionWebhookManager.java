package io.operatorlib.internal.webhook;

import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.http.ReviewHandler;
import io.operatorlib.internal.http.WebhookListener;
import io.operatorlib.internal.http.WebhookServer;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the webhook server of this process: its certificates, its entry in the CRDs, the served versions, and the
 * configurations of its admission webhooks ({@link AdmissionSync}).
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  listening ──▶ certificates known ──▶ CRDs trust them ──▶ the API server has converted: ready
 *      ▲                                                                  │
 *      └── every {@link Pace#look}: certificates, CRDs ────────────────┘
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>A CRD is registered only after the webhook serves ({@link #prepared} waits for that), and so before the objects
 *       of its kind are watched.
 *   <li>A new certificate is served only after the CRDs and the webhook configurations have trusted its authority
 *       for some time ({@link Pace}).
 *   <li>If the webhook or its CA bundle is changed in a CRD, that is reverted.
 *   <li>A version is served only while every webhook behind the Service converts it ({@link ServedVersions}).
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>Changes and deletions are noticed within {@link Pace#look}. Readiness is checked again after each change of
 * certificates or CRDs, but not in between.
 */
public final class ConversionWebhookManager implements RunningWebhook {
    /** Each check costs two cheap reads. All API servers of a cluster notice a changed CRD in less than 10 s. */
    public static final Pace USUAL = new Pace(Duration.ofSeconds(5), Duration.ofSeconds(10));

    private static final Logger LOG = Loggers.get(ConversionWebhookManager.class);

    /**
     * The intervals of a webhook manager.
     *
     * @param look the interval between checks of certificates and CRDs
     * @param heard the time after which every API server has noticed the change of a CRD
     */
    public record Pace(Duration look, Duration heard) {}

    private final Pace pace;
    private final Scheduler scheduler;
    private final ConversionServer settings;
    private final CertificateSecret certificates;
    private final CaBundleSync caBundles;
    private final ConversionProbe probe;
    private final WebhookReplicas replicas;
    private final ServedVersions versions;
    private final AdmissionSync admission;
    private final AdmissionService admissionService;
    private final WebhookListener server;
    private final Scheduler.Gate gate;
    private final Scheduler.Task task;
    private @Nullable WebhookCertificates served;
    /** On the monotonic clock; null while the CRDs do not trust the current certificates. */
    private @Nullable Long trustedSince;

    private volatile @Nullable WebhookCertificates known;
    private volatile boolean proven;
    private volatile String problem = "the webhook server has no certificates yet";

    /**
     * Starts the webhooks, and returns immediately.
     *
     * @param listen starts the server, with the function that answers on each path
     */
    public ConversionWebhookManager(
            ConversionServer settings,
            AdmissionRules rules,
            KubeApi kube,
            Scheduler scheduler,
            List<Crd> crds,
            Function<Map<String, ReviewHandler>, WebhookListener> listen,
            Pace pace) {
        this.pace = pace;
        this.scheduler = scheduler;
        this.settings = settings;
        this.gate = scheduler.gate();
        this.certificates = new CertificateSecret(
                kube,
                new ResourceKey(settings.namespace(), settings.secret()),
                settings.certificatesFromElsewhere(),
                new CertificateRotation(
                        names(settings, rules), settings.authorityValidity(), settings.servingValidity()));
        List<Crd> converted =
                crds.stream().filter(crd -> converts(settings, crd)).toList();
        this.caBundles = new CaBundleSync(kube, converted, settings.secret());
        var undeclared = new UndeclaredFields(converted);
        this.versions =
                new ServedVersions(kube, converted, settings.conversions(), settings.secret(), undeclared::update);
        this.replicas = new WebhookReplicas(kube, settings);
        this.probe = new ConversionProbe(kube, settings, versions);
        this.admissionService =
                new AdmissionService(settings, scheduler, pace.look().plus(pace.heard()));
        this.admission = new AdmissionSync(kube, rules, settings, admissionService);
        this.server = listen.apply(route(settings, rules, kube, undeclared));
        this.task = scheduler.fork("conversion", this::run);
    }

    /** The function that answers on each path. */
    static Map<String, ReviewHandler> route(
            ConversionServer settings, AdmissionRules rules, KubeApi kube, UndeclaredFields undeclared) {
        var answers = new HashMap<String, ReviewHandler>();
        answers.put(ConversionServer.PATH, ConversionReviews.of(settings.conversions(), undeclared));
        var reviews = new AdmissionReviews(rules, kube);
        for (AdmissionPhase phase : AdmissionPhase.values()) {
            answers.put(phase.path(), reviews.handlerOf(phase));
        }
        return answers;
    }

    /**
     * Starts a server without admission webhooks, and returns immediately.
     *
     * @param settings the settings, with a namespace
     * @param crds the CRDs of the operator
     * @param host the address to listen on
     */
    public static ConversionWebhookManager start(
            ConversionServer settings, KubeApi kube, Scheduler scheduler, List<Crd> crds, InetAddress host) {
        return start(settings, kube, scheduler, crds, host, USUAL);
    }

    /** Starts the webhook with other intervals. */
    public static ConversionWebhookManager start(
            ConversionServer settings, KubeApi kube, Scheduler scheduler, List<Crd> crds, InetAddress host, Pace pace) {
        var address = new InetSocketAddress(host, settings.port());
        return new ConversionWebhookManager(
                settings,
                AdmissionRules.NONE,
                kube,
                scheduler,
                crds,
                answers -> WebhookServer.start(address, answers),
                pace);
    }

    static boolean converts(ConversionServer settings, Crd crd) {
        return settings.conversions().stream().anyMatch(conversion -> {
            Kind<?, ?> hub = conversion.hub();
            return (hub.plural() + "." + hub.group()).equals(crd.name());
        });
    }

    private static Set<String> names(ConversionServer settings, AdmissionRules rules) {
        if (!settings.url().isEmpty()) {
            return Set.of(URI.create(settings.url()).getHost());
        }
        String name = settings.service() + "." + settings.namespace() + ".svc";
        String forAdmission = rules.webhooks().isEmpty() ? name : AdmissionService.hostFor(settings);
        return Set.copyOf(List.of(name, name + ".cluster.local", forAdmission));
    }

    /** The address that it listens on. */
    public InetSocketAddress address() {
        return server.address();
    }

    @Override
    public Crd prepared(Crd crd) throws InterruptedException {
        if (!converts(settings, crd) && !admission.hasWebhooks()) {
            return crd;
        }
        for (long ticket = gate.ticket(); ; ticket = gate.ticket()) {
            WebhookCertificates now = known;
            if (now != null) {
                try {
                    return converts(settings, crd) ? versions.asServed(crd).convertedBy(webhook(now)) : crd;
                } catch (ApiException | KubeApi.NoReplyException e) {
                    LOG.warn(
                            "a CRD could not be read and will be retried crd={} problem=\"{}\"",
                            crd.name(),
                            e.getMessage());
                }
            }
            gate.await(ticket, pace.look());
        }
    }

    private ConversionWebhook webhook(WebhookCertificates material) {
        return webhook(settings).trusting(material.bundle());
    }

    private static ConversionWebhook webhook(ConversionServer settings) {
        return settings.url().isEmpty()
                ? ConversionWebhook.service(
                        settings.namespace(), settings.service(), AdmissionSync.SERVICE_PORT, ConversionServer.PATH)
                : ConversionWebhook.url(settings.url());
    }

    /** The CRD with this webhook, if it needs conversion, but without a CA bundle. */
    public static Crd declared(ConversionServer settings, Crd crd) {
        var here = settings.namespace().isEmpty() ? settings.namespace("default") : settings;
        return converts(settings, crd) ? crd.convertedBy(webhook(here)) : crd;
    }

    /** Tells whether the API server has converted through this server, and the admission webhooks are registered. */
    @Override
    public boolean ready() {
        return proven && admission.registered();
    }

    @Override
    public List<String> problems() {
        return Stream.of(problem, admission.problem())
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private void run() {
        try {
            while (true) {
                boolean soon = false;
                try {
                    soon = checkAll();
                } catch (ApiException | KubeApi.NoReplyException e) {
                    report(String.valueOf(e.getMessage()));
                }
                scheduler.sleep(soon ? pace.look().dividedBy(10) : pace.look());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void report(String what) {
        if (!what.equals(problem)) {
            LOG.warn("the webhook server is not ready problem=\"{}\"", what);
            problem = what;
        }
    }

    /** Checks everything once. Returns true if the next check should come soon. */
    private boolean checkAll() {
        Optional<WebhookCertificates> found = certificates.current(scheduler.now());
        if (found.isEmpty()) {
            report("the Secret " + settings.secret()
                    + " contains no certificates yet: it needs ca.crt, tls.crt and tls.key."
                    + " Under OLM, use ConversionServer.managedElsewhere");
            return true;
        }
        WebhookCertificates material = found.get();
        WebhookCertificates shown = served;
        if (shown == null) {
            versions.withdraw();
            shown = serve(material);
        }
        WebhookCertificates before = known;
        // a webhook for the new hub would fail each write of a resource that does not convert, even its correction
        boolean admissionTrusts =
                (admission.registered() || !versions.hasPendingPromotion()) && admission.ensure(material.bundle());
        if (!admissionTrusts || before == null || !before.bundle().equals(material.bundle())) {
            trustedSince = null;
        }
        known = material;
        gate.open();
        CaBundleSync.State state = caBundles.ensure(webhook(material));
        if (state == CaBundleSync.State.ABSENT) {
            report("the CRDs are not registered yet");
            return true;
        }
        if (state == CaBundleSync.State.WRITTEN) {
            proven = false;
        }
        Long since = trustedSince;
        if (since == null || state == CaBundleSync.State.WRITTEN) {
            trustedSince = scheduler.nanoTime();
        } else if (!material.sameServer(shown)
                && scheduler.nanoTime() - since >= pace.heard().toNanos()) {
            serve(material);
            proven = settings.conversions().isEmpty();
        }
        if (settings.conversions().isEmpty()) {
            // no probe, so that the Service can leave out replicas that are not ready
            problem = "";
            proven = true;
            return false;
        }
        if (!proven) {
            return !check();
        }
        // a replica that is not ready yet does not ask the others: they wait for its start
        proven = !versions.ensure(replicas, material.bundle());
        return !proven;
    }

    private WebhookCertificates serve(WebhookCertificates material) {
        server.serve(material.key(), material.chain());
        served = material;
        admissionService.serve(material.chain().get(0));
        LOG.info("certificate served certificates={}", material);
        return material;
    }

    private boolean check() {
        Optional<String> missing = probe.missing();
        if (missing.isPresent()) {
            report(missing.get());
            return false;
        }
        proven = true;
        problem = "";
        LOG.info("the API server uses the conversion webhook webhook={}", settings.url() + settings.service());
        return true;
    }

    @Override
    public void close() {
        task.interrupt();
        server.close();
    }
}
