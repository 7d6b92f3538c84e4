package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.link.ClusterLinkController;
import io.qonnect.agent.link.FoundLinkObject;
import io.qonnect.agent.link.LeftoverEndpoints;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.links.ClusterLinkApplier;
import io.qonnect.agent.reconcile.links.ClusterLinkNamespaceManager;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.LinkReport;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterLinkControllerTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final ObjectRef BACK = new ObjectRef("v1", "Service", "shop", "back");
    private static final ObjectRef SLICE = new ObjectRef("discovery.k8s.io/v1", "EndpointSlice", "shop", "back-0");
    private static final ObjectRef OTHER_SLICE = new ObjectRef(SLICE.apiVersion(), SLICE.kind(), "shop", "back-1");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private final OwnershipLabeler labels = new OwnershipLabeler("qonnect");
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, labels);
    private final AgentLoop loop = new AgentLoop(reconciler, threads, reports, threads.clock(), Duration.ofMinutes(1));
    private ClusterLinkController controller;
    private long seq;

    @BeforeEach
    void frontCallsBackInAnotherCluster() {
        loop.onListed();
        startAgent(Map::of);
        links("far", link(SLICE), link(BACK));
        command("front", Command.Action.Run, object(new ObjectRef("v1", "ConfigMap", "shop", "front")));
    }

    private void startAgent(LeftoverEndpoints.Search search) {
        controller = new ClusterLinkController(
                loop,
                threads,
                reports,
                reconciler.linkedServices(),
                application -> new ClusterLinkApplier(api, labels, application, Clock.systemUTC()),
                new ClusterLinkNamespaceManager(api),
                new LeftoverEndpoints(search));
        controller.listed(application -> Map.of());
    }

    private static ObjectNode object(ObjectRef ref) {
        ObjectNode object = Json.mapper()
                .createObjectNode()
                .put("apiVersion", ref.apiVersion())
                .put("kind", ref.kind());
        object.putObject("metadata").put("name", ref.name()).put("namespace", ref.namespace());
        return object;
    }

    private static ObjectNode link(ObjectRef ref) {
        ObjectNode object = object(ref);
        object.withObject("/metadata/labels").put(Links.LINK, "back");
        return object;
    }

    private void links(String to, JsonNode... objects) {
        controller.accept(TestRecords.links(
                SHOP, new Stamp(1, ++seq), List.of(TestRecords.route("back", "back", to, "way")), List.of(objects)));
        threads.pass(1_000);
    }

    private void command(String component, Command.Action action, JsonNode... objects) {
        loop.onCommand(Command.builder(SHOP.component(component), new Stamp(1, ++seq), 1, action)
                .replicas(1)
                .objects(List.of(objects))
                .permanent(true)
                .build());
        threads.pass(1_000);
    }

    private JsonNode service() {
        return api.find(BACK).orElseThrow();
    }

    private boolean isStandIn() {
        return service().at("/metadata/labels").has(Links.LINK);
    }

    @Test
    void serviceKeepsItsIdentityWhileProviderComesAndGoes() {
        JsonNode uid = service().at("/metadata/uid");

        command("back", Command.Action.Run, object(BACK));
        assertThat(isStandIn()).isTrue();

        links("here");
        assertThat(isStandIn()).isFalse();
        assertThat(api.find(SLICE)).isEmpty();

        links("far", link(SLICE), link(BACK));
        command("back", Command.Action.Stop);
        assertThat(isStandIn()).isTrue();
        assertThat(service().at("/metadata/uid")).isEqualTo(uid);
    }

    @Test
    void keepsServiceForCommandThatComesAfterLinks() {
        JsonNode uid = service().at("/metadata/uid");

        links("here");
        command("back", Command.Action.Run, object(BACK));

        assertThat(isStandIn()).isFalse();
        assertThat(service().at("/metadata/uid")).isEqualTo(uid);
    }

    @Test
    void keepsServiceThatOnlyOtherClustersStillCall() {
        command("back", Command.Action.Run, object(BACK));
        JsonNode uid = service().at("/metadata/uid");
        ObjectNode export = link(new ObjectRef("v1", "Service", "shop", "back-qonnect"));
        export.withObject("/metadata/labels").put(Links.EXPORT, "back");

        controller.accept(TestRecords.links(SHOP, new Stamp(1, ++seq), List.of(), List.of(export)));
        threads.pass(1_000);

        assertThat(isStandIn()).isFalse();
        assertThat(service().at("/metadata/uid")).isEqualTo(uid);
    }

    @Test
    void reportsOldRoutesUntilNewOnesAreApplied() {
        api.refuse(new ApiFailure(
                403, "Forbidden", "endpointslices is forbidden: User agent cannot patch resource endpointslices"));
        links("other", link(SLICE).put("addressType", "IPv4"), link(BACK));
        assertThat(reports.links.orElseThrow().routes())
                .extracting(ServiceRoute::cluster)
                .containsExactly("far");
        assertThat(reports.links.orElseThrow().problem()).contains("is forbidden", "rbac --connectivity");

        api.refuse(null);
        threads.pass(10_000);
        assertThat(reports.links)
                .contains(new LinkReport(
                        SHOP, List.of(TestRecords.route("back", "back", "other", "way")), Map.of(), null));
    }

    @Test
    void dropsLinksOfOlderDecision() {
        controller.accept(TestRecords.links(SHOP, new Stamp(0, 9), List.of(), List.of()));
        threads.pass(1_000);

        assertThat(api.find(SLICE)).isPresent();
    }

    @Test
    void removesLinksAndNamespaceWithLastComponent() throws ApiFailure {
        command("front", Command.Action.Stop);
        assertThat(api.find(BACK)).isEmpty();
        assertThat(api.namespace("shop")).isEmpty();

        controller.accept(Links.none(SHOP));
        threads.pass(1_000);
        assertThat(reports.links).isEmpty();
    }

    @Test
    void putsBackDeletedSlice() throws ApiFailure {
        api.delete(SLICE, api.find(SLICE).orElseThrow());

        threads.pass(60_000);

        assertThat(api.find(SLICE)).isPresent();
    }

    @Test
    void removesWhatEarlierAgentLeft() {
        startAgent(Map::of);
        controller.accept(Links.none(SHOP));

        controller.found(SHOP, List.of(SLICE, BACK));
        threads.pass(1_000);

        assertThat(api.find(SLICE)).isEmpty();
        assertThat(api.find(BACK)).isEmpty();
    }

    @Test
    void foundObjectsWaitForARestoreThatHasNotReachedTheirApplication() {
        ObjectRef unlisted = leaveUnlistedSlice();

        controller.found(SHOP, List.of(unlisted));

        threads.pass(299_000);
        assertThat(api.find(unlisted)).isPresent();
        threads.pass(1_000);
        assertThat(api.find(unlisted)).isEmpty();
    }

    @Test
    void foundObjectsWaitWhileARouteIsEmpty() {
        ObjectRef unlisted = leaveUnlistedSlice();
        ServiceRoute empty = new ServiceRoute("back", "back", "far", "way", true, false, null);
        controller.accept(TestRecords.links(SHOP, new Stamp(1, ++seq), List.of(empty), List.of(link(BACK))));

        controller.found(SHOP, List.of(unlisted));

        threads.pass(299_000);
        assertThat(api.find(unlisted)).isPresent();
        threads.pass(1_000);
        assertThat(api.find(unlisted)).isEmpty();
    }

    /** Starts a new agent beside a slice that the earlier one does not write again. */
    private ObjectRef leaveUnlistedSlice() {
        api.make(labels.markLink(link(OTHER_SLICE), SHOP));
        startAgent(Map::of);
        return OTHER_SLICE;
    }

    @Test
    void restartedAgentRemovesOldEndpointsWhenItConfirmsNewRoutes() {
        startAgent(ClusterLinkControllerTest::leftovers);

        links("other", link(OTHER_SLICE), link(BACK));

        assertThat(reportedClusters()).containsExactly("other");
        assertThat(api.objects).containsKeys(OTHER_SLICE, BACK).doesNotContainKey(SLICE);
    }

    @Test
    void restartedAgentRemovesOldEndpointsWhenCallsHaveBecomeLocal() {
        JsonNode uid = service().at("/metadata/uid");
        startAgent(ClusterLinkControllerTest::leftovers);

        links("here");

        assertThat(reportedClusters()).containsExactly("here");
        assertThat(api.find(SLICE)).isEmpty();
        assertThat(service().at("/metadata/uid")).isEqualTo(uid);
    }

    @Test
    void restartedAgentRemovesOldWorkloadEntries() {
        ObjectRef old = new ObjectRef(LinkObjectKind.WORKLOAD_ENTRY.apiVersion(), "WorkloadEntry", "shop", "back-far");
        ObjectNode entry = link(old);
        entry.withObject("/spec/labels").put(LinkLabels.STANDS_IN_FOR, "back");
        links("far", entry, link(BACK));
        startAgent(() -> Map.of(SHOP, List.of(FoundLinkObject.of(old, entry))));

        links("other", link(BACK));

        assertThat(api.find(old)).isEmpty();
    }

    @Test
    void restartedAgentKeepsOldEndpointsUntilTheLeadKnowsOthers() {
        startAgent(ClusterLinkControllerTest::leftovers);
        List<ServiceRoute> routes = List.of(
                new ServiceRoute("back", "back", "far", "way", true, false, null),
                TestRecords.route("back", "canary", "here", "way"),
                TestRecords.route("db", "db", "here", "way"));

        controller.accept(TestRecords.links(SHOP, new Stamp(1, ++seq), routes, List.of(link(BACK))));
        assertThat(api.find(SLICE)).isPresent();

        links("other", link(OTHER_SLICE), link(BACK));
        assertThat(api.find(SLICE)).isEmpty();
    }

    @Test
    void restartedAgentAddsNewEndpointsButConfirmsNoRouteWhileItCannotSearch() {
        AtomicBoolean failing = new AtomicBoolean(true);
        startAgent(() -> {
            if (failing.get()) {
                throw new ApiFailure(500, "InternalError", "the list has timed out");
            }
            return leftovers();
        });

        links("other", link(OTHER_SLICE), link(BACK));
        assertThat(reportedClusters()).isEmpty();
        assertThat(reports.links.orElseThrow().problem()).contains("the list has timed out");
        assertThat(api.objects).containsKeys(SLICE, OTHER_SLICE);

        failing.set(false);
        threads.pass(10_000);
        assertThat(reportedClusters()).containsExactly("other");
        assertThat(api.find(SLICE)).isEmpty();
    }

    @Test
    void restartedAgentSearchesOnceAndKeepsObjectsUntilTheirLinksArrive() {
        AtomicInteger searches = new AtomicInteger();
        startAgent(() -> {
            searches.incrementAndGet();
            return leftovers();
        });

        controller.accept(new Links(
                AppKey.parse("blog"),
                new Stamp(1, ++seq),
                List.of(TestRecords.route("db", "db", "far", "way")),
                List.of(),
                List.of(SHOP),
                List.of()));
        assertThat(searches).hasValue(1);
        assertThat(api.objects).containsKeys(SLICE, BACK);

        links("other", link(OTHER_SLICE), link(BACK));
        assertThat(api.find(SLICE)).isEmpty();
        assertThat(searches).hasValue(1);
    }

    private static Map<AppKey, List<FoundLinkObject>> leftovers() {
        ObjectNode slice = link(SLICE);
        slice.withObject("/metadata/labels").put("kubernetes.io/service-name", "back");
        return Map.of(SHOP, List.of(FoundLinkObject.of(SLICE, slice), FoundLinkObject.of(BACK, link(BACK))));
    }

    private List<String> reportedClusters() {
        return reports.links.orElseThrow().routes().stream()
                .map(ServiceRoute::cluster)
                .toList();
    }

    @Test
    void touchesNeitherObjectsOfOthersNorOtherKinds() throws ApiFailure {
        ObjectRef foreign = new ObjectRef("v1", "Service", "shop", "theirs");
        ObjectRef secret = new ObjectRef("v1", "Secret", "shop", "key");
        JsonNode theirs = api.apply(object(foreign), true);

        links("far", link(foreign), link(secret));

        assertThat(reports.links.orElseThrow().problem()).startsWith("Service shop/theirs exists and is not of");
        assertThat(api.find(foreign)).contains(theirs);
        assertThat(api.find(secret)).isEmpty();
    }

    @Test
    void namesQuotaWithoutAdviceOnRights() {
        api.refuse(new ApiFailure(403, "Forbidden", "services is forbidden: exceeded quota: services.nodeports=0"));
        links("other", link(SLICE).put("addressType", "IPv4"), link(BACK));

        assertThat(reports.links.orElseThrow().problem())
                .contains("exceeded quota")
                .doesNotContain("rights");
    }

    private ObjectRef linkForShopTo(String application) {
        ObjectRef standIn = new ObjectRef("v1", "Service", application, "api");
        controller.accept(new Links(
                AppKey.parse(application),
                new Stamp(1, ++seq),
                List.of(),
                List.of(link(standIn)),
                List.of(SHOP),
                List.of()));
        threads.pass(1_000);
        return standIn;
    }

    @Test
    void keepsServiceOfAnotherApplicationWhileItsCallerRuns() throws ApiFailure {
        ObjectRef standIn = linkForShopTo("billing");
        assertThat(api.find(standIn)).isPresent();

        command("front", Command.Action.Stop);
        threads.pass(10_000);
        assertThat(api.find(standIn)).isEmpty();
        assertThat(api.namespace("billing")).isEmpty();
    }

    /**
     * Another application may share the namespace. If its command ran between the agent's last check and the
     * namespace's deletion, the command's objects would be deleted too.
     */
    @Test
    void keepsCommandsOutOfANamespaceWhileRemovingIt() {
        linkForShopTo("billing");
        List<Boolean> admitted = new ArrayList<>();
        Lock ofCommands = loop.namespaceLocks().shared("billing");
        api.beforeNamespaceDeletion = () -> admitted.add(CompletableFuture.supplyAsync(
                        () -> isFree(ofCommands), Thread.ofPlatform().daemon()::start)
                .join());

        command("front", Command.Action.Stop);
        threads.pass(10_000);

        assertThat(api.namespace("billing")).isEmpty();
        assertThat(admitted).contains(false);
    }

    private static boolean isFree(Lock lock) {
        if (!lock.tryLock()) {
            return false;
        }
        lock.unlock();
        return true;
    }

    @Test
    void exportStaysOnStandbyWhileIstiodIsAway() throws ApiFailure {
        ObjectRef istiod = new ObjectRef("apps/v1", "Deployment", "shop", "istiod");
        ObjectNode deployment = object(istiod);
        deployment.withObject("/metadata/labels").put("app", "istiod");
        api.apply(deployment, true);
        ObjectNode export = meshExport();
        controller.listed(application -> Map.of("back", ServiceEndpoints.NONE));

        links("here", export);
        assertThat(reports.links.orElseThrow().exports()).containsEntry("back", ServiceEndpoints.NONE.onStandby());
        assertThat(reports.links.orElseThrow().routes())
                .map(ServiceRoute::cluster)
                .containsExactly("far");

        ObjectNode pod = deployment.deepCopy().put("apiVersion", "v1").put("kind", "Pod");
        pod.withArray("/status/conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", "True")
                .put("lastTransitionTime", "2020-01-01T00:00:00Z");
        api.apply(pod, true);
        threads.pass(10_000);
        assertThat(reports.links.orElseThrow().exports()).containsEntry("back", ServiceEndpoints.NONE);
    }

    @Test
    void defaultRuleGivesWayToARuleOfTheWholeMesh() throws ApiFailure {
        ObjectRef own = new ObjectRef("networking.istio.io/v1", "DestinationRule", "shop", "back-qonnect");
        ObjectNode rule = link(own);
        rule.withObject("/metadata/labels").put(LinkLabels.DEFAULT_RULE, "true");
        rule.putObject("spec").put("host", "back");
        links("far", rule);
        assertThat(api.find(own)).isPresent();

        ObjectNode ofMesh = object(new ObjectRef(own.apiVersion(), own.kind(), "istio-system", "all"));
        ofMesh.putObject("spec").put("host", "*.local");
        api.createNamespace("istio-system");
        api.apply(ofMesh, true);
        threads.pass(60_000);
        assertThat(api.find(own)).isEmpty();
    }

    @Test
    void standbyEndsWhenTheGatewayHasHadTimeToLearnOfThePods() {
        ObjectNode waiting = meshExport();
        waiting.withObject("/metadata/labels").put(LinkLabels.STANDBY, "true");
        controller.listed(application -> Map.of("back", ServiceEndpoints.NONE));
        links("far", waiting);

        ObjectRef export = new ObjectRef(LinkObjectKind.SERVICE_EXPORT.apiVersion(), "ServiceExport", "shop", "back");
        links("far", meshExport(), link(export));
        assertThat(api.find(export)).isEmpty();
        assertThat(reports.links.orElseThrow().exports()).containsEntry("back", ServiceEndpoints.NONE.onStandby());

        threads.pass(5_000);
        assertThat(api.find(export)).isPresent();
        assertThat(reports.links.orElseThrow().exports()).containsEntry("back", ServiceEndpoints.NONE);
    }

    private static ObjectNode meshExport() {
        ObjectNode export = link(new ObjectRef("v1", "Service", "shop", "back-qonnect"));
        export.withObject("/metadata/labels").put(Links.EXPORT, "back").put(Links.WITH_IDENTITIES, "true");
        return export;
    }
}
