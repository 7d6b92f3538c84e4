package io.qonnect.client.analysis.whatif;

import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.data.MoveEstimate;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.decision.TrialMove;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.qos.explain.PlacementExplainer;
import io.qonnect.qos.gain.MinimumGain;
import io.qonnect.qos.gain.RelativeGainCalculator;
import io.qonnect.qos.traffic.TrafficExplainer;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains for each feasible cluster why a component, or one of its numbered slots, runs there or why not. */
final class ClusterRankingExplainer {
    private final ApplicationSpec spec;
    private final ComponentSpec component;
    private final Slot slot;
    private final ComponentScores scores;
    private final @Nullable Decision decision;
    private final @Nullable String place;
    private final Instant now;
    private final @Nullable TrafficExplainer traffic;

    ClusterRankingExplainer(
            ApplicationSpec spec,
            ComponentSpec component,
            Slot slot,
            ComponentScores scores,
            @Nullable Decision decision,
            @Nullable TrafficExplainer traffic,
            Instant now) {
        this.slot = slot;
        this.spec = spec;
        this.component = component;
        this.scores = scores;
        this.decision = decision;
        this.place = SlotPlace.running(decision, component.name()).get(slot);
        this.traffic = traffic;
        this.now = now;
    }

    String of(CandidateCluster other) {
        String name = component.name();
        if (decision == null) {
            return "The lead has not decided on " + name + " yet.";
        }
        ClusterChoice choice = decision.choice(slot);
        if (other.cluster().equals(place)) {
            return choice != null
                            && choice.cluster().equals(place)
                            && !choice.why().isEmpty()
                    ? "It runs here. " + MoveExplainer.withoutHead(choice.why().get(0), name, other.cluster())
                    : "It runs here.";
        }
        Transfer move = decision.transfer(name);
        if (move != null && move.destination().equals(other.cluster())) {
            return "It is moving here with its data (" + MoveEstimate.of(move).describe() + ").";
        }
        if (choice != null && choice.cluster().equals(other.cluster()) && decision.pending(slot) == null) {
            return "It is moving here.";
        }
        return whyExcluded(decision, other.cluster())
                .orElseGet(() -> compared(other, Objects.requireNonNull(decision)));
    }

    private Optional<String> whyExcluded(Decision last, String cluster) {
        String failure =
                last.failures().getOrDefault(component.name(), Map.of()).get(cluster);
        TrialMove trial = last.trials().get(component.name());
        if (failure != null) {
            return Optional.of("It failed here: " + failure);
        }
        return trial != null && trial.slow().containsKey(cluster)
                ? Optional.of("It missed its service level here.")
                : Optional.empty();
    }

    private String compared(CandidateCluster other, Decision last) {
        String name = component.name();
        CandidateCluster present = scores.candidates().stream()
                .filter(one -> one.cluster().equals(place))
                .findFirst()
                .orElse(null);
        PendingComponent pending = last.pending(slot);
        if (present == null) {
            return pending != null
                    ? pending.message()
                    : place == null
                            ? "The lead has not chosen a cluster yet."
                            : "It could take the component, which runs in " + place + ".";
        }
        if (scores.candidates().indexOf(present) < scores.candidates().indexOf(other)) {
            String sentence = PlacementExplainer.of(scores, present.cluster(), other.cluster()::equals)
                    .get(0);
            return present.cluster() + " ranks higher. " + MoveExplainer.withoutHead(sentence, name, present.cluster());
        }
        return "It ranks higher, but " + whyNotMoved(other, present, last);
    }

    private String whyNotMoved(CandidateCluster offer, CandidateCluster present, Decision last) {
        String name = component.name();
        ClusterChoice choice = last.choice(slot);
        DataSpec data = component.data();
        if (last.homes().containsKey(name) && (data == null || data.moveFor() == DataSpec.MoveFor.Need)) {
            return "the data of " + name + " is in " + last.homes().get(name)
                    + (data == null ? "." : ", and moves for a better score only with moveFor: Gain.");
        }
        if (component.entry() != null) {
            return "an entry has no pods, and is not placed by scores.";
        }
        if (choice != null && choice.done() != null) {
            return name + " has done its work.";
        }
        boolean sameRank = CandidateCluster.RANK.compare(offer, present) == 0;
        Optional<String> objection =
                traffic == null ? Optional.empty() : traffic.objection(name, present.cluster(), offer.cluster());
        if (sameRank && objection.isPresent()) {
            return objection.get() + ".";
        }
        double gain = RelativeGainCalculator.percent(offer, present);
        if (sameRank && !MinimumGain.of(spec).isReachedBy(gain)) {
            // rounded down, so that a gain just below the minimum does not read as the minimum
            double shown = gain < 1 ? gain : Math.floor(10 * gain) / 10;
            return "a move would bring " + RelativeGainCalculator.text(shown) + ", and needs "
                    + new Amount(spec.minImprovementPercent(), "%").text() + ".";
        }
        MoveProposals offers = scores.offers();
        if (sameRank && offers != null && offers.worthwhile().isEmpty()) {
            return "a move does not pay now." + (offers.heldBack() == null ? "" : " " + offers.heldBack());
        }
        if (sameRank && offers == null && offer.total() == present.total()) {
            return "the totals are equal, and no value has changed since the choice.";
        }
        if (choice != null && choice.byDistance()) {
            return "the distances to what " + name + " is connected with count too.";
        }
        return MoveExplainer.cooldownLeft(last, last.generation(), spec, slot, now)
                .map(left -> "the cooldown of " + name + " lasts another " + DisplayFormatter.span(left) + ".")
                .orElse(
                        "the lead has not moved it yet: a move needs a healthy copy, no running Job, room and a network path for"
                                + " its calls, and it may have to wait for other moves.");
    }
}
