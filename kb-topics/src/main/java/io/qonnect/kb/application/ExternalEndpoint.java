package io.qonnect.kb.application;

import org.jspecify.annotations.Nullable;

/**
 * An address outside the application that a component should be close to, such as that of its broker.
 *
 * @param address in the form of {@link io.qonnect.kb.name.HostAndPort}
 * @param maxLatency limit for the round trip from the component's cluster; null = none
 */
public record ExternalEndpoint(String address, Dependency.@Nullable Limit maxLatency) {}
