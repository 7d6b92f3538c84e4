package io.qonnect.kb.report;

import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * State of the cross-cluster routes ({@link Links}) of one application in this cluster.
 *
 * @param application key of the application
 * @param routes the routes of the last {@link Links} that were applied completely
 * @param exports endpoints of the Services that this cluster offers to others, by the name of the Service
 * @param problem why the newest links are not applied; null = the newest links are applied
 */
public record LinkReport(
        AppKey application,
        List<ServiceRoute> routes,
        Map<String, ServiceEndpoints> exports,
        @Nullable String problem) {
    public LinkReport {
        routes = routes == null ? List.of() : List.copyOf(routes);
        exports = exports == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(exports));
    }
}
