package io.operatorlib.docs.upgrade;

import com.example.portal.PortalForUpgrade;
import com.example.wiki.WikiForUpgrade;
import io.operatorlib.KubeApis;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/** Runs the operators of the Portal and the wiki, until its input ends. Arguments: a kubeconfig, and the webhook's URL. */
public final class BothExamples {
    private BothExamples() {}

    public static void main(String[] args) throws IOException {
        for (Operator operator : List.of(PortalForUpgrade.operator(args[1]), WikiForUpgrade.operator())) {
            var _ = operator.withoutHttpServer()
                    .serve(OperatorEnvironment.of(KubeApis.fromKubeconfig(Path.of(args[0]))));
        }
        System.in.transferTo(OutputStream.nullOutputStream());
        System.exit(0);
    }
}
