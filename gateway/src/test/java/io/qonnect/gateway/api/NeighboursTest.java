package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.access.NamespaceSet;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.Neighbourhood;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.RequestGenerator;
import io.qonnect.gateway.model.FederationModelChanges;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Sends every operation of the OpenAPI file to two federations that differ only in a neighbour, and compares the
 * replies. A new operation is covered as soon as the file describes it.
 */
class NeighboursTest {
    private static final AppKey OWN = new AppKey(RecordedGateway.OWN, "caller");
    private static final String PATH = "/applications/" + OWN;
    private static final List<String> NEEDS_CONSENT = List.of("db.next-door");

    @AutoClose
    private final RecordedGateway one = new RecordedGateway();

    @AutoClose
    private final RecordedGateway other = new RecordedGateway();

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a mention of the host,                false, false, ",
        "a mention of a host that allows it,   false, true,  hello/caller",
        "a call without consent,               true,  true,  ",
        "a call that the owner gave to others, true,  true,  telltale/other",
        "a refused call without tenants,       true,  false, ''"
    })
    void everyReplyIsTheSameWhetherTheNeighbourExistsOrNot(
            String name, boolean declaresCall, boolean tenants, @Nullable String callers) {
        caller(one, declaresCall, tenants).runNeighbour(Neighbourhood.NEAR, callers);
        caller(other, declaresCall, tenants);

        assertThat(detail(one, "viewer")).isNotEqualTo(detail(other, "viewer"));
        assertSameForTheTeam(declaresCall);
    }

    @Test
    void anAllowedCallTellsNotWhereItIsAnswered() {
        caller(one, true, true).runNeighbour(Neighbourhood.NEAR, "hello/*");
        caller(other, true, true).runNeighbour(Neighbourhood.HOME, "hello/*");

        assertThat(detail(one, "viewer").path("calls").findValuesAsText("toCluster"))
                .contains(Neighbourhood.NEAR);

        assertSameForTheTeam(true);
    }

    @Test
    void anAllowedCallThatFailsTellsNotWhy() {
        caller(one, true, true).runNeighbour(Neighbourhood.ISLAND, "*");

        assertThat(detail(one, "viewer").at("/status/troubles/0").asText()).contains(Neighbourhood.ISLAND);
        assertThat(detail(one, "team").at("/status/state").asText()).isEqualTo("Disconnected");
        assertThat(detail(one, "team") + one.as("team").get("/findings").text()).doesNotContain(Neighbourhood.ISLAND);
    }

    @Test
    void aTeamSeesThatItsAllowedCallWorksAndWhatToAskForOtherwise() {
        caller(one, true, true).runNeighbour(Neighbourhood.HOME, "hello/caller");
        caller(other, true, true).runNeighbour(Neighbourhood.HOME, null);

        assertThat(detail(one, "team").at("/status/state").asText()).isEqualTo("Serving");
        assertThat(detail(one, "team").path("calls")).singleElement().satisfies(call -> {
            assertThat(call.path("state").asText()).isEqualTo("Working");
            assertThat(call.hasNonNull("toCluster")).isFalse();
        });
        assertThat(detail(other, "team").at("/status/troubles/0").asText())
                .contains("hello/caller", CrossAppServiceRef.CALLERS);
    }

    @Test
    void aPreviewCannotTryOutNamesWhereNoConsentIsNeeded() {
        caller(one, false, false).runNeighbour(Neighbourhood.NEAR, null);
        caller(other, false, false);

        assertThat(preview(one, "team", true)).isEqualTo(preview(other, "team", true));
        assertThat(preview(one, "viewer", true)).isNotEqualTo(preview(other, "viewer", true));
    }

    @Test
    void theStreamTellsATeamNothingWhenItsNeighbourAppears() {
        Neighbourhood records = caller(one, false, false);
        one.takeChanges();
        records.runNeighbour(Neighbourhood.NEAR, null);
        one.refresh();

        FederationModelChanges changes = one.takeChanges();
        NamespaceSet own = NamespaceSet.of(Set.of(OWN.namespace()));
        assertThat(changes.applicationsFor(new Rights(own, own, false))).isEmpty();
        assertThat(changes.applicationsFor(Rights.VIEW_ALL)).contains(OWN, Neighbourhood.NEIGHBOUR);
    }

    private void assertSameForTheTeam(boolean declaresCall) {
        one.refresh();
        other.refresh();
        one.advise();
        other.advise();
        one.skipTo(30_000);
        other.skipTo(30_000);
        assertThat(preview(one, "team", declaresCall)).isEqualTo(preview(other, "team", declaresCall));
        List<RequestGenerator.Request> requests = Stream.of(Neighbourhood.NEIGHBOUR, OWN)
                .flatMap(key -> new RequestGenerator(1, key, "web", Neighbourhood.NEAR).valid().stream())
                .toList();
        assertThat(requests.stream().map(RequestGenerator.Request::operation))
                .containsAll(new ApiDescription()
                        .operations().stream()
                                .map(ApiDescription.Operation::id)
                                .filter(id -> !RequestGenerator.LEFT_OUT.contains(id))
                                .toList());
        for (RequestGenerator.Request request : requests) {
            assertThat(reply(request, one))
                    .as(request.toString())
                    .doesNotContain(Neighbourhood.TELLTALE)
                    .isEqualTo(reply(request, other));
        }
    }

    private static String reply(RequestGenerator.Request request, RecordedGateway gateway) {
        ApiClient.Reply reply = request.sendBy(gateway.as("team"));
        return reply.status() + " " + reply.text();
    }

    private static Neighbourhood caller(RecordedGateway gateway, boolean declaresCall, boolean tenants) {
        DecisionLogReducer log = gateway.read(state -> state.view().decisionState());
        Neighbourhood records =
                new Neighbourhood(gateway::add, log.systemId().orElseThrow(), log.epoch() + 1, gateway.now());
        if (tenants) {
            gateway.add(
                    Topics.TENANTS,
                    Tenant.DEFAULT,
                    Tenant.builder(Tenant.DEFAULT, 1).build());
        }
        records.run(
                Neighbourhood.caller(OWN, declaresCall),
                Neighbourhood.HOME,
                declaresCall && tenants ? NEEDS_CONSENT : List.of());
        return records;
    }

    private static JsonNode detail(RecordedGateway gateway, String user) {
        gateway.refresh();
        return gateway.as(user).get(PATH).is(200).json();
    }

    private static JsonNode preview(RecordedGateway gateway, String user, boolean declaresCall) {
        return gateway.as(user)
                .send("PUT", PATH + "?dryRun=true", Neighbourhood.caller(OWN, declaresCall))
                .is(200)
                .json()
                .path("unlinked");
    }
}
