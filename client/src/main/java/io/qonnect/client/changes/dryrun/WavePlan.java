package io.qonnect.client.changes.dryrun;

import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.decision.Decision;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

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
    public static List<WavePlan> of(ApplicationSpec spec, List<String> inWaves, Decision settled) {
        RolloutSpec rollout = spec.rollout();
        return rollout == null
                ? List.of()
                : inWaves.stream()
                        .map(component -> of(component, rollout, settled))
                        .filter(plan -> plan.copies().size() > 1)
                        .toList();
    }

    private static WavePlan of(String component, RolloutSpec rollout, Decision settled) {
        int sites = SlotPlace.sites(settled, component).size();
        int all = sites + SlotPlace.running(settled, component).size();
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
                        rollout.onFailure() == RolloutSpec.OnFailure.Rollback
                                ? "rolls the version back."
                                : "stops the roll-out.");
        return new WavePlan(component, copies, text.toString());
    }
}
