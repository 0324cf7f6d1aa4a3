package io.operatorlib.testing.contract;

import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Contract tests for the conversion between the versions of a custom resource. Random objects are converted from the hub to
 * each spoke and back, and from each spoke to the hub and back, and must not change. An edit through an old version must
 * neither remove fields that the old version does not have, nor restore fields that were deleted. Objects that lack fields, as
 * in a server-side apply, must convert, too. A test class implements the interface:
 *
 * <pre>{@code
 * class WebsiteConversionTest implements ConversionContract {
 *     public Conversion<?, ?> conversion() { return Website.CONVERSION; }
 * }
 * }</pre>
 *
 * <p>A failure shows the smallest object that violates the contract, and its seed. The system properties {@code
 * operatorlib.conversion.objects} and {@code operatorlib.conversion.seed} set the number of objects and the seed.
 */
public interface ConversionContract {
    /** The default number of objects: enough to test a field that one in a thousand objects has. */
    int OBJECTS = 10_000;

    /** The conversion to test. */
    Conversion<?, ?> conversion();

    /**
     * The fields that another version cannot express, each in the form in which a failure names it, for example {@code
     * spec.pages[].style of v2 in v1}. Clients of that version do not see such a field, but an edit must preserve it.
     */
    default Set<String> inexpressible() {
        return Set.of();
    }

    /** The number of objects for each version and each direction. */
    default int objects() {
        return Integer.getInteger("operatorlib.conversion.objects", OBJECTS);
    }

    /**
     * The folder of the golden corpus, if there is one: objects as earlier releases stored them, {@code name.yaml}, each with
     * its spec in every other version, {@code name.v1.json}. {@code -Doperatorlib.corpus.write=true} adds missing files.
     * Existing files must never change.
     */
    default Optional<Path> corpus() {
        return Optional.empty();
    }

    /** Tests that the objects of the golden corpus are still converted in the same way. */
    @TestFactory
    default Stream<DynamicTest> whatWasStoredIsUnderstoodAsEver() {
        return corpus().map(GoldenCorpus::new).stream()
                .flatMap(corpus -> Stream.concat(
                        corpus.objects(conversion().hub()).entrySet().stream()
                                .map(object -> DynamicTest.dynamicTest(
                                        object.getKey(),
                                        () -> corpus.hold(conversion(), object.getKey(), object.getValue()))),
                        Stream.of(DynamicTest.dynamicTest(
                                "no file of the corpus was changed or removed", corpus::onlyGrows))));
    }

    /** Tests the conversion of random objects between the hub and each spoke. */
    @TestFactory
    default Stream<DynamicTest> everyVersionIsUnderstood() {
        var trial = new ConversionCheck(
                objects(),
                Long.getLong("operatorlib.conversion.seed", 1),
                conversion().manifest());
        return conversion().spokes().stream().flatMap(spoke -> pair(trial, spoke));
    }

    private Stream<DynamicTest> pair(ConversionCheck trial, Kind<?, ?> spokeKind) {
        var laws = new ConversionLaws(conversion()::convert, conversion().annotation());
        Kind<?, ?> hubKind = conversion().hub();
        String hub = hubKind.version();
        String spoke = spokeKind.version();
        return Stream.of(
                DynamicTest.dynamicTest(
                        hub + " → " + spoke + " → " + hub,
                        () -> trial.hold(hubKind, hubKind, (object, _) -> laws.survives(object, hub, spoke))),
                DynamicTest.dynamicTest(
                        spoke + " → " + hub + " → " + spoke,
                        () -> trial.hold(hubKind, spokeKind, (object, _) -> laws.survives(object, spoke, hub))),
                DynamicTest.dynamicTest(
                        hub + " in " + spoke,
                        () -> trial.holdExpressed(hubKind, hubKind, spoke, laws, inexpressible())),
                DynamicTest.dynamicTest(
                        spoke + " in " + hub,
                        () -> trial.holdExpressed(hubKind, spokeKind, hub, laws, inexpressible())),
                DynamicTest.dynamicTest(
                        "incomplete objects of " + hub + " in " + spoke,
                        () -> trial.holdIfIncomplete(
                                hubKind, hubKind, (object, _) -> laws.survivesIncomplete(object, hub, spoke))),
                DynamicTest.dynamicTest(
                        "incomplete objects of " + spoke + " in " + hub,
                        () -> trial.holdIfIncomplete(
                                hubKind, spokeKind, (object, _) -> laws.survivesIncomplete(object, spoke, hub))),
                DynamicTest.dynamicTest(
                        "an edit through " + spoke,
                        () -> trial.hold(
                                hubKind,
                                hubKind,
                                (object, seed) -> laws.survivesAnEdit(object, hub, spoke, inexpressible(), seed))));
    }
}
