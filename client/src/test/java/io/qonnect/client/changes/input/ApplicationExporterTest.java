package io.qonnect.client.changes.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.data.DataPermit;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationExporterTest {
    private static final String FULL = """
        apiVersion: qonnect.io/v1alpha1
        kind: Application
        metadata: {name: shop, namespace: team}
        spec:
          placement: {clusterAffinity: {exclude: [cloud-9]}}
          components:
          - name: web
            tier: [fog, cloud]
            replicas: 2
            startDeadline: 12m
            adopt: true
            serviceLevel: {latencyP95: 0.12345s, errorRate: 0.07%, window: 90s}
            connectivity: [{target: store, port: 6379, maxLatency: 20 ms, enforcement: Preferred, traffic: 20 GB/day}]
            manifests:
            - apiVersion: apps/v1
              kind: Deployment
              metadata: {name: web}
              spec:
                selector: {matchLabels: {app: web}}
                template:
                  metadata: {labels: {app: web}}
                  spec:
                    containers:
                    - {name: web, image: "web:1", env: [{name: STORE, value: "${store.address}"}]}
          - name: store
            tier: any
            placement:
              clusterAffinity: {clusterNames: [edge-1], labelSelector: {matchLabels: {zone: b}}}
            manifests:
            - apiVersion: v1
              kind: Service
              metadata: {name: store}
              spec: {ports: [{port: 6379}, {port: 9121}]}
          qos:
            weights: {energy: 3, pricing: 1}
            algorithm: WeightedSum
            constraints: [{metric: power.node, op: lte, value: "0.003 kWh/h"}]
            whenUnknown: Exclude
          failover: {cluster: {tolerationSeconds: 30}}
          rescheduling: {minImprovementPercent: 7.5, cooldown: 10m}
        """;

    @Test
    void parsesToTheSameWish() {
        Application before = read(FULL.getBytes(StandardCharsets.UTF_8));
        assertThat(again(before).key()).isEqualTo(before.key());
        assertThat(ApplicationSpecHasher.of(again(before).spec())).isEqualTo(ApplicationSpecHasher.of(before.spec()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"application.yaml", "application-cost.yaml", "application-performance.yaml"})
    void parsesToTheSameWishForAllExamples(String file) {
        Application before = ApplicationFileReader.read(Path.of("../examples/bookinfo", file))
                .orElseThrow()
                .application();
        assertThat(ApplicationSpecHasher.of(again(before).spec())).isEqualTo(ApplicationSpecHasher.of(before.spec()));
    }

    @Test
    void changesNothingButTheWeights() {
        Application before = read(FULL.getBytes(StandardCharsets.UTF_8));
        Application after = read(Json.bytes(
                ApplicationExporter.document(before.key(), before.spec(), Map.of(Objective.performance, 2.0))));
        assertThat(after.spec().qos().weight(Objective.performance)).isEqualTo(1);
        assertThat(after.spec().qos().weight(Objective.energy)).isZero();
        assertThat(after.spec().components()).isEqualTo(before.spec().components());
        assertThat(after.spec().qos().constraints())
                .isEqualTo(before.spec().qos().constraints());
    }

    private static Application again(Application application) {
        return read(Json.bytes(ApplicationExporter.document(application.key(), application.spec())));
    }

    private static Application read(byte[] bytes) {
        return ApplicationReader.read(bytes).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{requests: 1 kB/s, responses: 0.5 GiB/h}", "{responses: 10 Mbit/s}"})
    void keepsTheTrafficOfEachDirection(String traffic) {
        Application before = read(FULL.replace("20 GB/day", traffic).getBytes(StandardCharsets.UTF_8));
        assertThat(again(before).spec().components()).isEqualTo(before.spec().components());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {clusters: 3, across: zone} | null
        {clusters: 1}               | {waves: [100%], soak: 0, onFailure: Pause}
        {clusters: All, overrides: [{matchLabels: {size: '1', gpu: 'no'}, replicas: 0}]} | {waves: [2, 10%, 50%]}
        """)
    void keepsSpreadAndRollout(String spread, String rollout) {
        Application before = read("""
            {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {rollout: %s, components: [
              {name: web, spread: %s, manifests: [{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {
                selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: c}]}}}}]}]}}
            """.formatted(rollout, spread).getBytes(StandardCharsets.UTF_8));
        assertThat(before.spec().hasSpread()).isTrue();
        assertThat(again(before)).isEqualTo(before);
        ApplicationSpec placed = PlacementChange.ofTiers(before.key(), List.of(), List.of("edge"))
                .applyTo(before.spec());
        assertThat(ApplicationChange.republishing(before.key(), placed, Map.of(Objective.cost, 1.0), ChangeHeaders.NONE)
                        .orElseThrow()
                        .request()
                        .spec())
                .as("after set placement and set qos")
                .returns(before.spec().rollout(), ApplicationSpec::rollout)
                .returns(
                        before.spec().components().get(0).spread(),
                        spec -> spec.components().get(0).spread());
        assertThat(read(DisplayFormatter.yaml(ApplicationExporter.document(before.key(), before.spec()))
                        .getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{store: keys}", "{store: keys, maxPause: 90s, keepOld: 0, moveFor: Gain}"})
    void keepsDataAndWritesNoPermit(String data) {
        Application before = read("""
                {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {components: [
                  {name: db, data: %s, entry: Stays, manifests: [
                    {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {type: NodePort, selector: {app: db}, ports: [{port: 80}]}},
                    {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
                      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],
                      template: {metadata: {labels: {app: db}}, spec: {
                        initContainers: [{name: i, env: [], image: i}], containers: [{name: c, image: c, env: [{name: A, value: b}]}]}}}}]}]}}
                """.formatted(data).getBytes(StandardCharsets.UTF_8));
        ObjectNode document = ApplicationExporter.document(before.key(), before.spec());

        assertThat(before.spec().components().get(0).data()).isNotNull();
        assertThat(document.toString()).doesNotContain(DataPermit.VARIABLE);
        assertThat(again(before)).isEqualTo(before);
        assertThat(ApplicationSpecHasher.of(again(before).spec())).isEqualTo(ApplicationSpecHasher.of(before.spec()));
        assertThat(ApplicationChange.republishing(
                                before.key(),
                                PlacementChange.ofTiers(before.key(), List.of("db"), List.of("edge"))
                                        .applyTo(before.spec()),
                                Map.of(Objective.cost, 1.0),
                                ChangeHeaders.NONE)
                        .orElseThrow()
                        .request()
                        .spec())
                .as("after set placement and set qos")
                .extracting(spec -> spec.components().get(0))
                .returns(before.spec().components().get(0).data(), ComponentSpec::data)
                .returns(before.spec().components().get(0).manifests(), ComponentSpec::manifests);
        Application renamed =
                read(Json.bytes(ApplicationExporter.document(new AppKey("shop", "store"), before.spec())));
        assertThat(renamed.spec().components().get(0).manifests().toString())
                .contains("qonnect-data.store.db")
                .doesNotContain("qonnect-data.shop");
    }
}
