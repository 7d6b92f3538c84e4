package io.qonnect.planner.output;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.render.CommandRenderer;
import io.qonnect.planner.render.CopyCommands;
import io.qonnect.planner.render.CronJobs;
import io.qonnect.planner.render.PlacementRenderer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares the effective decisions with the newest records of {@code commands.*} and {@code placements}, and determines
 * what to send. Start, takeover and repair share this code path. Every replica feeds the reconciler; only the one that
 * may send asks for records. No I/O; not thread safe.
 *
 * <p>A command is sent if its copy's stamp is above that of the newest record, or if the newest record has the same
 * stamp but other content. A command whose generation is still unknown waits for the wish, and a command of a
 * superseded generation is not sent, except to suspend or resume the CronJobs of the newest record. A copy that is no longer in the newest decision gets a tombstone.
 */
public final class OutputReconciler {
    private static final int PROVEN_AT_ONCE = 8;

    private final Map<AppKey, Subject> subjects = new HashMap<>();
    private final Map<OutputKey, LatestRecord> tails = new HashMap<>();

    /** Keys that changed and were not checked yet. */
    private final TreeSet<OutputKey> dirty = new TreeSet<>();

    /** Checked keys whose newest record is outdated. */
    private final TreeSet<OutputKey> behind = new TreeSet<>();

    /** Checked keys whose command has the right stamp, but unverified content, because that requires rendering. */
    private final TreeSet<OutputKey> unproven = new TreeSet<>();

    /** Records that were sent and not yet read back. */
    private final Map<OutputKey, LatestRecord> sent = new HashMap<>();

    /** Stamps of commands that are known to be the newest record, or were sent. They need not be rendered again. */
    private final Map<OutputKey, Stamp> verified = new HashMap<>();

    /** The newest commands that have CronJobs. A move changes them even when their wish is superseded. */
    private final Map<OutputKey, Command> withCronJobs = new HashMap<>();

    /** The newest wish and decision of one application. */
    private static final class Subject {
        private @Nullable Wish wish;
        private @Nullable Decision decision;
        private @Nullable String trace;
    }

    /** Handles a record of {@code applications}. */
    public void wish(Wish wish) {
        Subject subject = subject(wish.application());
        if (wish.deleted() && subject.decision == null) {
            subjects.remove(wish.application()); // no copy is left, and the number of deleted applications only grows
            return;
        }
        if (subject.wish == null || subject.wish.generation() < wish.generation()) {
            subject.wish = wish;
            touch(wish.application(), subject.decision);
        }
    }

    /** Handles an effective decision about an application, in log order, with the trace of its record. */
    public void decision(Decision effective, @Nullable String trace) {
        AppKey key = effective.application();
        if (key == null) {
            return;
        }
        Subject subject = subject(key);
        touch(key, subject.decision);
        touch(key, effective);
        subject.decision = effective.isLast() ? null : effective;
        subject.trace = trace;
    }

    /** Handles a new command topic. It may replace an earlier one, so its content is treated as unknown. */
    public void commandTopic(String cluster) {
        Set<OutputKey> there = new TreeSet<>(tails.keySet());
        there.addAll(sent.keySet());
        there.removeIf(place -> !place.cluster().equals(cluster));
        tails.keySet().removeAll(there);
        sent.keySet().removeAll(there);
        verified.keySet().removeAll(there);
        dirty.addAll(there);
    }

    /** Handles the newest record of a key of {@code commands.<cluster>}; a null value is a tombstone. */
    public void commandTail(String cluster, ComponentKey key, byte @Nullable [] value) {
        OutputKey place = new OutputKey(key, cluster);
        if (value == null) {
            withCronJobs.remove(place);
            tail(place, null);
            return;
        }
        String hash = LatestRecord.hash(value);
        LatestRecord awaited = sent.get(place);
        boolean own = awaited != null && awaited.hash().equals(hash);
        if (own) {
            tail(place, awaited);
            return;
        }
        Optional<Command> command = Json.tryRead(value, Command.class);
        command.ifPresent(read -> remember(place, read));
        tail(place, new LatestRecord(command.map(Command::stamp).orElse(Stamp.NONE), hash));
    }

    private void remember(OutputKey place, Command command) {
        Command known = withCronJobs.get(place);
        if (known == null || !command.stamp().isBelow(known.stamp())) {
            withCronJobs.compute(place, (key, earlier) -> CronJobs.areIn(command) ? command : null);
        }
    }

    /** Handles the newest record of a key of {@code placements}; a null value is a tombstone. */
    public void placementTail(ComponentKey key, byte @Nullable [] value) {
        Placement placement =
                value == null ? null : Json.tryRead(value, Placement.class).orElse(null);
        LatestRecord tail = placement == null
                ? (value == null ? null : new LatestRecord(Stamp.NONE, ""))
                : new LatestRecord(placement.stamp(), LatestRecord.hash(placement));
        tail(new OutputKey(key, ""), tail);
    }

