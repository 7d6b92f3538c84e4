package io.qonnect.client.analysis.whatif;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.store.versions.SpecDiffGenerator;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.connectivity.MeshFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests questions about applications with Istio's proxies or with overrides. */
class ClusterFeaturesWhatIfTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final String BY_COST = "qos: {weights: {cost: 1}}";

    private final SettledFederation federation = new SettledFederation()
            .cluster("cheap", 10, "price=1 EUR/h", "label.cloud=aws")
            .cluster("middle", 10, "price=2 EUR/h")
            .cluster("dear", 10, "price=4 EUR/h");

    /** Returns the federation with Istio in all clusters but middle, and a proxy in the pods that run. */
    private DryRunSnapshot withIstio() {
        DryRunInput before = federation.state().situation();
        Map<String, ClusterRecords> clusters = new TreeMap<>();
        before.clusters().forEach((name, records) -> {
            List<ClusterRecords.TimestampedReport> reports = new ArrayList<>(records.reports());
            Heartbeat heartbeat = Heartbeat.builder(1000)
                    .takesLinks(true)
                    .takesMeshLinks(true)
                    .build();
            List<Report> added = new ArrayList<>(List.of(Report.of(
                    "a",
                    100,
                    heartbeat,
                    name.equals("middle") ? TestRecords.servedApi("v1.34.3", Map.of()) : MeshFixture.istio())));
            records.report(SHOP.component("web"))
                    .ifPresent(
                            copy -> added.add(Report.of("a", 101, copy.withProxies(Map.of("Deployment/web", true)))));
            added.forEach(report -> reports.add(new ClusterRecords.TimestampedReport(report, SettledFederation.NOW)));
            clusters.put(name, new ClusterRecords(name, records.registration(), records.profile(), reports, Set.of()));
        });
        return new DryRunSnapshot(
                new DryRunInput(
                        before.systemId(), before.epoch(), clusters, before.wishes(), before.decisions(), Set.of()),
                Map.of(),
                true);
    }

    private static List<String> destinations(DryRunSnapshot state, WhatIfQuestion question) {
        return WhatIfEvaluator.answer(state, question, SettledFederation.NOW).moves().stream()
                .map(move -> String.valueOf(move.to()))
                .toList();
    }

    private static ApplicationSpec patched(String value) {
        String overrides =
                "overrides: [{matchLabels: {cloud: aws}, patches: [{kind: Deployment, metadata: {name: web, annotations: {role: %s}}}]}]";
        return spec(BY_COST, component("web", overrides.formatted(value), deployment("web")));
    }

    @Test
    void podsWithAProxyPassOverAClusterWithoutIstio() {
        federation
                .publish(SHOP, spec(BY_COST, component("web", "", deployment("web"))))
                .settle();

        assertThat(destinations(withIstio(), WhatIfQuestion.draining("cheap"))).containsExactly("dear");
        assertThat(destinations(withIstio(), WhatIfQuestion.ofLostClusters("cheap")))
                .containsExactly("dear");
    }

    @Test
    void anOverrideTiesAComponentToNoClusterAndAPreviewShowsItsChange() {
        federation.publish(SHOP, patched("reader")).settle();

        assertThat(destinations(federation.state(), WhatIfQuestion.draining("cheap")))
                .containsExactly("middle");
        assertThat(SpecDiffGenerator.of(
                                SHOP,
                                SpecDiffGenerator.Side.of(1, patched("reader")),
                                SpecDiffGenerator.Side.of(2, patched("writer")))
                        .lines())
                .anyMatch(line -> line.startsWith("+") && line.contains("writer"));
    }
}
