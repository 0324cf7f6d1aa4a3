package compatibility.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.conversion.Conversion;
import io.operatorlib.testing.contract.ConversionContract;
import org.junit.jupiter.api.Test;

class CacheConversionTest implements ConversionContract {
    @Override
    public Conversion<?, ?> conversion() {
        return Cache.CONVERSION;
    }

    @Override
    public int objects() {
        return 200;
    }

    @Test
    void untypedFunctionsConvertAlike() {
        String old = """
                {"apiVersion": "example.com/v1beta1", "kind": "Cache", "metadata": {"name": "old"},
                 "spec": {"copies": 1, "names": ["old.example.com"], "storage": "2Gi"}}""";
        assertThat(Cache.UNTYPED.convert(old, "v1"))
                .isEqualTo(Cache.CONVERSION.convert(old, "v1"))
                .contains("\"replicas\":1", "\"hosts\":[\"old.example.com\"]");
    }
}
