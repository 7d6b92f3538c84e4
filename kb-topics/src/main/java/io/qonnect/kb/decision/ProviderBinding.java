package io.qonnect.kb.decision;

/**
 * The host and port that a component uses to call another component.
 *
 * @param provider the called component
 * @param cluster the cluster that receives the calls
 * @param host name or address that the caller connects to
 * @param port 1 to 65535
 */
public record ProviderBinding(String provider, String cluster, String host, int port) {}
