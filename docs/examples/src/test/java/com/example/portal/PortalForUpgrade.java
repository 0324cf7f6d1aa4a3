package com.example.portal;

import io.operatorlib.Operator;
import io.operatorlib.conversion.ConversionServer;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;

/** Gives the upgrade test the Portal's operator, of whichever release is on the class path. */
public final class PortalForUpgrade {
    private PortalForUpgrade() {}

    /** The operator, with tenants in memory. */
    public static Operator operator(String webhookUrl) {
        var names = new ConcurrentHashMap<String, String>();
        var tenants = new Tenants() {
            @Override
            public Tenant get(Access access) {
                return new Tenant(names.get(access.tenant()));
            }

            @Override
            public void change(Access access, Change change, Duration timeout) {
                if (change instanceof Change.Put put) {
                    names.put(access.tenant(), put.displayName());
                } else {
                    names.remove(access.tenant());
                }
            }
        };
        return PortalOperator.operator(tenants)
                .webhookServer(ConversionServer.at(webhookUrl, "certificates")
                        .namespace("default")
                        .converting(PortalApi.CONVERSION));
    }
}
