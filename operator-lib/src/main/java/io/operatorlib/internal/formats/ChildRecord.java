package io.operatorlib.internal.formats;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The annotation by which an applied object names its resource and controller. It has no UID, so it survives a restore. Each
 * controller has an annotation of its own. The format is stored:
 *
 * <pre>child.operatorlib.io/sites.example.com_web: resource=hello;object=hello-web;owned</pre>
 *
 * @param controller its {@linkplain #identify identity}
 * @param owned whether the object was applied with an owner reference
 */
public record ChildRecord(String controller, ResourceKey resource, boolean owned) {
    public static final String PREFIX = "child.operatorlib.io/";

    /** In place of a name, for several controllers of one kind that have none. No controller can be called so. */
    public static final String UNNAMED = "UNNAMED";

    /** The name of an annotation has at most 63 characters after its prefix. */
    private static final int LONGEST_KIND = 42;

    private static final int LONGEST_NAME = 20;

    private static final Pattern VALUE = Pattern.compile("resource=(?:([^/;]*)/)?([^/;]+);object=([^/;]+)(;owned)?");

    /** @param name empty for the only controller of its kind without one */
    public static String identify(KindRef kind, String name) {
        String resources = kind.group().isEmpty() ? kind.plural() : kind.plural() + "." + kind.group();
        return shorten(resources, LONGEST_KIND) + (name.isEmpty() ? "" : "_" + shorten(name, LONGEST_NAME));
    }

    private static String shorten(String text, int longest) {
        return text.length() <= longest ? text : Remembered.hashed(text, text, longest);
    }

    /** The records of an object. One that was copied from an object with another name does not count. */
    public static List<ChildRecord> of(JsonObject object) {
        JsonObject annotations = Json.object(object, "metadata", "annotations");
        var records = new ArrayList<ChildRecord>();
        for (String name : annotations.keySet()) {
            if (name.startsWith(PREFIX)) {
                ResourceKey key = Json.key(object);
                Matcher value = VALUE.matcher(Json.text(annotations, name));
                if (value.matches() && key.name().equals(value.group(3))) {
                    records.add(new ChildRecord(
                            name.substring(PREFIX.length()),
                            new ResourceKey(
                                    Objects.requireNonNullElse(value.group(1), key.namespace()),
                                    Objects.requireNonNull(value.group(2))),
                            value.group(4) != null));
                }
            }
        }
        return records;
    }

    /** Tells whether the resource is of this kind. */
    public boolean isOf(KindRef kind) {
        String resources = identify(kind, "");
        return controller.equals(resources) || controller.startsWith(resources + "_");
    }

    public String annotation() {
        return PREFIX + controller;
    }

    /** Adds the record to an object, in place of any that a reconciler has copied there. */
    public void writeTo(JsonObject object) {
        ResourceKey key = Json.key(object);
        String namespace = resource.namespace().equals(key.namespace()) ? "" : resource.namespace() + "/";
        JsonObject annotations = Json.object(object, "metadata", "annotations");
        annotations.keySet().removeIf(name -> name.startsWith(PREFIX));
        annotations.addProperty(
                annotation(),
                "resource=" + namespace + resource.name() + ";object=" + key.name() + (owned ? ";owned" : ""));
        Json.object(object, "metadata").add("annotations", annotations);
    }
}
