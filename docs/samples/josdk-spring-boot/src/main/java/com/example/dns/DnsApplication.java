package com.example.dns;

import io.javaoperatorsdk.operator.Operator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** The application. Its client has fabric8's default configuration, which reads the variable KUBECONFIG. */
@SpringBootApplication
public class DnsApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(DnsApplication.class, arguments);
    }

    @Bean(initMethod = "start", destroyMethod = "stop")
    Operator operator(HostReconciler reconciler) {
        var operator = new Operator();
        operator.register(reconciler);
        return operator;
    }
}
