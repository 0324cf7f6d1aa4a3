package com.example.notes;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Kind;
import io.operatorlib.Plan;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class Notes {
    record NoteSpec(String text) {}

    record NoteStatus(int length) {}

    static final Kind<NoteSpec, NoteStatus> NOTE =
            Kind.of("example.com", "v1", "Note", NoteSpec.class, NoteStatus.class);

    @Bean
    Crd noteCrd() {
        return Crd.hub(NOTE);
    }

    @Bean
    Controller<NoteSpec, NoteStatus> noteController() {
        return Controller.of(NOTE)
                .owns(V1ConfigMap.class)
                .reconcile(seen -> Plan.of(new NoteStatus(seen.spec().text().length()))
                        .apply(new V1ConfigMap().metadata(seen.childMeta("text"))));
    }

    @Bean
    ControllerOptions noteOptions() {
        return ControllerOptions.of(NOTE).retryDelays(Duration.ofSeconds(1), Duration.ofMinutes(5));
    }

    @Bean
    AdmissionWebhook<NoteSpec> noteAdmission() {
        return AdmissionWebhook.of(NOTE)
                .validates(
                        request -> Verdict.allow().denyIf(request.spec().text().isBlank(), "spec.text", "is blank"));
    }

    @Bean
    ConversionServer webhookServer() {
        return ConversionServer.behindService("notes");
    }
}
