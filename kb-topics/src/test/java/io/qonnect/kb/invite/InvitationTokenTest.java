package io.qonnect.kb.invite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvitationTokenTest {
    private static final InvitationToken TOKEN = InvitationToken.generate(
            "edge-7", Instant.ofEpochSecond(1_800_000_000), URI.create("https://qonnect.example.org:8443"), new byte[] {
                1, 2, 3, 4
            });

    @Test
    void readsWhatItWroteAlsoFromALine() throws InvitationRefused {
        InvitationToken read = InvitationToken.parse(" " + TOKEN.text() + "\r\n");
        assertThat(read.text()).isEqualTo(TOKEN.text()).matches("[\\w.-]+");
        assertThat(read.gateway()).isEqualTo(TOKEN.gateway());
        assertThat(read.authorities()).containsExactly(1, 2, 3, 4);
        assertThat(read.expiringAt(Instant.EPOCH).hash()).isEqualTo(TOKEN.hash());
        assertThat(read.toString()).doesNotContain(secret());
    }

    @Test
    void refusesATokenThatIsCutOffAnywhere() {
        for (int length = 0; length < TOKEN.text().length(); length++) {
            assertRefused(TOKEN.text().substring(0, length), InvitationRefused.Reason.Malformed);
        }
    }

    @Test
    void refusesChangedAndOversizedTokens() {
        assertRefused(TOKEN.text() + "x", InvitationRefused.Reason.Malformed);
        assertRefused(TOKEN.text().replace("edge-7", "-edge"), InvitationRefused.Reason.Malformed);
        assertRefused(TOKEN.text().replace(".AQIDBA.", ".AQIDB."), InvitationRefused.Reason.Malformed);
        assertRefused(TOKEN.text().replace("1800000000", "9".repeat(30)), InvitationRefused.Reason.Malformed);
        assertRefused(TOKEN.text() + "x".repeat(5_000_000), InvitationRefused.Reason.TooLarge);
    }

    @Test
    void refusesATokenThatWouldTravelInPlainText() {
        String text = InvitationToken.generate(
                        "edge-7", Instant.EPOCH, URI.create("http://qonnect.example.org"), new byte[0])
                .text();
        assertRefused(text, InvitationRefused.Reason.Malformed);
    }

    @Test
    void isAnotherInvitationWithAnotherClustersName() throws InvitationRefused {
        assertThat(InvitationToken.parse(TOKEN.text().replace("edge-7", "edge-8"))
                        .hash())
                .isNotEqualTo(TOKEN.hash());
    }

    @ParameterizedTest
    @CsvSource({
        "https://q.example.org, true",
        "https://q.example.org:8443/, true",
        "http://127.0.0.1:8480, true",
        "http://[::1]:8480, true",
        "http://localhost, true",
        "http://localhost.example.org, false",
        "q.example.org, false",
        "https://q.example.org/api, false",
        "https://me:pw@q.example.org, false",
        "https://q.example.org?x, false",
        "https://q.example.org:99999, false",
        "file:///tmp, false",
        "mailto:x, false",
        "'', false"
    })
    void acceptsOnlyGatewaysThatNobodyCanOverhear(String address, boolean accepted) {
        assertThat(InvitationToken.gateway(address).isPresent()).isEqualTo(accepted);
    }

    private static String secret() {
        return TOKEN.text().substring(TOKEN.text().lastIndexOf('.') + 1);
    }

    private static void assertRefused(String text, InvitationRefused.Reason reason) {
        assertThatThrownBy(() -> InvitationToken.parse(text))
                .isInstanceOf(InvitationRefused.class)
                .hasMessage(reason.sentence());
    }
}
