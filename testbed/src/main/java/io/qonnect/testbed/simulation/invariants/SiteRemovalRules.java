package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.testbed.history.CopyTransitionChecker;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.List;

/** Checks the part of {@link Invariant#Waves} that is about the sites which a version takes away. */
final class SiteRemovalRules {
    private final SimEnvironment world;
    private final Decision before;
    private final Decision after;
    private final SimUsers users;
    private final LabelKnowledge labels;

    SiteRemovalRules(SimEnvironment world, Decision before, Decision after, SimUsers users, LabelKnowledge labels) {
        this.world = world;
        this.before = before;
        this.after = after;
        this.users = users;
        this.labels = labels;
    }

    void check() {
        Rollout last = before.rollout();
        Rollout rollout = after.rollout();
        if (last == null || rollout == null || last.baseline() == null || last.baseline() == rollout.generation()) {
            return;
        }
        ApplicationSpec wish = users.spec(rollout.generation()).orElseThrow();
        ApplicationSpec baseline = users.spec(last.baseline()).orElse(null);
        RolloutSpec waves = wish.rollout();
        if (baseline == null || waves == null) {
            return;
        }
        for (ComponentSpec old : baseline.components()) {
            if (old.runsAtAllSites()
                    && wish.component(old.name()).map(ComponentSpec::spread).isPresent()) {
                check(old, last, rollout, waves);
            }
        }
    }

    /** Checks that a site of the baseline loses a serving copy only when a wave passes, and within the share of that wave. */
    private void check(ComponentSpec old, Rollout last, Rollout rollout, RolloutSpec waves) {
        List<String> removed = before.copiesOf(old.name()).stream()
                .filter(copy -> copy.slot().isSite()
                        && copy.state() == CopyState.Serving
                        && !stays(after, copy.component(), copy.cluster())
                        && labels.mayStay(after.lead(), copy.cluster(), old))
                .map(Copy::cluster)
                .toList();
        if (!removed.isEmpty()) {
            world.count("site removed by a wave");
            boolean passes = last.generation() == rollout.generation()
                    && (rollout.wave() > last.wave() || rollout.state() == Rollout.State.Complete);
            InvariantViolation.unless(
                    passes
                            && removed.size()
                                    <= waves.copiesAfter(
                                            last.wave(),
                                            last.leavingSites(old.name()).size()),
                    Invariant.Waves,
                    "%s takes %s out of %s in %s",
                    after.stamp().text(),
                    old.name(),
                    removed,
                    rollout);
        }
        if (rollout.state() == Rollout.State.RolledBack
                && rollout.leavingSites(old.name()).stream()
                        .anyMatch(site -> !stays(before, old.name(), site) && stays(after, old.name(), site))) {
            world.count("site restored");
        }
    }

    private static boolean stays(Decision decision, String component, String cluster) {
        Copy copy = decision.copy(component, cluster);
        return copy != null && copy.state().runs() && CopyTransitionChecker.isChosen(decision, copy);
    }
}
