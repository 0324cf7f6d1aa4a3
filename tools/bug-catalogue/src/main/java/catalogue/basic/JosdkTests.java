package catalogue.basic;

import catalogue.Variant;
import catalogue.josdk.FakeBilling;
import catalogue.josdk.JosdkOperators;
import io.operatorlib.crashtest.CrashTests;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/** The first example of docs/crash-test/junit.md, without ready-made runs. */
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
                .check(
                        "its accounts",
                        run -> run.fixture(FakeBilling.class).assertAccounts(JosdkOperators.accounts(variant)))
                .apply(variant.file("edited.yaml"))
                .delete(variant.file("example.yaml"))
                .check("no account", run -> run.fixture(FakeBilling.class).assertAccounts(0))
                .trials();
    }
}
