package io.operatorlib.testing.apiserver.internal.patch;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.testing.apiserver.ServedKind;

/**
 * The fields that Go's types always write, even for an empty object. Filling them adds no field, so the creator owns
 * only their content.
 */
public final class EmptyObjects {
    private EmptyObjects() {}

    public static JsonObject of(ServedKind kind) {
        if (kind.custom()) {
            return json("{'metadata':{}}");
        }
        return switch (kind.kind()) {
            case "Pod" -> json("{'metadata':{},'spec':{'containers':[]},'status':{}}");
            case "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet" ->
                json("{'metadata':{},'spec':{'selector':null,'strategy':{},'updateStrategy':{},'template':"
                        + "{'metadata':{},'spec':{'containers':[]}}},'status':{}}");
            case "Job" ->
                json("{'metadata':{},'spec':{'template':{'metadata':{},'spec':{'containers':[]}}},'status':{}}");
            case "CronJob" ->
                json("{'metadata':{},'spec':{'jobTemplate':{'metadata':{},'spec':{'template':"
                        + "{'metadata':{},'spec':{'containers':[]}}}}},'status':{}}");
            case "Service" -> json("{'metadata':{},'spec':{},'status':{'loadBalancer':{}}}");
            case "PersistentVolumeClaim" -> json("{'metadata':{},'spec':{'resources':{}},'status':{}}");
            case "CustomResourceDefinition" ->
                json("{'metadata':{},'spec':{'names':{'kind':'','plural':''}},'status':{'acceptedNames':"
                        + "{'kind':'','plural':''}}}");
            case "Event" -> json("{'metadata':{},'involvedObject':{},'source':{}}");
            case "RoleBinding", "ClusterRoleBinding" -> json("{'metadata':{},'roleRef':{}}");
            case "ConfigMap", "Secret", "ServiceAccount", "Endpoints", "Role", "ClusterRole" -> json("{'metadata':{}}");
            default -> json("{'metadata':{},'spec':{},'status':{}}");
        };
    }

    private static JsonObject json(String text) {
        return JsonParser.parseString(text.replace('\'', '"')).getAsJsonObject();
    }
}
