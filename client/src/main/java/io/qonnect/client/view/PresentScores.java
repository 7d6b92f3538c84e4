package io.qonnect.client.view;

import io.qonnect.kb.application.Algorithm;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.decision.Choice;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.explain.Explanation;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The scores of an application by the present values, which may differ from those that its last choice was made by. */
final class PresentScores {

    /** Difference of totals from which the reasons of a choice count as outdated. */
    private static final double CHANGED = 0.005;

    private PresentScores() {}

    /** Returns a sheet with the readings of a time; the same sheet if it rests on none. */
    static ScoreSheet of(View view, ScoreSheet sheet, Instant now) {
        AppKey key = sheet.application();
        Wish wish = view.wishes().get(key);
        ApplicationSpec spec = wish == null || wish.generation() != sheet.generation() ? null : wish.spec();
        boolean readings = view.profiles().values().stream()
                .flatMap(profile -> profile.facts().values().stream())
                .anyMatch(Fact::isReading);
        if (spec == null || !readings || sheet.components().stream().allMatch(scores -> scores.offers() == null)) {
            return sheet;
        }
        Map<String, Set<String>> present = new HashMap<>();
        Map<String, Duration> moveTimes = new HashMap<>();
        for (ComponentSpec component : spec.components()) {
            Placement placement = view.placements().get(key.component(component.name()));
            if (placement != null) {
                present.put(
                        component.name(),
                        placement.copies().stream()
                                .filter(copy -> copy.state() != CopyState.Retired)
                                .map(Placement.PlacedCopy::cluster)
                                .collect(Collectors.toSet()));
                Optional.ofNullable(placement.moveSeconds())
                        .ifPresent(seconds -> moveTimes.put(component.name(), Duration.ofSeconds(seconds)));
            }
        }
        return Scorer.score(new ScoreRequest(
                key,
                sheet.generation(),
                spec,
                view.profiles().values(),
                sheet.profileOffset(),
                present,
                Map.of(),
                new Timing(now, moveTimes, Map.of())));
    }

    /** Says what the present scores add to the reasons of a choice. */
    static List<String> remarks(Choice choice, ComponentScores scores, Algorithm algorithm) {
        List<String> sentences = new ArrayList<>();
        boolean outdated = choice.total() > 0
                && !choice.why().isEmpty()
                && scores.candidates().size() > 1
                && scores.candidates().stream()
                        .anyMatch(c -> c.cluster().equals(choice.cluster())
                                && !c.terms().isEmpty()
                                && Math.abs(c.total() - choice.total()) > CHANGED);
        if (outdated) {
            sentences.add("The values have changed since this choice. Now "
                    + Explanation.of(scores, choice.cluster()).get(0));
        }
        sentences.addAll(Explanation.remarks(scores, choice.cluster(), algorithm));
        return sentences;
    }
}
