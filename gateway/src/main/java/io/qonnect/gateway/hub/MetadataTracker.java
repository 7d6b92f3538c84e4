package io.qonnect.gateway.hub;

import io.qonnect.kb.application.ApplicationSpec;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notices changes of a resource's labels and moves by hand, for which the API server does not raise the resource's
 * generation. Each change is sent once, because an earlier release of Streams never stores it. Thread safe.
 */
final class MetadataTracker {
    private record Metadata(Map<String, String> labels, Map<String, String> moves) {
        static Metadata of(HubResource resource) {
            return new Metadata(resource.labels(), resource.moves());
        }
    }

    private final Map<String, Metadata> sent = new ConcurrentHashMap<>();

    /**
     * Whether the resource has metadata that has not been sent.
     *
     * @param inForce the version that was made of the resource's present spec
     */
    boolean hasChanged(HubResource resource, ApplicationSpec inForce) {
        // a version without labels may be that of an earlier release, and an upgrade alone must publish nothing
        Metadata known = sent.computeIfAbsent(
                resource.id(),
                id -> new Metadata(
                        inForce.labels().isEmpty() ? resource.labels() : inForce.labels(), inForce.movesByHand()));
        return !known.equals(Metadata.of(resource));
    }

    void noteSent(HubResource resource) {
        sent.put(resource.id(), Metadata.of(resource));
    }

    void forget(String id) {
        sent.remove(id);
    }
}
