package compatibility.gate;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.objectweb.asm.tree.ClassNode;

/** What users add to their build or install. Its classes are found by their package, from whichever jars they come. */
enum Artifact {
    OPERATOR_LIB("operator-lib", "io.operatorlib"),
    OPERATOR_LIB_TESTING("operator-lib-testing", "io.operatorlib.testing"),
    OPERATOR_LIB_FABRIC8("operator-lib-fabric8", "io.operatorlib.fabric8"),
    OPERATOR_LIB_SPRING("operator-lib-spring", "io.operatorlib.spring"),
    CRASH_TEST("crash-test", "io.operatorlib.crashtest"),
    ETCD_OPERATOR("etcd-operator", "io.operatorlib.etcd"),
    KUBECTL_ETCD("kubectl-etcd", "io.operatorlib.kubectl"),
    POSTGRES_OPERATOR_SKETCH("postgres-operator-sketch", "io.operatorlib.postgres");

    private static final ClassPath CLASS_PATH = new ClassPath(Artifact.class.getClassLoader());

    private final String id;
    private final String root;

    Artifact(String id, String root) {
        this.id = id;
        this.root = root;
    }

    /** @param kind what the file lists */
    Recorded recorded(String kind) {
        return Recorded.in(Path.of("api", id + kind + ".txt"));
    }

    private boolean has(String className) {
        return Arrays.stream(values())
                .filter(each -> className.startsWith(each.root + "."))
                .max(Comparator.comparing(each -> each.root.length()))
                .filter(this::equals)
                .isPresent();
    }

    /** Its classes, as they were compiled. */
    List<ClassNode> compiled() {
        return CLASS_PATH.compiled(
                CLASS_PATH.namesBelow(root).stream().filter(this::has).toList());
    }
}
