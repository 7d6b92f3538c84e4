package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.history.CopyTransitionChecker;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.users.ClaimUse;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a component stays with a claim that it uses without listing it, and that the users of a listed claim start
 * where its lister is. A version of an earlier release makes no planned move of such a component, but fails over.
 */
final class ClaimInUseRules {

    private final SimEnvironment world;
    private final SimUsers users;
    private final LeadKnowledge knowledge;

    /** The cluster in which each component has served with its claim. */
    private final Map<ComponentKey, String> dataClusters = new HashMap<>();

    ClaimInUseRules(SimEnvironment world, SimUsers users, LeadKnowledge knowledge) {
        this.world = world;
        this.users = users;
        this.knowledge = knowledge;
    }

    void effective(@Nullable Decision before, Decision after) {
        AppKey app = Objects.requireNonNull(after.application());
        ClaimUse use = users.claimUse(after.generation());
        dataClusters
                .keySet()
                .removeIf(key -> key.application().equals(app) && (before == null || !use.pins(key.component())));
        for (Copy copy : before == null ? after.copies() : PlannedMove.newCopies(before, after)) {
            checkStart(app.component(copy.component()), copy, after, use);
        }
        if (before != null) {
            checkMoves(before, after, use);
        }
        for (String component : use.users()) {
            List<Copy> running = after.copiesOf(component).stream()
                    .filter(copy -> copy.state().runs())
                    .toList();
            if (running.size() == 1 && !use.followsLister(component) && hasData(running.get(0), after, use)) {
                dataClusters.putIfAbsent(
                        app.component(component), running.get(0).cluster());
            }
        }
    }

    /** Whether a copy serves, and the lead can know that it uses the claim. */
    private boolean hasData(Copy copy, Decision after, ClaimUse use) {
        return copy.state() == CopyState.Serving
                && CopyTransitionChecker.isChosen(after, copy)
                && knowsClaim(knowledge.of(after, copy), use);
    }

    private static boolean knowsClaim(LeadKnowledge.CopyView view, ClaimUse use) {
        return !use.byOperator() || view.says(report -> !report.claims().isEmpty());
    }

    private void checkStart(ComponentKey key, Copy copy, Decision after, ClaimUse use) {
        String start = "%s starts %s in %s".formatted(after.stamp().text(), key, copy.cluster());
        if (use.followsLister(key.component())) {
            world.count("placed with a shared claim");
            ClusterChoice lister = after.choice(Objects.requireNonNull(use.lister()));
            InvariantViolation.unless(
                    lister != null && lister.cluster().equals(copy.cluster()),
                    Invariant.Pinned,
                    "%s, away from %s, which lists its claim",
                    start,
                    use.lister());
            return;
        }
        String home = dataClusters.getOrDefault(key, copy.cluster());
        InvariantViolation.unless(
                home.equals(copy.cluster()), Invariant.Pinned, "%s, and the claim that it uses is in %s", start, home);
    }

    private void checkMoves(Decision before, Decision after, ClaimUse use) {
        for (PlannedMove move : PlannedMove.startedBy(before, after, knowledge)) {
            String component = move.from().component();
            InvariantViolation.unless(
                    !use.holds(component) || move.from().state() != CopyState.Serving || !knowsClaim(move.view(), use),
                    move.view().blame(Invariant.Pinned),
                    "%s, away from the claim that it uses",
                    move.text(after));
            if (use.freed() && use.users().contains(component)) {
                world.count("moved with a freed claim");
            }
        }
        for (Copy copy : after.copies()) {
            if (copy.state() == CopyState.Stranded && use.pins(copy.component())) {
                world.count("waited for a claim in use");
            } else if (copy.state() == CopyState.Stranded && use.holds(copy.component())) {
                checkFailover(copy, after);
            }
        }
    }

    private void checkFailover(Copy lost, Decision after) {
        PendingComponent pending = after.pending(lost.component());
        // A newer version that pins the component counts as soon as the lead has read it.
        long newest =
                Objects.requireNonNull(users.wishes.get(after.application())).generation();
        InvariantViolation.unless(
                pending == null || !pending.has(PendingReason.DATA_KEPT) || newest != after.generation(),
                Invariant.Pinned,
                "%s lets %s of %s wait for %s, and its version was accepted to fail over",
                after.stamp().text(),
                lost.component(),
                String.valueOf(after.application()),
                lost.cluster());
    }
}
