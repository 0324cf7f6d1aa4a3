package io.operatorlib.testing.cluster;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives JUnit tests a {@link LocalCluster} with simulated containers, for any Kubernetes client. Tests, constructors and
 * lifecycle methods get it as a parameter. It needs neither Linux, root nor Docker.
 *
 * <pre>
 * &#64;WithLocalCluster(manifests = "target/classes/META-INF/fabric8")
 * class ShopTest {
 *     &#64;Test
 *     void opens(LocalCluster cluster) {
 *         var config = Config.fromKubeconfig(cluster.kubeconfigText());
 *     }
 * }
 * </pre>
 *
 * <p>The nearest annotation counts: that of the method, of its class, or of an enclosing class. The cluster starts when it is
 * first needed, and is closed after that method or class. Clusters share nothing, so tests can run in parallel.
 *
 * <p>While that method or class runs, a client with the default configuration gets an error instead of the cluster of the user's
 * kubeconfig. That holds for the whole JVM.
 */
@Documented
@Inherited
@ExtendWith(LocalClusterExtension.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface WithLocalCluster {

    /**
     * YAML or JSON files to apply, or folders of them, relative to the working directory. CRDs and Namespaces are applied
     * first. An object without a namespace goes into {@code default}.
     */
    String[] manifests() default {};

    /** How long a container runs before it is ready, in ISO 8601: for example {@code PT2S}. At most a day. */
    String readyAfter() default "PT0S";

    /** Whether each test of the class gets a new cluster. Otherwise they share one, also with nested classes. */
    boolean perTest() default false;
}
