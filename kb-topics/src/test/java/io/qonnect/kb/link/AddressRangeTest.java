package io.qonnect.kb.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10.0.0.0",
                "10.0.0/8",
                "10.0.0.0/33",
                "010.0.0.0/8",
                "10.*.0.0/8",
                "10.0.0.0/08",
                " 10.0.0.0/8",
                "example.org/8",
                "fd00::/129",
                "fe80::%eth0/64"
            })
    void refusesWhatKubernetesRefuses(String text) {
        assertThat(AddressRange.parse(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.42.0.7/24, true",
        "10.42.0.0/24, 10.42.1.0/24, false",
        "fd00::/8, fd12::/64, true",
        "0.0.0.0/0, ::/0, false"
    })
    void findsOverlaps(String one, String other, boolean overlap) {
        assertThat(AddressRange.parse(one)
                        .orElseThrow()
                        .overlaps(AddressRange.parse(other).orElseThrow()))
                .isEqualTo(overlap);
    }

    @Test
    void findsTheRangesThatAdmitAWholeFamily() {
        assertThat(AddressRange.coveringAFamily(List.of("0.0.0.0/1", "fd00::/8", "128.0.0.0/1")))
                .containsExactly("0.0.0.0/1", "128.0.0.0/1");
        assertThat(AddressRange.coveringAFamily(List.of("0.0.0.0/1", "128.0.0.0/2")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, true",
        "fd00::1, true",
        "127.0.0.1, false",
        "169.254.169.254, false",
        "0.0.0.0, false",
        "::1, false",
        "fe80::1, false",
        "::ffff:127.0.0.1, false",
        "example.org, false"
    })
    void tellsAddressesOfOtherMachines(String text, boolean remote) {
        assertThat(IpAddressParser.isRemoteAddress(text)).isEqualTo(remote);
    }
}
