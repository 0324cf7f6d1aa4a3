package testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class LoopbackIT {

    @Test
    void neitherThisJvmNorAnotherGetsAReservedNetworkAgain() throws Exception {
        List<String> reserved = List.of(Loopback.network(), Loopback.network());
        System.gc();
        String others = Command.java(LoopbackIT.class, "-Xlog:disable")
                .separateErrors()
                .run()
                .output();

        assertThat(others).matches("127\\.\\d+\\.\\d+");
        assertThat(reserved).doesNotHaveDuplicates().doesNotContain(others);
    }

    public static void main(String[] args) {
        System.out.print(Loopback.network());
    }
}
