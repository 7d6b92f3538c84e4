package io.qonnect.gateway.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedProxiesTest {
    private final TrustedProxies proxies =
            TrustedProxies.parse("10.244.0.0/16, 192.0.2.7 fd00::/8").orElseThrow();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.245.0.1 | 203.0.113.9                         | 10.245.0.1
            10.244.3.1 | 203.0.113.9                         | 203.0.113.9
            10.244.3.1 | 198.51.100.1, 203.0.113.9           | 203.0.113.9
            10.244.3.1 | 198.51.100.1;203.0.113.9, 192.0.2.7 | 203.0.113.9
            10.244.3.1 | 203.0.113.9:50123                   | 203.0.113.9
            10.244.3.1 | 10.244.0.5                          | 10.244.0.5
            10.244.3.1 | 203.0.113.9, unknown                | 10.244.3.1
            10.244.3.1 | 1:2                                 | 10.244.3.1
            10.244.3.1 | ''                                  | 10.244.3.1
            fd00::1    | [2001:db8::1]:443                   | 2001:db8::1
            fe00::1    | 203.0.113.9                         | fe00::1
            """)
    void takesTheLastAddressThatIsNoTrustedProxy(String peer, String headers, String client) {
        assertThat(proxies.client(peer, List.of(headers.split(";", -1)))).isEqualTo(client);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"localhost", "10.0.0.0/33", "10.0.0", "10.0.0.256", "10.0.0.0/", "::/129", "*", "10.0.0.1, x"})
    void refusesWhatIsNoAddressOrRange(String text) {
        assertThat(TrustedProxies.parse(text)).isEmpty();
    }
}
