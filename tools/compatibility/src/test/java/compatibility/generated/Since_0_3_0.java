package compatibility.generated;

import static compatibility.generated.App.EMPTY;

import compatibility.generated.App.Call;
import io.operatorlib.Defaults;
import io.operatorlib.Rollout;
import java.util.function.Consumer;

/** The calls that the release 0.3.0 added. A comparison with an earlier release leaves this file out, by its name. */
final class Since_0_3_0 implements Consumer<Vocabulary> {
    @Override
    public void accept(Vocabulary words) {
        words.parts.put("await-job", seen -> EMPTY.applyAndWait(Rollout.of(seen, Parts.job(seen))));
        words.parts.put("wait", seen -> EMPTY.waitUntil(App.isEdited(seen), "the edit"));
        words.parts.put(
                "run-once",
                seen -> EMPTY.runOnce(App.KEY_PREFIX + "told", "" + seen.spec().version(), new Call("tell", true)));
        words.parts.put(
                "rotated",
                seen -> EMPTY.generate(
                        Parts.password(seen).rotatedPer("" + seen.spec().version())));
        words.circumstances.put("@declared-cleanup", Since_0_3_0::declareCleanup);
        words.declarations.put("+optional-cleanup", run -> {
            declareCleanup(run);
            run.controller = run.controller.cleanup(
                    "example.com/optional",
                    app -> app.spec().version() > 1,
                    seen -> EMPTY.run(new Call("archive", true)));
        });
        words.defaults.put("@V0_3", run -> {
            run.operator = run.operator.defaults(Defaults.V0_3);
            declareCleanup(run);
        });
        words.histories.put("history @V0_3 ", "seededWithDefaults");
    }

    static void declareCleanup(ProgramRun run) {
        run.lifecycle = (controller, plan) ->
                controller.cleanup(App.FINALIZER, plan::plan).reconcile(plan::plan);
    }
}
