package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Declares that a component calls a Service of another component in the same application.
 *
 * <p>Any string in the caller's manifests may contain {@code ${<target>.host}}, {@code ${<target>.port}} or
 * {@code ${<target>.address}} (host:port). These placeholders are replaced by the current endpoint of the target.
 *
 * @param target name of the called component
 * @param service name of the called Service
 * @param port the called port of that Service, 1 to 65535
 * @param maxLatency limit for the round trip between the clusters of both components; null = none
 * @param traffic how much data the calls carry; null = not stated
 */
public record Dependency(
        String target,
        String service,
        int port,
        @Nullable Limit maxLatency,
        @Nullable StatedTraffic traffic) {

    /**
     * The longest round trip that a connection may have. An unknown round trip violates the limit.
     *
     * @param text the value as the user wrote it, with its unit
     * @param preferred true = the limit may be exceeded if no cluster in the tier meets it; false = the limit is
     *     Required
     */
    public record Limit(
            double millis,
            String text,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean preferred) {}

    /** Returns the same connection with another latency limit; null = none. */
    public Dependency withMaxLatency(@Nullable Limit limit) {
        return new Dependency(target, service, port, limit, traffic);
    }

    /** Returns the same connection with another traffic; null = not stated. */
    public Dependency withTraffic(@Nullable StatedTraffic stated) {
        return new Dependency(target, service, port, maxLatency, stated);
    }
}
