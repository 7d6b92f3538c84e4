package io.qonnect.planner.dryrun;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.sheet.MoveTargetPrefilter;
import io.qonnect.qos.sheet.ScoreRequest;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the Kafka Streams scoring stage in a dry run. Computes a new {@link ScoreSheet} for an application when
 * clusters change or its components move.
 */
final class ScoreSimulator {
    /**
     * Maximum number of applications that are rescored immediately when a cluster fills up or has room again. With more
     * applications, the real Score would take so long that the moves in progress finish first.
     */
    private static final int MAX_IMMEDIATE_RESCORES = 100;

    private final Instant now;
    private final Map<String, ClusterProfile> profiles = new LinkedHashMap<>();
    private final Map<String, Set<String>> changedValues = new HashMap<>();
    private final Map<AppKey, DryRunScoringState> applications = new TreeMap<>();
    private final Map<AppKey, Decision> decisions;
    private @Nullable MoveTargetPrefilter prefilter;

    /** Creates a simulator that knows the input's clusters and decisions. Add applications with {@link #wish}. */
    ScoreSimulator(DryRunInput dryRunInput, Instant now) {
        this.now = now;
        decisions = dryRunInput.decisions();
        dryRunInput.clusters().forEach((name, cluster) -> {
            changedValues.put(name, cluster.changedValues());
            Optional.ofNullable(cluster.profile()).ifPresent(profile -> profiles.put(name, profile.at(now)));
        });
    }

    /** Adds a spec and marks its application as needing a score sheet. */
    void wish(Wish wish) {
        if (wish.wanted().isPresent()) {
            applications.put(wish.application(), new DryRunScoringState(wish, decisions.get(wish.application())));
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

    void cluster(ClusterRecords cluster) {
        changedValues.put(cluster.name(), cluster.changedValues());
        Optional.ofNullable(cluster.profile()).ifPresent(profile -> profile(profile.at(now)));
    }

    void silent(String cluster) {
        Optional.ofNullable(profiles.get(cluster))
                .map(SimulatedProfileFactory::silent)
                .ifPresent(this::profile);
    }

    private void profile(ClusterProfile profile) {
        ClusterProfile before = profiles.put(profile.cluster(), profile);
        if (!profile.equals(before)) {
            prefilter = null;
            applications.values().forEach(scored -> scored.profileChanged(before, profile));
        }
    }

    void capacity(String cluster, Capacity capacity) {
        ClusterProfile before = profiles.get(cluster);
        if (before != null) {
            profiles.put(cluster, SimulatedProfileFactory.with(before, capacity));
            boolean more = !capacity.freeWhenGrown().fitsIn(before.capacity().freeWhenGrown());
            applications
                    .values()
                    .forEach(scored -> scored.onCapacityChanged(cluster, before.capacity(), capacity, more));
        }
    }

    void decided(AppKey key, Decision decision) {
        application(key).ifPresent(scored -> scored.decided(decision));
    }

    void rescore(RescoreRequest rescore) {
        application(rescore.application()).ifPresent(scored -> scored.rescore(rescore));
    }

    private Optional<DryRunScoringState> application(AppKey key) {
        return Optional.ofNullable(applications.get(key));
    }

    /**
     * Computes the score sheets of the applications that must be scored again.
     *
     * @param all false = if more than {@link #MAX_IMMEDIATE_RESCORES} applications are due, skip those for which only the free
     *     capacity of a cluster has changed
     */
    List<ScoreSheet> takeSheets(boolean all) {
        List<DryRunScoringState> due = due();
        return due.parallelStream()
                .filter(scored -> all || due.size() <= MAX_IMMEDIATE_RESCORES || !scored.isDueOnlyForCapacity())
                .map(scored -> scored.sheet(profiles.values(), now, changedValues))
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
        MoveTargetPrefilter current = prefilter == null ? new MoveTargetPrefilter(profiles.values()) : prefilter;
        prefilter = current;
        return applications.values().stream()
                .filter(scored -> scored.isDue(current, profiles))
                .toList();
    }

    ScoreRequest request(Wish wish) {
        return new DryRunScoringState(wish, decisions.get(wish.application()))
                .request(wish.wanted().orElseThrow(), profiles.values(), now, changedValues);
    }

    Map<String, ClusterProfile> profiles() {
        return Map.copyOf(profiles);
    }
}
