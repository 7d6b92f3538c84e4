package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.DecisionLogReducer.Verdict;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.testbed.history.ReferenceLogReducer;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.cluster.SimClusters;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants during a run, whenever a decision is logged or an agent executes a command. This class checks
 * the order of decisions and commands, and the cause of each deletion. It delegates other checks to the rule classes of
 * this package.
 *
 * <p>A decision is <em>effective</em> if readers of the log accept it. They ignore duplicates and late records of a
 * former leader, for example.
 */
public final class InvariantChecker {
    private final SimEnvironment world;
    private final SimUsers users;
    private final SimClusters clusters;
    public final DecisionLogReducer reducer = new DecisionLogReducer();
    private final ReferenceLogReducer reference = new ReferenceLogReducer();

    /** The newest decision of each application according to the {@link ReferenceLogReducer}. */
    private final Map<AppKey, Decision> newest = new TreeMap<>();

    public final CopyLifecycleRules copies;
    public final LeadRules leads;
    public final ScoreSheetRules sheets = new ScoreSheetRules();
    final ExclusiveComponentRules exclusives = new ExclusiveComponentRules();
    public final LastHealthyCopyRules lastCopyRules;
    final ObjectHandoverRules handovers;
    public final CronJobRules cronJobRules;
    public final JobRules jobRules;
    public final LeadKnowledge knowledge;
    public final LabelKnowledge labels = new LabelKnowledge();
    final WaveRules waves;
    private final SiteWaits siteWaits = new SiteWaits();
    private final ClaimInUseRules claimRules;
    private long effective;

    /** For each offset of the decision log, the number of earlier decisions that readers accepted. */
    private final List<Long> effectiveBefore = new ArrayList<>();

    /** For each offset of the decision log, whether {@link #reducer} accepted the record or ignored it. */
    private final List<Verdict> verdicts = new ArrayList<>();

    /**
     * How many accepted decisions the lead knew when it made each decision, keyed by {@code term/sequence}. Compared
     * with the log to detect a lead that decided on outdated state.
     */
    private final Map<String, Long> knownWhenDecided = new HashMap<>();

    /** The last decision that each lead made, by lead/application. */
    private final Map<String, Decision> last = new HashMap<>();

    /** The {@link Stamp} (epoch and sequence number) of the newest executed command, by cluster and component. */
    private final Map<String, Stamp> acted = new TreeMap<>();

    /**
     * The removals that accepted decisions have ordered, by cluster, component and {@link Stamp}. An agent may delete a
     * component only if it has an entry here.
     */
    private final Map<String, Retirement> retired = new HashMap<>();

    private record Retirement(CopyState before, boolean wanted) {}

    /**
     * For each component, the last decision that assigned it to no cluster, for example because its application was
     * deleted. Removals up to that decision need no replacement in another cluster.
     */
    private final Map<ComponentKey, Stamp> unwanted = new TreeMap<>();

    public InvariantChecker(SimEnvironment world, SimUsers users, SimClusters clusters) {
        this.world = world;
        this.users = users;
        this.clusters = clusters;
        knowledge = new LeadKnowledge(world);
        jobRules = new JobRules(world, users, knowledge);
        lastCopyRules = new LastHealthyCopyRules(world, users, clusters, knowledge, jobRules);
        copies = new CopyLifecycleRules(world, users, clusters, sheets, jobRules, siteWaits);
        leads = new LeadRules(world, users);
        handovers = new ObjectHandoverRules(users, clusters, reducer, jobRules);
        cronJobRules = new CronJobRules(world, clusters, lastCopyRules);
        claimRules = new ClaimInUseRules(world, users, knowledge);
        waves = new WaveRules(world, users, knowledge);
    }

    /** Returns the checks of calls for a lead replica that has read nothing yet. */
    public ServiceReachabilityRules newCallRules() {
        return new ServiceReachabilityRules(world, users, knowledge, lastCopyRules, siteWaits);
    }

    /**
     * Checks the invariants of spread components when a lead decides, even if readers of the log will ignore the decision.
     *
     * @param isHeard tests whether the lead receives a cluster's heartbeats
     */
    public void checkSpread(Optional<Decision> before, Decision after, Predicate<String> isHeard) {
        if (world.spread && !after.deleted()) {
            siteWaits.decided(after);
            try {
                new SlotRules(world, before.orElse(null), after, users, knowledge, labels, lastCopyRules).check();
                new SiteRules(world, before.orElse(null), after, users, labels).check();
                waves.check(before.orElse(null), after, isHeard);
                before.ifPresent(last -> new SiteRemovalRules(world, last, after, users, labels).check());
            } catch (InvariantViolation violation) {
                // the trace has only the decisions that have reached the log
                before.ifPresent(last -> world.engine.trace(
                        () -> last.lead() + " had decided " + last.stamp().text() + ": " + text(last)));
                world.engine.trace(
                        () -> after.lead() + " decides " + after.stamp().text() + ": " + text(after));
                throw violation;
            }
        }
    }

