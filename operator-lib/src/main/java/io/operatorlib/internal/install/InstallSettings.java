package io.operatorlib.internal.install;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import org.immutables.value.Value;

/** The content of an {@link io.operatorlib.Installation}. Nothing changes its JSON trees. */
@Value.Immutable(builder = false)
public abstract class InstallSettings {
    /** Tells the operator which namespaces to watch. Spring Boot reads it as the starter's property of that name. */
    public static final String NAMESPACES = "OPERATORLIB_NAMESPACES";

    /** Empty if the command has to name it. */
    @Value.Parameter
    public abstract String image();

    public abstract Map<String, String> env();

    public abstract List<JsonObject> podPatches();

    /** Rules of RBAC. */
    public abstract List<JsonObject> granted();

    public abstract List<JsonObject> grantedInOwnNamespace();

    public abstract List<JsonObject> grantedIfClusterWide();

    /** Empty if the names of roles follow from the operator and its namespace. */
    @Value.Default
    public String roleName() {
        return "";
    }

    /** The name of a Role in the operator's namespace, by resource. */
    public abstract Map<String, String> ownRoles();

    /** Permissions such as {@code delete deployments.apps}. */
    public abstract List<String> withheld();

    public abstract List<JsonObject> namespacedObjects();

    public abstract List<JsonObject> clusterObjects();

    /** Cluster-scoped objects, by the value of the chart that can leave them out. */
    public abstract Map<String, List<JsonObject>> optionalObjects();

    /** The name of a value of the chart, by the variable that gets it. */
    public abstract Map<String, String> valueVariables();

    /** Whether several replicas get a PodDisruptionBudget, unless a value of the chart says otherwise. */
    @Value.Default
    public boolean budgetByDefault() {
        return true;
    }

    /** Whether the webhook configurations are empty until a replica fills them in. */
    @Value.Default
    public boolean openAdmission() {
        return false;
    }

    /** Contents by path. */
    public abstract Map<String, String> chartFiles();

    @Value.Default
    public String namespacesVariable() {
        return NAMESPACES;
    }
}
