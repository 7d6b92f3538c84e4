package io.qonnect.planner.copies.draft;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.decision.ComponentSize;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.CronJobHandover;
import io.qonnect.kb.decision.HookRun;
import io.qonnect.kb.decision.NodeLabelMatch;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.BuiltImage;
import io.qonnect.kb.report.ReportPosition;
import io.qonnect.planner.copies.input.StrayCopy;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The mutable form of a {@link Copy}, one component's deployment in one cluster, while the next decision is planned.
 */
public final class CopyDraft {
    /** The copy in the newest decision; null = created in this step. */
    public final @Nullable Copy before;

    public final String component;
    public final String cluster;
    private Slot slot;
    private CopyState state;
    private long generation;
    private int replicas;
    private Resources request;
    private List<ProviderBinding> bindings;
    private String reason;

    /**
     * How long the pods may take to terminate once the cluster's watchdog stops them. Null unless the copy is known to
     * be exclusive (limited to one cluster at a time). See {@link Copy#graceSeconds()}.
     */
    private @Nullable Integer graceSeconds;

    /**
     * Position of the cluster's newest report when the copy got its latest command. Null unless the copy is exclusive
     * (limited to one cluster at a time). See {@link Copy#lastReport()}.
     */
    private @Nullable ReportPosition lastReport;

    /**
     * Whether external-dns must ignore this copy of an entry, because another copy holds the DNS name. See
     * {@link Copy#unannounced()}.
     */
    private boolean unannounced;

    /**
     * Container images that were already built for this component, and that this copy may reuse instead of building
     * them again. See {@link Copy#images()}.
     */
    private List<BuiltImage> images = List.of();

    /** Names of the CronJobs that must start no run in this copy. See {@link CronJobHandover#suspended()}. */
    private final Set<String> suspended = new TreeSet<>();

    /**
     * For each CronJob that this copy took over, the time up to which other copies have started the runs. See
     * {@link CronJobHandover#lastRuns()}.
     */
    private final Map<String, Instant> lastRuns = new TreeMap<>();

    /**
     * Whether the copy is retired because its component was removed, rather than moved. See {@link Copy#permanent()}.
     */
    private boolean permanent;

    private boolean restarted;

    /**
     * Whether the cluster ran the copy although its component no longer exists. Such a copy is stopped, and its data is
     * kept. See {@link Copy#stray()}.
     */
    private boolean stray;

    /** See {@link Copy#claims()}. */
    private boolean claims;

    /** See {@link Copy#usedClaims()}. */
    private List<String> usedClaims = List.of();

    /** See {@link Copy#paused()}. */
    private boolean paused;

    /** See {@link Copy#jobs()}. */
    private @Nullable String jobs;

    /** See {@link Copy#scaled()}. */
    private @Nullable Resources scaled;

    /** See {@link Copy#clusterValues()}. */
    private Map<String, String> clusterValues = Map.of();

    /** See {@link Copy#dnsTargets()}. */
    private Map<String, String> dnsTargets = Map.of();

    /** See {@link CronJobHandover#byHand()}. */
    private List<String> suspendedByHand = List.of();

    /** See {@link Copy#data()}. */
    private @Nullable DataTask dataTask;

    /** See {@link Copy#nodeLabels()}. */
    private @Nullable NodeLabelMatch nodeLabels;

    /** See {@link Copy#claimIds()}. */
    private Map<String, String> claimIds = Map.of();

    /** See {@link Copy#lostClaims()}. */
    private List<String> lostClaims = List.of();

    /** See {@link Copy#hooks()}. */
    private @Nullable HookRun hooks;

