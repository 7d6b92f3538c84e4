package io.qonnect.agent.reconcile.links;

import static io.qonnect.kb.link.LinkObjectKind.DESTINATION_RULE;
import static io.qonnect.kb.link.LinkObjectKind.GATEWAY;
import static io.qonnect.kb.link.LinkObjectKind.VIRTUAL_SERVICE;
import static io.qonnect.kb.link.LinkObjectKind.WORKLOAD_ENTRY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.handover.HandoverPartners;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.ExportedPort;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the agent adapts the objects of links to properties of its cluster that only the agent knows. */
class ClusterLinkApplierTest {
    private static final ObjectRef STAND_IN = new ObjectRef("v1", "Service", "shop", "api");
    private static final ObjectRef EXPORT = new ObjectRef("v1", "Service", "shop", "api-qonnect");
    private static final ObjectRef SLICE = new ObjectRef("discovery.k8s.io/v1", "EndpointSlice", "shop", "api-0");
    private static final ObjectRef ENDPOINTS = new ObjectRef("v1", "Endpoints", "shop", "api");
    private static final String SERVICE_EXPORT = """
        {'apiVersion': 'multicluster.x-k8s.io/v1alpha1', 'kind': 'ServiceExport',
         'metadata': {'name': 'api', 'namespace': 'shop', 'labels': {'qonnect.io/link': 'api'}}}""";

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final Map<String, ClusterLinkApplier> appliers = new HashMap<>();

    /** The IP families of the cluster, the primary family first. */
    private List<String> families = List.of("IPv4");

