package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.testbed.history.CopyTransitionChecker;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each decision is based on the right {@link ScoreSheet}, which rates the clusters for an application. The
 * sheet must be the newest that the lead has read for that application version.
 */
public final class ScoreSheetRules {
    /**
     * The rated clusters of each published {@link ScoreSheet}. The outer key identifies the sheet by application,
     * generation and offset in the {@code cluster-profiles} topic. The inner key is {@code component@cluster}.
     */
    private final Map<String, Map<String, CandidateCluster>> listed = new HashMap<>();

    /** Identifies the {@link ScoreSheet} on which each application's last decision was based. */
    private final Map<AppKey, SheetReference> last = new HashMap<>();

    private record SheetReference(String term, long generation, long profileOffset) {}

    /** The newest {@link ScoreSheet} that each lead has read, by lead/application. */
    private final Map<String, ScoreSheet> read = new HashMap<>();

    /**
     * The components that already ran when their application was first decided, and so stay in their cluster. Each is
     * stored as {@code term/sequence/component@cluster}.
     */
    private final Set<String> adopted = new HashSet<>();

    /**
     * Records which components already run when their application gets its first decision. The lead leaves them where
     * they are, so their clusters need not be in the {@link ScoreSheet}.
     *
     * @param isReported tests whether the lead has read an agent's report that the copy exists
     */
    public void onFirstDecision(Decision decision, Predicate<Copy> isReported) {
        decision.copies().stream().filter(isReported).forEach(copy -> adopted.add(key(decision, copy)));
    }

    public void read(String lead, ScoreSheet sheet) {
        read.merge(lead + "/" + sheet.application(), sheet, (a, b) -> b.isOlderThan(a) ? a : b);
    }

    /** Forgets everything that a lead has read, because the lead was killed. */
    public void forget(String lead) {
        read.keySet().removeIf(k -> k.startsWith(lead + "/"));
    }

    /**
     * Checks that a decision is based on the newest {@link ScoreSheet} that its lead has read. Called when the lead
     * makes the decision, even if readers of the log will ignore it.
     */
    public void checkDecision(Decision decision) {
        DecisionInputs inputs = decision.cited();
        ScoreSheet newest = read.get(decision.lead() + "/" + decision.application());
        if (!decision.kind().isChange() || inputs == null || inputs.profileOffset() < 0 || newest == null) {
            return;
        }
        InvariantViolation.unless(
                inputs.generation() != newest.generation() || inputs.profileOffset() == newest.profileOffset(),
                Invariant.S8,
                "%s of %s is decided by the sheet of profile %d; %s has read that of profile %d",
                decision.stamp(),
                String.valueOf(decision.application()),
                inputs.profileOffset(),
                decision.lead(),
                newest.profileOffset());
    }

    public void published(ScoreSheet sheet) {
        Map<String, CandidateCluster> places = listed.computeIfAbsent(
                key(sheet.application(), sheet.generation(), sheet.profileOffset()), k -> new HashMap<>());
        sheet.components()
                .forEach(component -> component
                        .candidates()
                        .forEach(candidate -> places.merge(
                                component.component() + "@" + candidate.cluster(),
                                candidate,
                                (a, b) -> b.terms().isEmpty() ? a : b)));
    }

    /**
     * Returns the candidate for a component and cluster from the {@link ScoreSheet} that a decision is based on; null =
     * the sheet does not list the cluster.
     */
    @Nullable
    CandidateCluster cited(Decision decision, String component, String cluster) {
        DecisionInputs inputs = Objects.requireNonNull(decision.cited());
        AppKey app = Objects.requireNonNull(decision.application());
        return listed.getOrDefault(key(app, inputs.generation(), inputs.profileOffset()), Map.of())
                .get(component + "@" + cluster);
    }

    void effective(@Nullable Decision before, Decision after) {
        DecisionInputs inputs = after.cited();
        if (!after.kind().isChange() || inputs == null || inputs.profileOffset() < 0) {
            return;
        }
        AppKey app = Objects.requireNonNull(after.application());
        Map<String, CandidateCluster> places = listed.get(key(app, inputs.generation(), inputs.profileOffset()));
        if (places == null) {
            throw new InvariantViolation(
                    Invariant.S8,
                    after.stamp() + " of " + app + " cites a sheet of generation " + inputs.generation()
                            + " by profile " + inputs.profileOffset() + ", and there is none");
        }
        SheetReference now = new SheetReference(after.term(), inputs.generation(), inputs.profileOffset());
        SheetReference old = last.put(app, now);
        InvariantViolation.unless(
                old == null
                        || !old.term.equals(now.term)
                        || old.generation != now.generation
                        || old.profileOffset <= now.profileOffset,
                Invariant.S8,
                "%s of %s is decided by %s, after %s",
                after.stamp(),
                app,
                now,
                old);
        after.copies().stream()
                // No sheet lists the sites of a component.
                .filter(c -> !c.slot().isSite())
                .filter(c -> c.state() == CopyState.Preparing && (before == null || !ran(before, c)))
                .filter(c -> before == null
                        ? !adopted.contains(key(after, c))
                        : !CopyTransitionChecker.takesOver(before, after, c, CopyState::runs))
                .forEach(c -> InvariantViolation.unless(
                        places.containsKey(c.component() + "@" + c.cluster()),
                        Invariant.S8,
                        "%s of %s starts %s in %s, which the sheet that it cites does not list",
                        after.stamp(),
                        app,
                        c.component(),
                        c.cluster()));
    }

    private static boolean ran(Decision before, Copy copy) {
        return before.copies().stream()
                .anyMatch(c -> c.component().equals(copy.component())
                        && c.cluster().equals(copy.cluster())
                        && c.state().runs());
    }

    private static String key(Decision decision, Copy copy) {
        return decision.term() + "/" + decision.seq() + "/" + copy.component() + "@" + copy.cluster();
    }

    private static String key(AppKey app, long generation, long profileOffset) {
        return app + "/" + generation + "/" + profileOffset;
    }
}
