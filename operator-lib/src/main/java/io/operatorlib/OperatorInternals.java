package io.operatorlib;

import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.install.InstallManifest;
import io.operatorlib.leader.LeaderElection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of an operator that the engine and the test kit need, and users do not.
 *
 * @hidden
 */
@InternalApi
public final class OperatorInternals {
    private final ImmutableOperatorParts parts;

    public OperatorInternals(Operator operator) {
        parts = operator.parts;
    }

    /** The namespace in which the operator runs. */
    public String namespace() {
        return parts.conversion()
                .map(ConversionServer::namespace)
                .filter(name -> !name.isEmpty())
                .orElse("default");
    }

    /** The install manifest without CRDs. A webhook server that is outside the cluster is left out. */
    public String manifest() {
        boolean outside = parts.conversion()
                .filter(server -> server.service().isEmpty() || server.port() <= 0)
                .isPresent();
        var installed = outside ? parts.withConversion(Optional.empty()).withAdmission(List.of()) : parts;
        return InstallManifest.yaml(
                installed.definition(), List.of("--image", "simulated", "--namespace", namespace(), "--skip-crds"));
    }

    /** The CRDs of {@link Operator#crdManifests}. */
    public List<Crd> crds() {
        return parts.declaredCrds();
    }

    /** What its webhook server converts. */
    public List<Conversion<?, ?>> conversions() {
        return parts.conversion().map(ConversionServer::conversions).orElse(List.of());
    }

    /** Its admission webhooks. */
    public List<AdmissionWebhook<?>> admission() {
        return parts.admission();
    }

    /** The operator's name. */
    public String name() {
        return parts.name();
    }

    /** The namespaces that it watches; none means all. */
    public List<String> namespaces() {
        return parts.namespaces();
    }

    /** The labels that select its namespaces. */
    public Map<String, String> namespaceLabels() {
        return parts.namespaceLabels();
    }

    /** Starts the engine, with the Lease where the manifest's roles allow it. */
    public RunningOperator start(OperatorEnvironment environment) {
        LeaderElection election = parts.chosenElection();
        return parts.withElection(
                        election != null && election.namespace().isEmpty() ? election.namespace(namespace()) : election)
                .start(environment);
    }

    /** Whether the operator elects a leader. */
    public boolean elects() {
        return parts.chosenElection() != null;
    }
}
