package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.event.EventReasons;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which clusters a whole lead leaves out of the count of mass failures. */
class SiteMassFailureTest {
    private static final String TILL = SpreadLead.component(
            "till",
            "spread: {clusters: All}, placement: {clusterAffinity: {labelSelector: {matchLabels: {kind: shop}}}}",
            "till:1");

    private final SpreadLead fleet = new SpreadLead();

    @BeforeEach
    void join() {
        IntStream.rangeClosed(1, 6).forEach(site -> fleet.join("s" + site, "kind=shop"));
    }

    private void publish(String sheetOfWeb) {
        fleet.publish(
                "", List.of(TILL, SpreadLead.component("web", "spread: {clusters: 2}", "web:1")), "till", sheetOfWeb);
        fleet.lead().settle();
    }

    @Test
    void silentSitesBlockNoFailover() {
        fleet.join("c");
        publish("web a=0.9 b=0.8 c=0.7");

        fleet.lead().silence("a", "s1", "s2", "s3", "s4", "s5", "s6");
        fleet.lead().pass(Duration.ofSeconds(10));

        assertThat(fleet.lead().eventCodes()).doesNotContain(EventReasons.MASS_FAILURE);
        assertThat(fleet.lead().copy("web", "c")).isNotNull();
    }

    @Test
    void sitesCountWhileTheyHaveOtherCopies() {
        publish("web s1=0.9 s2=0.8 a=0.7");

        fleet.lead().silence("s1", "s2", "b");
        fleet.lead().pass(Duration.ofSeconds(10));

        assertThat(fleet.lead().eventCodes()).contains(EventReasons.MASS_FAILURE);
        assertThat(fleet.lead().copy("web", "a")).isNull();
    }
}
