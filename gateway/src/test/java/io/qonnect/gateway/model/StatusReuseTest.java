package io.qonnect.gateway.model;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.DerivedStatusCache;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Visibility;
import io.qonnect.gateway.fixture.Neighbourhood;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A listing that reuses the gateway's statuses shows what a listing without them shows, also while they are outdated. */
class StatusReuseTest {
    private static final AppKey CALLER = new AppKey(RecordedGateway.OWN, "caller");

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    private final DecisionLogReducer log = gateway.read(state -> state.view().decisionState());
    private final Neighbourhood records =
            new Neighbourhood(gateway::add, log.systemId().orElseThrow(), log.epoch() + 1, gateway.now());

    @BeforeEach
    void runACallerWhoseCallWorks() {
        gateway.add(
                Topics.TENANTS,
                Tenant.DEFAULT,
                Tenant.builder(Tenant.DEFAULT, 1).build());
        records.run(Neighbourhood.caller(CALLER, true), Neighbourhood.HOME, List.of("db.next-door"));
        records.runNeighbour(Neighbourhood.HOME, "hello/caller");
        gateway.refresh();
    }

    @Test
    void reusesAStatusWithoutTrouble() {
        assertThat(listedCaller()).isSameAs(cachedCaller());
    }

    @Test
    void seesACallThatFailsThroughAChangeOfAnotherApplication() {
        records.runNeighbour(Neighbourhood.ISLAND, "*");

        assertThat(cachedCaller().state()).isEqualTo(AppState.Serving);
        assertThat(listedCaller().state()).isEqualTo(AppState.Disconnected);
    }

    @Test
    void ignoresTheReportsOfARevokedClusterAtOnce() {
        AppStatus before = cachedCaller();
        gateway.add(
                Topics.CLUSTERS,
                Neighbourhood.HOME,
                gateway.read(state -> requireNonNull(state.view().clusters().get(Neighbourhood.HOME)))
                        .asRevoked());

        assertThat(listedCaller()).isNotEqualTo(before);
    }

    private AppStatus cachedCaller() {
        return caller(gateway.read(state -> state.statuses(Visibility.ALL).toList()));
    }

    /** Returns the caller in a listing, after comparing listings with and without reuse for two readers. */
    private AppStatus listedCaller() {
        for (Visibility reader : List.of(Visibility.ALL, Visibility.only(RecordedGateway.OWN))) {
            assertThat(list(reader, true)).isEqualTo(list(reader, false));
        }
        return caller(list(Visibility.ALL, true));
    }

    private List<AppStatus> list(Visibility reader, boolean reuse) {
        return gateway.read(state -> {
            FederationView copy = new FederationView();
            copy.copyFrom(state.view(), any -> true, reader);
            return reuse ? DerivedStatusCache.of(state.statuses(reader)).all(copy) : AppStatus.all(copy);
        });
    }

    private static AppStatus caller(List<AppStatus> statuses) {
        return statuses.stream()
                .filter(status -> status.application().equals(CALLER))
                .findFirst()
                .orElseThrow();
    }
}
