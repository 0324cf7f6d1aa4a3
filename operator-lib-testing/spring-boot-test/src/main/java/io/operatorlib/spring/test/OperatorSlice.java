package io.operatorlib.spring.test;

import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spring.OperatorAutoConfiguration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/** Limits an application context to the definition of its operator. */
final class OperatorSlice implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    private static final List<String> PARTS = Stream.of(
                    Operator.class,
                    Controller.class,
                    ControllerOptions.class,
                    Crd.class,
                    AdmissionWebhook.class,
                    ConversionServer.class,
                    LeaderElection.class)
            .map(Class::getName)
            .toList();

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        context.getBeanFactory().registerSingleton(OtherComponents.class.getName(), new OtherComponents());
        context.addBeanFactoryPostProcessor(OperatorSlice::disconnect);
    }

    /** Removes the starter's beans that would read a kubeconfig and start the operator on a real cluster. */
    private static void disconnect(ConfigurableListableBeanFactory beans) {
        for (String name : beans.getBeanDefinitionNames()) {
            String factory = beans.getBeanDefinition(name).getFactoryBeanName();
            if (OperatorAutoConfiguration.class.getName().equals(factory) && !beans.isTypeMatch(name, Operator.class)) {
                ((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
            }
        }
    }

    private static final class OtherComponents extends TypeExcludeFilter {
        @Override
        public boolean match(MetadataReader reader, MetadataReaderFactory readers) {
            return reader.getAnnotationMetadata().getAnnotatedMethods(Bean.class.getName()).stream()
                    .noneMatch(method -> PARTS.contains(method.getReturnTypeName()));
        }

        // the inherited equals and hashCode throw
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof OtherComponents;
        }

        @Override
        public int hashCode() {
            return OtherComponents.class.hashCode();
        }
    }
}
