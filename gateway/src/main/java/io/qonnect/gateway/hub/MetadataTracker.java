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

    /** The metadata that a record of {@code specs} had. */
    private record Sent(long offset, Metadata metadata) {}

    private final Map<String, Sent> sent = new ConcurrentHashMap<>();

    /**
     * Whether the resource has metadata that has not been sent.
     *
     * @param lastOffset the offset of the last record for the resource, according to its status
     * @param inForce the version that was made of the resource's present spec
     */
    boolean hasChanged(HubResource resource, long lastOffset, ApplicationSpec inForce) {
        Sent known = sent.get(resource.id());
        // a later offset is that of another replica, which has led meanwhile
        if (known == null || known.offset() < lastOffset) {
            // a version without labels may be that of an earlier release, and an upgrade alone must publish nothing
            boolean mayBeUpgrade = known == null && inForce.labels().isEmpty();
            known = new Sent(
                    lastOffset,
                    new Metadata(mayBeUpgrade ? resource.labels() : inForce.labels(), inForce.movesByHand()));
            sent.put(resource.id(), known);
        }
        return !known.metadata().equals(Metadata.of(resource));
    }

    void noteSent(HubResource resource, long offset) {
        sent.put(resource.id(), new Sent(offset, Metadata.of(resource)));
    }

    void forget(String id) {
        sent.remove(id);
    }
}
