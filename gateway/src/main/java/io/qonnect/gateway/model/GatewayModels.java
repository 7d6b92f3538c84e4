package io.qonnect.gateway.model;

/** All the state that a gateway holds. */
public record GatewayModels(FederationModel present, HistoryModel past, DoctorFindingsCache checkup) {
    public static GatewayModels empty(boolean startedByUp) {
        return new GatewayModels(new FederationModel(), new HistoryModel(), new DoctorFindingsCache(startedByUp));
    }
}
