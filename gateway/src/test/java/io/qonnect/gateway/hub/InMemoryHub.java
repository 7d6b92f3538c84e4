package io.qonnect.gateway.hub;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.client.changes.HeldDeletions;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.topic.Topics;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The resources of the namespace {@code shop}, a reconciler, and a Kafka whose Intake decides by
 * {@link ChangeAdmission}.
 */
final class InMemoryHub implements HubApi, UserChangeWriter {
    /** A record of {@code specs} that Intake has not read yet. */
    record Waiting(ChangeRequest request, long offset, Instant at) {}

    final List<Waiting> inbox = new ArrayList<>();
    boolean streamsRuns = true;
    boolean streamsKnowsRelease = true;
    boolean namespaceIsRemoved;
    ApplicationResourceReconciler reconciler;

    /** The values of all records of {@code specs}. */
    final List<String> specs = new ArrayList<>();

    /** The keys with which Intake opens values; null = it has none. */
    @Nullable
    Keyring keys;

    /** Whether Intake stores values sealed. */
    boolean seals;

    private final Map<String, ObjectNode> stored = new TreeMap<>();
    final FederationModel model = new FederationModel();
    private Instant now = Instant.parse("2026-03-02T09:00:00Z");
    private long offsets;
    final InMemoryTenants tenants = new InMemoryTenants(this, () -> now);

    InMemoryHub() {
        reconciler = new ApplicationResourceReconciler(
                new ChangeAuthor("hub/main", true), this, tenants, model, this, () -> now);
    }

    void restartGateway() {
        reconciler = new ApplicationResourceReconciler(
                new ChangeAuthor("hub/main", true), this, tenants, model, this, () -> now);
    }

