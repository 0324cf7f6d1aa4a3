package io.operatorlib.postgres.instance;

import io.operatorlib.postgres.Designation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The file with the parameters of users. It changes only when it is this instance's turn, and only to parameters that
 * PostgreSQL accepts: so no value can prevent the start of more than one instance.
 */
final class ParameterFile {
    /** The file's name in the folder of the data. Data that an earlier release has written has none yet. */
    static final String NAME = "parameters.conf";

    private final Path file;
    private final Path candidate;
    private final Programs programs;
    private boolean upToDate = true; // as far as is known
    private String refused = "";
    private String refusal = "";

    /** @param folder the folder with the folder of the data */
    ParameterFile(Path data, Path folder, Programs programs) {
        this.file = data.resolve(NAME);
        this.candidate = folder.resolve("parameters.new");
        this.programs = programs;
    }

    /** Tells whether the file has the parameters of the last designation. */
    boolean upToDate() {
        return upToDate;
    }

    /** Why PostgreSQL refuses these parameters; empty if it does not. */
    String refusal() {
        return refusal;
    }

    /**
     * Takes over the parameters of a designation if it is this instance's turn.
     *
     * @return whether the file has changed
     */
    boolean update(Designation designation, String instance) throws IOException {
        var text = new StringBuilder();
        designation
                .parameters()
                .forEach((name, value) -> text.append(
                        "%s = '%s'\n".formatted(name, value.replace("'", "''").replace("\\", "\\\\"))));
        String desired = text.toString();
        boolean first = !Files.exists(file);
        upToDate = !first && Files.readString(file).equals(desired);
        boolean isBootstrapping = designation.system().isEmpty();
        boolean hasTurn = first || isBootstrapping || designation.restart().equals(instance);
        if (upToDate || !hasTurn) {
            refused = "";
            refusal = "";
            return false;
        }
        Files.writeString(candidate, desired);
        if (!desired.equals(refused)) {
            refusal = check();
            refused = refusal.isEmpty() ? "" : desired;
        }
        upToDate = refusal.isEmpty();
        if (!upToDate) {
            Files.writeString(candidate, "");
        }
        if (upToDate || first) {
            Files.move(candidate, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
        return upToDate || first;
    }

    /** Why PostgreSQL would not start with the candidate; empty if it would, as far as it can tell beforehand. */
    private String check() throws IOException {
        String answer = programs.output("postgres --config-file=" + candidate + " -D " + file.getParent() + " -C port");
        return answer.lines()
                .filter(line -> line.contains("LOG:  ") && answer.contains("FATAL:  "))
                .reduce((_, last) -> last)
                .map(line -> "PostgreSQL refuses the parameters: " + line.substring(line.indexOf("LOG:  ") + 6))
                .orElse("");
    }
}
