package io.qonnect.planner.connectivity.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.link.AddressRange;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.LoadBalancerPortRange;
import io.qonnect.kb.link.LoadBalancerSettings;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Renders the objects that make a Service's pods in one cluster callable from other clusters. */
public final class ExportedServiceRenderer {
    /** The spec fields that are copied to the exported Service, so that it routes to the pods as the original does. */
    private static final List<String> KEPT = List.of(
            "selector",
            "publishNotReadyAddresses",
            "sessionAffinity",
            "sessionAffinityConfig",
            "ipFamilyPolicy",
            "ipFamilies");

    /** Kubernetes reads this annotation when a Service has no {@code loadBalancerSourceRanges}. */
    private static final String SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges";

    private ExportedServiceRenderer() {}

    /**
     * Returns an additional Service, {@code <name>-qonnect}, that selects the same pods as the original. The agent
     * reports its endpoints for use in other clusters.
     *
     * @param ways the network paths that callers use; they decide between LoadBalancer, NodePort and ClusterIP
     */
    public static ObjectNode service(ProvidedService service, ClusterNetwork localNetwork, Set<NetworkPath> ways) {
        ObjectNode export = service.object(LinkObjectKind.SERVICE, service.linkName());
        export.withObject("/metadata/labels").put(Links.EXPORT, service.name());
        if (service.isHeadless()) {
            export.withObject("/metadata/labels").put(LinkLabels.WITH_HOSTNAMES, "true");
        }
        boolean balanced = ways.contains(NetworkPath.LOAD_BALANCER);
        ObjectNode spec = export.putObject("spec")
                .put(
                        "type",
                        balanced ? "LoadBalancer" : ways.contains(NetworkPath.NODE_PORTS) ? "NodePort" : "ClusterIP");
        KEPT.stream()
                .filter(service.spec()::hasNonNull)
                .forEach(field -> spec.set(field, service.spec().get(field)));
        if (service.spec().path("ports").isEmpty()) {
            spec.put("clusterIP", "None");
        }
        long first = Long.parseLong(ProvidedService.hash(service.namespace() + "/" + service.name()), 16);
        for (JsonNode own : service.spec().path("ports")) {
            ObjectNode port = own.deepCopy();
            port.remove("nodePort");
            port.set("targetPort", own.hasNonNull("targetPort") ? own.path("targetPort") : own.path("port"));
            if (balanced) {
                port.put(
                        "port",
                        LoadBalancerPortRange.at(first + spec.path("ports").size()));
            }
            spec.withArray("ports").add(port);
        }
        if (balanced) {
            configureBalancer(export, service, localNetwork.connectivity().loadBalancerOrNone());
        }
        return export;
    }

    /**
     * Adds the cluster's declared load balancer settings and the original Service's source ranges to an exported
     * Service. The original's annotations are left out, because they may claim an address or a DNS name that only one
     * load balancer can have.
     */
    private static void configureBalancer(ObjectNode export, ProvidedService service, LoadBalancerSettings declared) {
        declared.annotations()
                .forEach((key, value) ->
                        export.withObject("/metadata/annotations").put(key, value));
        ObjectNode spec = export.withObject("/spec");
        if (declared.className() != null) {
            spec.put("loadBalancerClass", declared.className());
        }
        Set<String> ranges = ownSourceRanges(service);
        // If the cluster restricts source addresses, drop a range such as 0.0.0.0/0 from the original Service, because
        // that range would admit everybody.
        if (declared.limitsSources()) {
            ranges.removeIf(range -> range.endsWith("/0"));
            // several narrower ranges can admit everybody too, alone or with the cluster's ranges
            List<String> combined = Stream.concat(ranges.stream(), declared.sourceRanges().stream())
                    .toList();
            AddressRange.coveringAFamily(combined).forEach(ranges::remove);
        }
        ranges.addAll(declared.sourceRanges());
        ranges.forEach(range -> spec.withArray("loadBalancerSourceRanges").add(range));
    }

    private static Set<String> ownSourceRanges(ProvidedService service) {
        Set<String> ranges = new LinkedHashSet<>();
        service.spec()
                .path("loadBalancerSourceRanges")
                .forEach(range -> ranges.add(range.asText().strip()));
        if (ranges.isEmpty()) {
            String annotated = service.manifest()
                    .at("/metadata/annotations")
                    .path(SOURCE_RANGES)
                    .asText();
            Arrays.stream(annotated.split(",", -1))
                    .map(String::strip)
                    .filter(range -> !range.isEmpty())
                    .forEach(ranges::add);
        }
        return ranges;
    }

    /** Returns a ServiceExport for a Service, unless the component's manifests already contain one. */
    public static List<ObjectNode> serviceExport(ProvidedService service) {
        boolean own = service.componentHas(
                LinkObjectKind.SERVICE_EXPORT.kind(),
                object -> object.at("/metadata/name").asText().equals(service.name()));
        return own ? List.of() : List.of(service.object(LinkObjectKind.SERVICE_EXPORT, service.name()));
    }
}
