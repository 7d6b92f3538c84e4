package io.qonnect.planner.connectivity;

import io.qonnect.kb.name.AppKey;

/**
 * A component of another application that declares, under {@code connectivity}, that it calls a Service of this
 * application.
 *
 * @param application the caller's application
 * @param cluster the cluster in which the caller runs
 * @param service name of the called Service
 * @param needsConsent whether the call is linked only if the Service's owner allows it
 */
public record CrossAppCaller(AppKey application, String cluster, String service, boolean needsConsent) {}
