package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;

import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The sites s1 to s6, where the first generation of a till serves. */
final class SixShops {
    static final String ALL =
            "placement: {clusterAffinity: {labelSelector: {matchLabels: {kind: shop}}}}, spread: {clusters: All}";
    static final String WAVES = "waves: [1, 50%]";

    final SpreadLead fleet = new SpreadLead();

    SixShops() {
        IntStream.rangeClosed(1, 6).forEach(site -> fleet.join("s" + site, "kind=shop"));
        publish(WAVES, component("till", ALL, "till:1"));
        lead().settle();
    }

    LeadFixture lead() {
        return fleet.lead();
    }

    Rollout rollout() {
        return Objects.requireNonNull(lead().decision().rollout());
    }

    /** Returns the sites that are to run the newest version. */
    List<String> updated() {
        return fleet.clustersAt("till", lead().generation());
    }

    void publish(String rollout) {
        publish(rollout, component("till", ALL, "till:2"));
    }

    void publish(String rollout, String till) {
        fleet.publish("rollout: {soak: 20s, " + rollout + "}", List.of(till), "till");
    }

    /** Lets the other sites be Available for the soak time. */
    void soakWithout(String... sites) {
        updated().stream()
                .filter(site -> !List.of(sites).contains(site) && lead().beating.contains(site))
                .forEach(site -> lead().says("till", site, CopyCondition.Available));
        lead().pass(SpreadLead.SOAK.plusSeconds(1));
    }

    void waits(String site, int readyPods, String reason, String message) {
        fleet.shop.reports(
                "till",
                site,
                CopyCondition.Progressing,
                report -> report.withReadyReplicas(readyPods).withReason(reason, message));
    }
}
