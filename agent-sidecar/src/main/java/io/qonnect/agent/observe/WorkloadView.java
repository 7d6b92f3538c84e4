package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.JobResult;
import io.qonnect.agent.inventory.ObjectRef;
import org.jspecify.annotations.Nullable;

/**
 * Last observed state of a Deployment, StatefulSet, DaemonSet or Job.
 *
 * @param ref name of the workload
 * @param owner owner according to its labels
 * @param stamp the annotation {@code qonnect.io/stamp}, which identifies the command that last applied the workload;
 *     empty = none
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
 * @param stage what the pod counts do not show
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
        @Nullable HealthIssue failure,
        Stage stage) {
    /** The states of a workload that its pod counts do not show. */
    public enum Stage {
        Normal,
        /** A Job is suspended, and has done none of its work. */
        Suspended,
        /** A pod of a Job has succeeded. */
        PartlyDone,
        /** Some pods keep an earlier revision, because of a partition or the strategy OnDelete. */
        PartialRollout
    }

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

    /**
     * Returns whether the workload was last applied by the command that {@code wantedStamp} identifies, and its
     * controller has seen that spec. False while the workload is being deleted.
     */
    boolean settledAt(String wantedStamp) {
        return !deleting && observed && stamp.equals(wantedStamp);
    }

    /**
     * Returns why the workload's controller has not started to roll out the wanted spec; null = unknown. For example, a
     * quota refuses the new ReplicaSet, or a finalizer blocks the deletion of the old workload. Permanent failures are
     * ignored, as they belong to an older revision.
     *
     * @param wantedStamp identifies the command that applied the wanted spec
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
