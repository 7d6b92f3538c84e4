package io.qonnect.testbed.simulation.truth;

import org.jspecify.annotations.Nullable;

/**
 * A Deployment as it behaves.
 *
 * @param podCores what one pod requests
 * @param pods how many pods the load needs; constant without an autoscaler, and 0 while the component sleeps
 * @param takesSpot false = a node selector keeps the pods on on-demand nodes
 * @param pinnedTo the only cluster that the component may use; null = any
 * @param calls null = the component calls no other
 */
public record TrueComponent(
        String application,
        String name,
        double podCores,
        double podGibibytes,
        Scaling scaling,
        StepCurve pods,
        boolean takesSpot,
        @Nullable String pinnedTo,
        @Nullable Calls calls) {
    /** What sets the number of pods: the manifest, a HorizontalPodAutoscaler, or KEDA, which also scales to zero. */
    public enum Scaling {
        fixed,
        autoscaled,
        sleeps
    }

    /** The gigabytes per hour that a component sends to another one of its application, and gets back. */
    public record Calls(String target, double requests, double responses) {}

    public String key() {
        return keyOf(name);
    }

    /** Returns the key of a component of the same application, whose namespace has the application's name. */
    public String keyOf(String component) {
        return application + "/" + application + "/" + component;
    }

    public int podsAt(long second) {
        return (int) pods.at(second);
    }
}
