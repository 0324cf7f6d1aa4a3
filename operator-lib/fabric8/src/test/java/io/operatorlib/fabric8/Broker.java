package io.operatorlib.fabric8;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullUnmarked;

/** A custom resource with the constructs that only Jackson reads and writes correctly. */
@Group("example.com")
@Version("v1beta2")
@Plural("brokerages")
@NullUnmarked
public class Broker extends CustomResource<Broker.Spec, Broker.Status> implements Namespaced {
    @Override
    protected Status initStatus() {
        return new Status();
    }

    /** It has no annotation, so only the declaration of the kind hands it to fabric8. */
    public static class Spec {
        public List<Storage> volumes;
        public Settings settings;
        public Listener listener;
        public String[] args;
        public Duration timeout;
        public PodTemplateSpec template;
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(name = "disk", value = Disk.class))
    public abstract static class Storage {}

    public static class Disk extends Storage {
        public int size;
    }

    public static class Settings {
        private final Map<String, Object> values = new TreeMap<>();

        @JsonAnySetter
        public void put(String name, Object value) {
            values.put(name, value);
        }

        @JsonAnyGetter
        public Map<String, Object> all() {
            return values;
        }
    }

    public static class Address {
        public String host;
    }

    public static class Listener {
        @JsonUnwrapped
        public Address address;
    }

    public static class Status {
        public String secret;
        private boolean up;

        @JsonIgnore
        public boolean isUp() {
            return up;
        }

        @JsonProperty("state")
        public String getStateText() {
            return up ? "Up" : "Down";
        }

        @JsonProperty("state")
        public void setStateText(String text) {
            up = text.equals("Up");
        }
    }
}
