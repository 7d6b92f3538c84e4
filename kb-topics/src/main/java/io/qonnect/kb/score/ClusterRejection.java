package io.qonnect.kb.score;

/**
 * The reason why a cluster cannot take a component.
 *
 * @param cluster name of the cluster
 * @param code stable CamelCase code: {@code TierMismatch}, {@code NotInAffinity}, {@code LabelNotDeclared}, {@code Cordoned}, {@code NotReady},
 *     {@code InsufficientCapacity}, {@code ConstraintViolated}, {@code ValueUnknown}, {@code NotRegistered}, {@code PassedOver}
 * @param text one sentence with names and values
 */
public record ClusterRejection(String cluster, String code, String text) {}
