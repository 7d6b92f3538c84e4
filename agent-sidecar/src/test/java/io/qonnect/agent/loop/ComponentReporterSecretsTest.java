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
import io.qonnect.kb.report.ObjectNote;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ComponentReporterSecretsTest {
    private static final ComponentKey WEB = AppKey.parse("shop").component("web");
    private static final Stamp STAMP = new Stamp(1, 1);

    @Test
    void hidesValuesThatAContainerPrinted() {
        ObjectNode secret = Json.mapper().createObjectNode().put("kind", "Secret");
        secret.putObject("data").put("password", "aHVudGVyMjI=");
        Command command = Command.builder(WEB, STAMP, 1, Command.Action.Run)
                .replicas(1)
                .objects(List.of(secret))
                .build();

        assertThat(sent(command, crash("ended: hunter22 is wrong")).message()).isEqualTo("ended: *** is wrong");
    }

    @Test
    void quotesNothingWithoutACommand() {
        assertThat(sent(null, crash("ended: login: hunter22 is wrong")).message())
                .isEqualTo("ended: ***");
    }

    @Test
    void quotesNothingInANoteWithoutACommand() {
        ObjectNote note = new ObjectNote(ObjectNote.Kind.RunCannotStart, "CronJob/sync", "cannot start: hunter22");

        assertThat(sent(null, crash("ended").withNotes(List.of(note))).notes())
                .extracting(ObjectNote::message)
                .containsExactly("cannot start: ***");
    }

    private static ComponentReport crash(String message) {
        return ComponentReport.builder(WEB, STAMP, 1, CopyCondition.Failed)
                .wantedReplicas(1)
                .reason("CrashLoopBackOff")
                .message(message)
                .build();
    }

    private static ComponentReport sent(@Nullable Command command, ComponentReport observed) {
        ComponentState state = new ComponentState();
        state.command = command;
        state.hasUnknownSecrets = command == null;
        AgentTaskExecutor threads = new SimulatedThreads();
        RecordedReports reports = new RecordedReports();
        NodeReporter nodes =
                new NodeReporter(new ObservedCluster(Clock.systemUTC()), threads, reports, Clock.systemUTC());

        new ComponentReporter(
                        threads, Clock.systemUTC(), reports, nodes, key -> {}, (key, redactor) -> CopyDetails.NONE)
                .report(state, observed);

        assertThat(reports.components).hasSize(1);
        return reports.components.get(0);
    }
}
