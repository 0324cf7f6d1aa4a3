package io.operatorlib.testing.contract;

import io.operatorlib.conversion.Conversion;
import io.operatorlib.enginetests.conversion.Websites;
import java.util.Set;
import testsupport.Sampled;
import testsupport.Samples;

/** A conversion that is as it should be. */
@Sampled
class WebsiteConversionTest implements ConversionContract {
    @Override
    public Conversion<?, ?> conversion() {
        return Websites.CONVERSION;
    }

    @Override
    public int objects() {
        return Samples.size("operatorlib.conversion.objects", 200, OBJECTS);
    }

    @Override
    public Set<String> inexpressible() {
        return Set.of("spec.theme of v2 in v1", "spec.pages[].style of v2 in v1", "spec.motto of v1 in v2");
    }
}
