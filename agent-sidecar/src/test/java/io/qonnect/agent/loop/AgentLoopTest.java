package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.observe.TestPods;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentLoopTest {
    private static final ComponentKey FIRST = ComponentKey.parse("shared/first/web");
    private static final ComponentKey SECOND = ComponentKey.parse("shared/second/web");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports recorded = new RecordedReports();
    private final List<ComponentReport> reports = recorded.components;
    private final AgentLoop loop = AgentFixture.of(api, threads, recorded);

    @BeforeEach
    void listed() {
        loop.onListed();
    }

    @Test
    void removesANamespaceWithItsLastApplication() throws Exception {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        loop.onCommand(command(SECOND, 2, Command.Action.Run));

        loop.onCommand(command(FIRST, 3, Command.Action.Stop));
        threads.pass(60_000);
        assertThat(api.namespace("shared")).isPresent();

        loop.onCommand(command(SECOND, 4, Command.Action.Stop));
        threads.pass(60_000);
        assertThat(api.namespace("shared")).isEmpty();
        assertThat(reports.getLast().condition()).isEqualTo(CopyCondition.Gone);
    }

    @Test
    void retriesAComponentOnceItsKindIsServed() {
        Command run = command(FIRST, 1, Command.Action.Run);
        ObjectNode policy = run.objects().get(0).deepCopy();
        policy.put("apiVersion", "networking.k8s.io/v1").put("kind", "NetworkPolicy");
        api.removed.add("NetworkPolicy");
        loop.onCommand(run.withObjects(List.of(policy), run.shared(), run.keep()));
        assertThat(reports.getLast().reason()).isEqualTo("KindNotServed");

        api.removed.clear();
        loop.onKindFound();

        assertThat(reports.getLast().condition()).isEqualTo(CopyCondition.Available);
    }

    /**
     * The component may have to move back if its new cluster is lost a moment later, and nothing can be created in a
     * namespace that is being deleted.
     */
    @Test
    void keepsANamespaceForAMinuteAfterAMove() throws Exception {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        loop.onCommand(moveAway(FIRST, 2));
        threads.pass(40_000);
        loop.onCommand(command(FIRST, 3, Command.Action.Run));
        loop.onCommand(moveAway(FIRST, 4));
        threads.pass(59_000);
        assertThat(api.namespace("shared")).isPresent();

        threads.pass(2_000);
        assertThat(api.namespace("shared")).isEmpty();
    }

    @Test
    void forgetsComponentsThirtyDaysAfterTheyStopped() throws Exception {
        AgentLoop aging = AgentFixture.of(api, threads, recorded);
        aging.onListed();
        aging.onCommand(command(FIRST, 1, Command.Action.Run));
        aging.onCommand(command(FIRST, 2, Command.Action.Stop));
        threads.pass(Duration.ofDays(30).toMillis());
        assertThat(api.inventories()).hasSize(1);

        assertThat(recorded.forgotten).isEmpty();

        threads.pass(Duration.ofDays(2).toMillis());
        assertThat(api.inventories()).isEmpty();
        assertThat(recorded.forgotten).containsExactly(FIRST);
    }

    @Test
    void forgetsComponentsDespiteAnInventoryConflict() throws Exception {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        loop.onCommand(command(FIRST, 2, Command.Action.Stop));
        threads.pass(60_000);
        api.write(api.inventory(FIRST.application()));

        threads.pass(Duration.ofDays(33).toMillis());

        assertThat(api.inventories()).isEmpty();
        assertThat(recorded.forgotten).containsExactly(FIRST);
    }

    @Test
    void retriesTheRemovalOfANamespace() throws Exception {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        // fail the fourth write; the writes are the inventory, the object's deletion, the record that the component is
        // Gone, and the namespace's deletion
        api.failWrite(4);

        loop.onCommand(command(FIRST, 2, Command.Action.Stop));
        threads.pass(100);
        assertThat(api.namespace("shared")).isPresent();

        threads.pass(60_000);
        assertThat(api.namespace("shared")).isEmpty();
        assertThat(api.inventory(FIRST.application()).namespaceCreated()).isFalse();
    }

    /**
     * A namespace cannot be listed completely while, for example, a metrics server is down, which may last for days.
     */
    @Test
    void backsOffIfANamespaceCannotBeListed() throws Exception {
        api.blind(true);
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        loop.onCommand(command(FIRST, 2, Command.Action.Stop));
        threads.pass(3_600_000);
        assertThat(api.looks()).isBetween(10, 25);

        api.blind(false);
        threads.pass(300_000);
        assertThat(api.namespace("shared")).isEmpty();
    }

    @Test
    void retriesASharedNamespaceNoMoreOften() throws Exception {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        api.deleteNamespace(api.namespace("shared").orElseThrow());
        AgentLoop next = AgentFixture.of(api, threads, recorded);
        next.remember(api.inventories());
        next.onListed();
        next.onCommand(command(SECOND, 2, Command.Action.Run));
        assertThat(api.inventories()).hasSize(2).allMatch(AppInventory::namespaceCreated);

        api.blind(true);
        next.onCommand(command(FIRST, 3, Command.Action.Stop));
        next.onCommand(command(SECOND, 4, Command.Action.Stop));
        threads.pass(50_000);

        assertThat(api.looks()).isBetween(10, 20);
    }

    @Test
    void removesANamespaceLeftByAnEarlierAgent() throws Exception {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        api.failWrite(4);
        loop.onCommand(command(FIRST, 2, Command.Action.Stop));
        threads.pass(100);
        assertThat(api.namespace("shared")).isPresent();
        AgentLoop next = new AgentLoop(
                TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect")),
                threads,
                recorded,
                Clock.systemUTC(),
                Duration.ofMinutes(1));
        next.remember(api.inventories());

        next.onListed();
        threads.pass(60_000);

        assertThat(api.namespace("shared")).isEmpty();
    }

    @Test
    void keepsANamespaceWithObjectsOfOthers() throws Exception {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        ObjectNode foreign = config("of-somebody-else");
        api.apply(foreign, true);

        loop.onCommand(command(FIRST, 2, Command.Action.Stop));
        threads.pass(60_000);

        assertThat(api.namespace("shared")).isPresent();
        assertThat(threads.idle()).isTrue();
    }

    @Test
    void reportsMissingRightsOnceAndRetriesSlowly() {
        String words = "configmaps is forbidden: User \"agent\" cannot patch resource \"configmaps\"";
        api.refuse(new ApiFailure(403, "Forbidden", words));

        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        threads.pass(10_000);
        assertThat(reports).isEmpty();
        threads.pass(5_000);
        assertThat(reports).hasSize(1);
        int eager = api.refused();
        threads.pass(3_600_000);

        // expect attempts at 5, 15, 35, 75, 155 and 315 s, then every 300 s
        assertThat(eager).isEqualTo(9);
        assertThat(api.refused()).isEqualTo(eager + 6 + 10);
        assertThat(reports).hasSize(1);
        assertThat(reports.get(0).condition()).isEqualTo(CopyCondition.Failed);
        assertThat(reports.get(0).reason()).isEqualTo("Forbidden");
        assertThat(reports.get(0).message())
                .isEqualTo(words
                        + ". Add the right to the ClusterRole qonnect-agent, as for the kinds that `qonnect"
                        + " rbac` lists");

        api.refuse(null);
        threads.pass(300_000);
        assertThat(api.find(ObjectRef.of(config("first")))).isPresent();
        assertThat(reports.getLast().condition()).isNotEqualTo(CopyCondition.Failed);
        assertThat(threads.idle()).isTrue();
    }

    /**
     * An API server may deny requests for a short time, for example while it loads its access rules after a start, or
     * while it calculates the usage of a new quota.
     */
    @Test
    void toleratesAShortDenial() {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        reports.clear();
        api.refuseAfter(1, new ApiFailure(403, "Forbidden", "status unknown for quota"));
        loop.onCommand(command(FIRST, 2, Command.Action.Run));
        threads.pass(1_000);
        assertThat(reports).hasSize(1);
        assertThat(reports.get(0).condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(reports.get(0).message()).isEqualTo("status unknown for quota");

        api.refuse(null);
        threads.pass(5_000);

        assertThat(reports).hasSize(2);
        assertThat(reports.get(1).condition()).isEqualTo(CopyCondition.Available);
        assertThat(threads.idle()).isTrue();
    }

    @Test
    void restartsTheDenialTimeoutForANewCommand() {
        api.refuse(new ApiFailure(403, "Forbidden", "exceeded quota"));
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        threads.pass(20_000);
        assertThat(reports.getLast().condition()).isEqualTo(CopyCondition.Failed);
        reports.clear();

        loop.onCommand(command(FIRST, 2, Command.Action.Run));
        threads.pass(5_000);
        assertThat(reports).extracting(ComponentReport::condition).doesNotContain(CopyCondition.Failed);

        api.refuse(null);
        threads.pass(5_000);
        assertThat(reports.getLast().condition()).isEqualTo(CopyCondition.Available);
    }

    @Test
    void retriesRejectedCredentialsAfterFiveSeconds() {
        api.refuse(new ApiFailure(500, "InternalError", "etcd is slow"));
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        threads.pass(60_000);
        api.refuse(new ApiFailure(401, "Unauthorized", "Unauthorized"));
        threads.pass(15_000);
        assertThat(api.refused()).isEqualTo(3);
        assertThat(reports.getLast().message()).isEqualTo("Unauthorized");

        api.refuse(null);
        threads.pass(5_000);

        assertThat(api.find(ObjectRef.of(config("first")))).isPresent();
    }

    @Test
    void retriesAnInvalidObjectEveryFiveMinutes() {
        api.refuse(new ApiFailure(422, "Invalid", "spec.selector: field is immutable"));

        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        threads.pass(299_999);
        assertThat(api.refused()).isEqualTo(1);
        threads.pass(300_001);

        assertThat(api.refused()).isEqualTo(3);
        assertThat(reports).hasSize(1);
        assertThat(reports.get(0).message()).isEqualTo("spec.selector: field is immutable");
    }

    /**
     * An unexpected manifest may cause an internal error. A later command that stops or fixes the component must work
     * without a restart of the agent.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void executesLaterCommandsAfterAnInternalError(int write) {
        api.throwAt(write);
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        assertThat(reports).hasSize(1);
        assertThat(reports.get(0).condition()).isEqualTo(CopyCondition.Failed);
        assertThat(reports.get(0).reason()).isEqualTo("AgentFault");

        loop.onCommand(command(FIRST, 2, Command.Action.Run));
        threads.pass(1_000);
        assertThat(api.find(ObjectRef.of(config("first")))).isPresent();
        assertThat(reports.getLast().condition()).isEqualTo(CopyCondition.Available);

        loop.onCommand(command(FIRST, 3, Command.Action.Stop));
        assertThat(api.find(ObjectRef.of(config("first")))).isEmpty();
    }

    @Test
    void reportsGoneDespiteAnInternalError() {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        // let the third write throw; the writes are the inventory, the object's deletion, and the record that the
        // component is Gone
        api.throwAt(3);
        loop.onCommand(command(FIRST, 2, Command.Action.Stop));
        threads.pass(301_000);

        assertThat(reports.getLast().condition()).isEqualTo(CopyCondition.Gone);
    }

    @Test
    void respectsRetryAfter() {
        api.refuse(new ApiFailure(429, "TooManyRequests", "please come again later", 7_000));

        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        threads.pass(6_999);
        assertThat(api.refused()).isEqualTo(1);

        threads.pass(1);
        assertThat(api.refused()).isEqualTo(2);
    }

    @Test
    void doesNotMultiplyRetriesOfARepeatedCommand() {
        api.refuse(new ApiFailure(422, "Invalid", "spec.selector: field is immutable"));
        for (int i = 0; i < 10; i++) {
            loop.onCommand(command(FIRST, 1, Command.Action.Run));
        }

        threads.pass(300_000);

        assertThat(api.refused()).isEqualTo(11);
    }

    @Test
    void backsOffIfGoneCannotBeRecorded() {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        loop.onCommand(command(FIRST, 2, Command.Action.Stop));
        loop.onCommand(command(FIRST, 3, Command.Action.Run));
        // let the first two writes succeed (the inventory and the object's deletion), and refuse all later writes
        api.refuseAfter(2, new ApiFailure(403, "Forbidden", "configmaps is forbidden"));

        loop.onCommand(command(FIRST, 4, Command.Action.Stop));
        threads.pass(600_000);

        assertThat(api.refused()).isBetween(3, 10);
    }

    @Test
    void blocksASecondOwnerOfAnObjectAfterAMinute() {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        Command first = command(FIRST, 2, Command.Action.Run);
        loop.onCommand(Command.builder(
                        ComponentKey.parse("shared/other/frontend"),
                        first.stamp(),
                        first.generation(),
                        Command.Action.Run)
                .replicas(1)
                .objects(first.objects())
                .build());
        threads.pass(65_000);

        ComponentReport last = reports.getLast();
        assertThat(last.condition()).isEqualTo(CopyCondition.Blocked);
        assertThat(last.reason()).isEqualTo("AlreadyExists");
        assertThat(last.message())
                .isEqualTo(
                        "ConfigMap shared/first exists and is not of shared/other/frontend but of shared/first/web; it"
                                + " was not touched. Remove or rename one of the two.");
    }

    /**
     * A conflict occurs when somebody has labelled the inventory, or when the response to an earlier write was lost.
     */
    @Test
    void reportsGoneDespiteAnInventoryConflict() throws Exception {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        PodView pod = TestPods.pod(
                OwnershipLabeler.owner(FIRST), "web-1", "n", "web", "", Resources.ZERO, false, true, true, null);
        loop.watched().pod(pod);
        loop.onCommand(command(FIRST, 2, Command.Action.Stop));
        api.write(api.inventory(FIRST.application()));

        loop.watched().podGone(pod.id());
        loop.onChanged(pod.owner());
        threads.pass(70_000);

        assertThat(reports.getLast().condition()).isEqualTo(CopyCondition.Gone);
        assertThat(threads.idle()).isTrue();
    }

    /**
     * The lead waits for a report with the stamp of its command. The agent must use that stamp even if it could not
     * record the command in the inventory.
     */
    @ParameterizedTest
    @EnumSource(names = {"Run", "Stop"})
    void reportsAnUnrecordedCommandAtItsOwnStamp(Command.Action before) {
        loop.onCommand(command(FIRST, 1, Command.Action.Run));
        loop.onCommand(command(FIRST, 2, before));
        api.refuse(new ApiFailure(403, "Forbidden", "configmaps is forbidden"));

        loop.onCommand(command(FIRST, 3, Command.Action.Run));
        threads.pass(20_000);

        ComponentReport last = reports.getLast();
        assertThat(last.stamp()).isEqualTo(new Stamp(7, 3));
        assertThat(last.condition()).isEqualTo(CopyCondition.Failed);
        assertThat(last.reason()).isEqualTo("Forbidden");

        api.refuse(null);
        threads.pass(60_000);
        assertThat(reports.getLast().condition()).isEqualTo(CopyCondition.Available);
    }

    /** The inventory may come from a newer agent and must stay intact for the next agent that can read it. */
    @Test
    void neverOverwritesAnUnreadableInventory() throws Exception {
        AppInventory strange = api.write(new AppInventory(FIRST.application(), null, true, Map.of(), "it is strange"));
        AgentLoop next = AgentFixture.of(api, threads, recorded);
        next.remember(api.inventories());
        next.onListed();
        threads.pass(120_000);

        assertThat(api.inventory(FIRST.application())).isEqualTo(strange);
    }

    private static Command command(ComponentKey component, long seq, Command.Action action) {
        List<JsonNode> objects = action == Command.Action.Run
                ? List.of(config(component.application().name()))
                : List.of();
        return Command.builder(component, new Stamp(7, seq), 1, action)
                .replicas(1)
                .objects(objects)
                .permanent(action == Command.Action.Stop)
                .build();
    }

    private static Command moveAway(ComponentKey component, long seq) {
        return Command.builder(component, new Stamp(7, seq), 1, Command.Action.Stop)
                .build();
    }

    private static ObjectNode config(String name) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", "v1").put("kind", "ConfigMap");
        object.putObject("metadata").put("name", name).put("namespace", "shared");
        return object;
    }
}
