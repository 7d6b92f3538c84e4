package io.qonnect.routes.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.planner.lead.LeadInput;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeartbeatCompleterTest {
    private final HeartbeatCompleter completer = new HeartbeatCompleter();

    @Test
    void restoresWhatAQuietAgentLeavesOutButNotWhatAnEarlierAgentLacks() {
        Heartbeat whole = Heartbeat.builder(60_000)
                .version("1.0.0")
                .publicKey(Keyring.generate().newest())
                .build();
        Heartbeat brief = whole.withoutRepeatsOf(whole);
        Heartbeat earlier = Heartbeat.builder(1_000).build();

        assertThat(brief.publicKey()).isNull();
        assertThat(whole.withoutRepeatsOf(whole.withPublicKey(null))).isEqualTo(whole);
        assertThat(Stream.of(whole, brief, brief, earlier)
                        .map(HeartbeatCompleterTest::read)
                        .map(completer::complete))
                .containsExactly(read(whole), read(whole), read(whole), read(earlier));
    }

    private static LeadInput read(Heartbeat heartbeat) {
        return LeadInput.ReportRead.fresh("shop", Report.of("agent", 1, heartbeat));
    }
}
