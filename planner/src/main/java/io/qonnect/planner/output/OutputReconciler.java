package io.qonnect.planner.output;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.planner.render.PlacementRenderer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines the records that bring the topics {@code commands.<cluster>} and {@code placements} in line with the
 * leader's decisions. The same comparison serves start-up, a change of leader and repair. Every replica feeds the
 * reconciler, but only the leader asks for the records to send. No I/O; not thread safe.
 *
 * <ul>
 *   <li>A command is sent if the topic's record is from an older decision, as their {@link Stamp}s show.
 *   <li>It is also sent if the record is from the same decision but has other content.
 *   <li>A command to run a component waits until the spec of its wish has been read.
 *   <li>A command for a superseded version is sent only if that version is the baseline of a roll-out, or to
 *       suspend or resume CronJobs.
 *   <li>A command with sealed values waits until the lead and the agent have their keys.
 *   <li>A key gets a tombstone once the newest decision no longer lists the component in that cluster.
 * </ul>
 */
public final class OutputReconciler {
    private static final int PROVEN_AT_ONCE = 8;

    private final Map<AppKey, ApplicationOutputs> subjects = new HashMap<>();
    private final Map<OutputKey, RecordFingerprint> tails = new HashMap<>();

    /** Keys that changed and were not checked yet. */
    private final TreeSet<OutputKey> dirty = new TreeSet<>();

    /**
     * Keys for which {@link #checkDirty(int)} found the topic's record outdated. {@link #next} sends the new records.
     */
    private final TreeSet<OutputKey> behind = new TreeSet<>();

    /**
     * Keys whose record in the topic is from the right decision, but whose content has yet to be compared. This
     * requires rendering the command, so it is done last and for a few keys at a time.
     */
    private final TreeSet<OutputKey> unverifiedKeys = new TreeSet<>();

    /** Records that were sent and not yet read back. */
    private final Map<OutputKey, RecordFingerprint> sent = new HashMap<>();

    /**
     * For each key, the decision whose command was already sent or found in the topic. That command need not be
     * rendered again.
     */
    private final Map<OutputKey, Stamp> verified = new HashMap<>();

    /** The keys whose command cannot be made until the lead or the cluster's agent has its private key. */
    private final Set<OutputKey> awaitingKeys = new HashSet<>();

    private final CommandSealer sealer = new CommandSealer();
    private final CommandFactory commands = new CommandFactory(sealer);

    /**
     * The trace context of a deleted application's last decision, for each of its keys that is still in a topic. The
     * application itself is forgotten before the tombstones are sent.
     */
    private final Map<OutputKey, String> tombstoneTraces = new HashMap<>();

    /** Stores a version of an application, from which its commands are rendered, and rechecks its keys. */
    public void onWish(Wish wish) {
        ApplicationOutputs subject = subject(wish.application());
        if (subject.isRestatedBy(wish)) {
            verified.keySet().removeAll(subject.keys());
        }
        if (subject.onWish(wish)) {
            dirty.addAll(subject.keys());
        }
        dropIfUnused(wish.application(), subject);
    }

    /** Stores an application's record of the topic {@code baselines}, and rechecks its keys; null = a tombstone. */
    public void onBaseline(AppKey key, @Nullable Wish baseline) {
        ApplicationOutputs subject = subject(key);
        subject.onBaseline(baseline);
        dirty.addAll(subject.keys());
        dropIfUnused(key, subject);
    }

    /** Takes the private keys of the federation, and makes the commands that have waited for them. */
    public void onKeys(Keyring keys) {
        sealer.setKeys(keys);
        dirty.addAll(awaitingKeys);
    }

    /** Takes the key from a cluster's heartbeat. After a change, the cluster's sealed commands are sealed again; null = it has none. */
    public void onAgentKey(String cluster, @Nullable PublicSealingKey key) {
        if (sealer.setAgentKey(cluster, key)) {
            List<OutputKey> affected = Stream.concat(awaitingKeys.stream(), verified.keySet().stream())
                    .filter(outputKey -> outputKey.cluster().equals(cluster))
                    .toList();
            affected.forEach(verified::remove);
            dirty.addAll(affected);
        }
    }

