package io.qonnect.kb.link;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The Services, EndpointSlices and mesh objects that one cluster needs to route an application's calls from and to
 * other clusters. This is a record of the topic {@code commands.<cluster>} with the key {@code links:<ns>/<name>}. A
 * tombstone removes all of the objects.
 *
 * @param application key of the application
 * @param stamp identifies the decision that the objects follow. Endpoints change without a decision, so several records
 *     may have the same stamp, and the last one counts. The record of a spread application keeps its stamp while its content stays
 * @param routes the routes that the objects set up for Services
 * @param objects what to apply, in order. A Service here replaces a component's Service of the same name
 * @param guests the other applications that call these Services from this cluster. The links exist while one of them or
 *     the application itself runs in this cluster
 * @param runnersUp what the agent applies instead while a planned cluster does not answer. Older agents ignore the field
 */
public record Links(
        AppKey application,
        Stamp stamp,
        List<ServiceRoute> routes,
        List<JsonNode> objects,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<AppKey> guests,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RunnerUp> runnersUp) {
    /** The prefix of the record key, which is followed by the application's key. */
    public static final String KEY = "links:";

    /**
     * Label of a generated Service that exposes the pods of an application's Service to other clusters. Its value is
     * the name of the original Service. The agent reports the endpoints of the Services with this label.
     */
    public static final String EXPORT = "qonnect.io/export";

    /**
     * Label of every object that routes calls between clusters. Its value is the component that owns the called
     * Service.
     */
    public static final String LINK = "qonnect.io/link";

    /** Label of an exported Service that makes the agent report the mesh identities of its pods. */
    public static final String WITH_IDENTITIES = "qonnect.io/identities";

    public Links {
        routes = routes == null ? List.of() : List.copyOf(routes);
        objects = objects == null ? List.of() : List.copyOf(objects);
        guests = guests == null ? List.of() : List.copyOf(guests);
        runnersUp = runnersUp == null ? List.of() : List.copyOf(runnersUp);
    }

    /** Returns the empty value, for an application that needs no routing between clusters. */
    public static Links none(AppKey application) {
        return new Links(application, Stamp.NONE, List.of(), List.of(), List.of(), List.of());
    }

    public Links withStamp(Stamp other) {
        return new Links(application, other, routes, objects, guests, runnersUp);
    }

    /** Whether the links take effect only when istiod passes them on to proxies. */
    public boolean dependsOnIstiod() {
        return routes.stream().anyMatch(route -> route.way().equals(ServiceRoute.MESH))
                || objects.stream()
                        .anyMatch(object -> LinkObjectKind.WORKLOAD_ENTRY.isKindOf(object)
                                || object.at("/metadata/labels").has(WITH_IDENTITIES));
    }

    /** Returns the Services that are exported into a mesh, each with whether it is on {@link LinkLabels#STANDBY}. */
    public Map<String, Boolean> meshExports() {
        return objects.stream()
                .map(object -> object.at("/metadata/labels"))
                .filter(labels -> labels.has(WITH_IDENTITIES))
                .collect(Collectors.toMap(
                        labels -> labels.path(EXPORT).asText(),
                        labels -> labels.has(LinkLabels.STANDBY),
                        Boolean::logicalOr));
    }
}
