package io.qonnect.streams.score;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.filter.ProfileChange;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import io.qonnect.streams.core.StreamEffect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Rates all clusters for the applications of one stream task, and publishes a {@link ScoreSheet} per application. Does
 * no I/O; not thread safe.
 *
 * <p>A new application version is scored at once. When a {@link ClusterProfile} changes, the affected applications are
 * queued, and {@link #next} scores them one by one. An application skips the queue if a cluster that hosts one of its
 * components no longer passes the filters.
 */
public final class ScoreCore {
    private static final String WISH = "wish/";
    private static final String PROFILE = "profile/";
    private static final String PLACEMENT = "placement/";

    /**
     * State store key of the highest offset read from the topic {@code cluster-profiles}. Every {@link ScoreSheet}
     * carries this offset to show how recent its input is, so the offset must not go back after a restart.
     */
    private static final String PROFILE_OFFSET = "profile-offset";

    private final Map<String, ClusterProfile> profiles = new TreeMap<>();
    private final Map<AppKey, ScoredApplication> applications = new TreeMap<>();

    /**
     * The version number (generation) at which each application was deleted, so that an older spec that is read again
     * does not revive it. Entries do not expire, so only this number is kept.
     */
    private final Map<AppKey, Long> deleted = new TreeMap<>();

    private final ComponentLocationTracker copyLocations = new ComponentLocationTracker();
    private final LinkedHashSet<AppKey> marked = new LinkedHashSet<>();
    private final LinkedHashSet<AppKey> toRepublish = new LinkedHashSet<>();
    private final RescoreThrottle rescoreThrottle = new RescoreThrottle();

    private final MetricChangeTracker changes = new MetricChangeTracker();
    private final AffectedApplicationFinder matcher = new AffectedApplicationFinder(applications, copyLocations);
    private Instant now = Instant.EPOCH;
    private long profileOffset = -1;

    /** Restores a value written by {@link StreamEffect.StoreValue}. */
    public void restore(String key, byte[] value) throws UnreadableRecordException {
        if (key.startsWith(WISH)) {
            Wish wish = Json.read(value, Wish.class);
            setCurrentWish(wish);
        } else if (key.startsWith(PROFILE)) {
            StoredProfile kept = Json.read(value, StoredProfile.class);
            profiles.put(kept.profile().cluster(), kept.profile());
            changes.restore(kept.profile().cluster(), kept.changed());
            profileOffset = Math.max(profileOffset, kept.offset());
        } else if (key.startsWith(PLACEMENT)) {
            copyLocations.put(Json.read(value, Placement.class));
        } else if (key.equals(PROFILE_OFFSET)) {
            profileOffset = Math.max(profileOffset, Json.read(value, Long.class));
        }
    }

    /**
     * Sets the current wall-clock time; call this before each record. The time determines which announced values apply,
     * such as the price for this hour, and when the {@link RescoreThrottle} starts its next round.
     */
    public void advance(Instant time) {
        if (profileOffset < 0) {
            changes.startsWithoutState(time);
        }
        now = time;
        rescoreThrottle.advance(time);
    }

    /**
     * Stores a new version of an application, scores it, and publishes its {@link ScoreSheet}. Does nothing if the same
     * or a newer version is already known.
     */
    public List<StreamEffect> wish(Wish wish) {
        ScoredApplication scored = applications.get(wish.application());
        long known = scored == null
                ? deleted.getOrDefault(wish.application(), -1L)
                : scored.wish().generation();
        if (wish.generation() <= known) {
            return List.of();
        }
        Wish bare = ScoredApplication.withoutManifests(wish);
        setCurrentWish(bare);
        List<StreamEffect> effects = new ArrayList<>();
        effects.add(new StreamEffect.StoreValue(WISH + wish.application(), bare));
        effects.addAll(score(wish.application(), true));
        return effects;
    }

    private void setCurrentWish(Wish wish) {
        AppKey key = wish.application();
        if (wish.deleted()) {
            applications.remove(key);
            deleted.put(key, wish.generation());
        } else {
            deleted.remove(key);
            ScoredApplication scored = new ScoredApplication(wish);
            applications.put(key, scored);
            matcher.added(scored);
        }
    }

    /**
     * Stores a cluster's new {@link ClusterProfile}, and queues the affected applications to be scored again. An
     * application is scored at once if the cluster hosts one of its components and no longer passes the filters.
     *
     * @param offset offset of the record in this task's partition of {@code cluster-profiles}
     */
    public List<StreamEffect> profile(ClusterProfile profile, long offset) {
        profileOffset = Math.max(profileOffset, offset);
        ClusterProfile before = profiles.put(profile.cluster(), profile);
        ProfileChange change = before == null ? null : new ProfileChange(before, profile);
        if (change != null && change.isUnchanged()) {
            // An unchanged cluster profile is not stored again, which keeps the changelog topic small. Only the offset
            // of its record is stored.
            return List.of(new StreamEffect.StoreValue(PROFILE_OFFSET, profileOffset));
        }
        List<StreamEffect> effects = new ArrayList<>();
        changes.add(profile.cluster(), change == null ? List.of() : change.newValues(), now);
        effects.add(keep(profile, offset));
        AffectedApplicationFinder.AffectedApplications affected = matcher.match(before, profile, rescoreThrottle::has);
        marked.addAll(affected.soon());
        affected.byReadings().forEach(rescoreThrottle::add);
        affected.atOnce().forEach(key -> effects.addAll(score(key, false)));
        return effects;
    }

    private StreamEffect keep(ClusterProfile profile, long offset) {
        return new StreamEffect.StoreValue(
                PROFILE + profile.cluster(), new StoredProfile(offset, profile, changes.of(profile.cluster())));
    }

    /**
     * Removes a cluster after its tombstone in the topic {@code cluster-profiles}, and queues all applications to be
     * scored again.
     */
    public List<StreamEffect> profileGone(String cluster, long offset) {
        if (profiles.remove(cluster) == null) {
            return List.of();
        }
        profileOffset = Math.max(profileOffset, offset);
        changes.forget(cluster);
        // every application's published scores still count the removed cluster among the rejected ones
        marked.addAll(applications.keySet());
        return List.of(
                new StreamEffect.StoreValue(PROFILE_OFFSET, profileOffset),
                new StreamEffect.StoreValue(PROFILE + cluster, null));
    }

    /** Records where the leader has placed a component. */
    public List<StreamEffect> placement(Placement placement) {
        List<StreamEffect> effects = new ArrayList<>();
        if (changes.revealsReplay(placement.at())) {
            profiles.values().forEach(profile -> effects.add(keep(profile, profileOffset)));
        }
        if (!copyLocations.put(placement)) {
            return effects;
        }
        mark(placement.component().application());
        boolean nowhere = !copyLocations
                .of(placement.component().application())
                .containsKey(placement.component().component());
        effects.add(new StreamEffect.StoreValue(PLACEMENT + placement.component(), nowhere ? null : placement));
        return effects;
    }

    /**
     * Forgets where a component runs after its tombstone in the topic {@code placements}, and queues its application to
     * be scored again.
     */
    public List<StreamEffect> placementGone(ComponentKey component) {
        if (!copyLocations.remove(component)) {
            return List.of();
        }
        mark(component.application());
        return List.of(new StreamEffect.StoreValue(PLACEMENT + component, null));
    }

    /**
     * Publishes a new {@link ScoreSheet} whose candidates leave out the clusters that the leader found full. A sheet
     * lists only the best candidates, so this makes room for others. A request for another version of the application
     * is ignored.
     */
    public List<StreamEffect> rescore(RescoreRequest rescore) {
        ScoredApplication scored = applications.get(rescore.application());
        if (scored == null || scored.wish().generation() != rescore.generation()) {
            return List.of();
        }
        scored.setFull(rescore.full());
        matcher.foundFullClusters(rescore.application());
        return score(rescore.application(), true);
    }

    /**
     * Queues every score sheet to be published again. Sheets of deleted applications are included only if
     * {@code deletedToo} is set.
     */
    public void queueRepublish(boolean deletedToo) {
        toRepublish.addAll(applications.keySet());
        if (deletedToo) {
            toRepublish.addAll(deleted.keySet());
        }
    }

    /** Whether any application must be scored again because an input changed. */
    public boolean isMarked() {
        return !marked.isEmpty() || rescoreThrottle.next().isPresent();
    }

    /** Whether {@link #next} has work to do. */
    public boolean hasPendingWork() {
        return isMarked() || !toRepublish.isEmpty();
    }

    /** Scores the next waiting application; empty = none is waiting. */
    public Optional<List<StreamEffect>> next() {
        boolean again = marked.isEmpty();
        if (again && rescoreThrottle.next().isPresent()) {
            return rescoreThrottle.next().map(this::scoreForReadings);
        }
        LinkedHashSet<AppKey> from = again ? toRepublish : marked;
        if (from.isEmpty()) {
            return Optional.empty();
        }
        AppKey key = from.iterator().next();
        // remove the application from the queue before scoring it, so that a failure cannot block the other
        // applications
        from.remove(key);
        return Optional.of(score(key, again));
    }

    private void mark(AppKey application) {
        if (applications.containsKey(application)) {
            marked.add(application);
        }
    }

    /** Scores an application. The score sheet is published if it changed, or if {@code always} is set. */
    private List<StreamEffect> score(AppKey key, boolean always) {
        marked.remove(key);
        rescoreThrottle.remove(key);
        ScoredApplication scored = applications.get(key);
        if (scored == null) {
            toRepublish.remove(key);
            Long generation = deleted.get(key);
            return generation == null
                    ? List.of()
                    : List.of(new StreamEffect.Publish(key.toString(), Scorer.deleted(key, generation, profileOffset)));
        }
        ScoreSheet sheet = sheet(key, scored);
        boolean hasChanged = scored.recordSheet(sheet);
        if (!hasChanged && !always) {
            return List.of();
        }
        toRepublish.remove(key);
        return List.of(new StreamEffect.Publish(key.toString(), sheet));
    }

    /**
     * Scores an application after a value from the topic {@code readings}, such as a price, has changed. Such changes
     * are frequent, so the result is published only if it could make the leader choose another cluster.
     */
    private List<StreamEffect> scoreForReadings(AppKey key) {
        rescoreThrottle.remove(key);
        ScoredApplication scored = applications.get(key);
        if (scored == null) {
            return List.of();
        }
        ScoreSheet sheet = sheet(key, scored);
        return scored.mayChangeChoice(sheet) && scored.recordSheet(sheet)
                ? List.of(new StreamEffect.Publish(key.toString(), sheet))
                : List.of();
    }

    private ScoreSheet sheet(AppKey key, ScoredApplication scored) {
        ApplicationSpec spec = scored.wish().spec();
        long generation = scored.wish().generation();
        return spec == null
                ? Scorer.deleted(key, generation, profileOffset)
                : Scorer.score(new ScoreRequest(
                        key,
                        generation,
                        spec,
                        profiles.values(),
                        profileOffset,
                        copyLocations.of(key),
                        scored.full(),
                        new ScoringTimeContext(now, copyLocations.moveTimes(key), changes.all())));
    }

    /** Returns the applications that are not deleted. */
    public Set<AppKey> applications() {
        return Collections.unmodifiableSet(applications.keySet());
    }

    /** Returns the components of an application, without their manifests; empty = it is deleted or not known. */
    public List<ComponentSpec> components(AppKey application) {
        ScoredApplication scored = applications.get(application);
        return scored == null
                ? List.of()
                : scored.wish().wanted().map(ApplicationSpec::components).orElse(List.of());
    }

    /** Returns the clusters that host a component. */
    public Set<String> clusters(ComponentKey component) {
        return copyLocations.of(component.application()).getOrDefault(component.component(), Set.of());
    }

    public Optional<ClusterProfile> profileOf(String cluster) {
        return Optional.ofNullable(profiles.get(cluster));
    }
}
