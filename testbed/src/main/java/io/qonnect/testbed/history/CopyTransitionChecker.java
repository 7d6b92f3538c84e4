package io.qonnect.testbed.history;

import static io.qonnect.kb.decision.CopyState.Draining;
import static io.qonnect.kb.decision.CopyState.Preparing;
import static io.qonnect.kb.decision.CopyState.Retired;
import static io.qonnect.kb.decision.CopyState.Serving;
import static io.qonnect.kb.decision.CopyState.Stranded;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks how each {@link Copy} (a component in one cluster) changes from one placement decision to the next. Some
 * changes need an earlier report from the cluster's agent. For example, a new copy may become Serving only after it was
 * reported Available.
 *
 * <p>The simulation calls this class during a run. {@link HistoryChecker} replays recorded topics into it.
 */
public final class CopyTransitionChecker {
    /**
     * Allowed state transitions of a {@link Copy}. A Preparing or Stranded copy may skip Serving and go directly to
     * Draining. This happens if the copy becomes available, or its cluster returns, after another copy has already
     * replaced it.
     */
    private static final Map<CopyState, Set<CopyState>> NEXT = Map.of(
            Preparing, Set.of(Preparing, Serving, Draining, Stranded, Retired),
            Serving, Set.of(Serving, Draining, Stranded, Retired),
            Stranded, Set.of(Stranded, Serving, Draining, Preparing, Retired),
            Draining, Set.of(Draining, Serving, Retired),
            Retired, Set.of(Retired, Preparing));

    private final ApplicationVersionLookup wishes;
    private final Predicate<String> hasReports;
    private final Consumer<RuleViolation> breaches;
    private final Map<ReportKey, Stamp> highestReported = new HashMap<>();

    /** The rules that every state change of a {@link Copy} must follow. */
    public enum Rule {
        /** A {@link Copy} makes only allowed state transitions, and is dropped from the decision only when Retired. */
        Transition,
        /**
         * A {@link Copy} takes the {@link Stamp} (epoch and sequence number) of a new decision if its agent needs a new
         * command, for example to change the replicas. Otherwise it keeps its previous stamp.
         */
        Stamping,
        /**
         * A move waits for confirmation. A new {@link Copy} serves only after its agent has reported it Available. The
         * old copy is taken out of use only when another one serves, unless the component was deleted or must never run
         * in two clusters.
         */
        Succession
    }

    /** A state change of a {@link Copy} that breaks a rule. */
    public record RuleViolation(Rule rule, Decision decision, Copy copy, String sentence) {
        /** Returns the component and the cluster of the copy. */
        public String place() {
            return key(decision, copy) + " in " + copy.cluster();
        }
    }

    /** Answers questions about the application version for which a decision was made. */
    public interface ApplicationVersionLookup {
        /** Whether the application is exclusive, that is, must never run in two clusters at once. */
        boolean isExclusive(Decision decision);

        /** Whether the decision's application version contains the component. */
        boolean wants(Decision decision, String component);
    }

    private record ReportKey(String cluster, ComponentKey component, CopyCondition condition) {}

    /**
     * Creates a checker that has seen no report.
     *
     * @param hasReports whether a cluster's agent reports were recorded; if not, checks that need a report always pass
     */
    public CopyTransitionChecker(
            ApplicationVersionLookup wishes, Predicate<String> hasReports, Consumer<RuleViolation> breaches) {
        this.wishes = wishes;
        this.hasReports = hasReports;
        this.breaches = breaches;
    }

    /** Records an agent's status report, which may justify later decisions. */
    public void reported(String cluster, ComponentReport report) {
        highestReported.merge(
                new ReportKey(cluster, report.component(), report.condition()),
                report.stamp(),
                (one, other) -> one.isBelow(other) ? other : one);
    }

    /**
     * Compares a decision with the previous one, and reports each broken {@link Rule} to the violation callback.
     *
     * @param before the application's previous decision that took effect; null if there is none
     */
    public void check(@Nullable Decision before, Decision after) {
        Set<String> places = new HashSet<>();
        for (Copy copy : after.copies()) {
            if (!places.add(copy.component() + "@" + copy.cluster())) {
                reportViolation(Rule.Transition, after, copy, "a component has two copies in one cluster");
            }
            Copy old = EffectiveDecisionLog.copy(before, copy.component(), copy.cluster());
            if (old != null) {
                checkStep(old, copy, Objects.requireNonNull(before), after);
            } else if (before != null || !after.kind().isRefresh()) {
                // A Refresh only repeats an earlier decision so that old records can be deleted. If it is the
                // application's first record, its copies already existed and must not be checked as new.
                checkNew(before, copy, after);
            }
        }
        for (Copy old : before == null ? List.<Copy>of() : before.copies()) {
            if (EffectiveDecisionLog.copy(after, old.component(), old.cluster()) == null) {
                checkForgotten(old, after);
            }
        }
    }

