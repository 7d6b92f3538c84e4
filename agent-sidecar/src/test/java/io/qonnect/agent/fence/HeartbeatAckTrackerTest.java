package io.qonnect.agent.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.report.ReportPosition;
import org.junit.jupiter.api.Test;

class HeartbeatAckTrackerTest {
    private final HeartbeatAckTracker hearing = new HeartbeatAckTracker("me", 10);

    @Test
    void isHeardOnlyShortlyAfterAnAcknowledgement() {
        assertThat(hearing.hasRecentAck(0)).isFalse();
        assertThat(hearing.lastAckedSentAt()).isEmpty();
        hearing.acknowledged(4, 100, 101);
        assertThat(hearing.hasRecentAck(110)).isTrue();
        assertThat(hearing.hasRecentAck(111)).isFalse();
    }

    @Test
    void acceptsOnlyCommandsThatAnswerAReportSinceTheGap() {
        hearing.acknowledged(4, 100, 101);
        hearing.acknowledged(7, 108, 109);
        assertThat(hearing.isCommandFresh(new ReportPosition("me", 4), 112)).isTrue();
        assertThat(hearing.isCommandFresh(new ReportPosition("me", 3), 112)).isFalse();
        assertThat(hearing.isCommandFresh(new ReportPosition("another", 9), 112))
                .isFalse();
        assertThat(hearing.isCommandFresh(null, 112)).isFalse();

        hearing.acknowledged(9, 117, 119);
        assertThat(hearing.isCommandFresh(new ReportPosition("me", 7), 119))
                .as("11 went by between a heartbeat and the next acknowledgement")
                .isFalse();
        assertThat(hearing.isCommandFresh(new ReportPosition("me", 9), 119)).isTrue();
    }
}
