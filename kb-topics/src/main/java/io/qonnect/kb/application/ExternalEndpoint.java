package io.qonnect.kb.application;

import org.jspecify.annotations.Nullable;

/**
 * A server outside the application, such as a broker, to which a component should have a short round-trip time.
 *
 * @param address in the form of {@link io.qonnect.kb.name.HostAndPort}
 * @param maxLatency limit for the round trip from the component's cluster; null = none
 */
public record ExternalEndpoint(String address, Dependency.@Nullable Limit maxLatency) {}
