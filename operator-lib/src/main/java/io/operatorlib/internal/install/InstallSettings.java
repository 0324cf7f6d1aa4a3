package io.operatorlib.internal.install;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import org.immutables.value.Value;

/** The content of an {@link io.operatorlib.Installation}. Nothing changes its JSON trees. */
@Value.Immutable(builder = false)
public abstract class InstallSettings {
    /** Empty if the command has to name it. */
    @Value.Parameter
    public abstract String image();

    public abstract Map<String, String> env();

    public abstract List<JsonObject> podPatches();

    /** Rules of RBAC. */
    public abstract List<JsonObject> granted();

    /** Permissions such as {@code delete deployments.apps}. */
    public abstract List<String> withheld();

    public abstract List<JsonObject> namespacedObjects();

    public abstract List<JsonObject> clusterObjects();
}
