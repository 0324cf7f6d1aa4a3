package io.operatorlib.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Beans without fabric8. The manual's tests compare beans with fabric8's generator and with Jackson. */
class BeansTest {
    static class Holder<T> {
        @Nullable
        T held;
    }

    static class Server extends Holder<Boolean> {
        transient int cached;

        @JsonIgnore
        String secret = "s";

        @MaxLength(9)
        private String hostName = "a";

        @JsonProperty("host")
        @Default("b")
        public String getHostName() {
            return hostName;
        }

        public void setHostName(String hostName) {
            this.hostName = hostName;
        }
    }

    private static JsonObject json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    @Test
    void theSchemaHasTheFieldsWithTheAnnotationsOfTheirAccessors() {
        assertThat(new TypeSchemas().of(Server.class, "spec"))
                .isEqualTo(json("{'type':'object','properties':{'held':{'type':'boolean'},"
                        + "'host':{'type':'string','maxLength':9,'default':'b'}}}"));
        assertThat(Crd.hub(Kind.of("example.com", "v1", "Server", Server.class, Void.class))
                        .json())
                .doesNotContain("\"required\":[\"spec\"]");
    }

    @Test
    void aRenamedFieldIsStillReadUnderTheNameThatEarlierReleasesStored() {
        for (String name : new String[] {"host", "hostName"}) {
            Server server = Codec.SHARED.decode(Server.class, json("{'" + name + "':'c'}"));
            assertThat(Codec.SHARED.encode(server)).isEqualTo(json("{'host':'c'}"));
        }
    }

    static class OtherSetter {
        boolean isOn;

        public void setOn(boolean on) {
            isOn = on;
        }
    }

    static class Collecting extends Server {
        @JsonAnySetter
        public void put(String name, Object value) {}
    }

    static class Flat {
        @JsonUnwrapped
        Server server = new Server();
    }

    static class Twice extends Server {
        String host = "";
    }

    static class Chain extends Holder<Chain> {}

    @Test
    void aBeanThatJacksonWouldStoreDifferentlyGetsNoSchema() {
        refused(OtherSetter.class, "OtherSetter.setOn belongs to no field");
        refused(Collecting.class, "@JsonAnySetter on Collecting.put");
        refused(Flat.class, "@JsonUnwrapped on Flat.server");
        refused(Twice.class, "two fields of Twice are read from \"host\"");
        refused(Chain.class, "contains itself");
    }

    private static void refused(Class<?> type, String message) {
        assertThatThrownBy(() -> new TypeSchemas().of(type, "spec"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