    private void tail(OutputKey place, @Nullable LatestRecord tail) {
        LatestRecord now = tail == null ? LatestRecord.NONE : tail;
        LatestRecord awaited = sent.get(place);
        if (tail == null) {
            tails.remove(place);
        } else {
            tails.put(place, tail);
        }
        boolean earlier = awaited != null && now.stamp().isBelow(awaited.stamp());
        if (!earlier) {
            sent.remove(place);
        }
        if (!earlier && !now.equals(awaited)) {
            verified.remove(place);
            dirty.add(place);
        }
    }

    /**
     * Checks at most that many changed keys without rendering commands. Standby replicas call this, so that little is
     * left to check when they start to send.
     */
    public void look(int max) {
        for (int looked = 0; looked < max && !dirty.isEmpty(); looked++) {
            look(dirty.first());
        }
    }

    private void look(OutputKey place) {
        take(place);
        Decision decision = decision(place);
        LatestRecord seen = seen(place);
        Copy copy = decision == null || place.isPlacement()
                ? null
                : decision.copy(place.key().component(), place.cluster());
        if (isUnproven(copy, seen, place)) {
            unproven.add(place);
        } else if (place.isPlacement() ? wanted(place, decision) != null : isBehind(copy, seen)) {
            behind.add(place);
        }
    }

    private void take(OutputKey place) {
        dirty.remove(place);
        behind.remove(place);
        unproven.remove(place);
    }

    private boolean isUnproven(@Nullable Copy copy, LatestRecord seen, OutputKey place) {
        return copy != null
                && copy.stamp().equals(seen.stamp())
                && !copy.stamp().equals(verified.get(place));
    }

    private static boolean isBehind(@Nullable Copy copy, LatestRecord seen) {
        return copy == null ? !seen.equals(LatestRecord.NONE) : copy.stamp().isAbove(seen.stamp());
    }

    /** Whether {@link #look} has more keys to check. */
    public boolean isUnlooked() {
        return !dirty.isEmpty();
    }

    /** Whether {@link #next} has more keys to check, even if none of them needs a record. */
    public boolean isUnfinished() {
        return !dirty.isEmpty() || !behind.isEmpty() || !unproven.isEmpty();
    }

    /**
     * Returns the records to send now, at most that many. Each one counts as sent until its key's newest record shows
     * otherwise or {@link #failed} is called. Commands that already have the right stamp are verified a few at a time,
     * so call this method again while {@link #isUnfinished}.
     */
    public List<OutgoingRecord> next(int max) {
        List<OutgoingRecord> out = new ArrayList<>();
        while (out.size() < max && !(dirty.isEmpty() && behind.isEmpty())) {
            OutputKey place = dirty.isEmpty() ? behind.first() : dirty.first();
            take(place);
            Decision decision = decision(place);
            Copy copy = decision == null || place.isPlacement()
                    ? null
                    : decision.copy(place.key().component(), place.cluster());
            if (isUnproven(copy, seen(place), place)) {
                unproven.add(place);
            } else {
                send(place, out);
            }
        }
        for (int proven = 0; proven < PROVEN_AT_ONCE && !unproven.isEmpty() && out.size() < max; proven++) {
            OutputKey place = unproven.first();
            take(place);
            send(place, out);
        }
        return out;
    }

    private void send(OutputKey place, List<OutgoingRecord> out) {
        OutgoingRecord outgoing = difference(place);
        if (outgoing != null) {
            out.add(outgoing);
        }
    }

    private @Nullable Decision decision(OutputKey place) {
        Subject subject = subjects.get(place.key().application());
        return subject == null ? null : subject.decision;
    }

    /** Handles a record that was not sent, or whose outcome is unknown: its key is checked again. */
    public void failed(OutgoingRecord outgoing) {
        OutputKey place = new OutputKey(outgoing.key(), outgoing.cluster() == null ? "" : outgoing.cluster());
        sent.remove(place);
        verified.remove(place);
        dirty.add(place);
    }

    /** Handles that this replica may no longer send: only records that were read back count as sent. */
    public void reset() {
        dirty.addAll(sent.keySet());
        verified.keySet().removeAll(sent.keySet());
        sent.clear();
    }

    private @Nullable OutgoingRecord difference(OutputKey place) {
        Subject subject = subjects.get(place.key().application());
        Decision decision = subject == null ? null : subject.decision;
        String trace = subject == null ? null : subject.trace;
        return place.isPlacement() ? placement(place, decision, trace) : command(place, subject, decision, trace);
    }

