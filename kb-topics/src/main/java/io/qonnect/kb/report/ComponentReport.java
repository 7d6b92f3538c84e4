package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The state of one component in a cluster, as that cluster's agent observes it.
 *
 * @param component key of the component
 * @param stamp identifies the newest decision that the agent has acted on; all other fields refer to it
 * @param generation wish of the command at that stamp
 * @param condition condition of the copy
 * @param podsScheduled whether all pods of the copy are bound to nodes (later node reports include them)
 * @param readyReplicas ready pods of the copy's workloads
 * @param wantedReplicas desired pods of the copy's workloads
 * @param reason CamelCase code such as {@code AlreadyExists} or {@code StaleCommand}; null = none
 * @param message one sentence; null = none
 * @param completed whether the copy consists of Jobs only, and all of them are complete
 * @param kept claims that remain with their data after the copy is gone, for display: {@code data-db-0, data-db-1};
 *     null = none
 * @param deadlinePaused whether the start deadline is paused, because another cluster would not be faster: an image is
 *     being pulled, an integration is being built, a node is being added, or a user has paused the roll-out
 * @param work the copy's CronJobs and unfinished Jobs; null = it has none, or the agent is too old to report them
 * @param entries addresses at which users reach the copy, by object such as {@code Service/web}; an empty list = the
 *     object has none yet
 * @param idle whether the copy is Available without a pod, because its autoscaler has scaled it to zero
 * @param images images that an operator has built for the copy's objects
 * @param claims names of the claims that no manifest names, but that the copy's objects own or the pods of its
 *     operators mount; sorted
 * @param notes lasting states of single objects
 * @param actions the newest deletions and similar actions of the agent, oldest first
 * @param requests what the pods of an Available copy request together; null = their number is changing, the copy has
 *     Jobs, or the agent is too old to report it
 * @param quota how the tenant's quota is enforced in the copy's namespace; null = the agent was not told to enforce it,
 *     or is too old to do so
 * @param details the objects and pods of the copy; null = the copy is gone, or the agent is too old to report them
 * @param troubledSince since when the copy has had its present {@linkplain #hasTrouble trouble}, by the agent's clock. Compaction removes the report that first showed the trouble; null = it has none, or the agent is too old to say
 * @param providers the {@code providers} of the last command that the agent recorded, from which a lead without decisions learns
 *     whose addresses the copy has
 * @param data the data of a component with {@code data} in this cluster; null = the cluster has none
 * @param paused whether the last command that the agent recorded was paused, from which a restore learns of the pause
 * @param boundClaims the first claims of the copy that have a volume, by name. The lead remembers them, since a cluster can lose the agent's own records
 * @param proxies whether all ready pods have Istio's proxy, by workload such as {@code Deployment/web}. Jobs are left out
 */
@Value.Builder
@RecordStyle
public record ComponentReport(
        ComponentKey component,
        Stamp stamp,
        long generation,
        CopyCondition condition,
        boolean podsScheduled,
        int readyReplicas,
        int wantedReplicas,
        @Nullable String reason,
        @Nullable String message,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean completed,
        @Nullable String kept,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean deadlinePaused,
        @Nullable BatchJobStatus work,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> entries,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean idle,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BuiltImage> images,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> claims,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ObjectNote> notes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ObjectAction> actions,
        @Nullable Resources requests,
        @Nullable QuotaEnforcement quota,
        @Nullable CopyDetails details,
        @Nullable Instant troubledSince,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> providers,
        @Nullable DataReport data,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean paused,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, ClaimIdentity> boundClaims,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Boolean> proxies)
        implements WithComponentReport {
    /**
     * Reason code of a component that is starting normally. Nothing is wrong, but the time counts towards its start
     * deadline.
     */
    public static final String STARTING = "Starting";

    /** Reason code of a component with a pod for which the scheduler finds no node. */
    public static final String UNSCHEDULABLE = "Unschedulable";

    /** Reason code of a component whose source code cannot be parsed, so that it would fail in every cluster. */
    public static final String INVALID_SOURCE = "InvalidSource";

    /** Reason code of a component whose pods the enforced quota of its tenant refuses, as it would in every cluster. */
    public static final String TENANT_QUOTA = "TenantQuotaExceeded";
    /** Reason code of a component that waits for the Job of a hook. */
    public static final String HOOK_RUNS = "HookRuns";
    /** Reason code of a component that has run its hooks of a stage, and waits for the lead to begin the next stage. */
    public static final String HOOKS_DONE = "HooksDone";

    public static final String HOOK_FAILED = "HookFailed";

    /** Reason code of a component that gets no permit, because its claims here do not have its current data. */
    public static final String DATA_NOT_CURRENT = "DataNotCurrent";

    /** Reason code: the pods keep running against a command to stop, because their data could not be saved. */
    public static final String STOP_REFUSED = "StopRefused";

    /** Report reasons that indicate a fault; they never occur in a healthy start or roll-out. */
    private static final Set<String> FAULTS = Set.of(
            "CrashLoopBackOff",
            "OOMKilled",
            "StartError",
            "ErrImagePull",
            "ImagePullBackOff",
            "ErrImageNeverPull",
            "InvalidImageName",
            "CreateContainerConfigError",
            "FailedCreate",
            "ReplicaSetCreateError",
            "DeploymentPaused",
            TENANT_QUOTA);

    public ComponentReport {
        proxies = proxies == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(proxies)));
        boundClaims =
                boundClaims == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(boundClaims)));
        work = BatchJobStatus.NONE.equals(work) ? null : work;
        entries = entries == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(entries));
        images = images == null ? List.of() : List.copyOf(images);
        claims = claims == null ? List.of() : claims.stream().sorted().toList();
        notes = notes == null ? List.of() : List.copyOf(notes);
        actions = actions == null ? List.of() : List.copyOf(actions);
        providers = providers == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(providers));
    }

    /** Returns a builder in which all other fields are empty, 0 or false. */
    public static ComponentReportBuilder builder(
            ComponentKey component, Stamp stamp, long generation, CopyCondition condition) {
        return new ComponentReportBuilder()
                .component(component)
                .stamp(stamp)
                .generation(generation)
                .condition(condition)
                .podsScheduled(false)
                .readyReplicas(0)
                .wantedReplicas(0)
                .completed(false)
                .deadlinePaused(false)
                .entries(Map.of())
                .idle(false)
                .images(List.of())
                .claims(List.of())
                .notes(List.of())
                .actions(List.of())
                .providers(Map.of())
                .paused(false)
                .boundClaims(Map.of())
                .proxies(Map.of());
    }

    /** Returns this report, marked to say that the component consists only of Jobs, all of which have completed. */
    public ComponentReport complete() {
        return withCompleted(true);
    }

    /** Returns this report with the volume claims that the component left behind. */
    public ComponentReport withKeptClaims(String names) {
        return withKept(names);
    }

    /**
     * Returns a copy that says that the current wait, such as for an image pull, does not count towards the component's
     * time limit for starting.
     */
    public ComponentReport withDeadlinePaused() {
        return withDeadlinePaused(true);
    }

    /** Returns the CronJobs and unfinished Jobs, or {@link BatchJobStatus#NONE}. */
    public BatchJobStatus workOrNone() {
        return work == null ? BatchJobStatus.NONE : work;
    }

    /** Returns this report with another reason and message. */
    public ComponentReport withReason(@Nullable String code, String text) {
        return new ComponentReportBuilder()
                .from(this)
                .reason(code)
                .message(text)
                .build();
    }

    /**
     * Returns a copy with another condition, and with the reason, message and deadline pause cleared. {@code asleep}
     * means that an autoscaler has scaled the component to zero.
     */
    public ComponentReport withCondition(CopyCondition other, boolean asleep) {
        return new ComponentReportBuilder()
                .from(this)
                .condition(other)
                .reason(null)
                .message(null)
                .deadlinePaused(false)
                .idle(asleep)
                .build();
    }

    /** Returns the notes which say that the component does not do its work. */
    public List<ObjectNote> undoneWork() {
        return notes.stream().filter(note -> note.kind().isUndoneWork()).toList();
    }

    /** Whether the copy is not Available, or fails to do its work. */
    public boolean hasTrouble() {
        return condition != CopyCondition.Available || !undoneWork().isEmpty();
    }

    /** Whether the reason describes a normal wait rather than an error. */
    public boolean hasNormalWaitReason() {
        return deadlinePaused || STARTING.equals(reason);
    }

    /** Whether the reason of a report indicates a fault. */
    public static boolean isFault(@Nullable String reason) {
        return reason != null && FAULTS.contains(reason);
    }
}
