package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.RecordedMove;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.OutputReconciler;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives a lead the sealed records of a move with data that a released lead has begun. */
class ReleasedMoveTest {
    private static final String MOVES = "io.qonnect.kb.fixture.RecordedMove#all";

    private final LeadCore lead = new LeadCore(LeadCoreSettings.defaults("qonnect", "successor"));
    private final List<Decision> log = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    @ParameterizedTest
    @MethodSource(MOVES)
    void opensTheSecretsAndSendsTheSameObjectsAndTasks(RecordedMove move) throws Exception {
        OutputReconciler output = new OutputReconciler();
        output.onKeys(move.keys());
        output.onWish(value(move.records(Topics.APPLICATIONS).get(0), Wish.class));
        List<Tuple> released = new ArrayList<>();
        for (String cluster : RecordedMove.CLUSTERS) {
            output.onAgentKey(cluster, move.agentKey(cluster).publicKey());
            move.commands(cluster).forEach(command -> released.add(effect(cluster, command)));
        }

        List<Tuple> sent = new ArrayList<>();
        for (JsonNode decision : decisions(move)) {
            output.onDecision(value(decision, Decision.class), null);
            for (ComponentOutputRecord record : output.next(Integer.MAX_VALUE)) {
                String cluster = record.cluster();
                byte[] command = record.value();
                if (cluster != null && command != null) {
                    sent.add(effect(cluster, move.open(cluster, Json.read(command, Command.class))));
                }
            }
        }

        assertThat(sent).hasSameElementsAs(released).asString().contains("\"password\":\"recorded\"");
    }

    private static Tuple effect(String cluster, Command command) {
        DataTask task = command.data();
        return Tuple.tuple(
                cluster, command.stamp(), command.action(), command.objects(), task == null ? "" : task.id());
    }

    static List<Arguments> steps() throws IOException {
        List<Arguments> steps = new ArrayList<>();
        for (RecordedMove move : RecordedMove.all()) {
            List<JsonNode> decisions = decisions(move);
            for (int i = 0; i < decisions.size(); i++) {
                Transfer transfer =
                        value(decisions.get(i), Decision.class).transfer(RecordedMove.COMPONENT.component());
                if (transfer != null) {
                    steps.add(Arguments.argumentSet(
                            move + " " + transfer.step(), move, decisions.get(i), decisions.get(i + 1)));
                }
            }
        }
        return steps;
    }

    /** The agents are those of the release, whose recorded reports go on until its lead took the next step. */
    @ParameterizedTest
    @MethodSource("steps")
    void takesOverAndGoesOnToTheNextStep(RecordedMove move, JsonNode last, JsonNode next) throws Exception {
        List<JsonNode> records = move.records();
        give(new LeadInput.KeysRead(Set.copyOf(move.keys().keyIds())));
        records.subList(0, records.indexOf(last) + 1).forEach(this::read);

        give(new LeadInput.TermGranted(value(last, Decision.class).epoch() + 1, "successor"));
        give(new LeadInput.LeaseRenewed(Long.MAX_VALUE));
        give(new LeadInput.SharedCaughtUp());
        give(new LeadInput.PartitionCaughtUp(0));
        RecordedMove.CLUSTERS.forEach(cluster -> give(new LeadInput.ReportsCaughtUp(cluster)));
        records.subList(records.indexOf(last) + 1, records.indexOf(next)).forEach(this::read);

        // a released lead ended the source's task, and so its Services, while the component was still starting
        JsonNode expected = isStarting(last)
                        && isStarting(next)
                        && progress(value(last, Decision.class)).stream().anyMatch(copy -> copy.contains("Release"))
                ? last
                : next;
        Decision newest = log.stream()
                .filter(decision -> decision.application() != null)
                .reduce((older, newer) -> newer)
                .orElseThrow();
        assertThat(progress(newest)).isEqualTo(progress(value(expected, Decision.class)));
    }

    private static boolean isStarting(JsonNode decision) {
        Transfer move = value(decision, Decision.class).transfer(RecordedMove.COMPONENT.component());
        return move != null && move.hasCommitted();
    }

    private static List<String> progress(Decision decision) {
        return decision.copies().stream()
                .map(copy -> copy.cluster() + " " + copy.state() + " "
                        + Optional.ofNullable(copy.data()).map(DataTask::id).orElse(""))
                .toList();
    }

    private void read(JsonNode record) {
        now = Instant.ofEpochMilli(record.path("ts").asLong());
        String topic = record.path("topic").asText();
        switch (topic) {
            case Topics.CLUSTERS ->
                give(new LeadInput.RegistrationRead(
                        record.path("key").asText(), value(record, ClusterRegistration.class)));
            case Topics.APPLICATIONS -> give(new LeadInput.WishRead(0, value(record, Wish.class)));
            case Topics.CLUSTER_PROFILES -> give(new LeadInput.ProfileRead(value(record, ClusterProfile.class)));
            case Topics.SCORE_SHEETS -> give(new LeadInput.SheetRead(value(record, ScoreSheet.class)));
            case Topics.DECISIONS -> append(value(record, Decision.class));
            default ->
                Topics.clusterOfReports(topic)
                        .ifPresent(cluster ->
                                give(new LeadInput.ReportRead(cluster, value(record, Report.class), false, now)));
        }
        give(new LeadInput.EndOfBatch());
    }

    private void give(LeadInput input) {
        for (LeadEffect effect : lead.handle(
                InputArrival.untraced(Duration.between(Instant.EPOCH, now).toNanos(), now), input)) {
            if (effect instanceof LeadEffect.Append append) {
                give(new LeadInput.AppendAcked(append.decision().stamp(), log.size()));
                append(append.decision());
            }
        }
    }

    private void append(Decision decision) {
        log.add(decision);
        give(LeadInput.DecisionRead.of(log.size() - 1, decision));
    }

    private static List<JsonNode> decisions(RecordedMove move) throws IOException {
        return move.records(Topics.DECISIONS).stream()
                .filter(record -> value(record, Decision.class).application() != null)
                .toList();
    }

    private static <T> T value(JsonNode record, Class<T> type) {
        return RecordedMove.readWhole(record.path("payload"), type);
    }
}
