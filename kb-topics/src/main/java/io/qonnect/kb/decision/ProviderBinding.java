package io.qonnect.kb.decision;

/**
 * The endpoint at which one component (the consumer) calls another (the provider).
 *
 * @param provider the called component
 * @param cluster the cluster that receives the calls
 * @param host name or address that the consumer uses
 * @param port 1 to 65535
 */
public record ProviderBinding(String provider, String cluster, String host, int port) {}
