package io.operatorlib.testing.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Default;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** Conversions that are not as they should be are caught, and shown on the smallest object. */
class ConversionContractTest {
    private static final ConversionCheck TRIAL = new ConversionCheck(2_000, 1);

    private static List<String> complaints(ConversionContract contract) {
        var complaints = new ArrayList<String>();
        for (DynamicTest test : contract.everyVersionIsUnderstood().toList()) {
            try {
                test.getExecutable().execute();
            } catch (Throwable e) {
                complaints.add(test.getDisplayName() + ": " + e.getMessage());
            }
        }
        return complaints;
    }

    private static JsonObject smallest(String complaint) {
        return Json.object(
                Json.parse(complaint.substring(complaint.indexOf('{', complaint.indexOf("smallest")))), "spec");
    }

    @LargeOnly
    @Test
    void aConverterThatForgetsAFieldIsCaughtOnAnObjectOfOneField() {
        Conversion<?, ?> forgetful = Conversion.hub(Websites.V2).spoke(Websites.V1, Websites::toHub, site -> {
            var old = Websites.fromHub(site);
            return new Websites.OldSite(null, old.pages(), old.motto());
        });
        var complaints = complaints(new ConversionContract() {
            @Override
            public Conversion<?, ?> conversion() {
                return forgetful;
            }

            @Override
            public Set<String> inexpressible() {
                return new WebsiteConversionTest().inexpressible();
            }

            @Override
            public int objects() {
                return 500;
            }
        });
        assertThat(complaints).hasSize(2);
        assertThat(complaints.get(0)).startsWith("v2 in v1").contains("spec.replicas of v2 in v1");
        assertThat(smallest(complaints.get(0)).keySet()).containsExactly("replicas");
        assertThat(smallest(complaints.get(1)).keySet()).containsExactly("size");
    }

    @LargeOnly
    @Test
    void aConverterThatThrowsIsCaughtOnAnObjectOfOneField() {
        Conversion<?, ?> fragile = Conversion.hub(Websites.V2)
                .spoke(
                        Websites.V1,
                        old -> {
                            if ("v1".equals(old.motto())) {
                                throw new IllegalStateException("no such motto");
                            }
                            return Websites.toHub(old);
                        },
                        Websites::fromHub);
        var complaints = complaints(new ConversionContract() {
            @Override
            public Conversion<?, ?> conversion() {
                return fragile;
            }

            @Override
            public Set<String> inexpressible() {
                return new WebsiteConversionTest().inexpressible();
            }

            @Override
            public int objects() {
                return 500;
            }
        });
        assertThat(complaints).isNotEmpty().allSatisfy(complaint -> {
            assertThat(complaint).contains("no such motto");
            assertThat(smallest(complaint).keySet()).containsExactly("motto");
        });
    }

    sealed interface Storage {}

    record Disk(String path) implements Storage {}

    record Bucket(@Default("3") int retries) implements Storage {}

    record Shop(
            String title,
            @Default("1") int servers,
            Storage storage,
            UUID id,
            @Default("{}") Bucket backups) {}

    record Sign(String title, int width) {}

    private static <S> List<String> complaints(Class<S> spec, UnaryOperator<S> converter) {
        Conversion<?, ?> conversion = Conversion.hub(Kind.of("example.com", "v2", "Shop", spec, Sign.class))
                .spoke(Kind.of("example.com", "v1", "Shop", spec, Sign.class), converter, converter);
        return complaints(new ConversionContract() {
            @Override
            public Conversion<?, ?> conversion() {
                return conversion;
            }

            @Override
            public int objects() {
                return 200;
            }
        });
    }

    record Stall(@Default("1") int width, @Default("1") int depth, Map<String, String> prices) {}

    @Test
    void oneFailureListsAllInexpressibleFields() {
        assertThat(complaints(Stall.class, _ -> new Stall(1, 1, Map.of())).get(0))
                .contains("""
                all such fields:
                  spec.depth of v2 in v1
                  spec.prices of v2 in v1
                  spec.width of v2 in v1
                the smallest""");
    }

    @LargeOnly
    @Test
    void defaultsSealedInterfacesAndUuidsSurviveAConversionThatChangesNothing() {
        assertThat(complaints(Shop.class, shop -> shop)).isEmpty();
    }

