package io.operatorlib.postgres.sim;

import io.operatorlib.postgres.Designation;
import java.util.Map;

/** The parameters of users on a server of the model. */
final class ModelParameters {
    /** A value of {@link ModelServer#NEEDS_RESTART} with which PostgreSQL does not start. */
    static final String TOO_MUCH = "900TB";

    /** A value that PostgreSQL refuses for any parameter. */
    static final String REFUSED = "nonsense";

    /** A parameter that needs no restart, and a value of it with which every new session fails. */
    static final Map<String, String> MISSING_LIBRARY = Map.of("session_preload_libraries", "auto_explian");

    /** A parameter with which sessions cannot write. */
    static final Map<String, String> READ_ONLY = Map.of("default_transaction_read_only", "on");

    private boolean configured = true;
    private String refusal = "";

    /** The parameters that the server has from now on. */
    Map<String, String> takeOver(String server, ModelData.Files files, Designation told) {
        var has = files.parameters;
        boolean turn =
                has.isEmpty() || told.system().isEmpty() || told.restart().equals(server);
        boolean refuses = turn && told.parameters().containsValue(REFUSED);
        refusal = refuses ? "PostgreSQL refuses the parameters: " + told.parameters() : "";
        configured = has.filter(told.parameters()::equals).isPresent() || (turn && !refuses);
        return configured ? told.parameters() : has.orElse(Map.of());
    }

    boolean configured() {
        return configured;
    }

    String refusal() {
        return refusal;
    }

    /** The error that a new client gets with these parameters; empty for none. */
    static String clientError(Map<String, String> parameters, boolean write) {
        if (parameters.entrySet().containsAll(MISSING_LIBRARY.entrySet())) {
            return "FATAL: could not access file \"auto_explian\"";
        }
        boolean readOnly = write && parameters.entrySet().containsAll(READ_ONLY.entrySet());
        return readOnly ? "ERROR: cannot execute DELETE in a read-only transaction" : "";
    }

    static boolean letStart(ModelData.Files files) {
        return files.settings
                .filter(settings -> TOO_MUCH.equals(settings.parameters().get(ModelServer.NEEDS_RESTART)))
                .isEmpty();
    }
}
