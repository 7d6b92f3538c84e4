package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the objects that Intake lets pass from and to a spread component: Ingresses and shared configuration. */
class SpreadObjectPassingTest {
    private static final String TWO = "spread: {clusters: 2}";
    private static final String INGRESS =
            "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}";
    private static final String SETTINGS =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {site: '${cluster.name}'}}";

    private static final String CACHE =
            "{apiVersion: v1, kind: Service, metadata: {name: cache}, spec: {type: ExternalName, externalName: cache.example.org}}";

    /** The first wave outlasts each test. */
    private static final String WAVES = "rollout: {waves: [1], soak: 1h}";

    private final SpreadLead fleet = new SpreadLead();

    @BeforeEach
    void connect() {
        Connectivity network = TestRecords.connectivity(ConnectivityDriverType.SERVICE, "one", null, Map.of());
        Stream.of("a", "b").forEach(cluster -> fleet.declare(cluster, open -> open.withConnectivity(network)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            spread: {clusters: 2}                 | spread: {clusters: 2}, entry: Follows | web-entry@a web-entry@b
            spread: {clusters: 2}                 | spread: {clusters: 2}, entry: Stays   | web-entry@a
            adopt: false                          | spread: {clusters: 2}, entry: Follows | web-entry@a web-entry@b
            spread: {clusters: 2}, entry: Follows | spread: {clusters: 2}                 | web@a web@b
            spread: {clusters: 2}, entry: Stays   | spread: {clusters: All}               | web@a web@b
            spread: {clusters: All}               | spread: {clusters: 2}, entry: Follows | web-entry@a web-entry@b
            """)
    void ingressPassesBetweenAComponentAndItsEntry(String before, String after, String holders) {
        serve(component("web", before, "web:1", INGRESS));
        serve(component("web", after, "web:1", INGRESS));

        assertThat(holdersOf("Ingress/web")).containsExactlyInAnyOrder(holders.split(" "));
        assertThat(fleet.lead().states())
                .allMatch(state -> state.endsWith(":Serving"))
                .contains("web@a:Serving", "web@b:Serving");
    }

    @Test
    void sharedConfigMapHasOneContentInEachCluster() {
        String reader = component("api", TWO, "api:1")
                .replace("image: ", "envFrom: [{configMapRef: {name: settings}}], image: ");
        serve(component("web", TWO, "web:1", SETTINGS), reader);

        for (String cluster : List.of("a", "b")) {
            assertThat(fleet.shop.command("api", cluster).shared())
                    .singleElement()
                    .satisfies(shared -> {
                        assertThat(shared.at("/data/site").asText()).isEqualTo(cluster);
                        assertThat(fleet.shop.command("web", cluster).objects()).contains(shared);
                    });
        }
    }

    private void serve(String... components) {
        publish("", components);
        settle();
    }

    /** Returns the copies whose commands apply or hold an object. */
    private List<String> holdersOf(String object) {
        return fleet.lead().decision().copies().stream()
                .filter(copy -> {
                    Command command = fleet.shop.command(copy.component(), copy.cluster());
                    return command.keep().contains(object)
                            || command.objects().stream().map(ObjectIds::of).anyMatch(object::equals);
                })
                .map(copy -> copy.component() + "@" + copy.cluster())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"'', ', entry: Follows', web-entry@a web-entry@b", "', entry: Follows', '', web@a web@b"})
    void aComponentThatPassesAnIngressSkipsItsWaves(String before, String after, String holders) {
        serve(component("web", TWO + before, "web:1", INGRESS));
        publish(WAVES, component("web", TWO + after, "web:1", INGRESS));
        settle();

        assertThat(holdersOf("Ingress/web")).containsExactlyInAnyOrder(holders.split(" "));
    }

    @Test
    void noBaselineCopyKeepsAnObjectThatAStalledVersionDroppedAndALaterOneGaveAway() {
        String api = component("api", "", "api:1");
        serve(component("web", TWO, "web:1", CACHE), api);
        publish(WAVES, component("web", TWO, "web:bad"), api);
        fleet.lead().says("web", fleet.clustersAt("web", 2).get(0), CopyCondition.Failed);
        assertThat(fleet.clustersAt("web", 1)).containsExactly("a", "b");

        publish(WAVES, component("web", TWO, "web:2"), component("api", "", "api:1", CACHE));
        settle();

        assertThat(holdersOf("Service/cache")).containsExactly("api@a");
    }

    @Test
    void anObjectThatGoesToAnotherTierLeavesTheWavesAlone() {
        serve(component("web", TWO + ", tier: edge", "web:1", CACHE));
        Stamp waiting = fleet.lead().the("web", "b").stamp();

        publish(
                WAVES,
                component("web", TWO + ", tier: edge", "web:2"),
                component("api", "tier: cloud", "api:1", CACHE));

        fleet.allAvailable();

        assertThat(fleet.clustersAt("web", 1)).containsExactly("b");
        assertThat(fleet.lead().the("web", "b").stamp())
                .as("a copy that waits for its wave needs no command")
                .isEqualTo(waiting);
    }

    @ParameterizedTest
    @ValueSource(strings = {TWO, "spread: {clusters: All}"})
    void aRenameRightAfterTheEndOfSpreadKeepsTheWorkloadRunning(String spread) {
        serve(component("web", spread, "web:1"));
        publish("", component("web", "", "web:1"));
        fleet.publish(
                "",
                List.of(component("web", "", "web:1").replaceFirst("name: web", "name: front")),
                "front b=0.9 a=0.8");

        assertThat(fleet.lead().states()).anyMatch(state -> state.startsWith("web@") && state.endsWith(":Serving"));
        settle();
        assertThat(fleet.lead().states()).singleElement().asString().matches("front@.:Serving");
    }

    private void publish(String top, String... components) {
        fleet.publish(top, List.of(components), "web a=0.9 b=0.8", "web-entry a=0.9 b=0.8", "api a=0.9 b=0.8");
    }

    private void settle() {
        for (int round = 0; round < 3; round++) {
            fleet.lead().settle();
            fleet.lead().pass(Duration.ofMinutes(2));
        }
    }
}
