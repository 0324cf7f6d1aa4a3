package compatibility.generated;

import static compatibility.generated.App.EMPTY;

import java.util.function.Consumer;

/** The calls that the release 0.2.0 added. A comparison with an earlier release leaves this file out, by its name. */
final class Since_0_2_0 implements Consumer<Vocabulary> {
    @Override
    public void accept(Vocabulary words) {
        words.parts.put("retained", seen -> EMPTY.generate(Parts.password(seen).retained()));
        words.parts.put("release", seen -> seen.deleting() ? EMPTY.release(App.FINALIZER) : EMPTY);
        words.circumstances.put("@explicit-removal", run -> run.options = run.options.explicitRemoval());
    }
}