    /** Lets time pass. In each second, every resource is reconciled once, and Intake reads what was sent. */
    void pass(int seconds) throws IOException {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            model.caughtUp(now);
            tenants.reconcile();
            for (HubResource resource : resources()) {
                var _ = reconciler.reconcile(resource);
            }
            for (AppKey key : reconciler.ownedApplications()) {
                if (!exists(key)) {
                    var _ = reconciler.reconcileMissing(key);
                }
            }
            while (streamsRuns && !inbox.isEmpty()) {
                tenants.admitBefore(inbox.get(0).offset());
                admit(inbox.remove(0));
            }
            if (streamsRuns) {
                tenants.admitBefore(Long.MAX_VALUE);
            }
        }
    }

    private void admit(Waiting record) {
        NamespaceState namespace = model.read(state -> NamespaceState.of(state.view().wishes().values().stream()));
        String key = record.request().key().toString();
        ChangeRequest request;
        try {
            request = asStored(record.request());
        } catch (SealException refused) {
            String code = keys == null
                    ? ErrorCodes.SEALING_UNAVAILABLE
                    : refused.reason() == SealException.Reason.UnknownKey
                            ? ErrorCodes.SEALED_KEY
                            : ErrorCodes.SEALED_VALUE;
            put(
                    Topics.deadLetters(Topics.SPECS),
                    key,
                    TestRecords.deadLetter(Topics.SPECS, 0, record.offset(), code, List.of(code), key, 0, "", ""));
            return;
        }
        AdmissionResult result = ChangeAdmission.decideFinally(
                request,
                namespace,
                name -> tenants.limitsOf("shop").filter(any -> name.equals("shop")),
                KeptVersions.NONE,
                record.offset(),
                record.at());
        if (keys != null && request.spec() != null && result.noEffect() != null && !result.isRefused()) {
            put(
                    Topics.EVENTS,
                    key,
                    new Event(
                            now,
                            Event.Severity.Normal,
                            EventReasons.SPEC_UNCHANGED,
                            "streams",
                            key,
                            null,
                            null,
                            "",
                            null,
                            new Event.Unchanged(
                                    record.offset(), wish(request.key().name()).generation())));
        }
        boolean unknown = !streamsKnowsRelease && record.request().kind() == ChangeRequest.Kind.Release;
        if (unknown || result.isRefused()) {
            String code =
                    unknown ? ErrorCodes.MISSING : result.problems().get(0).code();
            put(
                    Topics.deadLetters(Topics.SPECS),
                    key,
                    TestRecords.deadLetter(Topics.SPECS, 0, record.offset(), code, List.of(code), key, 0, "", ""));
        } else {
            result.newVersions()
                    .forEach(wish -> put(Topics.APPLICATIONS, wish.application().toString(), wish));
        }
    }

    private ChangeRequest asStored(ChangeRequest request) throws SealException {
        ApplicationSpec spec = request.spec();
        return spec == null
                ? request
                : new ChangeRequest(request.kind(), request.key(), asStored(spec), request.headers());
    }

    private ApplicationSpec asStored(ApplicationSpec spec) throws SealException {
        Keyring present = keys;
        if (present == null) {
            if (SealedSpecs.hasSealedValues(spec)) {
                throw new SealException(SealException.Reason.UnknownKey, "cannot be opened");
            }
            return spec;
        }
        ApplicationSpec clear = SealedSpecs.open(spec, "shop", present);
        return seals
                ? SealedSpecs.edit(clear, manifest -> SecretSealer.seal(manifest, "shop", present, any -> List.of()))
                : clear;
    }

    /** Gives Intake keys and a setting. Intake announces them, and stores its versions again under their generations. */
    void setSealing(Keyring next, boolean on, boolean refusesClear) throws SealException {
        keys = next;
        seals = on;
        put(Topics.KEYS, SealingStatus.KEY, TestRecords.sealingStatus(next.newest(), next.keyIds(), refusesClear, !on));
        for (Wish wish : model.read(state -> List.copyOf(state.view().wishes().values()))) {
            ApplicationSpec spec = asStored(wish.wanted().orElseThrow());
            put(
                    Topics.APPLICATIONS,
                    wish.application().toString(),
                    wish.withSpec(spec).withHash(ApplicationSpecHasher.of(spec)));
        }
    }

    long put(String topic, String key, Object value) {
        model.accept(
                List.of(TopicRecord.withoutHeaders(topic, 0, ++offsets, now.toEpochMilli(), key, Json.bytes(value))));
        return offsets;
    }

    /** Creates a resource with one component, or replaces its spec. */
    void apply(String name, String... manifests) {
        ObjectNode resource = stored.computeIfAbsent(name, any -> Json.mapper().createObjectNode());
        ObjectNode metadata =
                resource.withObject("/metadata").put("namespace", "shop").put("name", name);
        metadata.put("uid", metadata.path("uid").asText("uid-" + offsets))
                .put("generation", metadata.path("generation").asLong() + 1);
        String spec = "{\"components\":[{\"name\":\"web\",\"manifests\":[" + String.join(",", manifests) + "]}]}";
        resource.set(
                "spec",
                Json.tryRead(spec.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                        .orElseThrow());
    }

    void edit(String name, Consumer<ObjectNode> change) {
        change.accept(Objects.requireNonNull(stored.get(name)));
    }

    void delete(String name) {
        edit(name, resource -> resource.withObject("/metadata").put("deletionTimestamp", now.toString()));
    }

    ObjectNode copy(String name) {
        return Objects.requireNonNull(stored.get(name)).deepCopy();
    }

    /** Removes a resource regardless of its finalizer, and returns it. */
    ObjectNode remove(String name) {
        reconciler.forget("shop/" + name);
        return Objects.requireNonNull(stored.remove(name));
    }

    void restore(ObjectNode resource) {
        stored.put(resource.at("/metadata/name").asText(), resource);
    }

    HubResource resource(String name) {
        try (JsonParser in = ResourceParser.open(new ByteArrayInputStream(Json.bytes(copy(name))))) {
            return ResourceParser.resource(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String reason(String name) {
        return resource(name).status().reason();
    }

    Wish wish(String name) {
        return model.read(state -> Objects.requireNonNull(state.view().wishes().get(new AppKey("shop", name))));
    }

    List<AppKey> held() {
        return model.read(state -> HeldDeletions.of(state.view()));
    }

    @Override
    public List<HubResource> resources() {
        return stored.keySet().stream().map(this::resource).toList();
    }

    @Override
    public HubResource writeFinalizers(HubResource resource, List<String> finalizers) {
        edit(
                resource.name(),
                node -> node.withObject("/metadata")
                        .set("finalizers", Json.mapper().valueToTree(finalizers)));
        HubResource written = resource(resource.name());
        if (written.deletedAt() != null && finalizers.isEmpty()) {
            remove(resource.name());
        }
        return written;
    }

    @Override
    public HubResource writeAnnotation(HubResource resource, String name, String value) {
        edit(resource.name(), node -> node.withObject("/metadata/annotations").put(name, value));
        return resource(resource.name());
    }

    @Override
    public boolean exists(AppKey application) {
        return stored.containsKey(application.name());
    }

    @Override
    public void writeStatus(HubResource resource, ResourceStatus status) {
        edit(resource.name(), node -> node.set("status", Json.mapper().valueToTree(status)));
    }

    @Override
    public void writeEvent(HubResource resource, ResourceHealth health) {
        // no step of the reconciler depends on Kubernetes' Events
    }

    @Override
    public boolean isBeingRemoved(String namespace) {
        return namespaceIsRemoved;
    }

    @Override
    public long spec(AppKey application, byte @Nullable [] value, ChangeHeaders headers) {
        specs.add(value == null ? "" : new String(value, StandardCharsets.UTF_8));
        DocumentParseResult document = value == null ? null : StrictDocumentParser.inspect(value);
        inbox.add(new Waiting(
                ChangeRequest.kindWithoutDocument(document)
                        .map(kind -> new ChangeRequest(kind, application, null, headers))
                        .orElseGet(() -> ChangeRequest.publishing(
                                ApplicationReader.read(Objects.requireNonNull(document))
                                        .orElseThrow(),
                                headers)),
                ++offsets,
                now));
        return offsets;
    }

    @Override
    public long tenant(String name, JsonNode document, ChangeHeaders headers) {
        tenants.receive(document, headers, ++offsets);
        return offsets;
    }

    @Override
    public long cluster(String name, UnaryOperator<ClusterRegistration> change, @Nullable String author) {
        throw new AssertionError("a hub changes no cluster");
    }

    @Override
    public long order(OperatorOrder order, @Nullable String author) {
        return put(Topics.ORDERS, "", order);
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
        return put(Topics.EVENTS, String.valueOf(event.application()), event);
    }

    /** Creates a resource or replaces its spec, which is written in YAML. */
    void applySpec(String name, String spec) {
        apply(name);
        edit(name, resource -> resource.set("spec", InMemoryTenants.yaml(spec)));
    }
}
