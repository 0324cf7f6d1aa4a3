package com.example.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.site.Dns.DnsRecord;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HttpDnsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Test
    void readsWritesAndDeletesRecords() throws Exception {
        try (var server = new DnsServer()) {
            var dns = new HttpDns(server.url());
            assertThat(dns.get("www.example.com")).isEqualTo(new DnsRecord(""));
            dns.put("www.example.com", "here", TIMEOUT);
            assertThat(dns.get("www.example.com")).isEqualTo(new DnsRecord("here"));
            dns.delete("www.example.com", TIMEOUT);
            dns.delete("www.example.com", TIMEOUT);
            assertThat(server.records).isEmpty();
        }
    }

    @Test
    void failsWhileTheServiceIsAway() {
        var server = new DnsServer();
        server.close();
        assertThatThrownBy(() -> new HttpDns(server.url()).get("www.example.com"))
                .isInstanceOf(IOException.class);
    }
}