    @Test
    void aConverterThatNeedsARequiredFieldIsCaughtOnAnIncompleteObject() {
        UnaryOperator<Map<String, Object>> careless = object -> {
            if (object.get("spec") instanceof Map<?, ?> spec) {
                Objects.requireNonNull(spec.get("width"), "no width");
            }
            return object;
        };
        var conversion = Conversion.hub(Kind.of("example.com", "v2", "Shop", Sign.class, Sign.class))
                .untypedSpoke(Kind.of("example.com", "v1", "Shop", Sign.class, Sign.class), careless, careless);

        assertThat(complaints(new ConversionContract() {
                    @Override
                    public Conversion<?, ?> conversion() {
                        return conversion;
                    }

                    @Override
                    public int objects() {
                        return 200;
                    }
                }))
                .hasSize(2)
                .allSatisfy(complaint -> assertThat(complaint)
                        .startsWith("incomplete objects of")
                        .contains("no width", "server-side apply"));
    }

    @Test
    void theSmallestObjectKeepsItsRequiredFields() {
        var complaints = complaints(Sign.class, _ -> {
            throw new IllegalStateException("too wide");
        });
        assertThat(complaints).isNotEmpty().allSatisfy(complaint -> {
            assertThat(complaint).contains("too wide");
            assertThat(smallest(complaint).keySet()).containsExactly("title", "width");
        });
    }

    private static String caught(ConversionLaws.To conversion, boolean edited) {
        var laws = new ConversionLaws(conversion, Websites.CONVERSION.annotation());
        try {
            TRIAL.hold(
                    Websites.V2,
                    Websites.V2,
                    (object, seed) -> edited
                            ? laws.survivesAnEdit(object, "v2", "v1", Set.of(), seed)
                            : laws.survives(object, "v2", "v1"));
        } catch (AssertionError e) {
            return String.valueOf(e.getMessage());
        }
        throw new AssertionError("nothing was caught");
    }

    private static JsonObject kept(JsonObject object) {
        String text = Json.text(object, "metadata", "annotations", Websites.CONVERSION.annotation());
        return text.isEmpty() ? new JsonObject() : Json.object(Json.parse(text), "v2");
    }

    private static String plain(String object, String version) {
        return unkept(Websites.CONVERSION.convert(unkept(object), version));
    }

    private static String unkept(String object) {
        JsonObject tree = Json.parse(object);
        JsonObject annotations = Json.object(tree, "metadata", "annotations");
        annotations.remove(Websites.CONVERSION.annotation());
        if (annotations.isEmpty()) {
            tree.getAsJsonObject("metadata").remove("annotations");
        }
        return tree.toString();
    }

    @Test
    void aConversionThatKeepsNothingIsCaughtOnAnObjectOfOneField() {
        String complaint = caught(ConversionContractTest::plain, false);
        assertThat(complaint).contains("not the same after a conversion to v1 and back");
        assertThat(smallest(complaint).keySet()).hasSize(1);
    }

    @Test
    void aMergeThatResurrectsIsCaughtOnAnObjectOfOneField() {
        String complaint = caught(
                (object, version) -> {
                    JsonObject converted = Json.parse(Websites.CONVERSION.convert(object, version));
                    if (version.equals("v2")) {
                        JsonObject whole = kept(Json.parse(object));
                        Json.object(whole, "spec").entrySet().stream()
                                .filter(member -> converted.has("spec")
                                        && !converted.getAsJsonObject("spec").has(member.getKey()))
                                .forEach(member ->
                                        converted.getAsJsonObject("spec").add(member.getKey(), member.getValue()));
                    }
                    return converted.toString();
                },
                true);
        assertThat(complaint).contains("does not read what it wrote");
        assertThat(smallest(complaint).keySet()).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void aMergeThatForgetsWhatTheOldClientCouldNotSeeIsCaught() {
        String complaint = caught(
                (object, version) ->
                        version.equals("v2") ? plain(object, version) : Websites.CONVERSION.convert(object, version),
                true);
        assertThat(complaint).contains("cannot see");
        assertThat(smallest(complaint).keySet()).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void aChangeOfTheMetadataIsCaughtOnAnObjectOfOneField() {
        String complaint = caught(
                (object, version) -> {
                    JsonObject converted = Json.parse(Websites.CONVERSION.convert(object, version));
                    converted.getAsJsonObject("metadata").remove("labels");
                    return converted.toString();
                },
                false);
        assertThat(complaint).contains("metadata.labels");
        JsonObject object = Json.parse(complaint.substring(complaint.indexOf('{', complaint.indexOf("smallest"))));
        assertThat(object.keySet()).containsExactly("apiVersion", "kind", "metadata");
    }

    @Test
    void theSameSeedShowsTheSameObject() {
        String first = caught(ConversionContractTest::plain, false);
        assertThat(caught(ConversionContractTest::plain, false)).isEqualTo(first);
        assertThatCode(() -> TRIAL.hold(Websites.V2, Websites.V2, (_, _) -> Optional.empty()))
                .doesNotThrowAnyException();
    }
}
