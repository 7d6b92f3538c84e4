package io.qonnect.planner.lead.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.lead.LeadFixture;
import io.qonnect.planner.lead.ShopWishes;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CopyEventFactoryTest {
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void startsOnA() {
        lead.cluster("a");
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9");
    }

    private void crashes(int seconds) {
        lead.says(
                "front",
                "a",
                CopyCondition.Progressing,
                "CrashLoopBackOff",
                "container main ended with exit code 3 after " + seconds + " s");
    }

    private List<String> troubles() {
        return lead.events.stream()
                .filter(e -> e.reason().equals("CopyTrouble"))
                .map(Event::message)
                .toList();
    }

    @Test
    void reportsProblemImmediately() {
        crashes(2);
        assertThat(troubles()).containsExactly("front in a: container main ended with exit code 3 after 2 s");
    }

    @Test
    void reportsSameProblemOnce() {
        crashes(2);
        lead.says("front", "a", CopyCondition.Progressing);
        crashes(4);
        assertThat(troubles()).hasSize(1);

        lead.says("front", "a", CopyCondition.Available);
        crashes(2);
        assertThat(troubles()).hasSize(2);
    }

    @Test
    void warnsOfNothingInAUsualStart() {
        lead.pauses("front", "a", "BuildingKit");
        lead.says("front", "a", CopyCondition.Progressing, ComponentReport.STARTING, "0/1 ready replicas");
        lead.says("front", "a", CopyCondition.Available);
        lead.pauses("front", "a", "BuildingKit");
        lead.pass(lead.progressDeadline().multipliedBy(2));

        assertThat(lead.eventCodes()).doesNotContain("CopyTrouble", "CopyNotAvailable");
    }
}
