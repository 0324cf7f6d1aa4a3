package io.operatorlib.docs.upgrade;

import com.example.valkey.ValkeyForUpgrade;
import com.example.wiki.WikiForUpgrade;
import io.operatorlib.KubeApis;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/** Runs the operators for Valkey and the wiki, until its input ends. The argument is a kubeconfig. */
public final class BothExamples {
    private BothExamples() {}

    static void main(String[] args) throws IOException {
        for (Operator operator : List.of(ValkeyForUpgrade.operator(), WikiForUpgrade.operator())) {
            var _ = operator.withoutHttpServer()
                    .serve(OperatorEnvironment.of(KubeApis.fromKubeconfig(Path.of(args[0]))));
        }
        System.in.transferTo(OutputStream.nullOutputStream());
        System.exit(0);
    }
}
