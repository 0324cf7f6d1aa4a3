package io.operatorlib.testing.internal.revisions;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdChange;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.AcceptedNarrowing;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.ServedSpokes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Checks today's CRD against its recorded revisions.
 *
 * <p><b>Guarantees.</b> Each manifest is compared by the code that the operator runs at its start.
 *
 * <p><b>Limits.</b> The storage migration of each revision is taken to be complete. Of a revision without a manifest only the versions
 * are known. What follows from them fails only a new revision, so that an upgrade of the library alone fails no build.
 */
public final class ReleaseCheck {
    private static final Logger LOG = Loggers.get(ReleaseCheck.class);

    private final Crd crd;
    private final RevisionFiles files;
    private final Revision now;
    private final CrdManifest today;
    private final List<Revision> recorded;

    public ReleaseCheck(Crd crd, RevisionFiles files) {
        this.crd = crd;
        this.files = files;
        this.today = new CrdManifest(Json.parse(crd.json()));
        this.recorded = files.revisionsOf(crd);
        this.now = Revision.of(crd, recorded);
    }

    /** The first problem, as the rest of a sentence that begins with the CRD. */
    public Optional<String> findProblem() throws IOException {
        Revision last = recorded.isEmpty() ? now : recorded.get(0);
        Optional<String> problem = checkOrder(last);
        for (Revision earlier : recorded) {
            if (problem.isEmpty() && earlier.number() >= crd.oldestRevision()) {
                problem = checkUpgrade(earlier);
            }
        }
        new ReleaseWarnings(crd, today, recorded).log();
        var spokes = new ServedSpokes(today);
        return problem.or(() -> spokes.findLostFields(/* unnamed= */ !last.equals(now)))
                .or(spokes::findMissingRules);
    }

    private Optional<String> checkOrder(Revision last) {
        String next = ".revision(" + (last.number() + 1) + ")";
        if (now.number() == SchemaRevision.NONE) {
            return Optional.of("has no revision: add " + next + " to it");
        }
        if (now.number() <= last.number() && !now.equals(last)) {
            return Optional.of("differs from its revision " + last.number() + ": set " + next + ifUnreleased(last));
        }
        if (crd.oldestRevision() > now.number()) {
            return Optional.of("has the revision " + now.number() + ", so it cannot have .upgradesFrom("
                    + crd.oldestRevision() + ")");
        }
        long accepted =
                SchemaRevision.parse(Json.text(today.json(), "metadata", "annotations", AcceptedNarrowing.ANNOTATION));
        if (accepted > now.number()) {
            return Optional.of(
                    "has the revision " + now.number() + ", so it cannot have .acceptNarrowing(" + accepted + ")");
        }
        if (!last.versions().contains(now.hub())) {
            return Optional.of("stores objects in " + now.hub() + ", which replicas of revision " + last.number()
                    + " cannot convert during an upgrade or after a rollback: release " + now.hub()
                    + " as a spoke first"
                    + ifUnreleased(last));
        }
        return Optional.empty();
    }

    private String ifUnreleased(Revision revision) {
        return ". If revision " + revision.number() + " was never installed, you can delete its line in " + files.file()
                + " instead";
    }

    private Optional<String> checkUpgrade(Revision earlier) throws IOException {
        if (!earlier.equals(now) && files.hasLostManifest(earlier)) {
            return Optional.of("cannot be compared with its revision " + earlier.number() + ": restore "
                    + files.pathOf(earlier) + " from version control, or from the command crds of that release");
        }
        Optional<CrdManifest> manifest = files.readManifest(earlier);
        JsonObject installed = manifest.orElseGet(() -> outline(earlier)).json();
        installed.add("status", Json.with(new JsonObject(), "storedVersions", Json.array(List.of(earlier.hub()))));
        List<CrdChange> breaking =
                CrdRegistrar.compare(installed.toString(), crd).changes(CrdChange.Impact.BREAKING);
        if (manifest.isEmpty() && !earlier.equals(now)) {
            LOG.warn(
                    "a revision has no manifest, so only its versions are compared: save what the command crds of"
                            + " that release prints file={} breaking={}",
                    files.pathOf(earlier),
                    breaking);
        }
        if (breaking.isEmpty() || (manifest.isEmpty() && recorded.contains(now))) {
            return Optional.empty();
        }
        return Optional.of("cannot replace its revision " + earlier.number() + ":\n"
                + breaking.stream().map(change -> "  " + change + "\n").collect(Collectors.joining())
                + "What to do: " + advise(earlier, installed.toString()));
    }

    /** The revisions are compared from the latest one down, so all after the refused one have passed. */
    private String advise(Revision refused, String installed) throws IOException {
        long accepted =
                files.readManifest(recorded.get(0)).map(AcceptedNarrowing::in).orElse(0L);
        if (accepted > Math.max(refused.number(), AcceptedNarrowing.in(today))) {
            return "keep .acceptNarrowing(" + accepted + ") for the users who skip that revision";
        }
        return recorded.stream()
                .map(Revision::number)
                .filter(number -> number > refused.number() && number < now.number())
                .min(Long::compare)
                .map(number -> "add .upgradesFrom(" + number + "), and tell your users to install that revision first")
                .orElse(new CrdInternals(crd).advise(installed) + ifUnreleased(refused));
    }

    /** Today's CRD with the versions and the hub of a revision that has no manifest. */
    private CrdManifest outline(Revision revision) {
        var versions = new JsonArray();
        for (String version : revision.versions()) {
            JsonObject entry = today.entry(version).deepCopy();
            entry.addProperty("name", version);
            entry.addProperty("storage", version.equals(revision.hub()));
            if (version.equals(revision.hub()) && !revision.hub().equals(now.hub())) {
                entry.addProperty("served", true);
                entry.remove("deprecated");
            }
            versions.add(entry);
        }
        JsonObject manifest = today.json().deepCopy();
        Json.object(manifest, "spec").add("versions", versions);
        return new CrdManifest(manifest);
    }
}
