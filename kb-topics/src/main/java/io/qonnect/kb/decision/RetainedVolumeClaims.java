package io.qonnect.kb.decision;

/**
 * Volume claims, with their data, that remain in a cluster where their component no longer runs. The claims are deleted
 * only when the component is deleted.
 *
 * @param component name of the component
 * @param cluster the cluster that has the claims
 * @param claims the claims' names as text for messages, such as {@code data-db-0, data-db-1 and 3 more}
 */
public record RetainedVolumeClaims(String component, String cluster, String claims) {}
