package io.qonnect.testbed.history;

/**
 * An object managed by QONNECT that a member cluster has at the end of a recorded test.
 *
 * @param cluster the member cluster
 * @param resource plural resource name, such as {@code deployments}
 * @param namespace namespace
 * @param name object name
 * @param application application name, from the label
 * @param component component name, from the label
 * @param stamp epoch and sequence number of the decision that wrote the object, from its annotation; empty if the
 *     annotation is missing
 */
public record RemainingManagedObject(
        String cluster,
        String resource,
        String namespace,
        String name,
        String application,
        String component,
        String stamp) {}
