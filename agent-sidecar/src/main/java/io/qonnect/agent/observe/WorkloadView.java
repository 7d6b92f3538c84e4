package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.JobResult;
import io.qonnect.agent.inventory.ObjectRef;
import org.jspecify.annotations.Nullable;

/**
 * Last observed state of a Deployment, StatefulSet, DaemonSet or Job.
 *
 * @param ref name of the workload
 * @param owner owner according to its labels
 * @param stamp decision stamp annotation; empty = none
 * @param deleting whether it is being deleted
 * @param observed whether its controller has seen the newest generation
 * @param wanted number of wanted pods
 * @param total number of existing pods of any revision
 * @param updated number of pods of the newest revision
 * @param ready number of ready pods
 * @param available number of available pods
 * @param complete whether it is a Job that has succeeded
 * @param revision identifies pods of the newest revision: the revision number of a Deployment, the
 *     {@code controller-revision-hash} of a StatefulSet, the {@code pod-template-generation} of a DaemonSet; empty =
 *     unknown
 * @param heldByOldPods whether an old pod is replaced only once it is ready
 * @param failure issue that its controller reports; for a Job, its failure; for a workload that is being deleted, the
 *     blocking finalizer; null = nothing is known
 */
public record WorkloadView(
        ObjectRef ref,
        ObjectOwner owner,
        String stamp,
        boolean deleting,
        boolean observed,
        int wanted,
        int total,
        int updated,
        int ready,
        int available,
        boolean complete,
        String revision,
        boolean heldByOldPods,
        @Nullable HealthIssue failure) {

    /**
     * Returns whether the workload is a finished Job, which the cluster may delete ({@code ttlSecondsAfterFinished}).
     */
    boolean finished() {
        return ref.kind().equals("Job") && (complete || (failure != null && failure.lasting()));
    }

    /** Returns the result of a Job; null = it has not finished. */
    @Nullable
    JobResult end() {
        if (!finished()) {
            return null;
        }
        return failure == null
                ? new JobResult(complete, null, null)
                : new JobResult(complete, failure.reason(), failure.message());
    }

    /** Returns whether its controller has seen the spec that was applied with this decision stamp. */
    boolean settledAt(String wantedStamp) {
        return !deleting && observed && stamp.equals(wantedStamp);
    }

    /**
     * Returns the issue of a workload that is not {@link #settledAt settled}, meaning that its controller has not seen
     * the wanted decision stamp yet; null = no issue is known. Either a finalizer blocks the workload's deletion, or
     * the controller cannot start the rollout. For example, if a quota or a webhook refuses the ReplicaSet, the
     * controller reports the refusal without marking the generation as observed. Lasting failures are ignored, as they
     * belong to an older revision.
     */
    @Nullable
    HealthIssue unsettledAt(String wantedStamp) {
        return failure != null && !failure.lasting() && (deleting || stamp.equals(wantedStamp)) ? failure : null;
    }

    /** Returns whether all wanted pods run the newest revision, and there are no others. */
    boolean rolledOut() {
        return complete || (total == wanted && updated == wanted && available >= wanted);
    }
}
