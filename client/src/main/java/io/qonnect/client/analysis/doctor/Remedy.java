package io.qonnect.client.analysis.doctor;

import org.jspecify.annotations.Nullable;

/**
 * A step of a finding's action that the console offers as a button.
 *
 * @param subject what the step applies to; null = the federation
 */
public record Remedy(Kind kind, @Nullable Subject subject) {
    public enum Kind {
        /** Open a cluster for components again. */
        uncordon,
        /** End the pause of an application. */
        unpause,
        /** Try the failed components of an application again. */
        retry,
        /** Publish a changed document of an application. */
        edit,
        /** Go back to an earlier version of an application. */
        rollBack,
        /** See why each cluster is ruled out for a component. */
        explain,
        /** Look at a cluster, or at the pods of a component. */
        inspect,
        /** Let components fail over although many clusters fell silent at once. */
        resumeFailovers
    }
}
