package compatibility.generated;

import static compatibility.generated.App.EMPTY;

import io.kubernetes.client.openapi.models.V1Secret;
import java.util.Set;
import java.util.function.Consumer;

/** The calls that the release 0.2.0 added. A comparison with an earlier release leaves this file out, by its name. */
final class Since_0_2_0 implements Consumer<Vocabulary> {
    @Override
    public void accept(Vocabulary words) {
        words.parts.put("retained", seen -> EMPTY.generate(Parts.password(seen).retained()));
        words.parts.put("release", seen -> seen.deleting() ? EMPTY.release(App.FINALIZER) : EMPTY);
        words.circumstances.put("@explicit-removal", run -> run.options = run.options.explicitRemoval());
        words.declarations.put("+references", run -> {
            Declarations.supplyLogin(run);
            run.controller =
                    run.controller.referencesLocal(V1Secret.class, app -> Set.of(Declarations.LOGIN, "missing"));
            run.show("referenced", seen -> Declarations.listPasswords(seen.watched(V1Secret.class).stream()));
        });
        words.declarations.put("+looks-up", run -> {
            Declarations.supplyLogin(run);
            run.controller = run.controller.looksUp(V1Secret.class, seen -> Set.of(Declarations.LOGIN));
            run.show("looked-up", seen -> Declarations.listPasswords(seen.lookedUp(V1Secret.class).stream()));
        });
    }
}
