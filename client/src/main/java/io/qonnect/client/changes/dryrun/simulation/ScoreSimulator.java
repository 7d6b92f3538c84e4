package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyBuilder;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.qos.sheet.MoveTargetPrefilter;
import io.qonnect.qos.sheet.ScoreRequest;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link ScoreCore} in a dry run. The core says which applications must be scored again; to save time, this class
 * skips those that no new sheet could move.
 */
final class ScoreSimulator {
    /**
     * Maximum number of applications that are rescored immediately when a cluster fills up or has room again. With more
     * applications, the real Score would take so long that the moves in progress finish first.
     */
    private static final int MAX_IMMEDIATE_RESCORES = 100;

    private final Instant now;
    private final ScoreCore core = new ScoreCore();
    private final Map<AppKey, DryRunScoringState> applications = new TreeMap<>();
    private final Map<AppKey, Decision> decisions;
    private @Nullable MoveTargetPrefilter prefilter;

    /** Creates a simulator that knows the input's clusters and decisions. Add applications with {@link #onWish}. */
    ScoreSimulator(DryRunInput input, Instant now) {
        this.now = now;
        decisions = input.decisions();
        core.advanceProfileOffset(0);
        core.advance(now);
        input.clusters()
                .values()
                .forEach(cluster -> Optional.ofNullable(cluster.profile())
                        .ifPresent(profile -> core.loadProfile(profile.at(now), cluster.changedValues())));
    }

    /** Adds a wish, whose application then needs a score sheet. */
    void onWish(Wish wish) {
        if (wish.wanted().isPresent()) {
            core.putWish(wish);
            applications.put(wish.application(), new DryRunScoringState(wish, core));
            Optional.ofNullable(decisions.get(wish.application()))
                    .ifPresent(decision -> onDecision(wish.application(), decision));
        }
    }

    /**
     * Forces a score sheet for an application, even if its placement is stable. Without this call, an application gets
     * a sheet only when it may move.
     */
    void wake(AppKey key) {
        application(key).ifPresent(DryRunScoringState::wake);
    }

    /** Reuses a score sheet that another instance of this class has computed from the same input. */
    void adopt(ScoreSheet sheet) {
        application(sheet.application()).ifPresent(scored -> scored.adopt(sheet));
    }

    void onCluster(ClusterRecords cluster) {
        ClusterProfile profile = cluster.profile();
        if (profile != null) {
            putProfile(profile.at(now));
            core.loadProfile(profile.at(now), cluster.changedValues());
        }
    }

    /** Sets the time, and gives the clusters the values that are announced or forecast for that time. */
    void advanceTo(Instant time) {
        core.advance(time);
        List.copyOf(core.profiles()).forEach(profile -> putProfile(SimulatedProfileFactory.expectedAt(profile, time)));
    }

    void onSilence(String cluster) {
        core.profileOf(cluster).map(SimulatedProfileFactory::silent).ifPresent(this::putProfile);
    }

    private void putProfile(ClusterProfile profile) {
        ScoreCore.ProfileUpdate update = core.putProfile(profile);
        if (update.changed()) {
            prefilter = null;
            takeQueued(false);
        }
    }

    void onCapacity(String cluster, Capacity capacity) {
        core.profileOf(cluster).ifPresent(before -> {
            applications.values().forEach(scored -> scored.onCapacityChanged(cluster, before.capacity(), capacity));
            core.putProfile(SimulatedProfileFactory.with(before, capacity));
            takeQueued(true);
        });
    }

    void onDecision(AppKey key, Decision decision) {
        application(key).ifPresent(scored -> scored.onDecision(decision));
        core.putDecision(key, withPresentPods(key, decision));
        takeQueued(false);
    }

    /** Returns a decision whose copies have the pods that run now, because simulated agents report none. */
    private Decision withPresentPods(AppKey key, Decision decision) {
        Decision present = decisions.get(key);
        if (present == null || present.copies().stream().allMatch(copy -> copy.scaled() == null)) {
            return decision;
        }
        return new DecisionBuilder()
                .from(decision)
                .copies(decision.copies().stream()
                        .map(copy -> new CopyBuilder()
                                .from(copy)
                                .scaled(presentPods(present, copy))
                                .build())
                        .toList())
                .build();
    }

    /** Returns what the pods of a copy's slot request now; null = what the manifests ask. */
    private static @Nullable Resources presentPods(Decision present, Copy copy) {
        return present.copiesOf(copy.slot()).stream()
                .filter(one -> one.state() == CopyState.Serving)
                .findFirst()
                .map(Copy::scaled)
                .orElse(null);
    }

    void onRescore(RescoreRequest rescore) {
        if (core.isCurrent(rescore)) {
            core.leaveOutFullClusters(rescore);
            takeQueued(false);
        }
    }

    private void takeQueued(boolean forCapacity) {
        core.takeQueued().forEach(key -> application(key).ifPresent(scored -> scored.onQueued(forCapacity)));
    }

    private Optional<DryRunScoringState> application(AppKey key) {
        return Optional.ofNullable(applications.get(key));
    }

    /**
     * Computes the score sheets of the applications that must be scored again.
     *
     * @param all false = if more than {@link #MAX_IMMEDIATE_RESCORES} applications are due, skip those for which only
     *     the free capacity of a cluster has changed
     */
    List<ScoreSheet> takeSheets(boolean all) {
        List<DryRunScoringState> due = due();
        return due.parallelStream()
                .filter(scored -> all || due.size() <= MAX_IMMEDIATE_RESCORES || !scored.isDueOnlyForCapacity())
                .map(DryRunScoringState::score)
                .toList();
    }

    /**
     * Returns, for each component, the preferred clusters that became too full for the component during the dry run.
     */
    Map<ComponentKey, Set<String>> lostToOthers() {
        Map<ComponentKey, Set<String>> all = new HashMap<>();
        applications.forEach((key, scored) ->
                scored.lostToOthers().forEach((name, clusters) -> all.put(key.component(name), Set.copyOf(clusters))));
        return all;
    }

    boolean hasBacklog() {
        return !due().isEmpty();
    }

    private List<DryRunScoringState> due() {
        MoveTargetPrefilter current = prefilter == null ? new MoveTargetPrefilter(core.profiles()) : prefilter;
        prefilter = current;
        return applications.values().stream()
                .filter(scored -> scored.isDue(current))
                .toList();
    }

    ScoreSheet sheetOf(AppKey application) {
        return core.sheetOf(application);
    }

    ScoreRequest request(Wish wish) {
        onWish(wish);
        return core.requestOf(wish.application());
    }

    Map<String, ClusterProfile> profiles() {
        return core.profiles().stream()
                .collect(Collectors.toUnmodifiableMap(ClusterProfile::cluster, profile -> profile));
    }
}
