package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.WorkloadView;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusedWishTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ObjectOwner OWNER = OwnershipLabeler.owner(WEB);
    private static final ObjectRef DEPLOYMENT = new ObjectRef("apps/v1", "Deployment", "shop", "web");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private final AgentLoop loop = AgentFixture.of(api, threads, reports);

    @Test
    void countsThePodsOfThePreviousWish() {
        loop.onListed();
        run(1);
        loop.watched()
                .workload(new WorkloadView(
                        DEPLOYMENT,
                        OWNER,
                        "7.1",
                        false,
                        true,
                        2,
                        2,
                        2,
                        2,
                        2,
                        false,
                        "1",
                        false,
                        null,
                        WorkloadView.Stage.Normal));
        loop.onChanged(OWNER);

        api.refuse(new ApiFailure(422, "Invalid", "spec.template is wrong"));
        run(2);
        threads.pass(60_000);

        ComponentReport last = reports.components.get(reports.components.size() - 1);
        assertThat(last.condition()).isEqualTo(CopyCondition.Failed);
        assertThat(last.message()).contains("spec.template is wrong");
        assertThat(last.readyReplicas()).isEqualTo(2);
        assertThat(last.wantedReplicas()).isEqualTo(2);
    }

    private void run(long seq) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", "apps/v1").put("kind", "Deployment");
        object.putObject("metadata").put("name", "web").put("namespace", "shop");
        object.putObject("spec").put("revisionHistoryLimit", seq);
        loop.onCommand(Command.builder(WEB, new Stamp(7, seq), seq, Command.Action.Run)
                .replicas(1)
                .objects(List.of(object))
                .build());
    }
}
