package io.operatorlib.testing;

import io.operatorlib.Operator;
import io.operatorlib.OperatorInternals;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.internal.revisions.ReleaseCheck;
import io.operatorlib.testing.internal.revisions.RevisionFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A check that fails when a CRD changes and its {@linkplain Crd#revision revision} does not, or when the operator would refuse to
 * replace the CRD of an earlier release.
 *
 * <pre>{@code
 * Path file = Path.of("crd-revisions.txt");
 * CrdRevisions.verifyWithoutRecording(ShopOperator.operator(), file);
 * if (System.getProperty("release") != null) {
 *     CrdRevisions.record(ShopOperator.operator(), file);
 * }
 * }</pre>
 *
 * <p>If every commit may be installed, call {@link #verify} instead, which records each revision at once.
 */
public final class CrdRevisions {
    private CrdRevisions() {}

    /**
     * Compares the CRDs of an operator with the revisions in a file. Descriptions do not count. The first call creates the file,
     * and a folder with the manifests beside it: {@code crd-revisions.d} for {@code crd-revisions.txt}. Both belong in version
     * control. A later call adds a new revision to them and fails once, so that no build passes with an outdated file.
     *
     * @throws AssertionError if a CRD has no revision, has changed without a higher one, has a hub that its previous
     *     revision did not know, has a breaking change from any revision since {@link Crd#upgradesFrom}, or serves
     *     versions with different fields without a conversion, or a spoke without the rules of its hub
     */
    public static void verify(Operator operator, Path file) {
        boolean existed = Files.exists(file);
        RevisionFiles files = compare(operator, file);
        if (write(operator, files) && existed) {
            throw new AssertionError("a new revision was added to " + file + ": commit the file and " + files.folder()
                    + ", and run the test again");
        }
    }

    /**
     * Compares the CRDs of an operator with the {@linkplain #record recorded} revisions, and writes nothing. So a revision can
     * change until it is released. Without the file and its folder, nothing has been released.
     *
     * @throws AssertionError for the changes that {@link #verify} refuses
     */
    public static void verifyWithoutRecording(Operator operator, Path file) {
        compare(operator, file).requireFile();
    }

    /**
     * Checks the CRDs of an operator, and records their revisions as released. Commit the file, and the folder beside it.
     *
     * @throws AssertionError if {@link #verifyWithoutRecording} fails; nothing is recorded then
     */
    public static void record(Operator operator, Path file) {
        RevisionFiles files = compare(operator, file);
        files.requireFile();
        write(operator, files);
    }

    private static RevisionFiles compare(Operator operator, Path file) {
        try {
            var files = new RevisionFiles(file);
            List<Crd> crds = new OperatorInternals(operator).crds();
            if (crds.isEmpty()) {
                throw new AssertionError("the operator has no CRD to check: add one with Operator.crd");
            }
            var problems = new ArrayList<String>();
            for (Crd crd : crds) {
                new ReleaseCheck(crd, files)
                        .findProblem()
                        .ifPresent(problem -> problems.add("the CRD " + crd.name() + " " + problem));
            }
            if (!problems.isEmpty()) {
                throw new AssertionError(String.join("\n", problems));
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read or write " + file, e);
        }
    }

    /** Tells whether a revision was new. */
    private static boolean write(Operator operator, RevisionFiles files) {
        try {
            return files.record(new OperatorInternals(operator).crds());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read or write " + files.file(), e);
        }
    }
}
