package catalogue.tests;

import catalogue.Variant;
import catalogue.josdk.FakeBilling;
import catalogue.josdk.JosdkOperators;
import io.operatorlib.crashtest.CrashTests;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/** The first example of docs/crash-test/junit.md. */
@ExtendWith(Variant.Resolver.class)
class JosdkTests {
    @TestFactory
    Stream<DynamicTest> survivesFaults(Variant variant) {
        return CrashTests.of(run -> JosdkOperators.start(variant, run))
                .fixture(FakeBilling::new)
                .setup(variant.file("setup.yaml"))
                .install(Path.of("k8s/operator.yaml"))
                .install(JosdkOperators.role(variant))
                .apply(variant.file("example.yaml"))
                .waitFor(status(variant, false))
                .check(
                        "its accounts",
                        run -> run.fixture(FakeBilling.class).assertAccounts(JosdkOperators.accounts(variant)))
                .apply(variant.file("edited.yaml"))
                .waitFor(status(variant, true))
                .delete(variant.file("example.yaml"))
                .check("no account", run -> run.fixture(FakeBilling.class).assertAccounts(0))
                .userActions()
                .trials();
    }

    /** The example waits for the status after each apply. */
    private static String status(Variant variant, boolean edited) {
        return switch (variant.host()) {
            case TENANT -> "Tenant/a status.plan=" + (edited ? "large" : "small");
            case BINDING -> "Binding/a status.suffix=" + (edited ? "second" : "first");
            case POOL -> "Pool/a status.size=" + (edited ? 2 : 1);
            default -> throw new IllegalArgumentException(variant.host() + " is not on JOSDK");
        };
    }
}
