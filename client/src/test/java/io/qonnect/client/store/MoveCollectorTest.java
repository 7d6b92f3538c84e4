package io.qonnect.client.store;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.lead.LeadFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the decisions about a Job with a deadline show as moves. Its first run is in the cluster a. */
class MoveCollectorTest {
    private final LeadFixture lead = new LeadFixture();
    private long generation;

    @BeforeEach
    void startFirstRun() {
        lead.cluster("a");
        lead.cluster("b");
        publish("report a=0.9 b=0.5");
        lead.says("report", "a", CopyCondition.Available);
    }

    private void publish(String scores) {
        String job = job("report").replace("image: main", "image: night-" + ++generation);
        lead.wish(new Application(
                        LeadFixture.APP,
                        spec("", component("report", "run: {finishBy: 1h, takes: 1m}", job))
                                .publishedAt(Instant.EPOCH))
                .wish(generation));
        lead.sheet(scores);
    }

    private void failOver() {
        lead.silence("a");
        lead.pass(Duration.ofMinutes(1));
    }

    private static List<Tuple> movesIn(List<Decision> log) {
        MoveCollector moves = new MoveCollector();
        log.forEach(moves::accept);
        return moves.of(LeadFixture.APP).stream()
                .map(move -> tuple(move.from(), move.to(), move.cause()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void theNextRunIsNoMove(String best) {
        publish("report " + best + "=0.9");
        lead.says("report", "a", CopyCondition.Gone);

        assertThat(movesIn(lead.log)).containsExactly(tuple(null, "a", "RunStarted"), tuple(null, best, "RunStarted"));
    }

    @Test
    void theFailoverOfARunIsAMove() {
        failOver();

        assertThat(movesIn(lead.log)).endsWith(tuple("a", "b", "ClusterLost"));
    }

    @Test
    void theFailoverStaysAMoveInATrimmedLog() {
        int trimmed = lead.log.size();
        failOver();

        List<Decision> sinceFailover = lead.log.stream()
                .skip(trimmed)
                .dropWhile(decision -> decision.choices().stream()
                        .noneMatch(choice -> choice.cluster().equals("b")))
                .toList();
        assertThat(movesIn(sinceFailover)).containsExactly(tuple("a", "b", "ClusterLost"));
    }
}
