package io.qonnect.planner.copies.input;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.BuiltImage;
import io.qonnect.kb.report.ClaimIdentity;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a cluster's agent last reported about one component in that cluster.
 *
 * @param stamp epoch and sequence number of the decision whose command the agent reports on
 * @param condition reported condition
 * @param present whether the report describes the present state: it comes from the agent that now sends the cluster's
 *     heartbeats, and all reports buffered during a loss of the cluster were read
 * @param reason reason code from the agent, such as {@code CrashLoopBackOff}; null = none
 * @param text message from the agent; null = none
 * @param ready number of ready pods
 * @param wanted number of pods that the workloads want; 0 = none, or unknown
 * @param completed whether the copy completed its work, as Jobs do
 * @param kept volume claims that stay on the cluster although the copy is gone, for display; null = none
 * @param work CronJobs and unfinished Jobs of the copy
 * @param entries addresses at which users reach the copy, by object; an empty list = none yet
 * @param images images that an operator has built for the copy
 * @param providers for each called component, the cluster of the copy whose address the copy has; empty = none, or not reported
 * @param requests what the pods request together; null = not known at the moment
 * @param history what earlier reports on the same command showed
 * @param recent what the reports on all commands showed lately
 * @param data the data of a component with {@code data} in the cluster; null = none
 * @param boundClaims the claims that have a volume, by name
 * @param proxies whether the ready pods have Istio's proxy, by workload
 */
public record ObservedCopy(
        Stamp stamp,
        CopyCondition condition,
        boolean present,
        @Nullable String reason,
        @Nullable String text,
        int ready,
        int wanted,
        boolean completed,
        @Nullable String kept,
        BatchJobStatus work,
        Map<String, List<String>> entries,
        List<BuiltImage> images,
        Map<String, String> providers,
        @Nullable Resources requests,
        CopyHistory history,
        RecentReports recent,
        @Nullable DataReport data,
        Map<String, ClaimIdentity> boundClaims,
        Map<String, Boolean> proxies) {
    /**
     * Whether the agent has started to apply the command. A report of AlreadyExists does not count: it comes from an
     * older agent that cannot transfer objects.
     */
    public boolean hasBegun() {
        return (condition == CopyCondition.Available || condition == CopyCondition.Progressing)
                && !"AlreadyExists".equals(reason);
    }

    /** Whether the copy runs a hook, or waits for those of other components. */
    public boolean isInHookStage() {
        return ComponentReport.HOOK_RUNS.equals(reason) || ComponentReport.HOOKS_DONE.equals(reason);
    }
}