    private ApplicationOutputs subject(AppKey key) {
        return subjects.computeIfAbsent(key, ApplicationOutputs::new);
    }

    /** Forgets a deleted application without copies, which would leak memory. Returns whether it did so. */
    private boolean dropIfUnused(AppKey key, ApplicationOutputs subject) {
        return subject.canBeDropped() && subjects.remove(key, subject);
    }

    /**
     * Stores an application's newest decision, and marks the keys of this and the previous decision for checking. Must
     * be called in log order.
     *
     * @param trace trace context that the resulting records continue; null = none
     */
    public void onDecision(Decision effective, @Nullable String trace) {
        AppKey key = effective.application();
        if (key == null) {
            return;
        }
        ApplicationOutputs subject = subject(key);
        Set<OutputKey> before = subject.keys();
        subject.onDecision(effective, trace);
        dirty.addAll(before);
        dirty.addAll(subject.keys());
        if (dropIfUnused(key, subject) && trace != null) {
            before.stream().filter(tails::containsKey).forEach(outputKey -> tombstoneTraces.put(outputKey, trace));
        }
    }

    /**
     * Forgets what a cluster's command topic held, so that its commands are sent again. Called for a new topic, which
     * may replace a deleted one of the same name.
     */
    public void onCommandTopic(String cluster) {
        Set<OutputKey> existingKeys = new TreeSet<>(tails.keySet());
        existingKeys.addAll(sent.keySet());
        existingKeys.removeIf(outputKey -> !outputKey.cluster().equals(cluster));
        tails.keySet().removeAll(existingKeys);
        tombstoneTraces.keySet().removeAll(existingKeys);
        sent.keySet().removeAll(existingKeys);
        verified.keySet().removeAll(existingKeys);
        dirty.addAll(existingKeys);
    }

    /**
     * Notes a record read from {@code commands.<cluster>}, so that {@link #next} can tell whether the topic matches the
     * decisions. A null value is a tombstone.
     */
    public void onCommandTail(String cluster, ComponentKey key, byte @Nullable [] value) {
        OutputKey outputKey = new OutputKey(key, cluster);
        if (value == null) {
            commands.forget(outputKey);
            onTail(outputKey, null);
            return;
        }
        String hash = RecordFingerprint.hash(value);
        RecordFingerprint awaited = sent.get(outputKey);
        boolean own = awaited != null && awaited.hash().equals(hash);
        if (own) {
            onTail(outputKey, awaited);
            return;
        }
        onTail(outputKey, commands.onRead(outputKey, value));
    }

    /**
     * Notes a record read from the {@code placements} topic, so that {@link #next} can tell whether the topic matches
     * the decisions. A null value is a tombstone.
     */
    public void onPlacementTail(ComponentKey key, byte @Nullable [] value) {
        Placement placement =
                value == null ? null : Json.tryRead(value, Placement.class).orElse(null);
        RecordFingerprint tail = placement == null
                ? (value == null ? null : new RecordFingerprint(Stamp.NONE, ""))
                : new RecordFingerprint(placement.stamp(), RecordFingerprint.hash(placement));
        onTail(new OutputKey(key, ""), tail);
    }

    private void onTail(OutputKey outputKey, @Nullable RecordFingerprint tail) {
        RecordFingerprint now = tail == null ? RecordFingerprint.NONE : tail;
        RecordFingerprint awaited = sent.get(outputKey);
        if (tail == null) {
            tails.remove(outputKey);
            tombstoneTraces.remove(outputKey);
        } else {
            tails.put(outputKey, tail);
        }
        boolean earlier = awaited != null && now.stamp().isBelow(awaited.stamp());
        if (!earlier) {
            sent.remove(outputKey);
        }
        if (!earlier && !now.equals(awaited)) {
            verified.remove(outputKey);
            dirty.add(outputKey);
        }
    }

