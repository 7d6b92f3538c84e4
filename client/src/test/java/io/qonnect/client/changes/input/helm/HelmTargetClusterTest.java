package io.qonnect.client.changes.input.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.qonnect.client.changes.input.rendering.RenderedManifests;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renders a chart that asks for capabilities, with the installed Helm. */
class HelmTargetClusterTest {
    private static final Map<String, List<String>> PLAIN = Map.of("policy/v1", List.of("PodDisruptionBudget"));
    private static final Map<String, List<String>> WITH_ROUTES =
            Map.of("policy/v1", List.of("PodDisruptionBudget"), "route.openshift.io/v1", List.of("Route"));

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path chart;

    private final FederationView view = new FederationView();

    @BeforeEach
    void writeChart() throws IOException {
        assumeThat(Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(folder -> Path.of(folder, "helm")))
                .anyMatch(Files::isExecutable);
        Files.createDirectory(chart.resolve("templates"));
        Files.writeString(
                chart.resolve("Chart.yaml"), "{apiVersion: v2, name: web, version: 1.0.0, kubeVersion: '>=1.9.0-0'}");
        Files.writeString(chart.resolve("templates/all.yaml"), """
            version: {{ .Capabilities.KubeVersion.Version }}
            budgets: {{ .Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget" }}
            routes: {{ .Capabilities.APIVersions.Has "route.openshift.io/v1" }}
            camel: {{ .Capabilities.APIVersions.Has "camel.apache.org/v1" }}
            """);
    }

    @Test
    void hasAcceptedKindsWithoutMembers() {
        assertThat(text(HelmTargetCluster.withoutMembers(List.of())))
                .contains("budgets: true", "routes: false", "camel: false");
    }

    @Test
    void hasOldestVersionAndCommonKindsAndSaysSo() {
        join("a", Tier.cloud, TestRecords.servedApi("v1.30.2-gke.100", WITH_ROUTES));
        join("b", Tier.edge, TestRecords.servedApi("v1.9.11+k3s1", PLAIN));
        HelmTargetCluster target = HelmTargetCluster.of(view, List.of(), List.of());

        assertThat(text(target)).contains("version: v1.9.11", "budgets: true", "routes: false");
        assertThat(render(target).remarks())
                .singleElement()
                .asString()
                .contains("web/templates/all.yaml would be different");
    }

    @Test
    void countsOnlyMembersOfTheTiers() {
        join("a", Tier.cloud, TestRecords.servedApi("v1.30.2", WITH_ROUTES));
        join("b", Tier.edge, TestRecords.servedApi("v1.29.0", PLAIN));
        HelmTargetCluster target = HelmTargetCluster.of(view, List.of("cloud"), List.of());

        assertThat(HelmTargetCluster.of(view, List.of(), List.of("a"))).isEqualTo(target);

        assertThat(text(target)).contains("version: v1.30.2", "routes: true");
        assertThat(render(target).remarks()).isEmpty();
    }

    @Test
    void namesMembersWithOlderAgents() {
        register("old", Tier.fog);
        HelmTargetCluster target = HelmTargetCluster.of(view, List.of(), List.of());

        assertThat(text(target)).contains("budgets: true");
        assertThat(render(target).remarks()).singleElement().asString().contains("without regard to old");
    }

    @Test
    void letsFlagsOverrideMembers() {
        join("a", Tier.cloud, TestRecords.servedApi("v1.30.2", WITH_ROUTES));
        HelmTargetCluster members = HelmTargetCluster.of(view, List.of(), List.of());

        assertThat(text(members.overriddenBy("1.28.3", List.of()))).contains("version: v1.28.3", "routes: true");
        assertThat(text(members.overriddenBy(null, List.of("camel.apache.org/v1/Pipe"))))
                .contains("version: v1.30.2", "budgets: true", "routes: false", "camel: true");
    }

    @Test
    void ignoresMalformedReportsAndTakesThousandsOfKinds() {
        Map<String, List<String>> kinds = new HashMap<>(WITH_ROUTES);
        kinds.put("a\"b,camel.apache.org/v1", List.of());
        for (int i = 0; i < 3_000; i++) {
            kinds.put("service" + i + ".provider.example.org/v1beta1", List.of("Instance"));
        }
        join("a", Tier.cloud, TestRecords.servedApi("latest", kinds));

        assertThat(text(HelmTargetCluster.of(view, List.of(), List.of()))).contains("routes: true", "camel: false");
    }

    @Test
    void namesVersionThatChartRefuses() {
        join("a", Tier.cloud, TestRecords.servedApi("v1.8.0", PLAIN));

        assertThatThrownBy(() -> render(HelmTargetCluster.of(view, List.of(), List.of())))
                .hasMessageContaining("for Kubernetes v1.8.0 (see --kube-version");
    }

    @Test
    void refusesEncryptedValues() throws IOException {
        Path values =
                Files.writeString(chart.resolve("secrets.yaml"), "{password: 'ENC[...]', sops: {mac: 'ENC[...]'}}");

        assertThatThrownBy(
                        () -> new Chart(chart, List.of(values), List.of(), HelmTargetCluster.withoutMembers(List.of()))
                                .render(AppKey.parse("shop")))
                .hasMessageContainingAll("secrets.yaml", "is encrypted by SOPS");
    }

    private void register(String name, Tier tier) {
        byte[] value = Json.bytes(ClusterRegistration.open(name, tier, null, null, Map.of(), Map.of()));
        view.accept(TopicRecord.withoutHeaders(Topics.CLUSTERS, 0, 0, 0, name, value));
    }

    private void join(String name, Tier tier, ServedApi api) {
        register(name, tier);
        byte[] value = Json.bytes(Report.of("i", 1, Heartbeat.builder(1_000).build(), api));
        view.accept(TopicRecord.withoutHeaders(Topics.reports(name), 0, 0, 0, Report.API_KEY, value));
    }

    private RenderedManifests render(HelmTargetCluster target) {
        return new Chart(chart, List.of(), List.of(), target).render(AppKey.parse("shop"));
    }

    private String text(HelmTargetCluster target) {
        return String.join("", render(target).files().values());
    }
}