    CopyDraft(Copy copy) {
        hooks = copy.hooks();
        before = copy;
        component = copy.component();
        cluster = copy.cluster();
        slot = copy.slot();
        clusterValues = copy.clusterValues();
        dnsTargets = copy.dnsTargets();
        state = copy.state();
        generation = copy.generation();
        replicas = copy.replicas();
        request = copy.request();
        bindings = copy.bindings();
        reason = copy.reason();
        graceSeconds = copy.graceSeconds();
        lastReport = copy.lastReport();
        permanent = copy.permanent();
        claims = copy.claims();
        stray = copy.stray();
        unannounced = copy.unannounced();
        images = copy.images();
        usedClaims = copy.usedClaims();
        paused = copy.paused();
        jobs = copy.jobs();
        dataTask = copy.data();
        nodeLabels = copy.nodeLabels();
        claimIds = copy.claimIds();
        lostClaims = copy.lostClaims();
        scaled = copy.scaled();
        suspendedByHand = copy.suspendedByHand();
        suspended.addAll(copy.suspended());
        if (copy.schedules() != null) {
            lastRuns.putAll(copy.schedules().lastRuns());
        }
    }

    /** Creates a Preparing copy in the first slot. */
    public CopyDraft(ComponentSpec spec, String cluster, long generation, String reason) {
        before = null;
        component = spec.name();
        slot = Slot.first(component);
        this.cluster = cluster;
        state = CopyState.Preparing;
        this.generation = generation;
        replicas = spec.replicas();
        request = spec.totalRequest();

        bindings = List.of();
        this.reason = reason;
    }

    /**
     * Creates a Retired copy that represents volume claims left in a cluster. The stop command for this copy makes the
     * cluster delete the claims.
     */
    public CopyDraft(RetainedVolumeClaims kept, long generation, String why) {
        before = null;
        component = kept.component();
        slot = Slot.first(component);
        cluster = kept.cluster();
        state = CopyState.Retired;
        this.generation = generation;
        request = Resources.ZERO;
        bindings = List.of();
        reason = why;
        permanent = true;
    }

    /**
     * Creates a Retired copy for a stray copy, which runs although no decision placed it.
     *
     * @param notInSpec whether no wish names the component; the copy's data is then kept, because somebody may have
     *     restored the data on purpose
     */
    public CopyDraft(StrayCopy found, long generation, String why, boolean notInSpec) {
        before = null;
        component = found.component();
        slot = Slot.first(component);
        cluster = found.cluster();
        state = CopyState.Retired;
        this.generation = generation;
        request = Resources.ZERO;
        bindings = List.of();
        reason = why;
        stray = notInSpec;
    }

    public Slot slot() {
        return slot;
    }

    /** Puts the copy into another slot of its component. The copy needs no new command for that. */
    public void assignTo(Slot other) {
        slot = other;
    }

    /** Makes the copy that of its site, whatever part it had in a move. */
    public void assignToSite() {
        slot = Slot.site(component, cluster);
        if (is(CopyState.Stranded) || is(CopyState.Draining)) {
            transitionTo(CopyState.Serving, cluster + " is one of its sites");
        }
    }

    public Map<String, String> clusterValues() {
        return clusterValues;
    }

    public void setClusterValues(Map<String, String> values) {
        clusterValues = Map.copyOf(values);
    }

    public Map<String, String> dnsTargets() {
        return dnsTargets;
    }

    public void setDnsTargets(Map<String, String> targets) {
        dnsTargets = Map.copyOf(targets);
    }

    /** Gives the copy another number of replicas than its component has. */
    public void resize(ComponentSpec spec, int pods) {
        replicas = pods;
        request = spec.totalRequest().plus(spec.perReplica().times(pods - spec.replicas()));
    }

    public CopyState state() {
        return state;
    }

    public long generation() {
        return generation;
    }

    public int replicas() {
        return replicas;
    }

    public List<ProviderBinding> bindings() {
        return bindings;
    }

    public String reason() {
        return reason;
    }

    public @Nullable Integer graceSeconds() {
        return graceSeconds;
    }

    public boolean unannounced() {
        return unannounced;
    }

    public boolean claims() {
        return claims;
    }

    public List<String> usedClaims() {
        return usedClaims;
    }

    public @Nullable String jobs() {
        return jobs;
    }

    public List<String> suspendedByHand() {
        return suspendedByHand;
    }

    public void setBindings(List<ProviderBinding> bindings) {
        this.bindings = List.copyOf(bindings);
    }

    public void setGraceSeconds(@Nullable Integer graceSeconds) {
        this.graceSeconds = graceSeconds;
    }

    public void setLastReport(@Nullable ReportPosition lastReport) {
        this.lastReport = lastReport;
    }

