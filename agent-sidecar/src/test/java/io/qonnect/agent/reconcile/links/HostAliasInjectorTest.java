package io.qonnect.agent.reconcile.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HostAliasInjectorTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final ObjectRef SECOND = new ObjectRef("v1", "Service", "shop", "store-qonnect-own");
    private static final String ALIASES = "/spec/template/spec/hostAliases";

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final OwnershipLabeler labels = new OwnershipLabeler("qonnect");
    private final StandInServiceRegistry linked = new StandInServiceRegistry();
    private final ObjectNode service = object("v1", "Service", "store");
    private final ObjectNode store = workload("apps/v1", "Deployment", "store");
    private final ObjectNode fill = workload("batch/v1", "Job", "fill");
    private final ObjectNode web = workload("apps/v1", "Deployment", "web");

    private List<JsonNode> listed = List.of(service, store, fill, web);

    @BeforeEach
    void serviceStillLeadsToOldCopy() throws ApiFailure {
        service.withObject("/spec/selector").put("app", "store");
        service.withArray("/spec/ports").addObject().put("port", 80).put("nodePort", 30080);
        api.createNamespace("shop");
        api.apply(labels.markLink(service, SHOP), true);
        linked.recordLinks(TestRecords.links(SHOP, new Stamp(1, 1), List.of(), List.of(service)));
    }

    private static ObjectNode object(String apiVersion, String kind, String name) {
        ObjectNode object =
                Json.mapper().createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name).put("namespace", "shop");
        return object;
    }

    private static ObjectNode workload(String apiVersion, String kind, String name) {
        ObjectNode workload = object(apiVersion, kind, name);
        workload.withObject("/spec/template/metadata/labels").put("app", name);
        return workload;
    }

    /** Returns an API that assigns an address to every Service, as a real API server does. */
    private MemberClusterApi withAddresses() {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("apply")) {
                ((ObjectNode) arguments[0]).withObject("/spec").put("clusterIP", "10.96.0.9");
            }
            return method.invoke(api, arguments);
        };
        return (MemberClusterApi)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {MemberClusterApi.class}, handler);
    }

    private ObjectNode pinned(ObjectNode workload, Optional<JsonNode> live) throws ApiFailure {
        Command command = Command.builder(SHOP.component("store"), new Stamp(1, 2), 1, Command.Action.Run)
                .replicas(1)
                .objects(listed)
                .permanent(true)
                .build();
        ObjectNode marked = workload.deepCopy();
        new HostAliasInjector(withAddresses(), labels, linked, command).addHostAliases(marked, live);
        return marked;
    }

    @Test
    void leadsNewJobToPodsOfItsOwnCopy() throws ApiFailure {
        JsonNode alias = pinned(fill, Optional.empty()).at(ALIASES + "/0");

        JsonNode second = api.find(SECOND).orElseThrow();
        assertThat(alias.path("ip")).isEqualTo(second.at("/spec/clusterIP"));
        assertThat(alias.path("hostnames").toString()).contains("\"store\"", "\"store.shop.svc.cluster.local\"");
        assertThat(second.at("/spec/selector")).isEqualTo(service.at("/spec/selector"));
        assertThat(second.at("/spec/ports/0").has("nodePort")).isFalse();
        assertThat(second.at("/metadata/ownerReferences/0/name").asText()).isEqualTo("store");
    }

    /**
     * The lead writes links only once the application has a copy in the cluster, so the first command arrives before
     * the link's stand-in Service exists.
     */
    @Test
    void waitsForTheStandInBeforeItCreatesTheJob() {
        api.deletedByOthers(ObjectRef.of(service));

        assertThatThrownBy(() -> pinned(fill, Optional.empty()))
                .isInstanceOfSatisfying(
                        ApiFailure.class,
                        failure -> assertThat(failure.isRetriable()).isTrue());
    }

    @Test
    void changesNoTemplateOfRunningWorkload() throws ApiFailure {
        assertThat(pinned(web, Optional.of(web))).isEqualTo(web);

        ObjectNode created = pinned(web, Optional.empty());
        linked.recordLinks(Links.none(SHOP));
        assertThat(created.at(ALIASES)).hasSize(1);
        assertThat(pinned(web, Optional.of(created))).isEqualTo(created);
    }

    @Test
    void addsNothingWhereServiceLeadsToCopyItself() throws ApiFailure {
        linked.recordLinks(Links.none(SHOP));

        assertThat(pinned(fill, Optional.empty())).isEqualTo(fill);
        assertThat(api.find(SECOND)).isEmpty();
    }

    @Test
    void leadsPodsOfServiceOnlyIfTheyMentionIt() throws ApiFailure {
        assertThat(pinned(store, Optional.empty())).isEqualTo(store);

        store.withArray("/spec/template/spec/containers")
                .addObject()
                .putArray("args")
                .add("--join=store:80");
        assertThat(pinned(store, Optional.empty()).at(ALIASES)).hasSize(1);
    }

    @Test
    void leavesServiceOfOthersAlone() throws ApiFailure {
        api.apply(object("v1", "Service", SECOND.name()), true);

        assertThatThrownBy(() -> pinned(fill, Optional.empty())).hasMessageContaining("belongs to others");
    }

    @Test
    void coversServiceThatAnotherComponentLists() throws ApiFailure {
        listed = List.of(store, web);
        ObjectNode standIn = service.deepCopy();
        standIn.withObject("/spec").putObject("selector").put("qonnect.io/stands-in-for", "store");
        ObjectNode export = service.deepCopy();
        export.withObject("/metadata")
                .put("name", "store-qonnect")
                .putObject("labels")
                .put(Links.EXPORT, "store");
        linked.recordLinks(TestRecords.links(SHOP, new Stamp(1, 1), List.of(), List.of(export, standIn)));

        ObjectNode created = pinned(web, Optional.empty());
        assertThat(created.at(ALIASES)).hasSize(1);
        assertThat(api.find(SECOND).orElseThrow().at("/spec/selector")).isEqualTo(service.at("/spec/selector"));

        linked.recordLinks(Links.none(SHOP));
        assertThat(pinned(web, Optional.of(created))).isEqualTo(created);
    }

    @Test
    void leadsOnlyJobsPastHeadlessService() throws ApiFailure {
        service.withObject("/spec").put("clusterIP", "None");
        service.withObject("/spec/ports/0").put("targetPort", 8080);

        assertThat(pinned(web, Optional.empty())).isEqualTo(web);
        assertThat(pinned(fill, Optional.empty()).at(ALIASES)).hasSize(1);
        assertThat(api.find(SECOND).orElseThrow().at("/spec/ports/0/port").asInt())
                .isEqualTo(8080);
    }
}