    /**
     * Returns the application's previous decision as known to the lead that made {@code after}. That is the lead's own
     * last decision in this term, or else the newest decision that the lead has read from the log. Also records
     * {@code after} as the lead's last decision.
     */
    public Optional<Decision> before(Decision after, DecisionLogReducer source) {
        AppKey app = Objects.requireNonNull(after.application());
        Decision own = last.put(after.lead() + "/" + app, after);
        return own != null && own.term().equals(after.term()) ? Optional.of(own) : source.decision(app);
    }

    public void decided(Decision decision, long known) {
        knownWhenDecided.put(decision.term() + "/" + decision.seq(), known);
    }

    /**
     * Checks that trimming the decision log loses nothing: the records from offset {@code before} on must give the same
     * state as the whole log.
     */
    public void trimmed(int before) {
        DecisionLogReducer left = new DecisionLogReducer();
        List<SimKafkaTopics.@Nullable Entry> log = world.log.topic(SimKafkaTopics.DECISIONS);
        for (int offset = before; offset < log.size(); offset++) {
            SimKafkaTopics.Entry entry = Objects.requireNonNull(log.get(offset));
            left.accept(offset, (Decision) Objects.requireNonNull(entry.value()));
        }
        InvariantViolation.unless(
                left.decisions().equals(reducer.decisions())
                        && left.last().equals(reducer.last())
                        && left.term().equals(reducer.term()),
                Invariant.S2,
                "the log from %d on is not the whole state: it ends at %s of %s, not at %s of %s, or holds other"
                        + " decisions",
                before,
                left.last(),
                left.term(),
                reducer.last(),
                reducer.term());
    }

    public long effectiveBefore(int offset) {
        return offset == 0 ? 0 : effectiveBefore.get(offset);
    }

    /** Returns whether the decision at a log offset took effect, as judged by {@link #reducer}. */
    public Verdict verdict(int offset) {
        return verdicts.get(offset);
    }

    private boolean isEffective(Decision record) {
        boolean counts = reference.accept(record) == ReferenceLogReducer.RecordStatus.Effective;
        AppKey application = record.application();
        if (counts && application != null) {
            newest.compute(
                    application,
                    (key, old) -> record.deleted() && record.copies().isEmpty() ? null : record);
        }
        return counts;
    }

    public void appended(long offset, Decision decision) {
        effectiveBefore.add(effective);
        long epochBefore = reducer.epoch();
        var before = decision.application() == null
                ? Optional.<Decision>empty()
                : Optional.ofNullable(newest.get(decision.application()));
        Verdict verdict = reducer.accept(offset, decision);
        verdicts.add(verdict);
        InvariantViolation.unless(
                (verdict == Verdict.Effective) == isEffective(decision)
                        && reducer.decisions().equals(newest),
                Invariant.S1,
                "record %s of term %s is %s for the fold, or what it holds is not what the rule says",
                decision.stamp(),
                decision.term(),
                verdict);
        world.engine.recordEvent(JsonHash.of(Json.mapper().valueToTree(decision)));
        if (verdict == Verdict.Effective) {
            world.observer.decided(before.orElse(null), decision);
        }
        world.engine.trace(() -> "decision " + decision.stamp() + " of " + decision.lead() + " at " + offset + " is "
                + verdict + ": " + text(decision));
        if (verdict != Verdict.Effective) {
            world.count("record " + verdict);
            return;
        }
        InvariantViolation.unless(
                decision.epoch() >= epochBefore,
                Invariant.S1,
                "%s is effective after epoch %d",
                decision.stamp(),
                epochBefore);
        if (decision.application() == null) {
            return;
        }
        long known = knownWhenDecided.getOrDefault(decision.term() + "/" + decision.seq(), -1L);
        InvariantViolation.unless(
                known == effective,
                Invariant.S1,
                "%s was decided in knowledge of %d effective decisions, before it are %d",
                decision.stamp(),
                known,
                effective);
        effective++;
        DecisionTrigger trigger = decision.trigger();
        world.count("decided by " + (trigger == null ? decision.kind().name() : trigger.type()));
        copies.effective(before.orElse(null), decision);
        sheets.effective(before.orElse(null), decision);
        ProviderBindingRules.effective(
                decision,
                copy -> copy.slot().isSite()
                        && before.map(last -> last.copy(copy.component(), copy.cluster()))
                                .isPresent()
                        && !knowledge.of(decision, copy).heard());
        handovers.effective(decision);
        cronJobRules.effective(before.orElse(null), decision);
        claimRules.effective(before.orElse(null), decision);
        if (!copies.isExclusive(decision)) {
            HeldMoveRules.checkFailovers(decision);
        }
        if (world.isRestored()) {
            recordStrays(before.orElse(null), decision);
        }
        before.ifPresent(b -> {
            jobRules.effective(b, decision);
            HeldMoveRules.effective(b, decision, knowledge);
            recordRetirements(b, decision);
        });
    }

