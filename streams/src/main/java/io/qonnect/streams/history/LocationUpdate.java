package io.qonnect.streams.history;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.qos.score.SlotCopy;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Brings the {@link ApplicationUsage} of an application in line with its components and the clusters that host them. Used once. */
final class LocationUpdate {
    private final ScoreCore score;
    private final AppKey application;
    private final ApplicationUsage account;
    private final @Nullable Placement placement;
    private final Instant now;

    private final List<StreamEffect> effects = new ArrayList<>();
    private final List<RunningComponent> running = new ArrayList<>();
    private final Set<Slot> continued = new HashSet<>();
    private boolean endedMove;

    /**
     * Creates an update.
     *
     * @param placement the placement that caused the change; null = another kind of record caused it
     */
    LocationUpdate(
            ScoreCore score, AppKey application, ApplicationUsage account, @Nullable Placement placement, Instant now) {
        this.score = score;
        this.application = application;
        this.account = account;
        this.placement = placement;
        this.now = now;
    }

    /** Updates the account. Returns the writes to the state store, and a history record for each finished move. */
    List<StreamEffect> apply() {
        Map<String, Map<Slot, ComponentLocations>> stored = new HashMap<>();
        account.locations()
                .forEach((slot, where) -> stored.computeIfAbsent(slot.component(), none -> new TreeMap<>())
                        .put(slot, where));
        List<ComponentSpec> components = score.components(application);
        if (!components.isEmpty()) {
            QosSpec qos = score.requestOf(application).spec().qos();
            components.forEach(spec -> update(spec, qos, stored.getOrDefault(spec.name(), Map.of())));
        }
        List.copyOf(account.locations().keySet()).stream()
                .filter(slot -> !continued.contains(slot))
                .forEach(slot -> store(slot, null));
        account.setRunning(running, now);
        return effects;
    }

    boolean hasEndedMove() {
        return endedMove;
    }

    private void update(ComponentSpec spec, QosSpec qos, Map<Slot, ComponentLocations> stored) {
        ComponentKey component = application.component(spec.name());
        Placement own = placement != null && placement.component().equals(component) ? placement : null;
        List<SlotCopy> copies = score.copies(component);
        List<SlotTrack> tracks = SlotTrack.of(spec, copies, stored);
        for (SlotTrack track : tracks) {
            if (track.copies().isEmpty()) {
                // each run of Jobs has its own first cluster
                store(track.slot(), spec.run() == null ? track.before() : null);
                continue;
            }
            ComponentLocations where = follow(track, own, tracks.size() > 1);
            boolean whole = tracks.size() == 1 && !spec.runsAtAllSites();
            Demand demand = whole ? score.demand(component) : score.demand(application, track.copyIn(where.home()));
            if (!demand.isAsleep()) {
                running.add(
                        whole
                                ? RunningComponent.of(spec, qos, demand, where, track.clusters())
                                : RunningComponent.ofSlot(
                                        RunningComponent.Kind.NumberedSlot,
                                        spec,
                                        qos,
                                        demand,
                                        where,
                                        track.clusters()));
            }
        }
        addSites(spec, qos, copies, own);
    }

    /** Stores where a slot is now, and records the move that this ends. */
    private ComponentLocations follow(SlotTrack track, @Nullable Placement own, boolean hasSiblings) {
        // use the time of the decision, so that a record that is read twice yields the same move
        Instant at = placement == null ? now : placement.at();
        Set<String> clusters = track.clusters();
        ComponentLocations before = track.before();
        ComponentLocations start = before == null ? ComponentLocations.placedIn(oldest(clusters, own)) : before;
        MoveCause cause = start.causeOfMove(own, hasSiblings);
        ComponentLocations where = start.with(clusters, own, cause, at);
        store(track.slot(), where);
        if (where.hasMovedSince(before)) {
            account.watch(now);
        }
        if (!start.home().equals(where.home())) {
            Instant startedAt = Objects.requireNonNullElse(start.movingSince(), at);
            double seconds = Math.max(0, Duration.between(startedAt, at).toMillis()) / 1000.0;
            ComponentKey component = application.component(track.slot().component());
            HistoryRecord.Move move = new HistoryRecord.Move(
                    component,
                    start.home(),
                    where.home(),
                    seconds,
                    reason(own, where.home()),
                    cause,
                    track.slot().id());
            effects.add(new StreamEffect.Publish(component.toString(), new HistoryRecord(at, move, List.of())));
            endedMove = true;
        }
        return where;
    }

    /** Adds the sites that serve. A site is its own baseline, so nothing is stored for one, and none has moves. */
    private void addSites(ComponentSpec spec, QosSpec qos, List<SlotCopy> copies, @Nullable Placement own) {
        List<MeasuredTraffic> traffic = own == null ? account.trafficOf(spec.name()) : own.traffic();
        for (SlotCopy copy : copies) {
            if (copy.slot().isSite() && !copy.awaited()) {
                Demand demand = score.demand(application, copy);
                String site = copy.cluster();
                if (!demand.isAsleep()) {
                    ComponentLocations where = new ComponentLocations(site, site, null, site, null, traffic, null);
                    running.add(RunningComponent.ofSlot(
                            RunningComponent.Kind.Site, spec, qos, demand, where, Set.of(site)));
                }
            }
        }
    }

    /** Stores the locations of a slot if they have changed; null = it has none. */
    private void store(Slot slot, @Nullable ComponentLocations where) {
        continued.add(slot);
        ComponentLocations before = where == null
                ? account.locations().remove(slot)
                : account.locations().put(slot, where);
        if (!Objects.equals(before, where)) {
            effects.add(new StreamEffect.StoreValue(new StoredSlot(application, slot).key(), where));
        }
    }

    /**
     * Guesses in which of its clusters a slot ran first, because it may already be moving when the estimator first
     * sees it. Returns a cluster in which the component is serving, or else the alphabetically first cluster.
     */
    private static String oldest(Set<String> clusters, @Nullable Placement placement) {
        return copies(placement)
                .filter(copy -> copy.state() == CopyState.Serving && clusters.contains(copy.cluster()))
                .map(Placement.PlacedCopy::cluster)
                .findFirst()
                .orElseGet(() -> Collections.min(clusters));
    }

    private static String reason(@Nullable Placement placement, String cluster) {
        return copies(placement)
                .filter(copy -> copy.cluster().equals(cluster))
                .map(Placement.PlacedCopy::reason)
                .findFirst()
                .orElse("");
    }

    private static Stream<Placement.PlacedCopy> copies(@Nullable Placement placement) {
        return placement == null ? Stream.empty() : placement.copies().stream();
    }
}
