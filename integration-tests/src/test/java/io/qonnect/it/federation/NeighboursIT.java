package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links between tenants, from the resources in a hub to the Services in the members. */
@OnFleet
@Tag("slow")
class NeighboursIT {
    private static final String HERE = "edge-cost";
    private static final String THERE = "fog-cost";
    private static final String PROVIDER = "next-door";
    private static final String CALLER = "this-door";

    @TempDir
    static Path folder;

    private static TestHub hub;

    @BeforeAll
    static void start() throws InterruptedException {
        hub = new TestHub(folder);
        hub.startGateway();
        List.of(HERE, THERE).forEach(cluster -> hub.operator.run("set", "cluster", cluster, "network=flat"));
    }

    @AfterAll
    static void stop() {
        try {
            hub.stopGateway();
            List.of(CALLER, PROVIDER).forEach(hub::end);
            List.of(HERE, THERE).forEach(cluster -> hub.operator.run("set", "cluster", cluster, "network="));
        } finally {
            hub.close();
        }
    }

    @Test
    void aTenantKeepsItsLinkAndGetsAnotherOnlyWithConsent() {
        List.of(CALLER, PROVIDER).forEach(hub::createNamespace);
        hub.create(resource(PROVIDER, "ledger", provider("")));
        hub.create(resource(CALLER, "till", caller("1", "old")));
        await("the link").atMost(Fleet.PATIENCE).until(() -> hasStandIn("old"));

        hub.operator.run("set", "tenant", CALLER);
        change(CALLER, "till", caller("2", "old", "new"));
        assertThat(hub.awaitReason(CALLER, "till", "Disconnected"))
                .contains("new.next-door")
                .doesNotContain("old.next-door");
        assertThat(hub.get(CALLER, "till").path("status").toString()).doesNotContain("ledger", THERE);
        assertThat(List.of("old", "new")).filteredOn(NeighboursIT::hasStandIn).containsExactly("old");
        assertThat(hub.operator.attempt("doctor").out()).contains("this-door/till keeps its link to old.next-door");

        change(PROVIDER, "ledger", provider("qonnect.io/callers: this-door/till"));
        await("the allowed link").atMost(Fleet.PATIENCE).until(() -> hasStandIn("new"));
        hub.awaitReason(CALLER, "till", "Serving");

        change(PROVIDER, "ledger", provider("qonnect.io/callers: ''"));
        await("the end of both links").atMost(Fleet.PATIENCE).until(() -> !hasStandIn("old") && !hasStandIn("new"));
    }

    private static boolean hasStandIn(String service) {
        return Fleet.shared()
                .view(HERE)
                .get(new ApiResource("v1", "services"), PROVIDER, service)
                .isPresent();
    }

    private static void change(String namespace, String name, String component) {
        hub.patch(namespace, name, resource(namespace, name, component));
    }

    private static JsonNode resource(String namespace, String name, String component) {
        return TestHub.yaml(
                "{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {namespace: %s, name: %s}, spec: {components: [%s]}}"
                        .formatted(namespace, name, component));
    }

    private static String provider(String annotations) {
        String services = Stream.of("old", "new")
                .map(name ->
                        "{apiVersion: v1, kind: Service, metadata: {name: %s, annotations: {%s}}, spec: {selector: {app: main}, ports: [{port: 80}]}}, "
                                .formatted(name, annotations))
                .collect(Collectors.joining());
        return component(THERE, "", services + workload("1"));
    }

    private static String caller(String image, String... services) {
        return component(
                HERE,
                Stream.of(services)
                        .map(name -> "{application: next-door/ledger, service: " + name + "}")
                        .collect(Collectors.joining(", ")),
                workload(image));
    }

    private static String component(String cluster, String connectivity, String manifests) {
        return "{name: main, placement: {clusterAffinity: {clusterNames: [%s]}}, connectivity: [%s], manifests: [%s]}"
                .formatted(cluster, connectivity, manifests);
    }

    private static String workload(String image) {
        return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: main}, spec: {selector: {matchLabels: {app: main}}, template: {metadata: {labels: {app: main}}, spec: {containers: [{name: main, image: 'registry.example/main:"
                + image + "'}]}}}}";
    }
}
