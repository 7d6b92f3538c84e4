package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.backup.Backup;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the mesh, overrides and priorities pass through a hub, a rollback and a backup. */
class ClusterFeaturesResourceTest {
    private static final String LABELS = "namespaceLabels: {istio-injection: enabled}";
    private static final String POLICY =
            "{apiVersion: security.istio.io/v1, kind: PeerAuthentication, metadata: {name: x}, spec: {mtls: {mode: STRICT}}}";
    private static final String OVERRIDES =
            "overrides: [{matchLabels: {cloud: aws}, patches: [{kind: Deployment, metadata: {name: web, annotations: {only: on-aws}}}]}]";
    private static final String WEB = component("web", "", deployment("web"));
    private static final String API = component("api", "", deployment("api"));

    private final InMemoryHub hub = new InMemoryHub();

    private static String spec(String fields, String... components) {
        return "{components: " + List.of(components) + ", " + fields + "}";
    }

    private static String component(String name, String fields, String manifest) {
        return "{name: " + name + ", manifests: [" + manifest + "], " + fields + "}";
    }

    private static String deployment(String name) {
        return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: main, image: main}]}}}}"
                .formatted(name);
    }

    private void publish(String name, String spec) throws IOException {
        hub.applySpec(name, spec);
        hub.pass(5);
    }

    private ApplicationSpec stored(String name) {
        return hub.wish(name).wanted().orElseThrow();
    }

    static List<String> versions() {
        return List.of(
                spec(LABELS, WEB, component("base", "", POLICY)),
                spec("", component("web", OVERRIDES, deployment("web"))));
    }

    @Test
    void whatRemainsOfASplitResourceKeepsItsProxiesAndTheOrderOfHooks() throws IOException {
        publish("old", spec(LABELS + ", hooks: Ordered", WEB, API));

        hub.applySpec("new", spec(LABELS, API));
        hub.delete("old");
        hub.pass(2);

        assertThat(stored("old").components())
                .singleElement()
                .returns("web", ComponentSpec::name)
                .returns(true, ComponentSpec::orderedHooks)
                .returns(Map.of("istio-injection", "enabled"), ComponentSpec::namespaceLabels);
    }

    @Test
    void aCommitThatChangesOnlyAPatchIsPublishedOnce() throws IOException {
        String spec = spec("", component("web", OVERRIDES, deployment("web")));
        publish("web", spec);

        publish("web", spec.replace("on-aws", "changed"));
        hub.pass(700);

        assertThat(hub.specs).hasSize(2);
        assertThat(stored("web").components().get(0).overrides().toString()).contains("changed");
    }

    @Test
    void aResourceWaitsUntilItsTenantMayUseThePriorityClass() throws IOException {
        hub.tenants.served = true;
        hub.tenants.apply("shop", "{}");
        hub.applySpec("web", spec("", WEB.replace("containers:", "priorityClassName: high, containers:")));
        hub.pass(15);
        assertThat(hub.resource("web").status().code()).isEqualTo(ErrorCodes.TENANT_OBJECT);

        hub.tenants.apply("shop", "{allow: {priorityClasses: [high]}}");
        hub.pass(15);

        assertThat(stored("web").components().get(0).manifests().toString()).contains("high");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aRollbackBringsLabelsPoliciesAndPatchesBack(String spec) throws IOException {
        publish("web", spec);
        Wish first = hub.wish("web");
        publish("web", spec.replace(LABELS, "").replace(OVERRIDES, "").replace("STRICT", "PERMISSIVE"));
        assertThat(hub.wish("web").spec()).isNotEqualTo(first.spec());

        ChangeHeaders headers = ChangeHeaders.by("ops").takingOver(true);
        ApplicationChange change = ApplicationChange.republishing(
                        first.application(),
                        hub.model.read(state -> StoredSpecReader.written(state.view(), first)),
                        headers)
                .orElseThrow();
        hub.spec(first.application(), change.value(), headers);
        hub.pass(2);

        assertThat(hub.wish("web").spec()).isEqualTo(first.spec());
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aBackupKeepsLabelsPoliciesAndPatches(String spec) throws IOException {
        publish("web", spec);
        AppKey key = hub.wish("web").application();
        Backup backup =
                Backup.parse(hub.model.read(state -> Backup.of(state.view()).text()));

        InMemoryHub restored = new InMemoryHub();
        restored.spec(
                key, Json.bytes(Objects.requireNonNull(backup.applications().get(key))), backup.headers(key, "ops"));
        restored.pass(1);

        assertThat(restored.wish("web").spec()).isEqualTo(stored("web"));
    }
}
