package io.qonnect.client.changes.dryrun;

import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Decision;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The waves in which a new version would reach the copies of one component.
 *
 * @param copies how many further copies get the version in each wave
 * @param text the same in words, with the soak time and what follows a failure
 */
public record WavePlan(String component, List<Integer> copies, String text) {
    /**
     * Returns the plans of the components that get a version in more than one wave.
     *
     * @param inWaves the components for which the lead has begun waves
     * @param settled the decision once the version has reached all copies
     */
    public static List<WavePlan> of(
            ApplicationSpec spec, List<String> inWaves, Decision settled, Map<String, ClusterRecords> clusters) {
        RolloutSpec rollout = spec.rollout();
        return rollout == null
                ? List.of()
                : inWaves.stream()
                        .map(component -> of(component, rollout, settled, clusters))
                        .filter(plan -> plan.copies().size() > 1)
                        .toList();
    }

    private static WavePlan of(
            String component, RolloutSpec rollout, Decision settled, Map<String, ClusterRecords> clusters) {
        int sites = SlotPlace.sites(settled, component).size();
        List<Map<String, String>> all = Stream.concat(
                        SlotPlace.sites(settled, component).stream(),
                        SlotPlace.running(settled, component).values().stream())
                .map(cluster -> Optional.ofNullable(clusters.get(cluster))
                        .map(ClusterRecords::registration)
                        .map(ClusterRegistration::labels)
                        .orElse(Map.of()))
                .toList();
        List<Integer> copies = IntStream.rangeClosed(1, rollout.waves().size() + 1)
                .mapToObj(wave -> rollout.copiesAfter(wave, all) - rollout.copiesAfter(wave - 1, all))
                .filter(further -> further > 0)
                .toList();
        StringBuilder text = new StringBuilder(component + " would get the version in waves: ");
        for (int i = 0; i < copies.size(); i++) {
            text.append(
                    i == 0
                            ? DisplayFormatter.count(copies.get(0), sites > 0 ? "site" : "cluster") + " first"
                            : ", then " + copies.get(i));
        }
        text.append(". Each wave soaks for ")
                .append(DisplayFormatter.span(Duration.ofSeconds(rollout.soakSeconds())))
                .append(", and a failure ")
                .append(
                        rollout.allowedFailures(all.size()) == 0
                                ? ""
                                : "of the canary or of more than " + rollout.allowedFailures(all.size()) + " ")
                .append(
                        rollout.onFailure() == RolloutSpec.OnFailure.Rollback
                                ? "rolls the version back."
                                : "stops the roll-out.");
        return new WavePlan(component, copies, text.toString());
    }
}
