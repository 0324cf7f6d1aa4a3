package io.operatorlib.spring;

import io.operatorlib.Operator;
import io.operatorlib.PartialPodTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.ApplicationContextFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/**
 * Gives a Spring Boot application the commands {@code manifest}, {@code chart}, {@code crds} and {@code rbac} of
 * {@link Operator#run}.
 *
 * <pre>{@code
 * public static void main(String[] args) {
 *     OperatorApplication.run(PagesApplication.class, args);
 * }
 * }</pre>
 */
public final class OperatorApplication {
    private static final List<String> COMMANDS = List.of("manifest", "chart", "crds", "rbac");

    /** The port of the probes, away from those that web servers and Actuator usually have. */
    private static final int HTTP_PORT = 9440;

    /** A command's output must be the only text on standard output. */
    private static final List<String> QUIET = List.of(
            "--spring.main.banner-mode=off",
            "--spring.main.web-application-type=none",
            "--logging.level.root=off",
            "--logging.threshold.console=off");

    private OperatorApplication() {}

    /**
     * Runs the command in the first argument, or else the application, as {@link SpringApplication#run(Class, String...)}
     * does. A command creates only the beans that the {@link Operator} depends on, and starts none.
     *
     * @param arguments after a command, its options and properties such as {@code --spring.profiles.active=production}
     * @throws IllegalStateException if there is a command, but the application defines no operator
     */
    public static void run(Class<?> application, String... arguments) {
        if (arguments.length == 0 || !COMMANDS.contains(arguments[0])) {
            SpringApplication.run(application, arguments);
            return;
        }
        var properties = new ArrayList<>(QUIET);
        var command = new ArrayList<String>();
        for (String argument : arguments) {
            (argument.matches("(?s)--[-\\w]+\\..*") ? properties : command).add(argument);
        }
        try (var context = new IdleContext()) {
            load(application, context, properties);
            Operator operator = context.getBeanProvider(Operator.class).getIfAvailable();
            if (operator == null) {
                throw new IllegalStateException(application.getSimpleName()
                        + " has no operator: define a Controller bean, and leave operatorlib.enabled on");
            }
            int port = context.getEnvironment().getProperty("operatorlib.http-port", Integer.class, HTTP_PORT);
            inPod(operator, port).run(command.toArray(String[]::new));
        }
    }

    private static void load(Class<?> application, IdleContext context, List<String> properties) {
        var spring = new SpringApplication(application) {
            @Override
            protected void refresh(ConfigurableApplicationContext same) {
                super.refresh(same);
                throw new SpringApplication.AbandonedRunException(same);
            }
        };
        spring.setApplicationContextFactory(ApplicationContextFactory.of(() -> context));
        spring.setRegisterShutdownHook(false);
        try {
            spring.run(properties.toArray(String[]::new));
        } catch (SpringApplication.AbandonedRunException _) {
            // the beans are defined, and the application's runners have not been called
        } catch (RuntimeException e) {
            // Spring would not print an exception that it has logged, and the log is off
            throw new IllegalStateException("cannot load " + application.getSimpleName(), e);
        }
    }

    /** The probes do not depend on a web server or Actuator. A web server needs a temporary folder. */
    private static Operator inPod(Operator operator, int port) {
        var container =
                Map.of("name", operator.name(), "volumeMounts", List.of(Map.of("name", "tmp", "mountPath", "/tmp")));
        var pod = Map.of(
                "containers", List.of(container), "volumes", List.of(Map.of("name", "tmp", "emptyDir", Map.of())));
        return operator.httpPort(port)
                .installation(operator.installation()
                        .env("OPERATORLIB_HTTPPORT", String.valueOf(port))
                        .podTemplate(PartialPodTemplate.of(Map.of("spec", pod))));
    }

    /** Creates beans only on demand, and starts none. Lazy initialization would still start those with a lifecycle. */
    private static final class IdleContext extends AnnotationConfigApplicationContext {
        IdleContext() {
            super(new DefaultListableBeanFactory() {
                @Override
                public void preInstantiateSingletons() {}
            });
        }

        @Override
        protected void finishRefresh() {}
    }
}
