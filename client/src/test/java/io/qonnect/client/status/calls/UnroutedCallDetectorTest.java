package io.qonnect.client.status.calls;

import static io.qonnect.planner.connectivity.Parts.caller;
import static io.qonnect.planner.connectivity.Parts.component;
import static io.qonnect.planner.connectivity.Parts.pods;
import static io.qonnect.planner.connectivity.Parts.service;
import static io.qonnect.planner.connectivity.Parts.spec;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnroutedCallDetectorTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final ComponentSpec FRONT = component("front", caller("http://api/items"));
    private static final ComponentSpec API = component("api", service("api"), pods("api", "api"));
    private static final ComponentSpec STORE = component("store", service("store"), pods("store", "store"));
    private static final ComponentSpec CONNECTED_API = component(
            "api", List.of(TestRecords.dependency("store", "store", 9080)), service("api"), pods("api", "api"));

    private static List<Warning> unlinked(ComponentSpec... components) {
        return UnroutedCallDetector.unlinked(Bookinfo.KEY, spec(components), Map.of());
    }

    private static List<Warning> unlinkedBeside(ComponentSpec provider, ComponentSpec caller) {
        Wish other = new SpecBuilder().component(provider).wish(Bookinfo.KEY, 1);
        return UnroutedCallDetector.unlinked(SHOP, spec(caller), Map.of(Bookinfo.KEY, other));
    }

    @Test
    void namesCallsThatFirstConnectivityEntryEnds() {
        assertThat(UnroutedCallDetector.ended(spec(FRONT, API, STORE), spec(FRONT, CONNECTED_API, STORE)))
                .allMatch(ended -> ended.code() == WarningCode.LINK_ENDS)
                .map(Warning::values)
                .satisfiesExactly(
                        api -> assertThat(api)
                                .startsWith("front, store", "api")
                                .last()
                                .asString()
                                .contains("{target: api, service: api}"),
                        store -> assertThat(store).startsWith("front", "store"));
    }

    @Test
    void namesCallsToServiceThatIsGone() {
        assertThat(UnroutedCallDetector.ended(spec(FRONT, API), spec(FRONT)))
                .containsExactly(WarningCode.SERVICE_REMOVED.of("front", "api"));
    }

    @Test
    void findsNoEndInRenameOrMerge() {
        assertThat(UnroutedCallDetector.ended(
                        spec(FRONT, API), spec(FRONT, component("web", service("api"), pods("api", "api")))))
                .isEmpty();
        assertThat(UnroutedCallDetector.ended(
                        spec(FRONT, API), spec(component("front", service("api"), pods("api", "api")))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    wget http://api/items               | true
                    --to=api:9080                       | true
                    postgres://app:secret@api/db        | true
                    api.bookinfo.svc.cluster.local      | true
                    http://api.bookinfo:9080            | true
                    start the api                       | false
                    api:17                              | false
                    http://api.example.org              | false
                    http://my-api:9080                  | false
                    http://${api.host}:9080             | false
                    """)
    void namesMentionedCallThatIsNotLinked(String argument, boolean mentioned) {
        assertThat(unlinked(component("front", caller(argument)), CONNECTED_API, STORE))
                .hasSize(mentioned ? 1 : 0);
        assertThat(unlinked(component("front", caller(argument)), API, STORE)).isEmpty();
    }

    @Test
    void findsHostInVariablesAndSecrets() {
        ObjectNode secret = Json.mapper().createObjectNode().put("kind", "Secret");
        secret.putObject("data").put("DB_HOST", "YXBp").put("broken", "a=");

        assertThat(unlinked(component("front", secret), CONNECTED_API, STORE)).hasSize(1);
    }

    @Test
    void namesServiceThatCannotBeLinked() {
        ObjectNode local = service("api");
        local.withObject("/spec").put("internalTrafficPolicy", "Local");

        assertThat(unlinked(FRONT, component("api", local, pods("api", "api"))))
                .containsExactly(
                        WarningCode.CALLS_ONLY_LOCAL.of("front", "api", "it has internalTrafficPolicy: Local"));
    }

    @Test
    void saysHowToLinkServiceOfAnotherApplication() {
        ComponentSpec front = component("front", caller("http://api.bookinfo.svc.cluster.local"));
        ComponentSpec named = front.withForeignServices(List.of(new CrossAppServiceRef(Bookinfo.KEY, "api")));

        assertThat(unlinkedBeside(API, front))
                .map(Warning::text)
                .singleElement()
                .asString()
                .contains("Add {application: bookinfo, service: api}");
        assertThat(unlinkedBeside(API, named)).isEmpty();
        assertThat(unlinkedBeside(API, FRONT)).isEmpty();
        assertThat(unlinkedBeside(STORE, named))
                .extracting(Warning::code)
                .containsExactly(WarningCode.CALLS_LEAD_NOWHERE);
        assertThat(UnroutedCallDetector.ended(spec(named), spec(front)))
                .containsExactly(WarningCode.FOREIGN_LINK_ENDS.of("front", "api.bookinfo"));
    }
}
