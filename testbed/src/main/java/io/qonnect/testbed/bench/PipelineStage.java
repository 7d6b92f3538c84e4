package io.qonnect.testbed.bench;

/**
 * The stages that a spec passes until its objects exist in a cluster, in order. A hop is the time between a stage and
 * the previous stage.
 */
public enum PipelineStage {
    /** The time at which the spec was due to be sent. */
    intended,
    /** The spec is in the {@code specs} topic, as the user published it. */
    specs,
    /** The spec is validated and in the topic of accepted applications. */
    applications,
    /** The clusters' scores for the application are published. */
    sheets,
    /** The leader has logged its placement decision. */
    decisions,
    /** A command to run the application is in the chosen cluster's topic. */
    commands,
    /** The object exists in the API server, as seen by a watch. */
    created
}
