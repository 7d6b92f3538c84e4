package io.qonnect.gateway.model;

/** Everything that a gateway knows. */
public record Models(FederationModel present, PastRecords past, Checkup checkup) {
    public static Models empty(boolean startedByUp) {
        return new Models(new FederationModel(), new PastRecords(), new Checkup(startedByUp));
    }
}
