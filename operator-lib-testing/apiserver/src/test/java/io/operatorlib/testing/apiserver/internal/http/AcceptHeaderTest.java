package io.operatorlib.testing.apiserver.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.apiserver.internal.http.AcceptHeader.Form;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptHeaderTest {
    @Test
    void takesTheFirstFormThatWeCanGive() {
        assertThat(AcceptHeader.of(List.of("application/json;as=Table;v=v1;g=meta.k8s.io,application/json"))
                        .form())
                .contains(Form.TABLE);
        assertThat(AcceptHeader.of(List.of("application/vnd.kubernetes.protobuf,application/json"))
                        .form())
                .contains(Form.PLAIN);
        assertThat(AcceptHeader.of(List.of("application/json;as=Table;v=v9;g=meta.k8s.io, */*"))
                        .form())
                .contains(Form.PLAIN);
        assertThat(AcceptHeader.of(List.of()).form()).contains(Form.PLAIN);
    }

    @Test
    void takesNoneWhereTheClientWantsProtobufAlone() {
        assertThat(AcceptHeader.of(List.of("application/vnd.kubernetes.protobuf"))
                        .form())
                .isEmpty();
    }
}
