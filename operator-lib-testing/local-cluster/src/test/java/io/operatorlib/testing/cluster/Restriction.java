package io.operatorlib.testing.cluster;

import java.util.ArrayList;
import java.util.List;

/** What a machine may lack, imitated in namespaces that only one command has. */
enum Restriction {
    NO_UTIL_LINUX("util-linux", "mount --bind /dev/null \"$(command -v setpriv)\""),
    /** The limit belongs to the command's own user namespace. */
    NO_USER_NAMESPACES("sysctl -w user.max_user_namespaces=", """
            echo 0 > /proc/sys/user/max_user_namespaces
            mount -t tmpfs tmpfs /proc/sys/kernel
            set -- setpriv --bounding-set=-all "$@"
            """),
    /** As on Ubuntu 24.04: a new user namespace has no capabilities. Here it loses them because no user is mapped. */
    NO_CAPABILITIES("sysctl -w kernel.apparmor_restrict_unprivileged_userns=0", """
            mount -t tmpfs tmpfs /proc/sys/kernel
            echo 1 > /proc/sys/kernel/apparmor_restrict_unprivileged_userns
            cp "$(command -v unshare)" real-unshare
            printf '#!/bin/bash\\nexec "%s/real-unshare" "${@/--map-root-user/--user}"\\n' "$PWD" > wrapper
            chmod +x wrapper
            mount --bind wrapper "$(command -v unshare)"
            setpriv --bounding-set=-all unshare --user --map-root-user true
            set -- setpriv --bounding-set=-all "$@"
            """),
    ONE_LOOPBACK_ADDRESS("127.0.0.0/8", "ip address del 127.0.0.1/8 dev lo; ip address add 127.0.0.1/32 dev lo");

    /** A command behind these words has its own mounts and network. All of its processes end with it. */
    static final String NAMESPACES =
            "unshare --user --map-root-user --mount --net --pid --fork --kill-child --mount-proc";

    /** A part of the message that the user must get. */
    final String advice;

    private final String setup;

    Restriction(String advice, String setup) {
        this.advice = advice;
        this.setup = setup;
    }

    /** The words that precede a command. They may write files into its working directory. */
    List<String> prefix() {
        var prefix = new ArrayList<>(List.of(NAMESPACES.split(" ")));
        prefix.addAll(
                List.of("sh", "-ec", "PATH=$PATH:/usr/sbin; ip link set lo up\n" + setup + "\nexec \"$@\"", "sh"));
        return prefix;
    }
}
