package io.qonnect.gateway.hub;

import static io.qonnect.gateway.hub.ResourceHealth.Kind.Ready;
import static io.qonnect.gateway.hub.ResourceHealth.Kind.Reconciling;
import static io.qonnect.gateway.hub.ResourceHealth.Kind.Stalled;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StallDelayTest {
    private static final String SETTINGS =
            "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"settings\"}}";

    private final InMemoryHub hub = new InMemoryHub();
    private StallDelay delay = new StallDelay();

    @BeforeEach
    void createResource() {
        hub.apply("web", SETTINGS);
    }

    private ResourceHealth.Kind report(int minute, ResourceHealth.Kind kind, String reason) {
        Instant now = Instant.EPOCH.plus(Duration.ofMinutes(minute));
        HubResource resource = hub.resource("web");
        PublicationState state = delay.apply(resource, PublicationState.of(new ResourceHealth(kind, reason, "")), now);
        hub.writeStatus(resource, state.status(resource, null, now));
        return state.health().kind();
    }

    @ParameterizedTest
    @ValueSource(strings = {"NotAvailable", "Disconnected", "CopiesFail"})
    void stallsOnlyWhenTheTroubleLastsAndThenAlsoUnderAnotherGateway(String reason) {
        assertThat(report(0, Stalled, reason)).isEqualTo(Reconciling);
        assertThat(report(2, Reconciling, "Placing")).isEqualTo(Reconciling);
        assertThat(report(4, Stalled, reason)).isEqualTo(Reconciling);
        assertThat(report(5, Stalled, reason)).isEqualTo(Stalled);
        delay = new StallDelay();
        assertThat(report(6, Stalled, reason)).isEqualTo(Stalled);
    }

    @Test
    void countsAgainAfterARecoveryAndForANewSpec() {
        report(0, Stalled, "NotAvailable");
        report(1, Ready, "Serving");
        assertThat(report(10, Stalled, "NotAvailable")).isEqualTo(Reconciling);
        assertThat(report(15, Stalled, "NotAvailable")).isEqualTo(Stalled);
        hub.apply("web", SETTINGS.replace("settings", "mended"));
        assertThat(report(16, Stalled, "NotAvailable")).isEqualTo(Reconciling);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pending", "Stalled", "Refused", "TakenOver"})
    void reportsAtOnceWhatNeedsSomebody(String reason) {
        assertThat(report(0, Stalled, reason)).isEqualTo(Stalled);
    }

    @Test
    void aRenamedResourceIsNotStalledBeforeTheOldOneIsPruned() throws IOException {
        hub.pass(2);
        hub.apply("renamed", SETTINGS);
        hub.pass(30);
        assertThat(hub.reason("renamed")).isEqualTo("Refused");
        assertThat(hub.resource("renamed").status().kind()).isEqualTo(Reconciling);
        hub.pass(40);
        assertThat(hub.resource("renamed").status().kind()).isEqualTo(Stalled);
    }
}
