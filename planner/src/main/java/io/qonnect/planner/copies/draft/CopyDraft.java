package io.qonnect.planner.copies.draft;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.ComponentSize;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.CronJobHandover;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.BuiltImage;
import io.qonnect.kb.report.ReportPosition;
import io.qonnect.planner.copies.data.VolumePinningRule;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The mutable state of one copy during a planning step. */
public final class CopyDraft {
    /** The copy in the newest decision; null = created in this step. */
    public final @Nullable Copy before;

    public final String component;
    public final String cluster;
    public CopyState state;
    public long generation;
    public int replicas;
    Resources request;
    public List<ProviderBinding> bindings;
    public String reason;

    /**
     * How long the pods may take to stop after the watchdog stops them; null = the copy is not known to be exclusive.
     * See {@link Copy#graceSeconds()}.
     */
    public @Nullable Integer graceSeconds;

    /**
     * Position of the cluster's newest report when the copy got its latest command; null = the copy is not exclusive.
     * See {@link Copy#heard()}.
     */
    public @Nullable ReportPosition position;

    /**
     * Whether external-dns must ignore this copy of an entry point, because another copy holds the DNS name. See
     * {@link Copy#unannounced()}.
     */
    public boolean unannounced;

    /** Images that other copies had built when this copy was decided on. See {@link Copy#images()}. */
    public List<BuiltImage> images = List.of();

    /** Names of the CronJobs that must start no run in this copy. See {@link CronJobHandover#suspended()}. */
    private final Set<String> suspended = new TreeSet<>();

    /**
     * For each CronJob that this copy took over, the time up to which other copies have started the runs. See
     * {@link CronJobHandover#lastRuns()}.
     */
    private final Map<String, Instant> lastRuns = new TreeMap<>();

    /** Whether the copy is retired because its component was removed, rather than moved. See {@link Copy#forGood()}. */
    private boolean forGood;

    private boolean restarted;

    /**
     * Whether the cluster ran the copy although its component no longer exists. Such a copy is stopped, and its data is
     * kept. See {@link Copy#stray()}.
     */
    private boolean stray;

    /**
     * Whether the copy has volume claims, according to the application spec of its generation. See
     * {@link Copy#claims()}.
     */
    private boolean claims;

    CopyDraft(Copy copy) {
        before = copy;
        component = copy.component();
        cluster = copy.cluster();
        state = copy.state();
        generation = copy.generation();
        replicas = copy.replicas();
        request = copy.request();
        bindings = copy.bindings();
        reason = copy.reason();
        graceSeconds = copy.graceSeconds();
        position = copy.heard();
        forGood = copy.forGood();
        claims = copy.claims();
        stray = copy.stray();
        unannounced = copy.unannounced();
        images = copy.images();
        suspended.addAll(copy.suspended());
        if (copy.schedules() != null) {
            lastRuns.putAll(copy.schedules().lastRuns());
        }
    }

    /** Creates a Preparing copy with the given number of replicas. */
    public CopyDraft(ComponentSpec spec, int pods, String cluster, long generation, String reason) {
        this(spec, cluster, generation, reason);
        replicas = pods;
        request = request.plus(spec.perReplica().times(pods - spec.replicas()));
    }

    /** Creates a Preparing copy. */
    public CopyDraft(ComponentSpec spec, String cluster, long generation, String reason) {
        before = null;
        component = spec.name();
        this.cluster = cluster;
        state = CopyState.Preparing;
        this.generation = generation;
        replicas = spec.replicas();
        request = spec.totalRequest();
        claims = VolumePinningRule.hasClaims(spec);
        bindings = List.of();
        this.reason = reason;
    }

    /** Creates a Retired copy for volume claims left on a cluster, so that they are deleted now. */
    public CopyDraft(RetainedVolumeClaims kept, long generation, String why) {
        before = null;
        component = kept.component();
        cluster = kept.cluster();
        state = CopyState.Retired;
        this.generation = generation;
        request = Resources.ZERO;
        bindings = List.of();
        reason = why;
        forGood = true;
    }

