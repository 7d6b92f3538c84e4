package io.qonnect.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the agent applies the policies of a mesh, and the labels of a namespace. */
class MeshCommandTest {

    private static final AppKey SHOP = AppKey.parse("shop");
    private static final ObjectRef POLICY =
            new ObjectRef("security.istio.io/v1", "AuthorizationPolicy", "shop", "deny");
    private static final ObjectRef WEB = new ObjectRef("apps/v1", "Deployment", "shop", "web");
    private static final Map<String, String> ENABLED = Map.of("istio-injection", "enabled");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"));
    private AppInventory inventory = AppInventory.none(SHOP);
    private long seq;

    private static ObjectNode object(ObjectRef ref) {
        ObjectNode object = Json.mapper()
                .createObjectNode()
                .put("apiVersion", ref.apiVersion())
                .put("kind", ref.kind());
        object.putObject("metadata").put("name", ref.name()).put("namespace", ref.namespace());
        return object;
    }

    private Command command(String component, Command.Action action, ObjectRef... objects) {
        seq++;
        return Command.builder(SHOP.component(component), new Stamp(1, seq), seq, action)
                .objects(Stream.of(objects)
                        .<JsonNode>map(MeshCommandTest::object)
                        .toList())
                .build();
    }

    private Command web() {
        return command("web", Command.Action.Run, WEB);
    }

    private CommandOutcome act(Command command) {
        CommandOutcome outcome = reconciler.reconcile(command, inventory);
        inventory = outcome.inventory();
        return outcome;
    }

    private String labels() {
        return api.namespace("shop").orElseThrow().at("/metadata/labels").toString();
    }

    @Test
    void policyComesBeforeThePods() {
        act(command("web", Command.Action.Run, WEB, POLICY));

        assertThat(api.writes).containsSubsequence("apply " + POLICY.text(), "apply " + WEB.text());
    }

    @Test
    void policyStaysUntilTheLastPodHasEnded() {
        act(web().withShared(List.of(object(POLICY))));
        act(command("other", Command.Action.Run, POLICY));
        api.pods.add(SHOP.component("web"));
        List<Command> stops = List.of(command("web", Command.Action.Stop), command("other", Command.Action.Stop));

        stops.forEach(this::act);
        stops.forEach(this::act);
        assertThat(api.find(WEB)).isEmpty();
        assertThat(api.find(POLICY)).isPresent();

        api.pods.clear();
        stops.forEach(this::act);
        assertThat(api.find(POLICY)).isEmpty();
    }

    @Test
    void sharedRouteStaysWithItsLastUser() {
        ObjectRef route = new ObjectRef("networking.istio.io/v1", "VirtualService", "shop", "web");
        act(web().withShared(List.of(object(route))));
        act(command("other", Command.Action.Run, route));

        act(command("other", Command.Action.Stop));

        assertThat(api.find(route)).isPresent();
    }

    @Test
    void policyOfOthersDoesNotStandInForTheApplications() throws ApiFailure {
        api.createNamespace("shop");
        api.apply(object(POLICY), true);

        assertThat(act(web().withShared(List.of(object(POLICY)))).phase()).isEqualTo(CommandOutcome.Phase.Blocked);
        assertThat(api.find(WEB)).isEmpty();
    }

    @Test
    void namespaceFollowsTheNewestVersion() {
        Command older = command("other", Command.Action.Run);
        act(web().withNamespaceLabels(ENABLED));
        act(older);
        assertThat(labels()).contains("istio-injection", "baseline");
        assertThat(api.writes).doesNotContain("patch Namespace shop");

        act(web().withNamespaceLabels(Map.of("istio.io/rev", "canary")));
        assertThat(labels()).contains("canary").doesNotContain("istio-injection");

        act(web());
        assertThat(labels()).doesNotContain("istio");
    }

    @Test
    void namespaceOfOthersIsNotLabelled() {
        api.namespaces.add("shop");
        api.allowed.add("shop");

        assertThat(act(web().withNamespaceLabels(ENABLED)).message())
                .endsWith("kubectl label --overwrite namespace shop istio-injection=enabled istio.io/rev-");
        assertThat(api.find(WEB)).isEmpty();
    }

    @Test
    void stopDoesNotWaitForThePodsOfAWorkloadThatIsKept() {
        ObjectNode kept = object(WEB);
        kept.withObject("/metadata/annotations").put("helm.sh/resource-policy", "keep");
        act(web().withObjects(List.of(kept, object(POLICY))));
        api.pods.add(SHOP.component("web"));
        Command stop = command("web", Command.Action.Stop).withPermanent(true);

        act(stop);

        assertThat(act(stop).phase()).isEqualTo(CommandOutcome.Phase.ObjectsGone);
    }

    @Test
    void policyThatAnotherComponentWroteInTheSameDecisionHasNotDrifted() {
        Command web = web().withShared(List.of(object(POLICY)));
        act(command("other", Command.Action.Run, POLICY).withStamp(web.stamp()));
        act(web);
        act(command("other", Command.Action.Stop));

        assertThat(act(web).found()).isEmpty();
    }
}
