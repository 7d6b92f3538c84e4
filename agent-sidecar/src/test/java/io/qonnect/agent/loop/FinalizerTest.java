package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.observe.TestPods;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the agent with an object that was deleted, but whose deletion is blocked by a finalizer that nobody removes.
 */
class FinalizerTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ObjectRef HELD = ObjectRef.of(config("second"));

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private final AgentLoop loop = AgentFixture.of(api, threads, reports);

    @BeforeEach
    void runs() {
        loop.onListed();
        loop.onCommand(command(1, Command.Action.Run));
        api.holdDeleted(HELD);
    }

    @Test
    void waitsWithoutWritesAndWithFewReads() {
        loop.onCommand(command(2, Command.Action.Run));
        api.writes().clear();
        threads.pass(10_000);
        assertThat(api.reads()).as("reads in ten seconds").isLessThan(120);
        int reads = api.reads();

        threads.pass(600_000);

        assertThat(api.writes()).isEmpty();
        assertThat(api.reads() - reads).as("reads in ten minutes").isLessThan(300);
    }

    @Test
    void reportsABlockedDeletionAfterAMinute() {
        loop.onCommand(command(2, Command.Action.Run));
        threads.pass(55_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);

        threads.pass(15_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Blocked);
        assertThat(last().reason()).isEqualTo("Terminating");
        assertThat(last().message())
                .isEqualTo(
                        "ConfigMap shop/second is still being deleted after more than a minute; look at its finalizers");

        api.deletedByOthers(HELD);
        threads.pass(5_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
    }

    @Test
    void reportsABlockedDeletionOfAStoppedComponent() {
        loop.onCommand(command(2, Command.Action.Stop));
        threads.pass(55_000);
        assertThat(last().reason()).isNull();

        threads.pass(15_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(last().message())
                .startsWith("ConfigMap shop/second is still being deleted after more than a minute");

        api.deletedByOthers(HELD);
        threads.pass(5_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Gone);
    }

    /**
     * A pod may exist that the agent does not know: the pod may have started and begun to terminate while the agent's
     * watch was interrupted.
     */
    @Test
    void checksForUnseenPodsBeforeReportingGone() {
        api.deletedByOthers(HELD);
        api.pods.add(WEB);
        loop.onCommand(command(2, Command.Action.Stop));
        threads.pass(30_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);

        api.pods.clear();
        threads.pass(10_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Gone);
    }

    /** All objects are deleted, but a pod remains until its node returns or is removed. */
    @Test
    void namesARemainingPodAfterAMinute() {
        api.deletedByOthers(HELD);
        PodView pod = TestPods.pod(
                OwnershipLabeler.owner(WEB), "web-1", "n1", "web", "", Resources.ZERO, false, true, true, null);
        loop.watched().pod(pod);
        loop.onCommand(command(2, Command.Action.Stop));
        threads.pass(55_000);
        assertThat(last().reason()).isNull();

        threads.pass(15_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(last().reason()).isEqualTo("Terminating");
        assertThat(last().message()).isEqualTo("Pod shop/web-1 on node n1 is still there after more than a minute");

        loop.watched().podGone(pod.id());
        loop.onChanged(pod.owner());
        assertThat(last().condition()).isEqualTo(CopyCondition.Gone);
        assertThat(last().reason()).isNull();
    }

    private ComponentReport last() {
        return reports.components.get(reports.components.size() - 1);
    }

    private static Command command(long seq, Command.Action action) {
        List<JsonNode> objects = action == Command.Action.Run ? List.of(config("first"), config("second")) : List.of();
        return Command.builder(WEB, new Stamp(7, seq), 1, action)
                .replicas(1)
                .objects(objects)
                .build();
    }

    private static ObjectNode config(String name) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", "v1").put("kind", "ConfigMap");
        object.putObject("metadata").put("name", name).put("namespace", "shop");
        return object;
    }
}
