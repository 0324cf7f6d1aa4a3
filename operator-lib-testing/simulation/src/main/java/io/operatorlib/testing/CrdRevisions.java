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
 * CrdRevisions.verify(ShopOperator.operator(), Path.of("crd-revisions.txt"));
 * }</pre>
 */
public final class CrdRevisions {
    private CrdRevisions() {}

    /**
     * Compares the CRDs of an operator with the revisions in a file. Descriptions do not count. The first call creates the file,
     * and a folder with the manifests beside it: {@code crd-revisions.d} for {@code crd-revisions.txt}. Both belong in version
     * control. A later call adds a new revision to them and fails once, so that no build passes with an outdated file.
     *
     * @throws AssertionError if a CRD has no revision, has changed without a higher one, has a hub that its previous
     *     revision did not know, has a breaking change from any revision since {@link Crd#upgradesFrom}, or begins to serve
     *     versions with different fields without a conversion
     */
    public static void verify(Operator operator, Path file) {
        try {
            boolean existed = Files.exists(file);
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
            if (files.record(crds) && existed) {
                throw new AssertionError("a new revision was added to " + file + ": commit the file and "
                        + files.folder() + ", and run the test again");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read or write " + file, e);
        }
    }
}
