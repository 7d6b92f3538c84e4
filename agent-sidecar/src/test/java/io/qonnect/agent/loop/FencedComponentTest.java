package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.FencedWorkloadMarker;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ReportPosition;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the agent after the watchdog has stopped an exclusive component. The agent is alive in these tests, but its
 * heartbeats were not acknowledged.
 */
class FencedComponentTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ObjectRef REF = new ObjectRef("apps/v1", "Deployment", "shop", "web");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private final AgentLoop loop = AgentFixture.of(api, threads, reports);

    @Test
    void staysStoppedUntilTheNextCommand() {
        loop.onListed();
        loop.onCommand(command(1));
        ObjectNode patch = FencedWorkloadMarker.stop(api.find(REF).orElseThrow(), "agent/7")
                .orElseThrow();
        patch.withObject("/metadata").remove("resourceVersion");
        loop.onObserved(REF, ObjectFingerprint.of(api.changedByOthers(REF, "qonnect-watchdog", patch)));
        threads.pass(600_000);

        assertThat(replicas()).isZero();
        assertThat(last().condition()).isEqualTo(CopyCondition.Fenced);
        assertThat(last().stamp()).isEqualTo(new Stamp(7, 1));
        assertThat(last().message()).startsWith("Deployment shop/web was stopped by the watchdog");

        loop.onCommand(command(2));
        assertThat(replicas()).isEqualTo(2);
        assertThat(last().condition()).isNotEqualTo(CopyCondition.Fenced);
    }

    private ComponentReport last() {
        return reports.components.get(reports.components.size() - 1);
    }

    private int replicas() {
        return api.find(REF).orElseThrow().at("/spec/replicas").asInt();
    }

    private static Command command(long seq) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", REF.apiVersion()).put("kind", REF.kind());
        object.withObject("/metadata")
                .put("name", REF.name())
                .put("namespace", REF.namespace())
                .withObject("/labels")
                .put(Command.EXCLUSIVE, "true");
        object.withObject("/spec").put("replicas", 2);
        return Command.builder(WEB, new Stamp(7, seq), 1, Command.Action.Run)
                .replicas(2)
                .lastReport(new ReportPosition("agent", seq))
                .objects(List.of(object))
                .build();
    }
}
