package io.qonnect.streams.score;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.streams.core.StreamEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs a {@link ScoreCore} for the applications of one stream task: says what to publish, and what to store so that the
 * core can be restored. Does no I/O; not thread safe.
 */
public final class ScoreTask {
    private static final String WISH = "wish/";
    private static final String PROFILE = "profile/";
    private static final String PLACEMENT = "placement/";

    /**
     * State store key of the highest offset read from the topic {@code cluster-profiles}. Every {@link ScoreSheet}
     * carries this offset to show how recent its input is, so the offset must not go back after a restart.
     */
    private static final String PROFILE_OFFSET = "profile-offset";

    private final ScoreCore core = new ScoreCore();

    /** Restores a value written by {@link StreamEffect.StoreValue}. */
    public void restore(String key, byte[] value) throws UnreadableRecordException {
        if (key.startsWith(WISH)) {
            core.putWish(Json.read(value, Wish.class));
        } else if (key.startsWith(PROFILE)) {
            StoredProfile kept = Json.read(value, StoredProfile.class);
            core.loadProfile(kept.profile(), kept.changed() == null ? Set.of() : kept.changed());
            core.advanceProfileOffset(kept.offset());
        } else if (key.startsWith(PLACEMENT)) {
            core.loadPlacement(Json.read(value, Placement.class));
        } else if (key.equals(PROFILE_OFFSET)) {
            core.advanceProfileOffset(Json.read(value, Long.class));
        }
    }

    /** Returns the core, to set its time and to ask what it knows. */
    public ScoreCore core() {
        return core;
    }

    /**
     * Stores a new wish, and publishes its {@link ScoreSheet} at once. Does nothing if the same or a newer wish is
     * known.
     */
    public List<StreamEffect> onWish(Wish wish) {
        if (!core.isNew(wish)) {
            return List.of();
        }
        List<StreamEffect> effects = new ArrayList<>();
        effects.add(new StreamEffect.StoreValue(WISH + wish.application(), core.putWish(wish)));
        effects.addAll(publish(core.score(wish.application(), true)));
        return effects;
    }

    /**
     * Stores a cluster's new {@link ClusterProfile}. An application is scored at once if the cluster hosts one of its
     * components and no longer passes the filters.
     *
     * @param offset offset of the record in this task's partition of {@code cluster-profiles}
     */
    public List<StreamEffect> onProfile(ClusterProfile profile, long offset) {
        core.advanceProfileOffset(offset);
        ScoreCore.ProfileUpdate update = core.putProfile(profile);
        if (!update.changed()) { // Storing only the offset keeps the changelog topic small.
            return List.of(storeOffset());
        }
        List<StreamEffect> effects = new ArrayList<>();
        effects.add(store(profile, offset));
        update.urgent().forEach(key -> effects.addAll(publish(core.score(key, false))));
        return effects;
    }

    /** Removes a cluster after its tombstone in the topic {@code cluster-profiles}. */
    public List<StreamEffect> onProfileGone(String cluster, long offset) {
        if (core.profileOf(cluster).isEmpty()) {
            return List.of();
        }
        core.removeProfile(cluster);
        core.advanceProfileOffset(offset);
        return List.of(storeOffset(), new StreamEffect.StoreValue(PROFILE + cluster, null));
    }

    /** Records where the lead has placed a component. */
    public List<StreamEffect> onPlacement(Placement placement) {
        ScoreCore.PlacementUpdate update = core.putPlacement(placement);
        List<StreamEffect> effects = new ArrayList<>();
        if (update.revealsReplay()) {
            core.profiles().forEach(profile -> effects.add(store(profile, core.profileOffset())));
        }
        if (update.changed()) {
            boolean nowhere = core.clusters(placement.component()).isEmpty();
            effects.add(new StreamEffect.StoreValue(PLACEMENT + placement.component(), nowhere ? null : placement));
        }
        return effects;
    }

    /** Forgets where a component runs after its tombstone in the topic {@code placements}. */
    public List<StreamEffect> onPlacementGone(ComponentKey component) {
        if (core.clusters(component).isEmpty()) {
            return List.of();
        }
        core.place(component, Set.of(), null);
        return List.of(new StreamEffect.StoreValue(PLACEMENT + component, null));
    }

    /**
     * Publishes a {@link ScoreSheet} without the clusters that the lead found full. A request for another wish is
     * ignored.
     */
    public List<StreamEffect> onRescore(RescoreRequest rescore) {
        if (!core.isCurrent(rescore)) {
            return List.of();
        }
        core.leaveOutFullClusters(rescore);
        return publish(core.score(rescore.application(), true));
    }

    /** Scores the next waiting application; empty = none is waiting. */
    public Optional<List<StreamEffect>> next() {
        return core.hasPendingWork() ? Optional.of(publish(core.scoreNext())) : Optional.empty();
    }

    private static List<StreamEffect> publish(Optional<ScoreSheet> sheet) {
        return sheet.stream()
                .<StreamEffect>map(
                        one -> new StreamEffect.Publish(one.application().toString(), one))
                .toList();
    }

    private StreamEffect store(ClusterProfile profile, long offset) {
        return new StreamEffect.StoreValue(
                PROFILE + profile.cluster(),
                new StoredProfile(offset, profile, core.changedMetrics(profile.cluster())));
    }

    private StreamEffect storeOffset() {
        return new StreamEffect.StoreValue(PROFILE_OFFSET, core.profileOffset());
    }
}
