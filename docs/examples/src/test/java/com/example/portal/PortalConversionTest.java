package com.example.portal;

import io.operatorlib.conversion.Conversion;
import io.operatorlib.testing.contract.ConversionContract;
import java.util.Set;

class PortalConversionTest implements ConversionContract {
    @Override
    public Conversion<?, ?> conversion() {
        return PortalApi.CONVERSION;
    }

    @Override
    public int objects() {
        return 300;
    }

    @Override
    public Set<String> inexpressible() {
        return Set.of(
                "spec.monitoring of v1 in v1alpha1",
                "spec.podTemplate of v1 in v1alpha1",
                "spec.ingress.className of v1 in v1alpha1",
                "spec.ingress.annotations of v1 in v1alpha1");
    }
}