    private void checkNew(@Nullable Decision before, Copy copy, Decision after) {
        boolean onlyRemoves = copy.replicas() == 0 || (before != null && removesClaims(before, copy));
        boolean inherits = copy.state() == Serving && before != null && takesOver(before, after, copy, Serving::equals);
        if (copy.state() != Preparing && !inherits && !(copy.state() == Retired && onlyRemoves)) {
            reportViolation(Rule.Transition, after, copy, "a copy went from nothing to " + copy.state());
        }
        checkStamp(copy, after.stamp(), after);
    }

    /**
     * Whether a new {@link Copy} lists Kubernetes objects that belonged to another component in the same cluster. This
     * happens when a new application version moves a manifest from one component to another.
     *
     * @param state accepts the states that the previous owner may have in {@code before}
     */
    public static boolean takesOver(Decision before, Decision after, Copy copy, Predicate<CopyState> state) {
        List<String> listed = after.objectsOf(copy.component(), copy.cluster()).listed();
        return before.copies().stream()
                .filter(donor -> donor.cluster().equals(copy.cluster()) && state.test(donor.state()))
                .anyMatch(donor -> !Collections.disjoint(
                        before.objectsOf(donor.component(), donor.cluster()).all(), listed));
    }

    /** Whether the {@link Copy} exists only to delete the volume claims that an earlier copy left behind. */
    private static boolean removesClaims(Decision before, Copy copy) {
        return copy.permanent()
                && before.kept().stream()
                        .anyMatch(k -> k.component().equals(copy.component())
                                && k.cluster().equals(copy.cluster()));
    }

    private void checkForgotten(Copy old, Decision after) {
        if (old.state() != Retired) {
            reportViolation(Rule.Transition, after, old, "a copy was forgotten that was " + old.state());
        }
        checkReported(old, CopyCondition.Gone, after, "it was forgotten");
    }

    /**
     * Whether the set of objects that a running {@link Copy} keeps for other components has changed. An object that a
     * new application version moves to another component is kept until that component takes it over. If the set
     * changes, the agent needs a new command.
     */
    private static boolean holdsOtherObjects(Decision before, Decision after, Copy copy) {
        return copy.state().runs()
                && (copy.generation() == after.generation() || awaitsWave(after, copy))
                && !before.objectsOf(copy.component(), copy.cluster())
                        .held()
                        .equals(after.objectsOf(copy.component(), copy.cluster())
                                .held());
    }

    /** Whether a copy runs the baseline of a roll-out. Its commands are rendered from that baseline. */
    private static boolean awaitsWave(Decision decision, Copy copy) {
        Rollout rollout = decision.rollout();
        return rollout != null
                && rollout.components().contains(copy.component())
                && Objects.equals(rollout.baseline(), copy.generation());
    }

    private void checkStep(Copy old, Copy now, Decision before, Decision after) {
        boolean holdsOthers = holdsOtherObjects(before, after, now);
        boolean exclusive = wishes.isExclusive(after);
        boolean restarts = exclusive && restarts(old, now);
        if (restarts) {
            checkReported(old, CopyCondition.Fenced, after, "it was started again");
        } else if (!isAllowedTransition(old, now)) {
            reportViolation(Rule.Transition, after, now, "a copy went from " + old.state() + " to " + now.state());
        }
        checkStamp(
                now,
                restarts || holdsOthers || isRetried(before, after, now) || needsCommand(old, now)
                        ? after.stamp()
                        : old.stamp(),
                after);
        if (old.state() == Preparing
                && (now.state() == Serving || now.state() == Draining)
                && !mayKeepServing(old, after)) {
            checkReported(old, CopyCondition.Available, after, "it was to serve");
        }
        // A site has no successor.
        if (!exclusive && !now.slot().isSite() && stopsServing(old, now) && wishes.wants(after, old.component())) {
            checkSuccessor(old, now, before, after);
        }
    }

    /** Whether a halted roll-out is resumed, and gives a copy of its version a new command for new deadlines. */
    private static boolean isRetried(Decision before, Decision after, Copy copy) {
        Rollout last = before.rollout();
        return last != null
                && last.state() == Rollout.State.Halted
                && !last.equals(after.rollout())
                && copy.generation() == last.generation()
                && copy.stamp().equals(after.stamp());
    }

    private static boolean needsCommand(Copy old, Copy now) {
        return old.generation() != now.generation()
                || old.replicas() != now.replicas()
                || !old.suspended().equals(now.suspended())
                || !old.suspendedByHand().equals(now.suspendedByHand())
                || old.paused() != now.paused()
                || old.unannounced() != now.unannounced()
                || !old.bindings().equals(now.bindings())
                || !old.clusterValues().equals(now.clusterValues())
                || old.state().runs() != now.state().runs();
    }

