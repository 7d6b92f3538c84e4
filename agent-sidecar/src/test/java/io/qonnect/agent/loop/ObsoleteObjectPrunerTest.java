package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ReplicaSetView;
import io.qonnect.agent.observe.TestPods;
import io.qonnect.agent.observe.WorkloadView;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the clean-up of objects that a new wish no longer lists. In the set-up, a wish renames a Deployment and its
 * ConfigMap, as Kustomize does with every change of a ConfigMap.
 */
class ObsoleteObjectPrunerTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ComponentKey DB = ComponentKey.parse("shop/shop/db");
    private static final ObjectOwner OWNER = OwnershipLabeler.owner(WEB);
    private static final ObjectRef OLD = new ObjectRef("apps/v1", "Deployment", "shop", "old");
    private static final ObjectRef NEW = new ObjectRef("apps/v1", "Deployment", "shop", "new");
    private static final ObjectRef OLD_CONFIG = new ObjectRef("v1", "ConfigMap", "shop", "old");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private AgentLoop loop = AgentFixture.started(api, threads, reports);

    @BeforeEach
    void renameTheDeployment() {
        loop.onCommand(run(WEB, 1, OLD, OLD_CONFIG));
        serves(OLD, 1);
        loop.onCommand(run(WEB, 2, NEW));
        threads.pass(1_000);
        assertThat(isThere(NEW)).isTrue();
    }

    @Test
    void keepsTheOldDeploymentUntilTheNewOneServes() {
        assertThat(isThere(OLD)).isTrue();
        assertThat(isThere(OLD_CONFIG)).isTrue();

        serves(NEW, 2);

        assertThat(isThere(OLD)).isFalse();
        assertThat(isThere(OLD_CONFIG)).isFalse();
        assertThat(last()).isEqualTo(CopyCondition.Available);
        threads.pass(10_000);
        assertThat(threads.idle()).isTrue();
    }

    @Test
    void keepsTheOldDeploymentHoweverLongTheNewOneIsStuck() {
        threads.pass(Duration.ofDays(1).toMillis());
        assertThat(isThere(OLD)).isTrue();
        assertThat(isThere(OLD_CONFIG)).isTrue();
    }

    @Test
    void keepsTheOldDeploymentIfNodesAreFull() {
        HealthIssue issue = HealthIssue.temporary("Unschedulable", "Insufficient cpu");
        loop.watched().workload(workload(NEW, 2, 0));
        loop.watched().replicaSet(new ReplicaSetView("shop", "new-1", "new", "1"));
        loop.watched().pod(TestPods.pod(OWNER, "new-1-a", "", "new-1", "", Resources.ZERO, false, false, false, issue));
        loop.onChanged(OWNER);
        threads.pass(3_600_000);
        assertThat(isThere(OLD)).isTrue();
    }

    @Test
    void keepsTheServingDeploymentAfterARollback() {
        api.writes().clear();
        loop.onCommand(run(WEB, 3, OLD, OLD_CONFIG));
        assertThat(isThere(NEW)).isTrue();
        serves(OLD, 3);

        assertThat(isThere(NEW)).isFalse();
        assertThat(api.writes()).doesNotContain("delete " + OLD.text(), "delete " + OLD_CONFIG.text());
    }

    @Test
    void continuesAfterARestart() {
        loop = AgentFixture.started(api, threads, reports);
        loop.onCommand(run(WEB, 2, NEW));
        assertThat(isThere(OLD)).isTrue();

        serves(NEW, 2);
        assertThat(isThere(OLD)).isFalse();
    }

    @Test
    void removesEverythingWhenStopped() {
        loop.onCommand(
                Command.builder(WEB, new Stamp(7, 3), 3, Command.Action.Stop).build());

        assertThat(isThere(OLD)).isFalse();
        assertThat(isThere(NEW)).isFalse();
        assertThat(isThere(OLD_CONFIG)).isFalse();
    }

    /**
     * A dropped object must pass at once to another component that lists it. If that component were Blocked for a
     * minute, it would be moved away from its best cluster.
     */
    @Test
    void releasesObjectsToAnotherComponent() {
        loop.onCommand(run(DB, 3, OLD_CONFIG));
        threads.pass(10_000);

        assertThat(api.find(OLD_CONFIG).map(OwnershipLabeler::ownerOf)).contains(OwnershipLabeler.owner(DB));
        assertThat(reports.components)
                .filteredOn(report -> report.component().equals(DB))
                .last()
                .extracting(ComponentReport::condition)
                .isEqualTo(CopyCondition.Available);
    }

    private boolean isThere(ObjectRef ref) {
        return api.find(ref).isPresent();
    }

    private CopyCondition last() {
        return reports.components.get(reports.components.size() - 1).condition();
    }

    private void serves(ObjectRef ref, long seq) {
        loop.watched().workload(workload(ref, seq, 1));
        loop.onChanged(OWNER);
    }

    private static WorkloadView workload(ObjectRef ref, long seq, int ready) {
        String stamp = new Stamp(7, seq).text();
        return new WorkloadView(
                ref,
                OWNER,
                stamp,
                false,
                true,
                1,
                1,
                1,
                ready,
                ready,
                false,
                "1",
                false,
                null,
                WorkloadView.Stage.Normal);
    }

    private static Command run(ComponentKey component, long seq, ObjectRef... refs) {
        List<JsonNode> objects = Arrays.stream(refs)
                .<JsonNode>map(ObsoleteObjectPrunerTest::object)
                .toList();
        return Command.builder(component, new Stamp(7, seq), seq, Command.Action.Run)
                .replicas(1)
                .objects(objects)
                .build();
    }

    private static ObjectNode object(ObjectRef ref) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", ref.apiVersion()).put("kind", ref.kind());
        object.putObject("metadata").put("name", ref.name()).put("namespace", ref.namespace());
        return object;
    }
}
