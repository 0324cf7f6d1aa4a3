package com.example.portal;

import io.operatorlib.ExternalAction;
import io.operatorlib.ResourceKey;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The admin API of a running Portal, behind an interface so that tests can replace it. */
interface Tenants {
    /** Where a tenant is, and the password for it, which stays out of logs. */
    record Access(ResourceKey portal, String tenant, String password) {
        @Override
        public String toString() {
            return portal + "/" + tenant;
        }
    }

    /** External state. The display name is null if the Portal has no such tenant. */
    record Tenant(@Nullable String displayName) {}

    /** External actions. */
    sealed interface Change extends ExternalAction {
        record Put(String displayName) implements Change {}

        record Remove() implements Change {}
    }

    Tenant get(Access access) throws IOException, InterruptedException;

    void change(Access access, Change change, Duration timeout) throws IOException, InterruptedException;
}
