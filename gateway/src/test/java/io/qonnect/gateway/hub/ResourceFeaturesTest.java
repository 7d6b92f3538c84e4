package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.backup.Backup;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.client.status.AppStatus;
import io.qonnect.gateway.fixture.DataMoves;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests resources whose applications have data or an entry, or are paused, rolled back or restored. */
class ResourceFeaturesTest {
    private static final String DATABASE = components(component("db", "data: {store: keys}", statefulSet("db")));
    private static final String PLAIN = components(component("db", "", statefulSet("db")));
    private static final String BALANCER =
            "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}}";

    private final InMemoryHub hub = new InMemoryHub();

    private static String components(String component) {
        return "{components: [" + component + "]}";
    }

    private void publish(String name, String spec) throws IOException {
        hub.applySpec(name, spec);
        hub.pass(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void revertingTheRefusedRenameOfADatabaseDeletesNothing(boolean prunesFirst) throws IOException {
        publish("old", DATABASE);
        if (prunesFirst) {
            hub.delete("old");
            hub.pass(10);
        }
        publish("new", DATABASE);
        if (!prunesFirst) {
            hub.delete("old");
        }
        hub.pass(120);
        assertThat(hub.resource("new").status().code()).isEqualTo(ErrorCodes.OBJECT_OWNED);

        hub.delete("new");
        hub.pass(120);
        assertThat(hub.wish("old").deleted()).isFalse();

        publish("old", DATABASE);
        assertThat(hub.wish("old").owner()).isEqualTo("hub/main");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spread: {clusters: All}", "typo: true"})
    void revertingAnyRefusedRenameDeletesNoClaim(String refusedField) throws IOException {
        publish("old", PLAIN);
        hub.applySpec("new", components(component("db", refusedField, statefulSet("db"))));
        hub.delete("old");
        hub.pass(120);
        hub.restartGateway();
        hub.streamsRuns = false;

        hub.remove("new");
        hub.pass(60);
        hub.streamsRuns = true;
        hub.pass(60);

        assertThat(hub.resources()).isEmpty();
        assertThat(hub.wish("old").deleted()).isFalse();
    }

    @Test
    void aRenameDeletesTheClaimsThatItLeavesOut() throws IOException {
        publish("old", components(component("db", "", statefulSet("db"), deployment("web"))));

        hub.delete("old");
        hub.applySpec("new", components(component("web", "", deployment("web"))));
        hub.pass(60);

        assertThat(hub.wish("old").deleted()).isTrue();
    }

    @Test
    void aRefusedSplitKeepsTheDatabaseInItsResource() throws IOException {
        publish("old", DATABASE);

        hub.applySpec("new", DATABASE);
        hub.applySpec("old", components(component("web", "", deployment("web"))));
        hub.pass(120);

        assertThat(hub.reason("old")).isEqualTo("HandingOver");
        assertThat(hub.wish("old").wanted().orElseThrow().component("db")).isPresent();
    }

    @Test
    void aDatabaseIsRenamedInTwoCommits() throws IOException {
        publish("old", DATABASE);
        publish("old", PLAIN);

        hub.applySpec("new", DATABASE);
        hub.delete("old");
        hub.pass(5);

        assertThat(hub.wish("new").transfersOrNone().from()).containsEntry("StatefulSet/db", "old");
    }

    @Test
    void aDatabaseThatNobodyListsIsDeleted() throws IOException {
        publish("old", DATABASE);

        hub.delete("old");
        hub.pass(20);

        assertThat(hub.wish("old").deleted()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stays", "Follows"})
    void aRenamedResourceTakesItsEntryAlong(String policy) throws IOException {
        String spec = components(component("web", "entry: " + policy, deployment("web"), BALANCER));
        publish("old", spec);
        hub.pass(700);
        assertThat(hub.specs).hasSize(1);

        hub.applySpec("new", spec);
        hub.delete("old");
        hub.pass(5);

        assertThat(hub.wish("new").wanted().orElseThrow().component("web-entry"))
                .isPresent();
        assertThat(hub.wish("new").transfersOrNone().from()).containsEntry("Service/web", "old");
    }

    @Test
    void aRollbackNeedsATakeOverAndIsNotUndone() throws IOException {
        publish("web", components(component("web", "replicas: 1", deployment("web"))));
        Wish first = hub.wish("web");
        publish("web", components(component("web", "replicas: 2", deployment("web"))));

        rollBack(first, ChangeHeaders.by("ops"));
        assertThat(hub.wish("web").hash()).isNotEqualTo(first.hash());

        rollBack(first, ChangeHeaders.by("ops").takingOver(true));
        hub.pass(700);
        assertThat(hub.wish("web").hash()).isEqualTo(first.hash());
        assertThat(hub.reason("web")).isEqualTo("TakenOver");
    }

    @Test
    void aRestoredApplicationStillBelongsToItsResource() throws IOException {
        publish("web", components(component("web", "", deployment("web"))));
        AppKey key = hub.wish("web").application();
        Backup backup =
                Backup.parse(hub.model.read(state -> Backup.of(state.view()).text()));
        InMemoryHub restored = new InMemoryHub();
        restored.spec(
                key, Json.bytes(Objects.requireNonNull(backup.applications().get(key))), backup.headers(key, "ops"));
        restored.pass(1);

        restored.restore(hub.copy("web"));
        restored.pass(5);

        assertThat(restored.wish("web").owner()).isEqualTo("hub/main");
        assertThat(restored.resource("web").status().generation())
                .isEqualTo(restored.wish("web").generation());
        assertThat(restored.specs).hasSize(1);
    }

    private void rollBack(Wish to, ChangeHeaders headers) throws IOException {
        ApplicationChange change = ApplicationChange.republishing(
                        to.application(), hub.model.read(state -> StoredSpecReader.written(state.view(), to)), headers)
                .orElseThrow();
        hub.spec(to.application(), change.value(), headers);
        hub.pass(2);
    }

    @Test
    void theStatusShowsAPauseAndTheResourceStillPublishes() throws IOException {
        publish("web", components(component("web", "replicas: 1", deployment("web"))));
        Wish first = hub.wish("web");
        hub.put(Topics.DECISIONS, "", Decision.barrier(new Stamp(1, 0), "t", "qonnect", Instant.EPOCH, "lead"));
        hub.put(
                Topics.DECISIONS,
                "",
                Decision.change(new Stamp(1, 1), "t", "qonnect", Instant.EPOCH, "lead")
                        .application(first.application())
                        .generation(first.generation())
                        .pause(new Pause(Instant.EPOCH, "ops"))
                        .build());

        publish("web", components(component("web", "replicas: 2", deployment("web"))));

        assertThat(hub.wish("web").generation()).isGreaterThan(first.generation());
        assertThat(hub.resource("web").status().pause()).isEqualTo(new ResourceStatus.Paused("ops", Instant.EPOCH));
    }

    @Test
    void aComponentThatIsStoppedForItsMoveDoesNotStallTheResource() {
        try (RecordedGateway gateway = DataMoves.inPause()) {
            ResourceHealth health =
                    gateway.read(state -> ResourceHealth.of(AppStatus.of(state.view(), AppKey.parse("hello")), true));

            assertThat(health.kind()).isEqualTo(ResourceHealth.Kind.Reconciling);
            assertThat(health.reason()).isEqualTo("Moving");
        }
    }

    private static String component(String name, String fields, String... manifests) {
        return "{name: " + name + ", " + (fields.isEmpty() ? "" : fields + ", ") + "manifests: ["
                + String.join(", ", manifests) + "]}";
    }

    private static String deployment(String name) {
        return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: main, image: main}]}}}}"
                .formatted(name);
    }

    private static String statefulSet(String name) {
        return deployment(name)
                .replace("Deployment", "StatefulSet")
                .replace(
                        "spec: {selector",
                        "spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}], selector");
    }
}
