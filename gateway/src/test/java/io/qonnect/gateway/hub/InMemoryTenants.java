package io.qonnect.gateway.hub;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.admission.tenant.TenantOwnershipCheck;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The Tenant resources of an {@link InMemoryHub}, their reconciler, and the part of Intake that admits tenants. */
final class InMemoryTenants implements TenantApi {
    private record Waiting(JsonNode document, ChangeHeaders headers, long offset) {}

    boolean served;
    boolean definitionIsRemoved;

    /** Whether Intake is that of a release without owners of tenants, which also refuses {@code quota.enforce}. */
    boolean streamsIsOld;

    int recordsSent;
    int statusWrites;
    private final InMemoryHub hub;
    private final InstantSource clock;
    private final TenantResourceReconciler reconciler;
    private final Map<String, ObjectNode> stored = new TreeMap<>();
    private final Deque<Waiting> inbox = new ArrayDeque<>();

    InMemoryTenants(InMemoryHub hub, InstantSource clock) {
        this.hub = hub;
        this.clock = clock;
        reconciler = new TenantResourceReconciler(
                new ChangeAuthor("hub/main", true), this, hub::resources, hub.model, hub, clock);
    }

    static JsonNode yaml(String text) {
        return StrictDocumentParser.readAll(text.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .get(0)
                .value();
    }

    void reconcile() throws IOException {
        for (String name : List.copyOf(stored.keySet())) {
            var _ = reconciler.reconcile(resource(name));
        }
        for (String name : reconciler.ownedTenants()) {
            if (!stored.containsKey(name)) {
                var _ = reconciler.reconcileMissing(name);
            }
        }
    }

    void receive(JsonNode document, ChangeHeaders headers, long offset) {
        recordsSent++;
        inbox.add(new Waiting(document, headers, offset));
    }

    void admitBefore(long offset) {
        while (!inbox.isEmpty() && inbox.getFirst().offset() < offset) {
            Waiting record = inbox.removeFirst();
            Tenant tenant = TenantDocumentCodec.read(
                            StrictDocumentParser.inspect(Json.bytes(record.document())), record.offset())
                    .orElseThrow();
            Optional<String> code = streamsIsOld
                    ? Optional.of(ErrorCodes.UNKNOWN_FIELD)
                            .filter(any -> tenant.quota().enforced())
                    : hub.model
                            .read(state -> TenantOwnershipCheck.conflict(
                                    state.view().tenants(), tenant.namespace(), record.headers()))
                            .map(Problem::code);
            String key = TenantDocumentCodec.key(tenant.namespace());
            if (code.isPresent()) {
                hub.put(
                        Topics.deadLetters(Topics.SPECS),
                        key,
                        TestRecords.deadLetter(
                                Topics.SPECS, 0, record.offset(), code.get(), List.of(code.get()), key, 0, "", ""));
            } else {
                hub.put(
                        Topics.TENANTS,
                        tenant.namespace(),
                        tenant.ownedBy(streamsIsOld ? null : record.headers().owner()));
            }
        }
    }

    /** Sends limits as a writer other than this hub does. */
    void set(String name, String spec, ChangeHeaders headers) {
        hub.tenant(name, TenantDocumentCodec.head(name).set("spec", yaml(spec)), headers);
    }

    Optional<Tenant> limitsOf(String namespace) {
        return hub.model.read(state -> TenantLimitPredictor.tenant(state.view(), namespace));
    }

    /** Creates a resource, or replaces its spec. */
    void apply(String name, String spec) {
        ObjectNode resource = stored.computeIfAbsent(name, any -> Json.mapper().createObjectNode());
        ObjectNode metadata = resource.withObject("/metadata").put("name", name).put("uid", "uid-" + name);
        metadata.put("generation", metadata.path("generation").asLong() + 1);
        resource.set("spec", yaml(spec));
    }

    ObjectNode json(String name) {
        return Objects.requireNonNull(stored.get(name));
    }

    void delete(String name) {
        json(name)
                .withObject("/metadata")
                .put("deletionTimestamp", clock.instant().toString());
    }

    /** Deletes a resource with Kubernetes' orphan policy, whose mark is gone before the resource is reconciled. */
    void orphan(String name) {
        delete(name);
        ArrayNode finalizers = json(name).withArray("/metadata/finalizers").insert(0, "orphan");
        reconciler.observe(resource(name));
        finalizers.remove(0);
    }

    /** Removes a resource regardless of its finalizer. */
    void remove(String name) {
        stored.remove(name);
        reconciler.forget(name);
    }

    String reason(String name) {
        return resource(name).status().reason();
    }

    private HubResource resource(String name) {
        try (JsonParser in = ResourceParser.open(new ByteArrayInputStream(Json.bytes(json(name))))) {
            return ResourceParser.resource(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isServed() {
        return served;
    }

    @Override
    public Optional<HubResource> find(String name) {
        return Optional.of(name).filter(stored::containsKey).map(this::resource);
    }

    @Override
    public boolean hasAny() {
        return !stored.isEmpty();
    }

    @Override
    public HubResource writeFinalizers(HubResource resource, List<String> finalizers) {
        json(resource.name())
                .withObject("/metadata")
                .set("finalizers", Json.mapper().valueToTree(finalizers));
        HubResource written = resource(resource.name());
        if (written.deletedAt() != null && finalizers.isEmpty()) {
            remove(resource.name());
        }
        return written;
    }

    @Override
    public HubResource writeStatus(HubResource resource, TenantResourceStatus status) {
        statusWrites++;
        json(resource.name()).set("status", Json.mapper().valueToTree(status));
        return resource(resource.name());
    }

    @Override
    public void writeEvent(HubResource resource, ResourceHealth health) {
        // no step of the reconciler depends on Kubernetes' Events
    }

    @Override
    public boolean isDefinitionBeingRemoved() {
        return definitionIsRemoved;
    }
}