    private static ObjectNode json(String text) {
        return Json.tryRead(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8), ObjectNode.class)
                .orElseThrow();
    }

    private static ObjectNode standIn(String spec) {
        return json("""
            {'apiVersion': 'v1', 'kind': 'Service',
             'metadata': {'name': 'api', 'namespace': 'shop', 'labels': {'qonnect.io/link': 'api'}},
             'spec': {'selector': {'qonnect.io/stands-in-for': 'api'}, %s}}""".formatted(spec));
    }

    private static ObjectNode slice(String address, String ports) {
        return json("""
            {'apiVersion': 'discovery.k8s.io/v1', 'kind': 'EndpointSlice', 'addressType': '%s',
             'metadata': {'name': 'api-0', 'namespace': 'shop',
              'labels': {'qonnect.io/link': 'api', 'kubernetes.io/service-name': 'api'}},
             'ports': [%s], 'endpoints': [{'addresses': ['%s'], 'hostname': 'broker-a'}]}""".formatted(Endpoint.family(address), ports, address));
    }

    private static ObjectNode export(String namespace, String type, String meant, String ports) {
        return json("""
            {'apiVersion': 'v1', 'kind': 'Service',
             'metadata': {'name': 'api-qonnect', 'namespace': '%s', 'annotations': {'qonnect.io/ports': '%s'},
              'labels': {'qonnect.io/link': 'api', 'qonnect.io/export': 'api'}},
             'spec': {'type': '%s', 'ports': [%s]}}""".formatted(namespace, meant, type, ports));
    }

    private static ObjectNode balancer(String namespace) {
        return export(namespace, "LoadBalancer", "http=http=80/TCP", "{'name': 'http', 'port': 21410}");
    }

    private static ObjectNode linkObject(LinkObjectKind kind, String name) {
        return json("""
            {'apiVersion': '%s', 'kind': '%s',
             'metadata': {'name': '%s', 'namespace': 'shop', 'labels': {'qonnect.io/link': 'api'}}}""".formatted(kind.apiVersion(), kind.kind(), name));
    }

    /** Returns an API that assigns IP families to each applied Service, as a real API server does. */
    private MemberClusterApi withFamilies() {
        return (MemberClusterApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {MemberClusterApi.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("apply")
                            && arguments[0] instanceof ObjectNode object
                            && LinkObjectKind.SERVICE.isKindOf(object)) {
                        ObjectNode stored = object.deepCopy();
                        boolean dual =
                                object.at("/spec/ipFamilyPolicy").asText().endsWith("DualStack");
                        (dual ? families : families.subList(0, 1)).forEach(stored.withArray("/spec/ipFamilies")::add);
                        arguments[0] = stored;
                    }
                    try {
                        return method.invoke(api, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                });
    }

    private void apply(JsonNode... objects) throws ApiFailure {
        String namespace =
                objects.length == 0 ? "shop" : ObjectRef.of(objects[0]).namespace();
        AppKey application = AppKey.parse(namespace);
        appliers.computeIfAbsent(
                        namespace,
                        key -> new ClusterLinkApplier(
                                withFamilies(), new OwnershipLabeler("qonnect"), application, Clock.systemUTC()))
                .apply(TestRecords.links(application, new Stamp(1, 1), List.of(), List.of(objects)));
    }

    private JsonNode live(ObjectRef ref) {
        return api.find(ref).orElseThrow();
    }

    private int balancerPort(String namespace) {
        return live(new ObjectRef("v1", "Service", namespace, "api-qonnect"))
                .at("/spec/ports/0/port")
                .asInt();
    }

    @Test
    void exportKeepsThePortsNameWhenTheProviderNamesIt() throws ApiFailure {
        apply(export("shop", "NodePort", "==80/TCP", "{'port': 80}"));
        String name = live(EXPORT).at("/spec/ports/0/name").asText();

        apply(export(
                "shop",
                "NodePort",
                "http=http=80/TCP,admin=admin=90/TCP",
                "{'name': 'http', 'port': 80}, {'name': 'admin', 'port': 90}"));

        assertThat(name).isNotEmpty();
        assertThat(live(EXPORT).at("/spec/ports").findValuesAsText("name")).containsExactly(name, "admin");
        assertThat(ExportedPort.read(live(EXPORT))).containsEntry(name, new ExportedPort("http", "80/TCP"));
    }

    @Test
    void exportOfAnOlderLeadKeepsItsUnnamedPort() throws ApiFailure {
        apply(export("shop", "NodePort", "", "{'port': 80}"));

        apply(export("shop", "NodePort", "==80/TCP", "{'port': 80}"));

        assertThat(live(EXPORT).at("/spec/ports/0/name").asText()).isEmpty();
    }

    @Test
    void nameThatPassesToAnotherPortIsNotUsedTwice() throws ApiFailure {
        apply(export("shop", "NodePort", "web=web=80/TCP", "{'name': 'web', 'port': 80}"));

        apply(export(
                "shop",
                "NodePort",
                "web=web=443/TCP,plain=plain=80/TCP",
                "{'name': 'web', 'port': 443}, {'name': 'plain', 'port': 80}"));

        assertThat(live(EXPORT).at("/spec/ports").findValuesAsText("name")).containsExactly("port-443-tcp", "web");
    }

    @Test
    void sliceFitsTheStandInBeforeAndAfterItsPortIsRenamed() throws ApiFailure {
        apply(slice("10.2.0.5", "{'port': 8080}"), standIn("'ports': [{'port': 80}]"));

        apply(slice("10.2.0.5", "{'name': 'http', 'port': 8080}"), standIn("'ports': [{'name': 'http', 'port': 80}]"));

        assertThat(live(SLICE).path("ports"))
                .containsExactly(json("{'name': 'http', 'port': 8080}"), json("{'name': '', 'port': 8080}"));
    }

    @Test
    void twoLoadBalancersNeverShareAPortAndKeepTheirs() throws ApiFailure {
        apply(balancer("shop"));
        apply(balancer("blog"));
        assertThat(List.of(balancerPort("shop"), balancerPort("blog"))).containsExactly(21410, 21411);

        apply();
        Objects.requireNonNull(appliers.get("blog")).invalidateCache();
        apply(balancer("blog"));

        assertThat(balancerPort("blog")).isEqualTo(21411);
    }

    @Test
    void pendingLoadBalancerLeavesAPortThatAnotherHas() throws ApiFailure {
        apply(balancer("shop"));
        api.make(balancer("theirs"));

        Objects.requireNonNull(appliers.get("shop")).invalidateCache();
        apply(balancer("shop"));

        assertThat(balancerPort("shop")).isEqualTo(21411);
    }

    @Test
    void loadBalancerWithAnAddressKeepsItsPort() throws ApiFailure {
        apply(balancer("shop"));
        api.changedByOthers(EXPORT, "cloud", json("{'status': {'loadBalancer': {'ingress': [{'ip': '192.0.2.1'}]}}}"));
        api.make(balancer("theirs"));

        Objects.requireNonNull(appliers.get("shop")).invalidateCache();
        apply(balancer("shop"));

        assertThat(balancerPort("shop")).isEqualTo(21410);
    }

    @Test
    void headlessStandInHasEndpointsForKubeDns() throws ApiFailure {
        ObjectNode stale = slice("10.1.0.9", "");
        stale.withObject("/metadata")
                .put("name", "api-x7k2p")
                .withObject("/labels")
                .put(LinkLabels.MANAGED_BY, "endpointslice-controller.k8s.io");
        api.make(stale);
        ObjectNode headless = standIn("'clusterIP': 'None'");
        apply(slice("10.2.0.5", "{'port': 80}"), headless);

        apply(slice("10.2.0.6", "{'port': 80}"), headless);

        assertThat(live(ENDPOINTS).path("subsets"))
                .containsExactly(
                        json("{'ports': [{'port': 80}], 'addresses': [{'hostname': 'broker-a', 'ip': '10.2.0.6'}]}"));
        assertThat(live(STAND_IN).path("spec").has("selector")).isFalse();
        assertThat(api.find(ObjectRef.of(stale))).isEmpty();
        assertThat(api.find(SLICE)).isPresent();
    }

    @Test
    void headlessStandInKeepsItsSelectorWithoutEndpoints() throws ApiFailure {
        api.removed.add("Endpoints");

        apply(slice("10.2.0.5", "{'port': 80}"), standIn("'clusterIP': 'None'"));

        assertThat(live(STAND_IN).path("spec").has("selector")).isTrue();
    }

    @Test
    void headlessServiceForLocalPodsKeepsItsSelector() throws ApiFailure {
        ObjectNode forLocalPods = standIn("'clusterIP': 'None'");
        forLocalPods.withObject("/spec").putObject("selector").put("app", "api");

        apply(forLocalPods);

        assertThat(live(STAND_IN).at("/spec/selector/app").asText()).isEqualTo("api");
        assertThat(api.find(ENDPOINTS)).isEmpty();
    }

    @Test
    void standInGetsTheFamilyOfItsEndpoints() throws ApiFailure {
        families = List.of("IPv4", "IPv6");
        ObjectNode standIn = standIn("'ports': [{'port': 80}]");
        apply(slice("10.2.0.5", "{'port': 80}"), standIn);
        assertThat(live(STAND_IN).at("/spec/ipFamilies")).hasSize(1);

        apply(slice("2001:db8::5", "{'port': 80}"), standIn);

        assertThat(live(STAND_IN).at("/spec/ipFamilyPolicy").asText()).isEqualTo("PreferDualStack");
    }

    @Test
    void saysThatTheClusterLacksTheFamily() {
        assertThatThrownBy(() -> apply(slice("2001:db8::5", "{'port': 80}"), standIn("'ports': [{'port': 80}]")))
                .hasMessageStartingWith("Service shop/api has only IPv6 endpoints");
    }

    @Test
    void exportsInTheGroupThatGkeServes() throws ApiFailure {
        ObjectRef ofGke = new ObjectRef("net.gke.io/v1", "ServiceExport", "shop", "api");
        api.unservedVersions.add("multicluster.x-k8s.io/v1alpha1");

        apply(json(SERVICE_EXPORT));
        assertThat(api.find(ofGke)).isPresent();

        apply();
        assertThat(api.find(ofGke)).isEmpty();
    }

    @Test
    void keepsANetworksGatewayUntilItsEntriesAreDeleted() throws ApiFailure {
        apply(linkObject(GATEWAY, "api-edge"), linkObject(WORKLOAD_ENTRY, "api-old"));

        apply(linkObject(GATEWAY, "api-cloud"), linkObject(WORKLOAD_ENTRY, "api-new"));

        assertThat(api.writes).endsWith("delete WorkloadEntry shop/api-old", "delete Gateway shop/api-edge");
    }

    @Test
    void keepsSubsetsUntilTheirRoutesAreDeleted() throws ApiFailure {
        apply(linkObject(DESTINATION_RULE, "api"), linkObject(VIRTUAL_SERVICE, "api"));

        apply();

        assertThat(api.writes).endsWith("delete VirtualService shop/api", "delete DestinationRule shop/api");
    }

    @Test
    void keepsThatOrderForTheObjectsOfAnEarlierProcess() throws ApiFailure {
        JsonNode[] objects = {linkObject(GATEWAY, "api-edge"), linkObject(WORKLOAD_ENTRY, "api-old")};
        apply(objects);
        appliers.clear();
        apply();
        Objects.requireNonNull(appliers.get("shop"))
                .remember(Stream.of(objects).map(ObjectRef::of).toList());

        apply();

        assertThat(api.writes).endsWith("delete WorkloadEntry shop/api-old", "delete Gateway shop/api-edge");
    }

    @Test
    void keepsTheGatewayOfAnEntryThatCannotBeDeleted() throws ApiFailure {
        ObjectNode gateway = linkObject(GATEWAY, "api-edge");
        apply(gateway, linkObject(WORKLOAD_ENTRY, "api-old"));
        api.kept.add(WORKLOAD_ENTRY.kind());

        assertThatThrownBy(this::apply).hasMessageContaining("cannot delete WorkloadEntry");

        assertThat(api.find(ObjectRef.of(gateway))).isPresent();
    }

    @Test
    void namesTheSourceOfAMissingDefinition() {
        api.removed.add("ServiceExport");

        assertThatThrownBy(() -> apply(json(SERVICE_EXPORT))).hasMessageContaining("kubernetes-sigs/mcs-api");
    }

    @Test
    void leavesTheLinksOfAnOrphanedApplicationRunning() throws ApiFailure {
        apply(slice("10.2.0.5", "{'port': 80}"));
        AppKey shop = AppKey.parse("shop");
        api.inventories.put(
                shop,
                new AppInventory(
                        shop,
                        null,
                        true,
                        Map.of(
                                "front",
                                new InventoryEntry(
                                        new Stamp(1, 2),
                                        1,
                                        Command.Action.Stop,
                                        List.of(),
                                        Instant.EPOCH,
                                        Map.of(),
                                        Set.of(),
                                        List.of(),
                                        true,
                                        false,
                                        EntryDetails.NONE)),
                        null));

        apply();
        assertThat(live(SLICE).at("/metadata/labels").has(Links.LINK)).isFalse();

        apply(slice("10.2.0.6", "{'port': 80}"));
        assertThat(live(SLICE).at("/endpoints/0/addresses/0").asText()).isEqualTo("10.2.0.6");
    }

    @Test
    void passesALinkToTheApplicationThatTakesOverWithoutDeletingIt() throws ApiFailure {
        apply(slice("10.2.0.5", "{'port': 80}"));
        JsonNode uid = live(SLICE).at("/metadata/uid");
        AppKey store = AppKey.parse("shop/store");
        ClusterLinkApplier taker =
                new ClusterLinkApplier(api, new OwnershipLabeler("qonnect"), store, Clock.systemUTC());
        Links links = new Links(
                store, new Stamp(1, 1), List.of(), List.of(slice("10.2.0.6", "{'port': 80}")), List.of(), List.of());
        assertThatThrownBy(() -> taker.apply(links)).isInstanceOf(ApiFailure.class);

        taker.setPartners(new HandoverPartners(Set.of("shop"), Set.of()));
        taker.apply(links);
        appliers.values().forEach(giver -> giver.setPartners(new HandoverPartners(Set.of(), Set.of("store"))));
        apply(slice("10.2.0.7", "{'port': 80}"));
        apply();

        assertThat(live(SLICE).at("/metadata/uid")).isEqualTo(uid);
        assertThat(live(SLICE).at("/endpoints/0/addresses/0").asText()).isEqualTo("10.2.0.6");
    }
}
