package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.link.ExportedPort;
import io.qonnect.kb.link.LinkKind;
import io.qonnect.kb.link.LinkLabels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Writes a stand-in so that kube-proxy and the cluster's DNS use the EndpointSlices that the links give it. */
final class StandInWriter {
    private static final String SLICES_OF_KUBERNETES = LinkLabels.MANAGED_BY + "=endpointslice-controller.k8s.io";

    private final MemberApi api;

    StandInWriter(MemberApi api) {
        this.api = api;
    }

    /** Returns what of its slices a stand-in depends on. The stand-in must be written again when this changes. */
    static Object dependsOn(JsonNode standIn, List<JsonNode> slices) {
        return isHeadless(standIn) ? subsets(slices) : families(slices);
    }

    static boolean isHeadless(JsonNode service) {
        return service.at("/spec/clusterIP").asText().equals("None");
    }

    /** @param live the Service as it is; a missing node if there is none */
    void write(ObjectNode standIn, JsonNode live, List<JsonNode> slices) throws ApiFailure {
        if (!isHeadless(standIn)) {
            writeWithFamilies(standIn, live, families(slices));
        } else if (standIn.at("/spec/selector").has(LinkLabels.STANDS_IN_FOR) && mayWrite(endpointsOf(standIn))) {
            writeWithEndpoints(standIn, live, slices);
        } else {
            api.apply(standIn, true);
        }
    }

    /** kube-proxy uses only the slices of a Service's own IP families, which by default are the cluster's first. */
    private void writeWithFamilies(ObjectNode standIn, JsonNode live, Set<String> families) throws ApiFailure {
        if (startsWithOneOf(families, live) && startsWithOneOf(families, api.apply(standIn, true))) {
            return;
        }
        ObjectNode dual = standIn.deepCopy();
        dual.withObject("/spec").put("ipFamilyPolicy", "PreferDualStack").remove("ipFamilies");
        JsonNode given = api.apply(dual, true).at("/spec/ipFamilies");
        if (given.valueStream().map(JsonNode::asText).noneMatch(families::contains)) {
            throw new ApiFailure(
                    422,
                    "Invalid",
                    ObjectRef.of(standIn).text() + " has only " + String.join(" and ", families)
                            + " endpoints, and this cluster has no Services of that family."
                            + " Give the provider's Service ipFamilyPolicy: PreferDualStack");
        }
    }

    /** Whether a Service's first family is among these. Also true if the Service or the set has none. */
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
            var unused = api.get(endpoints);
            return true;
        } catch (ApiFailure failure) {
            if (failure.isForbidden()) {
                return false; // the driver's rights have no Endpoints, so slices must do
            }
            throw failure;
        }
    }

    /**
     * kube-dns reads only Endpoints, which Kubernetes overwrites for a Service with a selector. Without a selector,
     * Kubernetes leaves its own slices as they were last, so these are deleted here.
     */
    private void writeWithEndpoints(ObjectNode standIn, JsonNode live, List<JsonNode> slices) throws ApiFailure {
        if (!live.at("/spec/selector").isEmpty()) {
            // an apply removes only fields that the agent alone owns, and Helm may own an adopted selector too
            api.apply(standIn, true);
        }
        ObjectNode bare = standIn.deepCopy();
        bare.withObject("/spec").remove("selector");
        api.apply(bare, true);

        ObjectRef ref = endpointsOf(standIn);
        LinkKind kind = LinkKind.ENDPOINT_SLICE;
        String stale = LinkLabels.SERVICE_NAME + "=" + ref.name() + "," + SLICES_OF_KUBERNETES;
        for (JsonNode item : api.list(kind.apiVersion(), kind.kind(), ref.namespace(), stale)) {
            ObjectNode slice = item.deepCopy();
            slice.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
            api.delete(ObjectRef.of(slice), slice);
        }

        // Kubernetes deletes Endpoints with the Service of their name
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
     * Adds to a slice the names that its ports have in the live stand-in. kube-proxy joins the two by these names, and
     * the stand-in is written after the slice.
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
