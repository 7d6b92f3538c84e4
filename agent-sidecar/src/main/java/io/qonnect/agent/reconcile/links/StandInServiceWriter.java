package io.qonnect.agent.reconcile.links;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.replace.LoadBalancerConverter;
import io.qonnect.kb.link.ExportedPort;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes stand-in Services. A stand-in has the name of a component's Service and routes calls to the component's pods
 * in other clusters. This class configures the stand-in so that kube-proxy and the cluster's DNS use the EndpointSlices
 * that point to those clusters.
 */
final class StandInServiceWriter {
    private static final String SLICES_OF_KUBERNETES = LinkLabels.MANAGED_BY + "=endpointslice-controller.k8s.io";

    private final MemberClusterApi api;

    StandInServiceWriter(MemberClusterApi api) {
        this.api = api;
    }

    /**
     * Returns the data of a Service's EndpointSlices that affects how the Service is written: addresses and ports for a
     * headless Service, otherwise IP families. The caller writes the Service again when this value changes.
     */
    static Object dependsOn(JsonNode standIn, List<JsonNode> slices) {
        return isHeadless(standIn) ? subsets(slices) : families(slices);
    }

    static boolean isHeadless(JsonNode service) {
        return service.at("/spec/clusterIP").asText().equals("None");
    }

    /**
     * Applies a Service that routes calls to other clusters.
     *
     * @param live the live Service; a missing node if there is none
     */
    void write(ObjectNode standIn, JsonNode live, List<JsonNode> slices) throws ApiFailure {
        if (!isHeadless(standIn)) {
            writeWithFamilies(new LoadBalancerConverter(api).prepareLink(standIn, live), live, families(slices));
        } else if (standIn.at("/spec/selector").has(LinkLabels.STANDS_IN_FOR) && mayWrite(endpointsOf(standIn))) {
            writeWithEndpoints(standIn, live, slices);
        } else {
            api.apply(standIn, true);
        }
    }

    /**
     * Applies a Service, and makes it dual-stack if none of its EndpointSlices has its primary IP family. kube-proxy
     * uses only the slices in a Service's own IP families, and by default a Service has only the cluster's primary
     * family.
     */
    private void writeWithFamilies(ObjectNode standIn, JsonNode live, Set<String> families) throws ApiFailure {
        if (startsWithOneOf(families, live) && startsWithOneOf(families, api.apply(standIn, true))) {
            return;
        }
        ObjectNode dual = standIn.deepCopy();
        dual.withObject("/spec").put("ipFamilyPolicy", "PreferDualStack").remove("ipFamilies");
        JsonNode assignedFamilies = api.apply(dual, true).at("/spec/ipFamilies");
        if (assignedFamilies.valueStream().map(JsonNode::asText).noneMatch(families::contains)) {
            throw new ApiFailure(
                    422,
                    "Invalid",
                    ObjectRef.of(standIn).text() + " has only " + String.join(" and ", families)
                            + " endpoints, and this cluster has no Services of that family."
                            + " Give the provider's Service ipFamilyPolicy: PreferDualStack");
        }
    }

    /**
     * Returns whether a Service's primary IP family is in the given set. Also true if the set is empty or the Service
     * has no family.
     */
    private static boolean startsWithOneOf(Set<String> families, JsonNode service) {
        JsonNode first = service.at("/spec/ipFamilies/0");
        return families.isEmpty() || first.isMissingNode() || families.contains(first.asText());
    }

    private static Set<String> families(List<JsonNode> slices) {
        Set<String> families = new TreeSet<>();
        slices.forEach(slice -> families.add(slice.path("addressType").asText()));
        return families;
    }

    private boolean mayWrite(ObjectRef endpoints) throws ApiFailure {
        try {
            if (!api.serves(endpoints.apiVersion(), endpoints.kind())) {
                return false;
            }
            var _ = api.get(endpoints);
            return true;
        } catch (ApiFailure failure) {
            if (failure.isForbidden()) {
                // the agent's rights for this connectivity driver do not include Endpoints, so only EndpointSlices are
                // written
                return false;
            }
            throw failure;
        }
    }

