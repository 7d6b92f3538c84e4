package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.gateway.hub.ApplicationResourceReconciler;
import io.qonnect.gateway.hub.ChangeAuthor;
import io.qonnect.gateway.hub.HubApi;
import io.qonnect.gateway.hub.HubResource;
import io.qonnect.gateway.hub.ResourceHealth;
import io.qonnect.gateway.hub.ResourceParser;
import io.qonnect.gateway.hub.ResourceStatus;
import io.qonnect.gateway.hub.TenantLookup;
import io.qonnect.gateway.kafka.KafkaUserChangeWriter;
import io.qonnect.gateway.kafka.ModelUpdaters;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.federation.LocalHubCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Crashes the reconciler before and after each of its writes to a real API server and a real Kafka, and lets a new
 * reconciler continue. No application may be lost or left over, and no finalizer may remain.
 */
@OnFleet
@Tag("slow")
class HubCrashIT {
    private static final String NAMESPACE = "hub-crash";

    @TempDir
    static Path folder;

    private static TestHub hub;
    private static final GatewayModels MODELS = GatewayModels.empty(false);
    private static ModelUpdaters feeds;
    private static KafkaUserChangeWriter kafka;

    /** The number of steps left until the crash, with one step before and one after each write. Negative = no crash. */
    private int stepsLeft = -1;

    private static final class Crash extends RuntimeException {}

    @BeforeAll
    static void start() {
        hub = new TestHub(folder);
        hub.createNamespace(NAMESPACE);
        feeds = new ModelUpdaters(hub.kafka, MODELS);
        feeds.start();
        kafka = new KafkaUserChangeWriter(hub.kafka);
    }

    @AfterAll
    static void stop() {
        kafka.close();
        feeds.close();
        hub.close();
    }

    /**
     * Crashes the reconciler at each step in turn. A creation has three writes: the finalizer, the Kafka record and the
     * status. A deletion has two: the Kafka record and the finalizer.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void finishesACreationAndADeletion(int step) {
        String name = "finished-" + step;
        hub.create(TestHub.resource(NAMESPACE, name, "1"));
        crashAt(step, name);
        finish(name, () -> TestHub.reason(hub.get(NAMESPACE, name)).equals("Serving"));
        assertThat(hub.applications(NAMESPACE)).containsOnlyKeys(name);

        hub.delete(NAMESPACE, name);
        crashAt(step % 4, name);
        finish(name, () -> read(name).isEmpty());
        assertThat(hub.applications(NAMESPACE)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void leavesNothingOfAResourceThatIsDeletedInTheMiddleOfItsCreation(int step) {
        String name = "interrupted-" + step;
        hub.create(TestHub.resource(NAMESPACE, name, "1"));
        crashAt(step, name);

        hub.delete(NAMESPACE, name);

        finish(name, () -> read(name).isEmpty());
        assertThat(hub.applications(NAMESPACE)).isEmpty();
    }

    private void crashAt(int step, String name) {
        stepsLeft = step;
        assertThatThrownBy(() -> finish(name, () -> false)).isInstanceOf(Crash.class);
    }

    private void finish(String name, Callable<Boolean> done) {
        ApplicationResourceReconciler reconciler = new ApplicationResourceReconciler(
                new ChangeAuthor("hub/main", true),
                new CrashingHub(),
                new NoTenants(),
                MODELS.present(),
                new CrashingWriter(),
                Clock.systemUTC());
        await().atMost(Fleet.PATIENCE).pollInSameThread().until(() -> {
            Optional<HubResource> resource = read(name);
            if (resource.isPresent()) {
                var _ = reconciler.reconcile(resource.get());
            }
            return done.call();
        });
    }

    private <T> T write(Supplier<T> write) {
        if (stepsLeft-- == 0) {
            throw new Crash();
        }
        T result = write.get();
        if (stepsLeft-- == 0) {
            throw new Crash();
        }
        return result;
    }

    private static Optional<HubResource> read(String name) {
        return hub.api.get(LocalHubCluster.APPLICATIONS, NAMESPACE, name).map(HubCrashIT::parse);
    }

    private static HubResource parse(JsonNode resource) {
        try (JsonParser in = ResourceParser.open(new ByteArrayInputStream(Json.bytes(resource)))) {
            return ResourceParser.resource(in);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private final class CrashingHub implements HubApi {
        @Override
        public List<HubResource> resources() {
            return hub.api.list(LocalHubCluster.APPLICATIONS, null, null).stream()
                    .map(HubCrashIT::parse)
                    .toList();
        }

        @Override
        public HubResource writeFinalizers(HubResource resource, List<String> finalizers) {
            return parse(write(() -> hub.api.patch(
                    LocalHubCluster.APPLICATIONS,
                    NAMESPACE,
                    resource.name(),
                    Json.mapper().valueToTree(Map.of("metadata", Map.of("finalizers", finalizers))))));
        }

        @Override
        public HubResource writeAnnotation(HubResource resource, String name, String value) {
            return parse(write(() -> hub.api.patch(
                    LocalHubCluster.APPLICATIONS,
                    NAMESPACE,
                    resource.name(),
                    Json.mapper().valueToTree(Map.of("metadata", Map.of("annotations", Map.of(name, value)))))));
        }

        @Override
        public boolean exists(AppKey application) {
            return read(application.name()).isPresent();
        }

        @Override
        public void writeStatus(HubResource resource, ResourceStatus status) {
            var _ = write(() -> hub.api.patchStatus(
                    LocalHubCluster.APPLICATIONS,
                    NAMESPACE,
                    resource.name(),
                    Json.mapper().valueToTree(Map.of("status", status))));
        }

        @Override
        public void writeEvent(HubResource resource, ResourceHealth health) {
            // Events are dropped here, because no step of the reconciler depends on them
        }

        @Override
        public boolean isBeingRemoved(String namespace) {
            return false;
        }
    }

    private final class CrashingWriter implements UserChangeWriter {
        @Override
        public long spec(AppKey application, byte @Nullable [] value, ChangeHeaders headers) {
            return write(() -> kafka.spec(application, value, headers));
        }

        @Override
        public long tenant(String name, JsonNode document, ChangeHeaders headers) {
            throw new AssertionError("this test changes no tenant");
        }

        @Override
        public long cluster(String name, UnaryOperator<ClusterRegistration> change, @Nullable String author) {
            throw new AssertionError("a hub changes no cluster");
        }

        @Override
        public long order(io.qonnect.kb.order.OperatorOrder order, @Nullable String author) {
            throw new AssertionError("a hub gives no order");
        }

        @Override
        public long registration(String name, byte @Nullable [] value) {
            throw new AssertionError("a gateway joins and removes no cluster");
        }

        @Override
        public long reading(String source, byte[] value) {
            throw new AssertionError("a gateway publishes no reading");
        }

        @Override
        public long invitation(InvitationRecord claim) {
            throw new AssertionError("a hub claims no invitation");
        }

        @Override
        public long event(Event event) {
            return write(() -> kafka.event(event));
        }
    }

    private static final class NoTenants implements TenantLookup {
        @Override
        public boolean isServed() {
            return false;
        }

        @Override
        public Optional<HubResource> find(String name) {
            return Optional.empty();
        }

        @Override
        public boolean hasAny() {
            return false;
        }
    }
}
