package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.CopyDetails;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComponentReporterSecretsTest {
    @Test
    void hidesValuesThatAContainerPrinted() {
        ComponentKey web = AppKey.parse("shop").component("web");
        Stamp stamp = new Stamp(1, 1);
        ObjectNode secret = Json.mapper().createObjectNode().put("kind", "Secret");
        secret.putObject("data").put("password", "aHVudGVyMjI=");
        ComponentState state = new ComponentState();
        state.command = new Command(web, stamp, 1, Command.Action.Run, 1, List.of(secret));
        AgentTaskExecutor threads = new SimulatedThreads();
        RecordedReports reports = new RecordedReports();
        NodeReporter nodes = new NodeReporter(new ObservedCluster(), threads, reports, Clock.systemUTC());

        new ComponentReporter(
                        threads, Clock.systemUTC(), reports, nodes, key -> {}, (key, redactor) -> CopyDetails.NONE)
                .report(
                        state,
                        new ComponentReport(
                                web,
                                stamp,
                                1,
                                CopyCondition.Failed,
                                false,
                                0,
                                1,
                                "CrashLoopBackOff",
                                "ended: hunter22 is wrong"));

        assertThat(reports.components).extracting(ComponentReport::message).containsExactly("ended: *** is wrong");
    }
}