    /**
     * Applies a headless Service without its selector, and writes its Endpoints object. kube-dns reads only Endpoints,
     * and Kubernetes would overwrite the Endpoints of a Service with a selector. Also deletes the EndpointSlices that
     * Kubernetes generated, as Kubernetes stops updating them once the selector is gone.
     */
    private void writeWithEndpoints(ObjectNode standIn, JsonNode live, List<JsonNode> slices) throws ApiFailure {
        if (!live.at("/spec/selector").isEmpty()) {
            // first take sole ownership of the selector with a forced apply: an apply removes only fields that the
            // agent alone owns, and Helm may also own an adopted selector
            api.apply(standIn, true);
        }
        ObjectNode bare = standIn.deepCopy();
        bare.withObject("/spec").remove("selector");
        api.apply(bare, true);

        ObjectRef ref = endpointsOf(standIn);
        LinkObjectKind kind = LinkObjectKind.ENDPOINT_SLICE;
        String stale = LinkLabels.SERVICE_NAME + "=" + ref.name() + "," + SLICES_OF_KUBERNETES;
        for (JsonNode item : api.list(kind.apiVersion(), kind.kind(), ref.namespace(), stale)) {
            ObjectNode slice = item.deepCopy();
            slice.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
            api.delete(ObjectRef.of(slice), slice);
        }

        // no cleanup is needed: Kubernetes deletes an Endpoints object together with the Service of the same name
        ObjectNode endpoints = JsonNodeFactory.instance.objectNode();
        endpoints.put("apiVersion", ref.apiVersion()).put("kind", ref.kind());
        endpoints
                .putObject("metadata")
                .put("name", ref.name())
                .put("namespace", ref.namespace())
                .putObject("labels")
                .put("endpointslice.kubernetes.io/skip-mirror", "true");
        api.apply(endpoints.set("subsets", subsets(slices)), true);
    }

    private static ObjectRef endpointsOf(JsonNode standIn) {
        ObjectRef service = ObjectRef.of(standIn);
        return new ObjectRef("v1", "Endpoints", service.namespace(), service.name());
    }

    private static ArrayNode subsets(List<JsonNode> slices) {
        ArrayNode subsets = JsonNodeFactory.instance.arrayNode();
        for (JsonNode slice : slices) {
            ObjectNode subset = subsets.addObject().set("ports", slice.path("ports"));
            for (JsonNode endpoint : slice.path("endpoints")) {
                ObjectNode address = endpoint.<ObjectNode>deepCopy().retain("hostname");
                subset.withArray("addresses").add(address.set("ip", endpoint.at("/addresses/0")));
            }
        }
        return subsets;
    }

    /**
     * Adds to an EndpointSlice the names that its ports have in the live Service. kube-proxy matches the ports of a
     * slice and its Service by name, and the Service is written after the slice.
     */
    static void addLiveNames(ObjectNode slice, JsonNode standIn, JsonNode live) {
        Map<String, JsonNode> byName = new HashMap<>();
        slice.path("ports").forEach(port -> byName.put(port.path("name").asText(), port));
        Map<String, String> nameByNumber = new HashMap<>();
        standIn.at("/spec/ports")
                .valueStream()
                .map(ExportedPort::of)
                .forEach(port -> nameByNumber.put(port.number(), port.name()));
        for (JsonNode port : live.at("/spec/ports")) {
            ExportedPort old = ExportedPort.of(port);
            JsonNode target = byName.get(nameByNumber.get(old.number()));
            if (target != null && !byName.containsKey(old.name())) {
                slice.withArray("ports").add(target.<ObjectNode>deepCopy().put("name", old.name()));
            }
        }
    }
}