    private static String text(Decision decision) {
        if (decision.application() == null) {
            return "barrier";
        }
        return decision.application() + " generation " + decision.generation() + (decision.deleted() ? " deleted" : "")
                + decision.copies().stream()
                        .map(c -> " " + c.component() + "@" + c.cluster() + "=" + c.state() + "/"
                                + c.stamp().text()
                                + (decision.rollout() == null
                                        ? ""
                                        : " v" + c.generation() + " #"
                                                + (c.slot().isSite() ? "site" : Objects.toString(c.slotId(), "1")))
                                + (c.suspended().isEmpty() ? "" : " suspended")
                                + decision.objectsOf(c.component(), c.cluster()).held().stream()
                                        .map(id -> " holds " + id)
                                        .collect(Collectors.joining()))
                        .collect(Collectors.joining())
                + (decision.rollout() == null ? "" : " " + decision.rollout())
                + (decision.pause() == null ? "" : " paused")
                + (decision.homes().isEmpty() ? "" : " data " + decision.homes())
                + (decision.pending().isEmpty() ? "" : " pending " + decision.pending());
    }

    private void recordRetirements(Decision before, Decision after) {
        for (Copy old : before.copies()) {
            Optional<Copy> now = after.copies().stream()
                    .filter(c ->
                            c.component().equals(old.component()) && c.cluster().equals(old.cluster()))
                    .findFirst();
            if (now.isPresent() && old.state().runs() && now.get().state() == CopyState.Retired) {
                retired.put(
                        place(old.cluster(), key(after, old)) + "/" + now.get().stamp(),
                        new Retirement(old.state(), wanted(old, after)));
            }
            if (!wanted(old, after)) {
                unwanted.put(key(after, old), after.stamp());
            }
        }
    }

    /** Records the removal of copies that only the lost decisions had placed. */
    private void recordStrays(@Nullable Decision before, Decision after) {
        after.copies().stream()
                .filter(copy -> copy.state() == CopyState.Retired
                        && (before == null || before.copy(copy.component(), copy.cluster()) == null))
                .forEach(copy -> retired.put(
                        place(copy.cluster(), key(after, copy)) + "/" + copy.stamp(),
                        new Retirement(CopyState.Serving, wanted(copy, after))));
    }

    private static boolean wanted(Copy copy, Decision decision) {
        return !decision.deleted()
                && decision.choices().stream().anyMatch(c -> c.component().equals(copy.component()));
    }

    private static ComponentKey key(Decision decision, Copy copy) {
        if (decision.application() == null) {
            throw new IllegalStateException("a barrier has no copies");
        }
        return decision.application().component(copy.component());
    }

    /** Checks that a command is not older than the last one that the agent executed for the same component. */
    void checkCommand(String cluster, Command command) {
        Stamp last = acted.getOrDefault(place(cluster, command.component()), Stamp.NONE);
        InvariantViolation.unless(
                !command.stamp().isBelow(last),
                Invariant.S4,
                "%s acts on %s of %s after %s",
                cluster,
                command.stamp(),
                command.component(),
                last);
        acted.put(place(cluster, command.component()), command.stamp());
    }

    /**
     * Checks that an agent may delete the objects of a component.
     *
     * @param served whether pods of the component had served there
     */
    void checkDeletion(String cluster, Command command, boolean served) {
        Retirement why = retired.get(place(cluster, command.component()) + "/" + command.stamp());
        if (why == null) {
            throw new InvariantViolation(
                    Invariant.S5,
                    cluster + " deletes " + command.component() + " at " + command.stamp()
                            + ", which no effective decision retired");
        }
        boolean stillWanted =
                unwanted.getOrDefault(command.component(), Stamp.NONE).isBelow(command.stamp());
        SimKafkaTopics.Entry newest = world.log.newest(
                SimKafkaTopics.commands(cluster), command.component().toString());
        Stamp currentStamp = newest != null && newest.value() instanceof byte[] value
                ? world.log.command(value).stamp()
                : Stamp.NONE;
        InvariantViolation.unless(
                clusters.get(cluster).areCommandsStalled() || !command.stamp().isBelow(currentStamp),
                Invariant.S10,
                "%s deletes %s at %s, though a command at %s stands there already",
                cluster,
                command.component(),
                command.stamp(),
                currentStamp);
        boolean replaced = !users.isExclusive(command.component().application())
                && !jobRules.hasFinished(command.component(), command.generation());
        if (replaced && served && why.wanted() && stillWanted && why.before() != CopyState.Preparing) {
            InvariantViolation.unless(
                    clusters.all().stream().anyMatch(c -> !c.name.equals(cluster) && c.serves(command.component())),
                    Invariant.S6,
                    "%s of %s goes at %s, and no other serves",
                    command.component(),
                    cluster,
                    command.stamp());
        }
    }

    private static String place(String cluster, ComponentKey component) {
        return cluster + "/" + component;
    }
}