    /** Returns the placement that is needed, or a tombstone; null = the newest record is right. */
    private @Nullable Wanted wanted(OutputKey place, @Nullable Decision decision) {
        LatestRecord seen = seen(place);
        Placement placement = decision == null ? null : PlacementRenderer.of(place.key(), decision);
        if (placement == null) {
            return seen.equals(LatestRecord.NONE) ? null : new Wanted(null, LatestRecord.NONE);
        }
        LatestRecord tail = new LatestRecord(placement.stamp(), LatestRecord.hash(placement));
        boolean needed = !seen.hash().equals(tail.hash()) && !tail.stamp().isBelow(seen.stamp());
        return needed ? new Wanted(placement, tail) : null;
    }

    /** A placement to send; null = a tombstone. */
    private record Wanted(@Nullable Placement placement, LatestRecord tail) {}

    private @Nullable OutgoingRecord placement(OutputKey place, @Nullable Decision decision, @Nullable String trace) {
        Wanted wanted = wanted(place, decision);
        if (wanted == null) {
            return null;
        }
        Placement placement = wanted.placement();
        return placement == null
                ? tombstone(place, decision, trace)
                : send(place, wanted.tail(), Json.bytes(placement), trace);
    }

    private @Nullable OutgoingRecord command(
            OutputKey place, @Nullable Subject subject, @Nullable Decision decision, @Nullable String trace) {
        Copy copy = decision == null ? null : decision.copy(place.key().component(), place.cluster());
        if (decision == null || copy == null) {
            return tombstone(place, decision, trace);
        }
        LatestRecord seen = seen(place);
        if (copy.stamp().isBelow(seen.stamp()) || copy.stamp().equals(verified.get(place))) {
            return null;
        }
        CopyObjects objects = decision.objectsOf(copy.component(), copy.cluster());
        Wish wish = subject == null ? null : subject.wish;
        Command command = render(place.key().application(), copy, objects, wish);
        Command last = withCronJobs.get(place);
        if (command != null && last != null) {
            command = CronJobs.withKept(command, last, copy);
        } else if (last != null && copy.stamp().isAbove(seen.stamp())) {
            command = CronJobs.amend(last, copy, wish != null && wish.generation() > copy.generation());
        }
        if (command == null) {
            return null;
        }
        remember(place, command);
        byte[] value = Json.bytes(command);
        LatestRecord wanted = new LatestRecord(command.stamp(), LatestRecord.hash(value));
        verified.put(place, wanted.stamp());
        return wanted.equals(seen) ? null : send(place, wanted, value, trace);
    }

    private LatestRecord seen(OutputKey place) {
        return sent.getOrDefault(place, tails.getOrDefault(place, LatestRecord.NONE));
    }

    private OutgoingRecord send(OutputKey place, LatestRecord wanted, byte[] value, @Nullable String trace) {
        sent.put(place, wanted);
        return new OutgoingRecord(place.clusterOrNull(), place.key(), wanted.stamp(), value, trace);
    }

    /** Returns a tombstone for a key that no decision names any more. The tombstone itself does not stop the copy. */
    private @Nullable OutgoingRecord tombstone(OutputKey place, @Nullable Decision decision, @Nullable String trace) {
        LatestRecord seen = seen(place);
        if (seen.equals(LatestRecord.NONE)) {
            return null;
        }
        sent.put(place, LatestRecord.NONE);
        withCronJobs.remove(place);
        verified.remove(place);
        Stamp stamp = decision == null ? seen.stamp() : decision.stamp();
        return new OutgoingRecord(place.clusterOrNull(), place.key(), stamp, null, trace);
    }

    /** Renders the command of a copy; null = its generation is not the newest one known here. */
    private static @Nullable Command render(AppKey key, Copy copy, CopyObjects objects, @Nullable Wish wish) {
        if (copy.state() == CopyState.Retired) {
            return CopyCommands.retire(key, copy, objects);
        }
        if (wish == null || wish.spec() == null || wish.generation() != copy.generation()) {
            return null;
        }
        ApplicationSpec spec = wish.spec();
        ComponentSpec component = spec.component(copy.component()).orElse(null);
        return component == null
                ? null
                : CopyCommands.run(
                        spec, component, objects, whole -> CommandRenderer.run(key, copy, whole, spec.isExclusive()));
    }

    private void touch(AppKey key, @Nullable Decision decision) {
        if (decision == null) {
            return;
        }
        for (Copy copy : decision.copies()) {
            dirty.add(new OutputKey(key.component(copy.component()), copy.cluster()));
            dirty.add(new OutputKey(key.component(copy.component()), ""));
        }
        decision.choices().forEach(c -> dirty.add(new OutputKey(key.component(c.component()), "")));
        decision.pending().forEach(p -> dirty.add(new OutputKey(key.component(p.component()), "")));
    }

    private Subject subject(AppKey key) {
        return subjects.computeIfAbsent(key, k -> new Subject());
    }
}
