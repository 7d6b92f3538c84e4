package io.qonnect.planner.connectivity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Test fixture for planning links: clusters, a wish and reported endpoints. */
public final class LinkFixture implements LinkPlanningContext {
    private final Map<String, ClusterNetwork> networks = new TreeMap<>();
    private final Map<String, ServiceEndpoints> endpoints = new TreeMap<>();
    final List<CrossAppCaller> guests = new ArrayList<>();

    /** The round-trip times from any caller, by the provider's cluster. */
    final Map<String, Double> millis = new TreeMap<>();
    /**
     * The call graph of the previous wish (generation 0). In a test's copy description, {@code /old} after the state
     * marks a copy that runs this wish.
     */
    private @Nullable CallGraph old;

    private CallGraph calls =
            new CallGraph(new SpecBuilder().components(Bookinfo.unconnected()).build());

    /**
     * Returns a decision with copies such as {@code reviews@b:Serving}. A slot other than the first is written {@code reviews#2@b:Serving} or {@code reviews#site@b:Serving}. For each numbered slot, the cluster of the last listed copy is the chosen cluster.
     */
    public static Decision decision(String... copies) {
        ObjectNode decision = Json.mapper().valueToTree(Bookinfo.decision());
        Map<Slot, String> chosen = new TreeMap<>();
        for (String copy : copies) {
            String[] parts = copy.replace("/old", "").split("[@:]", -1);
            String[] name = parts[0].split("#", -1);
            Slot slot = name.length == 1
                    ? Slot.first(name[0])
                    : name[1].equals("site") ? Slot.site(name[0], parts[1]) : new Slot(name[0], name[1]);
            if (!slot.isSite()) {
                chosen.put(slot, parts[1]);
            }
            ObjectNode written = decision.withArray("copies").addObject();
            written.put("component", slot.component())
                    .put("slot", slot.id())
                    .put("cluster", parts[1])
                    .put("state", parts[2]);
            written.put("generation", copy.endsWith("/old") ? 0 : 1)
                    .put("reason", "")
                    .put("claims", parts.length > 3)
                    .set("stamp", Json.mapper().valueToTree(new Stamp(5, 1)));
        }
        chosen.forEach((slot, cluster) -> decision.withArray("choices")
                .addObject()
                .put("component", slot.component())
                .put("slot", slot.id())
                .put("cluster", cluster)
                .putArray("why"));
        return Json.tryRead(Json.bytes(decision), Decision.class).orElseThrow();
    }

    /** Returns the endpoints of one pod with the port 9080, on a node with the node port 30080. */
    public static ServiceEndpoints pod(String address, String node) {
        return ServiceEndpoints.of(
                List.of(new Endpoint(
                        address, Map.of("http", 9080), "reviews-0", "bookinfo-reviews", Map.of(), Map.of())),
                List.of(Endpoint.of(node, Map.of("http", 30080))));
    }

    void cluster(
            String name,
            ConnectivityDriverType driver,
            @Nullable String network,
            @Nullable ServiceExposureMode expose,
            @Nullable String gateway) {
        networks.put(
                name,
                new ClusterNetwork(
                        name, gateway, TestRecords.connectivity(driver, network, expose, Map.of()), List.of(), false));
    }

    /** Puts the clusters a, b and c into one network. */
    void flat(ConnectivityDriverType driver) {
        List.of("a", "b", "c").forEach(name -> cluster(name, driver, "flat", null, null));
    }

    void wish(ComponentSpec... components) {
        calls = new CallGraph(new SpecBuilder().components(List.of(components)).build());
    }

    /** Replaces the wish. The previous wish is kept for the copies that are marked as old. */
    void nextWish(ComponentSpec... components) {
        old = calls;
        wish(components);
    }

    void reports(String cluster, String service, ServiceEndpoints reported) {
        endpoints.put(cluster + "/" + service, reported);
    }

    Links links(String cluster, String... copies) {
        return new LinkPlanner(decision(copies), this).plan(cluster).orElse(Links.none(Bookinfo.KEY));
    }

    /** Returns the objects for the Service reviews as {@code kind/name}, in order. */
    static List<String> names(Links links) {
        return ofReviews(links)
                .map(object -> object.path("kind").asText() + "/"
                        + object.at("/metadata/name").asText())
                .toList();
    }

    /** Returns the first object of a kind for the Service reviews. */
    static JsonNode object(Links links, String kind) {
        return ofReviews(links)
                .filter(object -> object.path("kind").asText().equals(kind))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the addresses and ports in the EndpointSlices of the Service reviews. */
    static List<String> addresses(Links links) {
        List<String> addresses = new ArrayList<>();
        ofReviews(links)
                .forEach(slice -> slice.path("endpoints")
                        .forEach(endpoint ->
                                addresses.add(endpoint.at("/addresses/0").asText() + ":" + slice.at("/ports/0/port"))));
        return addresses;
    }

    private static Stream<JsonNode> ofReviews(Links links) {
        return links.objects().stream()
                .filter(object ->
                        object.at("/metadata/labels").path(Links.LINK).asText().equals("reviews"));
    }

    @Override
    public CallGraph calls(long generation) {
        return generation == 0 && old != null ? old : calls;
    }

    @Override
    public ClusterNetwork network(String cluster) {
        return networks.getOrDefault(cluster, ClusterNetwork.unknown(cluster));
    }

    @Override
    public ServiceEndpoints endpoints(String cluster, String service) {
        return endpoints.getOrDefault(cluster + "/" + service, ServiceEndpoints.NONE);
    }

    @Override
    public List<CrossAppCaller> externalCallers() {
        return guests;
    }

    @Override
    public @Nullable Double millis(String from, String to) {
        return millis.get(to);
    }

    @Override
    public boolean hasProbed(String from, String to) {
        return millis.containsKey(to);
    }

    @Override
    public List<String> previousTargets(String cluster, String service, String component) {
        return List.of();
    }
}
