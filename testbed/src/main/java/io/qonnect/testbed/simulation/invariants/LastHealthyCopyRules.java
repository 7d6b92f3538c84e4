package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.cluster.SimClusters;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimSettings;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a lead never removes a still wanted component from the only cluster in which it is healthy. Health is
 * judged by the agents' reports that the lead had read when it decided.
 */
public final class LastHealthyCopyRules {
    private final SimEnvironment world;
    private final SimUsers users;
    private final SimClusters clusters;
    private final LeadKnowledge knowledge;
    private final JobRules jobRules;

    /** The last report that each lead has read, by lead/cluster/component. */
    private final Map<String, ConsumedReport> read = new HashMap<>();

    /**
     * A component's status report that a lead has read.
     *
     * @param since since when the lead has seen this condition for this command without interruption
     * @param wasAvailable whether this or an earlier report for the same command says Available
     */
    private record ConsumedReport(ComponentReport report, long since, boolean wasAvailable) {
        boolean hasSameState(ComponentReport other) {
            return report.stamp().equals(other.stamp()) && report.condition() == other.condition();
        }
    }

    LastHealthyCopyRules(
            SimEnvironment world, SimUsers users, SimClusters clusters, LeadKnowledge knowledge, JobRules jobRules) {
        this.world = world;
        this.users = users;
        this.clusters = clusters;
        this.knowledge = knowledge;
        this.jobRules = jobRules;
    }

    public void read(String lead, String cluster, @Nullable ComponentReport report) {
        if (report != null) {
            String key = lead + "/" + cluster + "/" + report.component();
            ConsumedReport before = read.get(key);
            boolean same = before != null && before.hasSameState(report);
            long since = before != null && same ? before.since() : world.engine.now();
            boolean wasAvailable = report.condition() == CopyCondition.Available
                    || (before != null
                            && before.wasAvailable()
                            && before.report().stamp().equals(report.stamp()));
            read.put(key, new ConsumedReport(report, since, wasAvailable));
        }
    }

    /** Forgets everything that a lead has read, because the lead was killed. */
    public void forget(String lead) {
        read.keySet().removeIf(k -> k.startsWith(lead + "/"));
    }

    /**
     * Checks that a decision does not give up a healthy {@link Copy} too early. Called when the lead makes the
     * decision, even if readers of the log will ignore it.
     *
     * @param before the application's previous decision as the lead knows it; empty = the application did not exist
     */
    public void checkDecision(Optional<Decision> before, Decision after) {
        AppKey app = Objects.requireNonNull(after.application());
        before.ifPresent(b -> b.copies().forEach(old -> {
            check(app, b, old, after);
            if (isWanted(after, old) && !users.isExclusive(app)) {
                succession(app, b, old, after);
            }
        }));
    }

    /**
     * Checks that a lead waits long enough at each step of a move. The new {@link Copy} must have been Available for a
     * while before it takes over from a working one. It must have been Available for the drain grace period before the
     * old copy is removed. It must not time out while its image is being pulled.
     */
    private void succession(AppKey app, Decision before, Copy old, Decision after) {
        ComponentKey key = app.component(old.component());
        Copy now = find(after, old.component(), old.cluster()).orElse(null);
        if (now == null) {
            return;
        }
        if (old.state() == CopyState.Draining && now.state() == CopyState.Retired) {
            InvariantViolation.unless(
                    before.copies().stream()
                            .filter(c -> PlannedMove.isInSlot(c, after, now.slot()) && isServing(after, c))
                            .anyMatch(c -> isAvailableFor(after.lead(), key, c, SimSettings.DRAIN_GRACE)),
                    knowledge.of(after, old).blame(Invariant.S6),
                    "%s retires %s in %s, and no other has been Available for its grace",
                    after.stamp(),
                    key,
                    old.cluster());
        }
        if (old.state() == CopyState.Preparing
                && now.state() == CopyState.Serving
                && !isKeptForConsumer(before, old, after)
                && !users.hasData(key, old.generation())
                && !users.hasData(key, after.generation())) {
            before.copiesOf(old.component()).stream()
                    .filter(c -> PlannedMove.isInSlot(c, after, now.slot()) && works(after, key, c))
                    .forEach(replaced -> checkTakeover(key, replaced, old, after));
        }
        String failure =
                after.failures().getOrDefault(old.component(), Map.of()).get(old.cluster());
        boolean known =
                before.failures().getOrDefault(old.component(), Map.of()).containsKey(old.cluster());
        InvariantViolation.unless(
                known || failure == null || !failure.startsWith("not Available") || !isPaused(after.lead(), key, old),
                Invariant.S6,
                "%s gives up %s in %s, where its image is being pulled",
                after.stamp(),
                key,
                old.cluster());
    }

    /** Checks that a successor has proved itself, and has the addresses of the working copy that it replaces. */
    private void checkTakeover(ComponentKey key, Copy replaced, Copy successor, Decision after) {
        LeadKnowledge.CopyView view = knowledge.of(after, replaced);
        // While the old copy has no ready pod, its users are better off with the new one. That copy then proves itself
        // in the grace period, for which the old copy stays.
        InvariantViolation.unless(
                view.blips() || isAvailableFor(after.lead(), key, successor, SimSettings.STEADY_FOR),
                Invariant.S6,
                "%s has %s in %s take over from one that works, and it has not been Available for a while",
                after.stamp(),
                key,
                successor.cluster());
        InvariantViolation.unless(
                !view.says(LastHealthyCopyRules::hasAddress)
                        || knowledge.of(after, successor).says(LastHealthyCopyRules::hasAddress),
                view.blame(Invariant.Calls),
                "%s has %s in %s take over, where it has no address yet",
                after.stamp(),
                key,
                successor.cluster());
    }