    public void setUnannounced(boolean unannounced) {
        this.unannounced = unannounced;
    }

    public void setImages(List<BuiltImage> images) {
        this.images = List.copyOf(images);
    }

    public void setClaims(boolean claims) {
        this.claims = claims;
    }

    public void setUsedClaims(List<String> usedClaims) {
        this.usedClaims = List.copyOf(usedClaims);
    }

    /** Records what the pods that run request. The copy needs no new command for that. */
    public void setRunning(Resources pods, Resources wished) {
        scaled = pods.pods() == wished.pods() ? null : pods;
    }

    public @Nullable DataTask dataTask() {
        return dataTask;
    }

    public void setDataTask(@Nullable DataTask task) {
        dataTask = task;
    }

    public @Nullable NodeLabelMatch nodeLabels() {
        return nodeLabels;
    }

    public void setNodeLabels(@Nullable NodeLabelMatch match) {
        nodeLabels = match;
    }

    public void setClaimIds(Map<String, String> ids) {
        claimIds = Map.copyOf(ids);
    }

    public void setLostClaims(List<String> names) {
        lostClaims = List.copyOf(names);
    }

    public void setHooks(@Nullable HookRun run) {
        hooks = run;
    }

    public void setPaused(boolean paused) {
        this.paused = paused;
    }

    public void setJobs(@Nullable String jobs) {
        this.jobs = jobs;
    }

    public void setSuspendedByHand(List<String> suspendedByHand) {
        this.suspendedByHand = List.copyOf(suspendedByHand);
    }

    /**
     * Changes the state of the copy. A change that {@link CopyTransitions} does not allow is a bug in a rule, and
     * throws.
     */
    public void transitionTo(CopyState next, String why) {
        if (!CopyTransitions.allows(state, next)) {
            throw new IllegalStateException(
                    component + " in " + cluster + " cannot go from " + state + " to " + next + ": " + why);
        }
        state = next;
        reason = why;
    }

    /**
     * Returns a copy that this planning step has retired to its state in the last decision. No stop command has been
     * sent yet, so the copy still runs.
     */
    public void cancelRetirement(String why) {
        if (state != CopyState.Retired || before == null || !before.state().runs()) {
            throw new IllegalStateException(component + " in " + cluster + " was not retired in this step: " + why);
        }
        state = before.state();
        reason = why;
    }

    /** Whether this copy has the address of the given copy of a component that it calls. */
    public boolean isBoundTo(CopyDraft provider) {
        return bindings.stream()
                .anyMatch(binding -> binding.provider().equals(provider.component)
                        && binding.cluster().equals(provider.cluster));
    }

    /** Retires the copy because no wish names its component any more. */
    public void retirePermanently(String why) {
        transitionTo(CopyState.Retired, why);
        permanent = true;
    }

    /** Sets the copy back to Preparing and forces a new command to its cluster, even if nothing else changes. */
    public void restart(String why) {
        transitionTo(CopyState.Preparing, why);
        restarted = true;
    }

    /** Forces a new command to the copy's cluster, for a change that {@link #changed} cannot detect from the fields. */
    public void restamp() {
        restarted = true;
    }

    /** Returns the CronJobs that must start no run in this copy. */
    public Set<String> suspended() {
        return Collections.unmodifiableSet(suspended);
    }

    public void suspend(String cronJob) {
        if (suspended.add(cronJob)) {
            lastRuns.remove(cronJob);
        }
    }

    /** Suspends a CronJob and records its last run, which no cluster knows once a move with data has deleted the CronJob. */
    public void suspendAfter(String cronJob, @Nullable Instant lastRun) {
        suspended.add(cronJob);
        lastRuns.compute(cronJob, (name, earlier) -> lastRun);
    }

