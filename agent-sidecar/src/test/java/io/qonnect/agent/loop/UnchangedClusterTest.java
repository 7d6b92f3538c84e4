package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.observe.StabilityPeriod;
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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the reports on a component for which no watch events arrive: only time passes, or an object is not removed. */
class UnchangedClusterTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ObjectOwner OWNER = OwnershipLabeler.owner(WEB);
    private static final ObjectRef DEPLOYMENT = new ObjectRef("apps/v1", "Deployment", "shop", "web");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports recorded = new RecordedReports();
    private final AgentLoop loop = AgentFixture.started(api, threads, recorded);

    private static Command command(long seq, Command.Action action) {
        ObjectNode web = Json.mapper().createObjectNode();
        web.put("apiVersion", "apps/v1").put("kind", "Deployment");
        web.putObject("metadata").put("name", "web").put("namespace", "shop");
        return Command.builder(WEB, new Stamp(7, seq), 1, action)
                .replicas(1)
                .objects(action == Command.Action.Run ? List.of(web) : List.of())
                .build();
    }

    private void seen(boolean deleting, @Nullable HealthIssue issue) {
        loop.watched()
                .workload(new WorkloadView(
                        DEPLOYMENT,
                        OWNER,
                        "7.1",
                        deleting,
                        true,
                        1,
                        1,
                        1,
                        1,
                        1,
                        false,
                        "",
                        false,
                        issue,
                        WorkloadView.Stage.Normal));
        loop.onChanged(OWNER);
    }

    private ComponentReport last() {
        return recorded.components.get(recorded.components.size() - 1);
    }

    /** The pod is running, and no watch event marks the end of its stability period. */
    @Test
    void becomesAvailableAfterTimeAlone() {
        loop.watched().setMinStability(Duration.ofSeconds(66));
        loop.onCommand(command(1, Command.Action.Run));
        loop.watched()
                .pod(new PodView(
                        OWNER,
                        "web-1-a",
                        "n",
                        "web-1",
                        "1",
                        Resources.ZERO,
                        false,
                        false,
                        true,
                        null,
                        List.of(StabilityPeriod.ofFirst(Instant.EPOCH, false)),
                        null,
                        List.of(),
                        null,
                        Map.of(),
                        0,
                        false));
        seen(false, null);
        threads.pass(5_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);
        int reports = recorded.components.size();

        threads.pass(60_000);
        assertThat(recorded.components).as("reports while nothing changes").hasSize(reports);

        threads.pass(1_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
    }

    /** The report names the finalizer at once rather than after a minute. */
    @Test
    void namesTheFinalizerThatBlocksADeletion() {
        loop.onCommand(command(1, Command.Action.Run));
        api.holdDeleted(DEPLOYMENT);
        loop.onCommand(command(2, Command.Action.Run));
        HealthIssue held = HealthIssue.temporary("Terminating", "Deployment shop/web is held by example.com/hold");
        seen(true, held);

        threads.pass(1_000);
        assertThat(last().message()).isEqualTo(held.message());
        threads.pass(70_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Blocked);
        assertThat(last().message()).isEqualTo(held.message());
    }
}