    private static boolean hasAddress(ComponentReport report) {
        return report.entries().values().stream().anyMatch(addresses -> !addresses.isEmpty());
    }

    /** Whether a {@link Copy} certainly serves, apart from a blip: its cluster is connected and has been undisturbed for a while. */
    boolean works(Decision after, ComponentKey key, Copy copy) {
        LeadKnowledge.CopyView view = knowledge.of(after, copy);
        return (copy.state() == CopyState.Serving || copy.state() == CopyState.Draining)
                && view.isAvailable(copy)
                && view.heard()
                && clusters.get(copy.cluster()).runsCleanly(key).isPresent();
    }

    private boolean isAvailableFor(String lead, ComponentKey key, Copy copy, Duration grace) {
        ConsumedReport last = read.get(lead + "/" + copy.cluster() + "/" + key);
        return last != null
                && isReportedAvailable(lead, key, copy)
                && world.engine.now() - last.since() >= grace.toNanos();
    }

    private boolean isPaused(String lead, ComponentKey key, Copy copy) {
        ConsumedReport last = read.get(lead + "/" + copy.cluster() + "/" + key);
        return last != null
                && last.report().deadlinePaused()
                && !last.report().stamp().isBelow(copy.stamp());
    }

    private void check(AppKey app, Decision before, Copy old, Decision after) {
        ComponentKey key = app.component(old.component());
        CopyState now =
                find(after, old.component(), old.cluster()).map(Copy::state).orElse(CopyState.Retired);
        Slot slot = find(after, old.component(), old.cluster()).orElse(old).slot();
        boolean served = old.state() == CopyState.Serving || old.state() == CopyState.Draining;
        if (served
                && now == CopyState.Retired
                && isWanted(after, old)
                && !jobRules.hasFinished(key, old.generation())
                && !users.isExclusive(app)) {
            InvariantViolation.unless(
                    !isReportedAvailable(after.lead(), key, old)
                            || before.copies().stream()
                                    .filter(c -> PlannedMove.isInSlot(c, after, slot)
                                            && !c.cluster().equals(old.cluster()))
                                    .filter(c -> isServing(after, c))
                                    .anyMatch(c -> isReportedAvailable(after.lead(), key, c)),
                    Invariant.S6,
                    "%s gives up %s in %s, which is Available, and knows of no other that is",
                    after.stamp(),
                    key,
                    old.cluster());
        }
        if (old.state() == CopyState.Stranded && now == CopyState.Serving) {
            InvariantViolation.unless(
                    !clusters.get(old.cluster()).returnedWithout(key),
                    Invariant.S6,
                    "%s has %s serve in %s again, where it has not run since before that cluster returned",
                    after.stamp(),
                    key,
                    old.cluster());
        }
    }

    /** Whether a component exists in a cluster, according to the last report that a lead has read. */
    public boolean isReported(String lead, ComponentKey key, String cluster) {
        ConsumedReport last = read.get(lead + "/" + cluster + "/" + key);
        return last != null && last.report().condition() != CopyCondition.Gone;
    }

    /**
     * Whether a lead has read that a {@link Copy} became Available under its current command, and then stopped being
     * Available.
     */
    boolean isBroken(String lead, ComponentKey key, Copy copy) {
        ConsumedReport last = read.get(lead + "/" + copy.cluster() + "/" + key);
        return last != null
                && last.wasAvailable()
                && last.report().stamp().equals(copy.stamp())
                && last.report().condition() != CopyCondition.Available;
    }

    private boolean isReportedAvailable(String lead, ComponentKey key, Copy copy) {
        ConsumedReport last = read.get(lead + "/" + copy.cluster() + "/" + key);
        ComponentReport report = last == null ? null : last.report();
        return report != null
                && report.condition() == CopyCondition.Available
                && !report.stamp().isBelow(copy.stamp());
    }

    private static boolean isServing(Decision decision, Copy copy) {
        return find(decision, copy.component(), copy.cluster())
                .filter(c -> c.state() == CopyState.Serving)
                .isPresent();
    }

    private static boolean isWanted(Decision decision, Copy copy) {
        return !decision.deleted()
                && decision.choices().stream().anyMatch(c -> c.component().equals(copy.component()));
    }

    private static Optional<Copy> find(Decision decision, String component, String cluster) {
        return decision.copies().stream()
                .filter(c -> c.component().equals(component) && c.cluster().equals(cluster))
                .findFirst();
    }

    /**
     * Whether a copy outside its component's chosen cluster is kept because a serving caller still uses the copy. Such
     * a copy does not count as the replacement of another copy.
     */
    private static boolean isKeptForConsumer(Decision before, Copy copy, Decision after) {
        boolean chosen = after.choices().stream()
                .anyMatch(choice -> choice.component().equals(copy.component())
                        && choice.cluster().equals(copy.cluster()));
        return !chosen
                && before.copies().stream()
                        .filter(consumer -> consumer.state() == CopyState.Serving)
                        .flatMap(consumer -> consumer.bindings().stream())
                        .anyMatch(binding -> binding.provider().equals(copy.component())
                                && binding.cluster().equals(copy.cluster()));
    }
}