    /** Returns the recorded time up to which the runs of a CronJob were started; null = none is recorded. */
    public @Nullable Instant lastRun(String cronJob) {
        return lastRuns.get(cronJob);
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

    /** Updates the copy to another wish. */
    public void updateTo(ComponentSpec spec, long wish) {
        generation = wish;
        replicas = spec.replicas();
        request = spec.totalRequest();
    }

    public boolean is(CopyState wanted) {
        return state == wanted;
    }

    /**
     * Whether this planning step creates, restarts, stops or modifies the copy, so that its cluster needs a new
     * command.
     */
    public boolean changed() {
        return before == null
                || changesMoreThanSchedules()
                || !before.suspended().equals(List.copyOf(suspended))
                || !before.suspendedByHand().equals(suspendedByHand);
    }

    /** Whether this planning step records other claims for the copy. The copy needs no new command for that. */
    public boolean changesClaims() {
        return before != null
                && (before.claims() != claims
                        || !before.usedClaims().equals(usedClaims)
                        || !before.claimIds().equals(claimIds));
    }

    /** Whether this planning step records another number of running pods. */
    public boolean changesPods() {
        return before != null && !Objects.equals(before.scaled(), scaled);
    }

    private boolean changesMoreThanSchedules() {
        return before == null
                || restarted
                || before.state().runs() != state.runs()
                || before.generation() != generation
                || before.replicas() != replicas
                || before.unannounced() != unannounced
                || before.paused() != paused
                || !Optional.ofNullable(before.hooks())
                        .map(HookRun::jobId)
                        .equals(Optional.ofNullable(hooks).map(HookRun::jobId))
                || !before.lostClaims().equals(lostClaims)
                || !Objects.equals(before.data(), dataTask)
                || (state.runs() && !before.dnsTargets().equals(dnsTargets))
                || (state.runs() && !before.clusterValues().equals(clusterValues))
                || !before.bindings().equals(bindings);
    }

    /** Returns the replicas and resources that the copy is to have. */
    ComponentSize desiredSize() {
        return new ComponentSize(replicas, request);
    }

    /**
     * Builds the immutable copy for the next decision. The arguments are used only if the copy has {@link #changed};
     * otherwise it keeps its previous values.
     *
     * @param stamp the epoch and sequence number of the next decision
     * @param wasAvailable whether the copy was Available before the change
     * @param has the replicas and resources that the cluster runs until it applies the change
     */
    Copy finish(Stamp stamp, boolean wasAvailable, ComponentSize has) {
        boolean fresh = changed();
        ComponentSize previousSize = !state.runs() || has.equals(desiredSize()) ? null : has;
        return Copy.builder(component, cluster, state, (before == null || fresh) ? stamp : before.stamp())
                .generation(generation)
                .replicas(replicas)
                .request(request)
                .bindings(bindings)
                .wasAvailable((before == null || fresh) ? wasAvailable : before.wasAvailable())
                .reason(reason)
                .graceSeconds(graceSeconds)
                .lastReport(lastReport)
                .permanent(permanent && state == CopyState.Retired)
                .previousSize((before == null || fresh) ? previousSize : before.previousSize())
                .claims(claims)
                .stray(stray && state == CopyState.Retired)
                .schedules((before == null || fresh) ? schedules() : before.schedules())
                .unannounced(unannounced)
                .images(images)
                .usedClaims(usedClaims)
                .paused(paused)
                .jobs(jobs)
                .hooks(hooks)
                .scaled(scaled)
                .slotId(slot.id())
                .data(dataTask)
                .nodeLabels(state.runs() && slot.isSite() ? nodeLabels : null)
                .claimIds(state.runs() ? claimIds : Map.of())
                .lostClaims(state.runs() ? lostClaims : List.of())
                .dnsTargets(state.runs() ? dnsTargets : Map.of())
                .clusterValues(state.runs() ? clusterValues : Map.of())
                .build();
    }

    /**
     * Returns the suspended CronJobs and last run times for the copy's new command; null = nothing to record. If only
     * the CronJobs changed, the result also identifies the earlier command that is otherwise the same.
     */
    private @Nullable CronJobHandover schedules() {
        Stamp amends = null;
        if (before != null && !changesMoreThanSchedules()) {
            CronJobHandover earlier = before.schedules();
            amends = earlier == null || earlier.amends() == null ? before.stamp() : earlier.amends();
        }
        return suspended.isEmpty() && lastRuns.isEmpty() && amends == null && suspendedByHand.isEmpty()
                ? null
                : new CronJobHandover(List.copyOf(suspended), lastRuns, amends, suspendedByHand);
    }
}