    /**
     * Checks at most {@code max} changed keys without rendering commands. Standby replicas call this method, so that
     * little is left to check when they take over.
     */
    public void checkDirty(int max) {
        for (int checkedCount = 0; checkedCount < max && !dirty.isEmpty(); checkedCount++) {
            checkDirty(dirty.first());
        }
    }

    private void checkDirty(OutputKey outputKey) {
        take(outputKey);
        RecordFingerprint seen = seen(outputKey);
        Copy copy = copy(outputKey);
        if (needsVerification(copy, seen, outputKey)) {
            unverifiedKeys.add(outputKey);
        } else if (outputKey.isPlacement() ? wanted(outputKey, decision(outputKey)) != null : isBehind(copy, seen)) {
            behind.add(outputKey);
        }
    }

    private void take(OutputKey outputKey) {
        dirty.remove(outputKey);
        behind.remove(outputKey);
        unverifiedKeys.remove(outputKey);
    }

    private boolean needsVerification(@Nullable Copy copy, RecordFingerprint seen, OutputKey outputKey) {
        return copy != null
                && copy.stamp().equals(seen.stamp())
                && !copy.stamp().equals(verified.get(outputKey));
    }

    private static boolean isBehind(@Nullable Copy copy, RecordFingerprint seen) {
        return copy == null
                ? !seen.equals(RecordFingerprint.NONE)
                : copy.stamp().isAbove(seen.stamp());
    }

    /** Whether {@link #checkDirty} has more keys to check. */
    public boolean hasDirtyKeys() {
        return !dirty.isEmpty();
    }

    /** Whether {@link #next} has more keys to check, even if none of them needs a record. */
    public boolean hasPendingWork() {
        return !dirty.isEmpty() || !behind.isEmpty() || !unverifiedKeys.isEmpty();
    }

    /**
     * Returns at most {@code max} records to send now. They count as sent until {@link #onSendFailed} is called or the topic
     * shows otherwise. One call checks only some of the keys, so call again while {@link #hasPendingWork} is true, even
     * after an empty result.
     */
    public List<ComponentOutputRecord> next(int max) {
        List<ComponentOutputRecord> out = new ArrayList<>();
        while (out.size() < max && !(dirty.isEmpty() && behind.isEmpty())) {
            OutputKey outputKey = dirty.isEmpty() ? behind.first() : dirty.first();
            take(outputKey);
            if (needsVerification(copy(outputKey), seen(outputKey), outputKey)) {
                unverifiedKeys.add(outputKey);
            } else {
                send(outputKey, out);
            }
        }
        for (int proven = 0; proven < PROVEN_AT_ONCE && !unverifiedKeys.isEmpty() && out.size() < max; proven++) {
            OutputKey outputKey = unverifiedKeys.first();
            take(outputKey);
            send(outputKey, out);
        }
        return out;
    }

    private void send(OutputKey outputKey, List<ComponentOutputRecord> out) {
        ComponentOutputRecord outgoing = difference(outputKey);
        if (outgoing != null) {
            out.add(outgoing);
        }
    }

    private @Nullable Copy copy(OutputKey outputKey) {
        ApplicationOutputs subject = subjects.get(outputKey.key().application());
        return subject == null ? null : subject.copy(outputKey);
    }

    private @Nullable Decision decision(OutputKey outputKey) {
        ApplicationOutputs subject = subjects.get(outputKey.key().application());
        return subject == null ? null : subject.decision();
    }

    /** Makes {@link #next} check a record's key again, after the send failed or its outcome is unknown. */
    public void onSendFailed(ComponentOutputRecord outgoing) {
        OutputKey outputKey = new OutputKey(outgoing.key(), outgoing.cluster() == null ? "" : outgoing.cluster());
        sent.remove(outputKey);
        verified.remove(outputKey);
        dirty.add(outputKey);
    }

    /** Treats all records that were sent but not read back as failed. Called when this replica may no longer send. */
    public void reset() {
        dirty.addAll(sent.keySet());
        verified.keySet().removeAll(sent.keySet());
        sent.clear();
    }

