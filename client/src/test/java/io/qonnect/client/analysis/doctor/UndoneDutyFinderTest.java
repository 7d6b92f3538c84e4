package io.qonnect.client.analysis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks how a reader without etcd, such as the gateway, learns that nobody leads. */
class UndoneDutyFinderTest {
    private final Fixture fixture = Fixture.healthy();

    @BeforeEach
    void knowsNoEtcd() {
        fixture.etcdIs();
    }

    @Test
    void anIdleLeadIsNotMissed() {
        fixture.secondsLater(3600);

        assertThat(missesTheLead()).isFalse();
    }

    @Test
    void aTermWithoutASuccessorShowsThatNobodyLeads() {
        fixture.event(Fixture.AT.plusSeconds(1), EventReasons.TERM_ENDED, null, "lead-1 does not lead");
        assertThat(missesTheLead()).isFalse();

        fixture.secondsLater(180);
        assertThat(missesTheLead()).isTrue();

        fixture.event(EventReasons.LEADER_CHANGED, null, "lead-2 leads");
        assertThat(missesTheLead()).isFalse();
    }

    @Test
    void aScoredVersionWithoutADecisionShowsThatNobodyLeads() {
        fixture.wish(4);

        fixture.secondsLater(180);
        assertThat(missesTheLead()).as("before the version is scored").isFalse();

        fixture.sheet(4);
        assertThat(missesTheLead()).isTrue();

        fixture.put(
                Topics.DECISIONS,
                Bookinfo.KEY.toString(),
                fixture.nextDecision()
                        .generation(4)
                        .copies(List.of())
                        .pending(List.of())
                        .build());
        assertThat(missesTheLead()).isFalse();
    }

    private boolean missesTheLead() {
        return fixture.complaints().stream()
                .anyMatch(finding ->
                        finding.level() == Finding.Level.problem && finding.runbook() == RunbookEntry.TERM_ENDED);
    }
}
