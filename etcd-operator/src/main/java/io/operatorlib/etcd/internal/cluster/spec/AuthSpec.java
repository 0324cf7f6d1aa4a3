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
        @Description("Whether clients must authenticate. If false, the users are still created, so that you can"
                + " update applications first. To turn authentication off, set false: removing spec.authentication"
                + " leaves it on.")
        boolean enabled,

        @Description("Application users. Removing an entry deletes the user in etcd. Default: none.")
        @MaxItems(64)
        @Nullable
        List<User> users) {

    /** A user of etcd. */
    public record User(
            @Description("Name of the user in etcd.") @MaxLength(63) @Pattern("^[A-Za-z0-9][-A-Za-z0-9_.@]*$")
            String name,

            @Description("Name of a Secret with the key password. Default: the user authenticates with a client"
                    + " certificate whose common name is the user name.")
            @MaxLength(253)
            @Nullable
            String secret,

            @Description("Key prefixes that the user can access. Default: none.") @MaxItems(32) @Nullable
            List<Permission> permissions) {}

    /** A right on keys. */
    public record Permission(
            @Description("Key prefix, for example /shop/. An empty string matches all keys.") @MaxLength(1024)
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
