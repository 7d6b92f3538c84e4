package io.qonnect.gateway.hub;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.client.changes.seal.SealedKeyCheck;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Remembers the result of reading each resource, which is the most expensive step of a reconciliation. Thread safe. */
final class ResourceContentCache {
    /**
     * The content of a resource.
     *
     * @param hash the hash that its application has once it is accepted; null = the resource is invalid
     * @param keyIds the keys for which its values are sealed. If there are any, only Intake can compute the hash, and
     *     {@code hash} is {@link #UNKNOWN}
     * @param objects the ids of the objects that it lists, as far as they can be told
     * @param clusters the cluster names of each component, within the limit of its tenant
     */
    record Content(
            @Nullable String hash,
            Set<String> keyIds,
            List<Problem> problems,
            Set<String> objects,
            Map<String, List<String>> clusters) {
        /** A hash that no version has. */
        static final String UNKNOWN = "";

        /** Whether a stored version allows the clusters that the resource would get under the tenant of today. */
        boolean hasSameClusters(ApplicationSpec stored) {
            return stored.components().stream().allMatch(component -> {
                List<String> names = component.affinity().clusterNames();
                return clusters.getOrDefault(component.name(), names).equals(names);
            });
        }

        boolean isSealed() {
            return !keyIds.isEmpty();
        }
    }

    /** A cached content, with the spec and the tenant that it depends on. */
    private record Entry(List<?> version, Content content) {}

    private final FederationModel model;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    ResourceContentCache(FederationModel model) {
        this.model = model;
    }

    Content of(HubResource resource) {
        List<?> version = List.of(
                resource.uid(),
                resource.spec(),
                resource.moves(),
                resource.labels(),
                model.read(state -> TenantLimitPredictor.tenant(state.view(), resource.namespace())));
        Entry known = entries.get(resource.id());
        if (known == null || !known.version().equals(version)) {
            known = new Entry(version, read(resource));
            entries.put(resource.id(), known);
        }
        return known.content();
    }

    private Content read(HubResource resource) {
        ReadResult<Application> read = resource.read();
        if (!read.isOk()) {
            return new Content(null, Set.of(), read.problems(), objectsOfInvalid(resource), Map.of());
        }
        ApplicationSpec spec = model.read(state -> TenantLimitPredictor.accepted(state.view(), read.orElseThrow()))
                .spec();
        Set<String> keyIds = SealedKeyCheck.keyIds(spec);
        return new Content(
                keyIds.isEmpty() ? ApplicationSpecHasher.of(spec) : Content.UNKNOWN,
                keyIds,
                List.of(),
                CurrentVersion.objectsOf(spec),
                spec.components().stream()
                        .collect(Collectors.toMap(
                                ComponentSpec::name,
                                component -> component.affinity().clusterNames())));
    }

    /**
     * Returns the objects of a resource that the reader refuses. A typo in a renamed resource must not cost the data
     * that it was to get.
     */
    private static Set<String> objectsOfInvalid(HubResource resource) {
        return Json.tryRead(resource.spec().getBytes(StandardCharsets.UTF_8), JsonNode.class).stream()
                .flatMap(spec -> spec.findValues("manifests").stream())
                .flatMap(JsonNode::valueStream)
                .flatMap(manifest ->
                        manifest.has("items") ? manifest.path("items").valueStream() : Stream.of(manifest))
                .map(ObjectIds::of)
                .collect(Collectors.toUnmodifiableSet());
    }

    void forget(String id) {
        entries.remove(id);
    }
}
