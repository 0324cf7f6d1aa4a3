package io.operatorlib.etcd.internal.cluster.spec;

import com.google.gson.annotations.SerializedName;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxItems;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Pattern;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The users of a cluster. */
public record AuthSpec(
        @Description(
                "Whether etcd refuses clients without a user. With false, the users are created and not needed yet, so that"
                        + " applications can be changed first.")
        boolean enabled,

        @Description("The users of applications. A user that is removed here is deleted in etcd. Default: none.")
        @MaxItems(64)
        @Nullable
        List<User> users) {

    /** A user of etcd. */
    public record User(
            @Description("Name of the user in etcd.") @MaxLength(63) @Pattern("^[A-Za-z0-9][-A-Za-z0-9_.@]*$")
            String name,

            @Description(
                    "Name of the Secret with its password, in the key password. Default: none, for clients that have the name of"
                            + " the user as the common name of their certificate.")
            @MaxLength(253)
            @Nullable
            String secret,

            @Description("The keys that it may use. Default: none.") @MaxItems(32) @Nullable
            List<Permission> permissions) {}

    /** A right on keys. */
    public record Permission(
            @Description("The beginning of the keys, for example /shop/. An empty text stands for all keys.")
            @MaxLength(1024)
            String prefix,

            @Description("What the user may do with these keys. Read includes watches, and Write includes deletions.")
            Access access) {}

    /** What a user may do with keys. */
    public enum Access {
        @SerializedName("Read")
        READ,
        @SerializedName("Write")
        WRITE,
        @SerializedName("ReadWrite")
        READ_WRITE
    }

    /** The users; empty if the field is missing. */
    public List<User> declared() {
        return users == null ? List.of() : users;
    }
}
