package io.qonnect.agent.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks which of an application's Services other clusters of a mesh may call. A Service leaves its standby in two steps: it selects
 * the local pods, and {@link #GATEWAY_SETUP_MILLIS} later it is exported and confirmed to the lead.
 */
final class ExportStandby {

    /** The time that istiod gets to configure the east-west gateway. No object shows when that is done. */
    static final long GATEWAY_SETUP_MILLIS = 5_000;

    /** The {@link Links#meshExports} of the last links that were applied completely. */
    private Map<String, Boolean> applied = Map.of();

    private final Set<String> setUp = new HashSet<>();

    /** Returns the Services that the newest links take off standby, and that still wait for the gateway. */
    Set<String> waiting(Links newest) {
        return newest.meshExports().entrySet().stream()
                .filter(standby -> !standby.getValue())
                .map(Map.Entry::getKey)
                .filter(service -> applied.getOrDefault(service, false) && !setUp.contains(service))
                .collect(Collectors.toSet());
    }

    /** Returns the links to apply now, in which the {@link #waiting} Services are still on standby. */
    Links nextStep(Links newest) {
        Set<String> waiting = waiting(newest);
        List<JsonNode> objects = newest.objects().stream()
                .filter(object -> !LinkObjectKind.SERVICE_EXPORT.isKindOf(object)
                        || !waiting.contains(object.at("/metadata/name").asText()))
                .map(object -> waiting.contains(
                                object.at("/metadata/labels").path(Links.EXPORT).asText())
                        ? onStandby(object)
                        : object)
                .toList();
        return new Links(
                newest.application(), newest.stamp(), newest.routes(), objects, newest.guests(), newest.runnersUp());
    }

    private static JsonNode onStandby(JsonNode export) {
        ObjectNode labelled = export.deepCopy();
        labelled.withObject("/metadata/labels").put(LinkLabels.STANDBY, "true");
        return labelled;
    }

    void onApplied(Links links, Links newest) {
        applied = links.meshExports();
        setUp.removeIf(service -> newest.meshExports().getOrDefault(service, true));
    }

    /** Ends the wait of some Services, unless the newest links have put them back on standby. */
    void onGatewaySetUp(Set<String> services, Links newest) {
        waiting(newest).stream().filter(services::contains).forEach(setUp::add);
    }

    boolean isOnStandby(String service) {
        return applied.getOrDefault(service, true);
    }
}