    private static boolean isAllowedTransition(Copy old, Copy now) {
        return NEXT.getOrDefault(old.state(), Set.of()).contains(now.state());
    }

    /**
     * Whether a decision starts an existing {@link Copy} again. The caller then requires a report that the copy had
     * been stopped (Fenced).
     *
     * <p>A restarted copy is Preparing and has a new {@link Stamp} that no ordinary update explains. For example, it
     * goes from Serving back to Preparing, or only its stamp changes.
     */
    private static boolean restarts(Copy old, Copy now) {
        return now.state() == Preparing
                && !now.stamp().equals(old.stamp())
                && !(isAllowedTransition(old, now) && needsCommand(old, now));
    }

    /**
     * Whether a Preparing {@link Copy} may be used without an Available report for its latest command. This exception
     * exists because users may have no other copy until a replacement runs. Both conditions must hold:
     *
     * <ul>
     *   <li>The agent has reported the copy Available at some earlier time.
     *   <li>The copy is due to be replaced: the application has a newer version, another cluster was chosen, or the
     *       component is waiting for a cluster that fits.
     * </ul>
     */
    private boolean mayKeepServing(Copy old, Decision after) {
        boolean leaves = old.generation() < after.generation()
                || !isChosen(after, old)
                || after.pending().stream().anyMatch(p -> p.component().equals(old.component()));
        return leaves && !highest(after, old, CopyCondition.Available).equals(Stamp.NONE);
    }

    /** Whether the decision selects the cluster of this {@link Copy} as a place where the component should run. A running site is its own choice. */
    public static boolean isChosen(Decision decision, Copy copy) {
        return (copy.slot().isSite() && copy.state().runs())
                || decision.choices().stream()
                        .anyMatch(c -> c.component().equals(copy.component())
                                && c.cluster().equals(copy.cluster()));
    }

    private static boolean stopsServing(Copy old, Copy now) {
        boolean isLeaving = now.state() != old.state() && (now.state() == Draining || now.state() == Retired);
        boolean neverServed = old.state() == Preparing && now.state() == Retired;
        return isLeaving && !neverServed;
    }

    /**
     * Checks that another {@link Copy} serves when a copy is taken out of use. If a serving copy starts to drain, its
     * successor must also be reported Available. A copy that is retired without draining has failed, so any other
     * serving copy is enough.
     */
    private void checkSuccessor(Copy old, Copy now, Decision before, Decision after) {
        List<Copy> serving = after.copies().stream()
                .filter(c -> c.slot().equals(now.slot()) && c.state() == Serving)
                .toList();
        if (serving.isEmpty()) {
            reportViolation(Rule.Succession, after, old, "a copy goes that is wanted, and no other serves");
        } else if (old.state() == Serving
                && now.state() == Draining
                && serving.stream()
                        .noneMatch(c -> isReported(lastWithSamePods(before, c), CopyCondition.Available, after))) {
            reportViolation(
                    Rule.Succession, after, old, "a copy drains before its successor is Available at its newest stamp");
        }
    }

    /**
     * Returns the version of a {@link Copy} for which an Available report is required. If the new decision leaves the
     * pods unchanged, for example because it only resumes a CronJob, the earlier report still counts and the version in
     * {@code before} is returned. Otherwise returns {@code now}.
     */
    private static Copy lastWithSamePods(Decision before, Copy now) {
        Copy old = before.copy(now.component(), now.cluster());
        boolean same = old != null
                && old.state().runs()
                && old.generation() == now.generation()
                && old.replicas() == now.replicas()
                && old.bindings().equals(now.bindings());
        return old != null && same ? old : now;
    }

    private void checkStamp(Copy copy, Stamp right, Decision after) {
        if (!copy.stamp().equals(right)) {
            reportViolation(
                    Rule.Stamping,
                    after,
                    copy,
                    "a copy has stamp " + copy.stamp().text() + ", which must be " + right.text());
        }
    }

    private void checkReported(Copy copy, CopyCondition condition, Decision after, String step) {
        if (!isReported(copy, condition, after)) {
            reportViolation(
                    Rule.Succession,
                    after,
                    copy,
                    step + " before a report at " + copy.stamp().text() + " said " + condition);
        }
    }

    private boolean isReported(Copy copy, CopyCondition condition, Decision after) {
        return !hasReports.test(copy.cluster())
                || !highest(after, copy, condition).isBelow(copy.stamp());
    }

    private Stamp highest(Decision decision, Copy copy, CopyCondition condition) {
        return highestReported.getOrDefault(new ReportKey(copy.cluster(), key(decision, copy), condition), Stamp.NONE);
    }

    private static ComponentKey key(Decision decision, Copy copy) {
        return Objects.requireNonNull(decision.application()).component(copy.component());
    }

    private void reportViolation(Rule rule, Decision decision, Copy copy, String sentence) {
        breaches.accept(new RuleViolation(rule, decision, copy, sentence));
    }
}
