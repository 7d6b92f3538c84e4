package io.qonnect.qos.score;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.filter.ProfileChange;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Knows the inputs of score sheets, and which applications must be scored again. Streams feeds this class from the
 * topics; a dry run, {@code explain} and {@code backtest} feed it from what they have read. Does no I/O; only
 * {@link #sheetOf} may be called from several threads.
 */
public final class ScoreCore {
    /**
     * The effect of a cluster's new profile.
     *
     * @param urgent applications that run in the cluster and may no longer stay there; they should skip the queue
     */
    public record ProfileUpdate(boolean changed, List<AppKey> urgent) {}

    /**
     * The effect of a component's new placement.
     *
     * @param revealsReplay whether the placement shows that old records are being read, so that no metric counts as
     *     changed any more
     */
    public record PlacementUpdate(boolean changed, boolean revealsReplay) {}

    private final Map<String, ClusterProfile> profiles = new TreeMap<>();

    private final Map<AppKey, ScoredApplication> applications = new TreeMap<>();

    /** Returns the applications that are not deleted. */
    public Set<AppKey> applications() {
        return Collections.unmodifiableSet(applications.keySet());
    }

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

    /**
     * Sets the current wall-clock time; call this before each record. The time determines which announced values apply,
     * such as the price for this hour, and when the {@link RescoreThrottle} starts its next round.
     */
    public void advance(Instant time) {
        if (profileOffset < 0) {
            changes.markStartWithoutState(time);
        }
        now = time;
        rescoreThrottle.advance(time);
    }

    /** Stores a wish, and returns it without its manifests, which scoring does not need. */
    public Wish putWish(Wish whole) {
        Wish wish = ScoredApplication.withoutManifests(whole);
        AppKey key = wish.application();
        if (wish.deleted()) {
            applications.remove(key);
            deleted.put(key, wish.generation());
        } else {
            deleted.remove(key);
            ScoredApplication scored = new ScoredApplication(whole);
            applications.put(key, scored);
            matcher.onAdded(scored);
        }
        return wish;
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

    /** Whether {@link #scoreNext} has work to do. */
    public boolean hasPendingWork() {
        return isMarked() || !toRepublish.isEmpty();
    }

    private void mark(AppKey application) {
        if (applications.containsKey(application)) {
            marked.add(application);
        }
    }

    /** Returns the components of an application, without their manifests; empty = it is deleted or not known. */
    public List<ComponentSpec> components(AppKey application) {
        ScoredApplication scored = applications.get(application);
        return scored == null
                ? List.of()
                : scored.wish().wanted().map(ApplicationSpec::components).orElse(List.of());
    }

    /** Returns what the pods of a component that run now ask of nodes. The component must be among {@link #components}. */
    public Demand demand(ComponentKey component) {
        return copyLocations.running(
                component,
                Objects.requireNonNull(known(component.application()).demands().get(component.component())));
    }

    /** Returns what the pods of one copy ask of nodes. The component must be among {@link #components}. */
    public Demand demand(AppKey application, SlotCopy copy) {
        return known(application).demandOf(copy);
    }

    private Map<String, Demand> demands(AppKey application) {
        Map<String, Demand> running = new TreeMap<>(known(application).demands());
        running.replaceAll((component, asked) -> copyLocations.running(application.component(component), asked));
        return running;
    }

    /** Returns the clusters that host a component. */
    public Set<String> clusters(ComponentKey component) {
        return copyLocations.of(component.application()).getOrDefault(component.component(), Set.of());
    }

    public Optional<ClusterProfile> profileOf(String cluster) {
        return Optional.ofNullable(profiles.get(cluster));
    }

    /**
     * Whether a wish is newer than all known wishes and deletions of its application. A wish that Intake has sealed in place
     * counts as newer, so that the hash of its clear values is not kept.
     */
    public boolean isNew(Wish wish) {
        ScoredApplication scored = applications.get(wish.application());
        if (scored == null) {
            return wish.generation() > deleted.getOrDefault(wish.application(), -1L);
        }
        Wish known = scored.wish();
        return wish.generation() > known.generation()
                || (wish.restates(known)
                        && ScoredApplication.withoutManifests(wish).wanted().equals(known.wanted()));
    }

    /** Stores a profile that was known before this core started, and queues no application. */
    public void loadProfile(ClusterProfile profile, Set<String> changedMetrics) {
        profiles.put(profile.cluster(), profile);
        changes.restore(profile.cluster(), changedMetrics);
    }

    /** Stores a cluster's new profile, and queues the affected applications. */
    public ProfileUpdate putProfile(ClusterProfile profile) {
        ClusterProfile before = profiles.put(profile.cluster(), profile);
        ProfileChange change = before == null ? null : new ProfileChange(before, profile);
        if (change != null && change.isUnchanged()) {
            return new ProfileUpdate(false, List.of());
        }
        changes.add(profile.cluster(), change == null ? List.of() : change.newValues(), now);
        AffectedApplicationFinder.AffectedApplications affected = matcher.match(before, profile, rescoreThrottle::has);
        marked.addAll(affected.soon());
        affected.byReadings().forEach(rescoreThrottle::add);
        return new ProfileUpdate(true, affected.atOnce());
    }

    /**
     * Removes a cluster. All applications are queued, because their sheets count the cluster among the rejected ones.
     */
    public void removeProfile(String cluster) {
        profiles.remove(cluster);
        changes.forget(cluster);
        marked.addAll(applications.keySet());
    }

    /** Sets the offset in {@code cluster-profiles} that score sheets cite. The offset never goes back. */
    public void advanceProfileOffset(long offset) {
        profileOffset = Math.max(profileOffset, offset);
    }

    /** Stores a placement that was known before this core started, and queues no application. */
    public void loadPlacement(Placement placement) {
        copyLocations.put(placement);
    }

    /** Stores where the lead has placed a component, and queues its application if that has changed. */
    public PlacementUpdate putPlacement(Placement placement) {
        boolean replay = changes.revealsReplay(placement.at());
        boolean changed = copyLocations.put(placement);
        if (changed) {
            mark(placement.component().application());
        }
        return new PlacementUpdate(changed, replay);
    }

    /** Stores the placements of a decision, for callers that read decisions instead of placements. */
    public void putDecision(AppKey application, Decision decision) {
        Map<String, List<SlotCopy>> hosts = new TreeMap<>();
        copyLocations.of(application).keySet().forEach(component -> hosts.put(component, new ArrayList<>()));
        decision.copies().stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .forEach(copy -> hosts.computeIfAbsent(copy.component(), none -> new ArrayList<>())
                        .add(SlotCopy.of(copy)));
        hosts.forEach((component, copies) -> {
            if (copyLocations.scale(application.component(component), decision.scaled(component))) {
                mark(application);
            }
            DataStatus data = decision.data().getOrDefault(component, DataStatus.NONE);
            if (copyLocations.forecast(application.component(component), copies.isEmpty() ? null : data.forecast())) {
                mark(application);
            }
            Long seconds = decision.newestMove(component).seconds();
            placeCopies(application.component(component), copies, seconds == null ? null : Duration.ofSeconds(seconds));
        });
    }

    /**
     * Stores the clusters that host a component without {@code spread}, and queues its application if they have changed.
     *
     * @param moveTime how long the component's last planned move took; null = unknown
     */
    public void place(ComponentKey component, Set<String> clusters, @Nullable Duration moveTime) {
        Slot only = Slot.first(component.component());
        placeCopies(
                component,
                clusters.stream().map(cluster -> SlotCopy.in(only, cluster)).toList(),
                moveTime);
    }

    /** Stores the copies of a component, as {@link #place} does for a single slot. */
    public void placeCopies(ComponentKey component, List<SlotCopy> copies, @Nullable Duration moveTime) {
        if (copyLocations.put(component, copies, moveTime)) {
            mark(component.application());
        }
    }

    /** Returns the copies of a component. */
    public List<SlotCopy> copies(ComponentKey component) {
        return copyLocations.copiesOf(component);
    }

    /** Whether a request of the lead is about the newest wish of its application. */
    public boolean isCurrent(RescoreRequest rescore) {
        ScoredApplication scored = applications.get(rescore.application());
        return scored != null && scored.wish().generation() == rescore.generation();
    }

    /**
     * Leaves the clusters that the lead found full out of an application's sheets. A sheet lists only the best
     * candidates, so this makes room for others. The request must be {@link #isCurrent current}.
     */
    public void leaveOutFullClusters(RescoreRequest rescore) {
        known(rescore.application()).setFull(rescore.full());
        matcher.onFullClusters(rescore.application());
        mark(rescore.application());
    }

    /**
     * Scores the next waiting application; empty = its sheet need not be published. There must be
     * {@link #hasPendingWork pending work}.
     */
    public Optional<ScoreSheet> scoreNext() {
        Optional<AppKey> forReadings = rescoreThrottle.next();
        if (marked.isEmpty() && forReadings.isPresent()) {
            return scoreForReadings(forReadings.get());
        }
        boolean again = marked.isEmpty();
        Set<AppKey> queue = again ? toRepublish : marked;
        AppKey key = queue.iterator().next();
        // remove the application from the queue before scoring it, so that a failure cannot block the others
        queue.remove(key);
        return score(key, again);
    }

    /**
     * Empties the queue, for a caller that scores the applications itself. Applications that wait for the next round of
     * readings are included.
     */
    public Set<AppKey> takeQueued() {
        Set<AppKey> queued = new TreeSet<>(marked);
        queued.addAll(rescoreThrottle.takeAll());
        marked.clear();
        return queued;
    }

    /** Scores an application, and returns the sheet if it has changed or {@code always} is set. */
    public Optional<ScoreSheet> score(AppKey key, boolean always) {
        marked.remove(key);
        rescoreThrottle.remove(key);
        ScoredApplication scored = applications.get(key);
        if (scored == null) {
            toRepublish.remove(key);
            return Optional.ofNullable(deleted.get(key))
                    .map(generation -> Scorer.deleted(key, generation, profileOffset));
        }
        ScoreSheet sheet = sheetOf(key);
        boolean hasChanged = scored.recordSheet(sheet);
        if (!hasChanged && !always) {
            return Optional.empty();
        }
        toRepublish.remove(key);
        return Optional.of(sheet);
    }

    /**
     * Scores an application after a reading, such as a price, has changed. Such changes are frequent, so the sheet is
     * returned only if it could make the lead choose another cluster.
     */
    private Optional<ScoreSheet> scoreForReadings(AppKey key) {
        rescoreThrottle.remove(key);
        ScoredApplication scored = applications.get(key);
        if (scored == null) {
            return Optional.empty();
        }
        ScoreSheet sheet = sheetOf(key);
        if (!scored.mayChangeChoice(sheet)) {
            return Optional.empty();
        }
        boolean hasChanged = scored.recordSheet(sheet);
        return hasChanged ? Optional.of(sheet) : Optional.empty();
    }

    /** Returns the present scores of an application that is not deleted, and changes nothing. */
    public ScoreSheet sheetOf(AppKey application) {
        return Scorer.score(requestOf(application));
    }

    /** Returns all inputs of the present scores of an application that is not deleted. */
    public ScoreRequest requestOf(AppKey application) {
        ScoredApplication scored = known(application);
        return new ScoreRequest(
                application,
                scored.wish().generation(),
                scored.wish().wanted().orElseThrow(),
                profiles.values(),
                profileOffset,
                copyLocations.of(application),
                scored.full(),
                new ScoringTimeContext(
                        now, copyLocations.moveTimes(application), changes.all(), copyLocations.dataMoves(application)),
                demands(application),
                copyLocations.numberedSlots(application));
    }

    private ScoredApplication known(AppKey application) {
        return Objects.requireNonNull(applications.get(application), () -> application + " has no wish to score");
    }

    public Collection<ClusterProfile> profiles() {
        return Collections.unmodifiableCollection(profiles.values());
    }

    public long profileOffset() {
        return profileOffset;
    }

    /** Returns the ids of the metrics of a cluster whose value has changed. */
    public Set<String> changedMetrics(String cluster) {
        return changes.of(cluster);
    }
}
