package io.operatorlib.enginetests.crd.generated;

import java.util.Locale;

/** An optional setting of the resource. It is the same setting under each name that a version gives it. */
enum Field {
    MESSAGE,
    ARCHIVE,
    TIER,
    /** The only list. The others are strings. */
    ZONES;

    /**
     * How one version declares a field.
     *
     * @param preset the default; empty if there is none
     */
    record Form(String name, String preset) {}

    /** Every default begins with this text, and no value of a user does. */
    static final String PRESET = "default";

    /** The field's first name, which is also the suffix of its child. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