    /**
     * Creates a Retired copy for a stray copy, which runs although no decision placed it.
     *
     * @param notInSpec whether no application spec names the component; the copy's data is then kept, because somebody
     *     may have restored the data on purpose
     */
    public CopyDraft(StrayCopy found, long generation, String why, boolean notInSpec) {
        before = null;
        component = found.component();
        cluster = found.cluster();
        state = CopyState.Retired;
        this.generation = generation;
        request = Resources.ZERO;
        bindings = List.of();
        reason = why;
        stray = notInSpec;
    }

    public void transitionTo(CopyState next, String why) {
        state = next;
        reason = why;
    }

    /** Retires the copy because no application spec names its component any more. */
    public void retirePermanently(String why) {
        transitionTo(CopyState.Retired, why);
        forGood = true;
    }

    /** Restarts the copy with a new decision stamp, even if nothing else about it changes. */
    public void restart(String why) {
        transitionTo(CopyState.Preparing, why);
        restarted = true;
    }

    /** Gives the copy a new decision stamp, because its command changes although its generation does not. */
    public void restamp() {
        restarted = true;
    }

    /** Returns the CronJobs that must start no run in this copy. */
    public Set<String> suspended() {
        return Collections.unmodifiableSet(suspended);
    }

    public void suspend(String cronJob) {
        suspended.add(cronJob);
        lastRuns.remove(cronJob);
    }

    /**
     * Resumes a suspended CronJob in this copy.
     *
     * @param lastRun time up to which other copies have started the runs; null = unknown
     */
    public void resume(String cronJob, @Nullable Instant lastRun) {
        suspended.remove(cronJob);
        lastRuns.compute(cronJob, (name, earlier) -> lastRun);
    }

    /** Updates the copy to the newest application version. */
    public void updateTo(ComponentSpec spec, long newest) {
        generation = newest;
        replicas = spec.replicas();
        request = spec.totalRequest();
        claims = VolumePinningRule.hasClaims(spec);
    }

    /**
     * Whether the copy has volume claims, according to the application spec of its generation. See
     * {@link Copy#claims()}.
     */
    public boolean claims() {
        return claims;
    }

    public boolean is(CopyState wanted) {
        return state == wanted;
    }

    /** Whether the copy gets a new decision stamp, because its command changes or it restarts. */
    public boolean changed() {
        return before == null
                || changesMoreThanSchedules()
                || !before.suspended().equals(List.copyOf(suspended));
    }

    private boolean changesMoreThanSchedules() {
        return before == null
                || restarted
                || before.state().runs() != state.runs()
                || before.generation() != generation
                || before.replicas() != replicas
                || before.unannounced() != unannounced
                || !before.bindings().equals(bindings);
    }

    /** Returns the replicas and resources that the copy is to have. */
    ComponentSize desiredSize() {
        return new ComponentSize(replicas, request);
    }

    /**
     * Builds the immutable copy for the decision with the given stamp. {@code wasAvailable} and {@code has} are used
     * only if the copy gets a new stamp.
     */
    Copy finish(Stamp stamp, boolean wasAvailable, ComponentSize has) {
        boolean fresh = changed();
        ComponentSize previousSize = !state.runs() || has.equals(desiredSize()) ? null : has;
        return Copy.builder(component, cluster, state, (before == null || fresh) ? stamp : before.stamp())
                .generation(generation)
                .size(replicas, request)
                .bindings(bindings)
                .wasAvailable((before == null || fresh) ? wasAvailable : before.wasAvailable())
                .reason(reason)
                .exclusive(graceSeconds, position)
                .forGood(forGood && state == CopyState.Retired)
                .previousSize((before == null || fresh) ? previousSize : before.had())
                .claims(claims)
                .stray(stray && state == CopyState.Retired)
                .schedules((before == null || fresh) ? schedules() : before.schedules())
                .unannounced(unannounced)
                .images(images)
                .build();
    }

    /** Returns the CronJob state for a copy that gets a new decision stamp; null = nothing to record. */
    private @Nullable CronJobHandover schedules() {
        Stamp amends = null;
        if (before != null && !changesMoreThanSchedules()) {
            CronJobHandover earlier = before.schedules();
            amends = earlier == null || earlier.amends() == null ? before.stamp() : earlier.amends();
        }
        return suspended.isEmpty() && lastRuns.isEmpty() && amends == null
                ? null
                : new CronJobHandover(List.copyOf(suspended), lastRuns, amends);
    }
}
