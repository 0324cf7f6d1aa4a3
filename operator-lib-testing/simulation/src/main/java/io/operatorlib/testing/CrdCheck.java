package io.operatorlib.testing;

import io.operatorlib.crd.CrdChange;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.internal.schema.Advice;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DefinitionDiff;
import io.operatorlib.internal.schema.SchemaChange;
import io.operatorlib.testing.internal.revisions.CrdFolder;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A check that fails when CRD files have a breaking change, whatever has written them. It needs no operator and no cluster.
 *
 * <pre>{@code
 * CrdCheck.verify(Path.of("released-crds"), Path.of("target/classes/META-INF/fabric8"));
 * }</pre>
 *
 * <p>Each path is a file in YAML or JSON, or a folder with such files at any depth. CRDs are matched by their names, and other objects
 * are ignored. So are Kubebuilder's patches, which set only the metadata or the conversion of a CRD.
 */
public final class CrdCheck {
    private static final String USAGE = """
            Usage: crd-check RELEASED NEW
            Lists the changes between the CRDs in two files or folders.
            Exit code: 0 if no change is breaking, 1 if one is, 2 if the CRDs could not be compared.""";

    private CrdCheck() {}

    /**
     * Checks that the new CRDs can replace the released ones.
     *
     * @throws AssertionError with each breaking change and its path
     * @throws IllegalArgumentException if a path has no CRD, or a malformed one
     */
    public static void verify(Path released, Path next) {
        var notes = new StringBuilder();
        CrdCompatibility all =
                compare(released, next, line -> notes.append('\n').append(line));
        var breaking = new CrdCompatibility(all.changes(Impact.BREAKING));
        if (!breaking.unchanged()) {
            throw new AssertionError(
                    "the CRDs in " + next + " cannot replace those in " + released + ":\n" + breaking + notes);
        }
    }

    /**
     * All changes. {@link CrdChange#where} begins with the name of the CRD.
     *
     * @throws IllegalArgumentException if a path has no CRD, or a malformed one
     */
    public static CrdCompatibility compare(Path released, Path next) {
        return compare(released, next, _ -> {});
    }

    private static CrdCompatibility compare(Path released, Path next, Consumer<String> notes) {
        Map<String, CrdManifest> before = CrdFolder.read(released, notes);
        Map<String, CrdManifest> after = CrdFolder.read(next, notes);
        var changes = new ArrayList<CrdChange>();
        before.forEach((name, old) -> {
            CrdManifest now = after.get(name);
            if (now == null) {
                changes.add(new CrdChange(Impact.BREAKING, name, "CRD removed"));
            } else {
                List<SchemaChange> found = new DefinitionDiff(old.json(), now.json()).changes();
                new Advice(old, now, found).forFile().ifPresent(notes);
                found.forEach(change ->
                        changes.add(new CrdChange(change.impact(), name + " " + change.where(), change.what())));
            }
        });
        after.keySet().stream()
                .filter(name -> !before.containsKey(name))
                .forEach(name -> changes.add(new CrdChange(Impact.SAFE, name, "CRD added")));
        return new CrdCompatibility(changes);
    }

    /** Prints the changes between two paths. The exit code is 1 if a change is breaking, and 2 if the CRDs could not be compared. */
    public static void main(String[] args) {
        int exitCode = run(List.of(args), System.out, System.err);
        // a build that calls this method in its own JVM goes on after a success
        if (exitCode != 0) {
            System.exit(exitCode);
        }
    }

    static int run(List<String> arguments, PrintStream out, PrintStream err) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            out.println(USAGE);
            return 0;
        }
        if (arguments.size() != 2 || arguments.contains("")) {
            err.println(USAGE);
            return 2;
        }
        try {
            CrdCompatibility report = compare(
                    Path.of(arguments.get(0)), Path.of(arguments.get(1)), line -> err.println("crd-check: " + line));
            report.toString().lines().forEach(out::println);
            out.println(report.changes(Impact.BREAKING).size() + " breaking, "
                    + report.changes(Impact.RISKY).size() + " risky, "
                    + report.changes(Impact.SAFE).size() + " safe");
            return report.compatible() ? 0 : 1;
        } catch (OutOfMemoryError _) {
            err.println("crd-check: a file is too large for the heap: name only the files with CRDs, or raise -Xmx");
            return 2;
        } catch (RuntimeException | Error e) {
            // an uncaught exception would end the JVM with the code of a breaking change
            err.println("crd-check: " + (e instanceof IllegalArgumentException ? e.getMessage() : e));
            return 2;
        }
    }
}
