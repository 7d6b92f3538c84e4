package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.TestPods;
import io.qonnect.agent.observe.WorkloadView;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how the agent removes a broken pod that blocks the update of a StatefulSet. In the set-up, the first wish names
 * an image that does not exist, and the second wish corrects the image.
 */
class BlockingPodRemoverTest {
    private static final ComponentKey DB = ComponentKey.parse("shop/shop/db");
    private static final ObjectOwner OWNER = OwnershipLabeler.owner(DB);
    private static final ObjectRef SET = new ObjectRef("apps/v1", "StatefulSet", "shop", "db");
    private static final ObjectRef POD = new ObjectRef("v1", "Pod", "shop", "db-0");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final AgentLoop loop = AgentFixture.of(api, threads, new RecordedReports());

    @BeforeEach
    void applyTheCorrectedWish() {
        loop.onListed();
        Stamp stamp = new Stamp(7, 2);
        loop.onCommand(Command.builder(DB, stamp, 2, Command.Action.Run)
                .replicas(1)
                .objects(List.of(object(SET)))
                .build());
        loop.watched()
                .workload(new WorkloadView(
                        SET,
                        OWNER,
                        stamp.text(),
                        false,
                        true,
                        1,
                        1,
                        0,
                        0,
                        0,
                        false,
                        "db-new",
                        true,
                        null,
                        WorkloadView.Stage.Normal));
        api.writes().clear();
    }

    @Test
    void deletesTheOldPodThatIsNotReady() {
        podIs("db-old", false);

        assertThat(api.writes()).containsExactly("delete Pod shop/db-0");
    }

    @Test
    void leavesAnOldPodThatIsReadyToTheStatefulSet() {
        podIs("db-old", true);

        assertThat(api.writes()).isEmpty();
    }

    @Test
    void leavesTheSuccessorOfTheSameNameAlone() {
        api.make(pod("db-new"));
        see("db-old", false);

        assertThat(api.writes()).isEmpty();
    }

    private void podIs(String revision, boolean ready) {
        api.make(pod(revision));
        see(revision, ready);
    }

    private void see(String revision, boolean ready) {
        loop.watched()
                .pod(TestPods.pod(OWNER, "db-0", "n1", "db", revision, Resources.ZERO, false, false, ready, null));
        loop.onChanged(OWNER);
        threads.pass(1_000);
    }

    private static ObjectNode pod(String revision) {
        ObjectNode pod = object(POD);
        pod.withObject("/metadata/labels").put("controller-revision-hash", revision);
        return pod;
    }

    private static ObjectNode object(ObjectRef ref) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", ref.apiVersion()).put("kind", ref.kind());
        object.putObject("metadata").put("name", ref.name()).put("namespace", ref.namespace());
        return object;
    }
}