    private @Nullable ComponentOutputRecord difference(OutputKey outputKey) {
        ApplicationOutputs subject = subjects.get(outputKey.key().application());
        Decision decision = subject == null ? null : subject.decision();
        String trace = subject == null ? tombstoneTraces.get(outputKey) : subject.trace();
        return outputKey.isPlacement()
                ? placement(outputKey, decision, trace)
                : command(outputKey, subject, decision, trace);
    }

    /** Returns the record or tombstone to write to the {@code placements} topic; null = the key is up to date. */
    private @Nullable DesiredPlacement wanted(OutputKey outputKey, @Nullable Decision decision) {
        RecordFingerprint seen = seen(outputKey);
        Placement placement = decision == null ? null : PlacementRenderer.of(outputKey.key(), decision);
        if (placement == null) {
            return seen.equals(RecordFingerprint.NONE) ? null : new DesiredPlacement(null, RecordFingerprint.NONE);
        }
        RecordFingerprint tail = new RecordFingerprint(placement.stamp(), RecordFingerprint.hash(placement));
        boolean needed = !seen.hash().equals(tail.hash()) && !tail.stamp().isBelow(seen.stamp());
        return needed ? new DesiredPlacement(placement, tail) : null;
    }

    /**
     * A value to write to the {@code placements} topic (null = tombstone), and the summary to remember once it is sent.
     */
    private record DesiredPlacement(@Nullable Placement placement, RecordFingerprint tail) {}

    private @Nullable ComponentOutputRecord placement(
            OutputKey outputKey, @Nullable Decision decision, @Nullable String trace) {
        DesiredPlacement wanted = wanted(outputKey, decision);
        if (wanted == null) {
            return null;
        }
        Placement placement = wanted.placement();
        return placement == null
                ? tombstone(outputKey, decision, trace)
                : send(outputKey, wanted.tail(), Json.bytes(placement), trace);
    }

    private @Nullable ComponentOutputRecord command(
            OutputKey outputKey,
            @Nullable ApplicationOutputs subject,
            @Nullable Decision decision,
            @Nullable String trace) {
        Copy copy = copy(outputKey);
        awaitingKeys.remove(outputKey);
        if (subject == null || copy == null) {
            return tombstone(outputKey, decision, trace);
        }
        RecordFingerprint seen = seen(outputKey);
        if (copy.stamp().isBelow(seen.stamp()) || copy.stamp().equals(verified.get(outputKey))) {
            return null;
        }
        try {
            CommandFactory.Encoded wanted = commands.create(outputKey, subject, copy, seen.stamp());
            if (wanted == null) {
                return null;
            }
            verified.put(outputKey, wanted.fingerprint().stamp());
            return wanted.fingerprint().equals(seen)
                    ? null
                    : send(outputKey, wanted.fingerprint(), wanted.value(), trace);
        } catch (SealException missingKey) {
            // the decision says which key is missing: the planner asks SealedComponents
            awaitingKeys.add(outputKey);
            return null;
        }
    }

    private RecordFingerprint seen(OutputKey outputKey) {
        return sent.getOrDefault(outputKey, tails.getOrDefault(outputKey, RecordFingerprint.NONE));
    }

    private ComponentOutputRecord send(
            OutputKey outputKey, RecordFingerprint wanted, byte[] value, @Nullable String trace) {
        sent.put(outputKey, wanted);
        return new ComponentOutputRecord(outputKey.clusterOrNull(), outputKey.key(), wanted.stamp(), value, trace);
    }

    /** Returns a tombstone for a key that no decision names any more. The tombstone itself does not stop the copy. */
    private @Nullable ComponentOutputRecord tombstone(
            OutputKey outputKey, @Nullable Decision decision, @Nullable String trace) {
        RecordFingerprint seen = seen(outputKey);
        if (seen.equals(RecordFingerprint.NONE)) {
            return null;
        }
        sent.put(outputKey, RecordFingerprint.NONE);
        commands.forget(outputKey);
        verified.remove(outputKey);
        Stamp stamp = decision == null ? seen.stamp() : decision.stamp();
        return new ComponentOutputRecord(outputKey.clusterOrNull(), outputKey.key(), stamp, null, trace);
    }
}
