package io.qonnect.gateway.model;

/**
 * The gateway's in-memory data: the current state, the usage and metric history, and the cached results of health
 * checks.
 */
public record GatewayModels(FederationModel present, HistoryModel past, DoctorFindingsCache checkup) {
    public static GatewayModels empty(boolean startedByUp) {
        return new GatewayModels(new FederationModel(), new HistoryModel(), new DoctorFindingsCache(startedByUp));
    }
}
