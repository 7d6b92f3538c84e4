package io.qonnect.gateway.model;

import io.qonnect.client.analysis.advice.Advisor;

/** The gateway's in-memory data: the current state, the usage and metric history, and the cached results of health checks and advice. */
public record GatewayModels(FederationModel present, HistoryModel past, DoctorFindingsCache checkup, Advisor advisor) {
    public static GatewayModels empty(boolean startedByUp) {
        return new GatewayModels(
                new FederationModel(), new HistoryModel(), new DoctorFindingsCache(startedByUp), new Advisor());
    }
}
