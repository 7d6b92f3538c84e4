package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Measures the simulated time that many applications need to follow the same offer, with the time limits of the default
 * profile.
 */
class MovePaceTest {
    private static final int APPLICATIONS = 1_000;
    private static final int CLUSTERS = 20;
    private static final int NODES = 10;
    private static final int START_SECONDS = 10;

    private final LeadFixture lead = new LeadFixture(LeadCoreSettings.defaults("qonnect", "lead-1"));
    private final Map<AppKey, Decision> newest = new HashMap<>();
    private final Map<Integer, List<Runnable>> reportsBySecond = new HashMap<>();
    private final Set<String> commands = new HashSet<>();
    private int read;
    private int second;
    private long mostStarting;
    private long starting;

    /**
     * All applications move to the same cluster, which has ten nodes. That cluster must start twenty copies at a time.
     */
    @Test
    void movesAtThePaceOfTheDestination() {
        for (int c = 0; c < CLUSTERS; c++) {
            cluster("c" + c);
        }
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 1));
        for (int i = 0; i < APPLICATIONS; i++) {
            lead.give(new LeadInput.WishRead(0, ShopWishes.one().wish(key(i), 1)));
            sheet(i, 1, home(i), "c0");
        }
        runUntil(copy -> copy.state() == CopyState.Serving);
        int before = second;
        mostStarting = 0;

        for (int i = 0; i < APPLICATIONS; i++) {
            sheet(i, 2, "c0", home(i));
        }
        runUntil(copy -> copy.cluster().equals("c0"));

        assertThat(mostStarting).isEqualTo(2 * NODES);
        int rounds = APPLICATIONS / (2 * NODES);
        assertThat(second - before).isBetween(rounds * START_SECONDS, rounds * START_SECONDS + 30);
    }

    private void cluster(String name) {
        Resources size = new Resources(64_000, 256L << 30, 0, 250);
        lead.cluster(name, size);
        for (int n = 2; n <= NODES; n++) {
            NodeReport node = NodeReport.builder("node-" + n)
                    .allocatable(size)
                    .requested(Resources.ZERO)
                    .build();
            lead.report(name, Report.of(lead.incarnation(name), lead.next(name), node));
        }
    }

    private static AppKey key(int i) {
        return AppKey.parse("shop-" + i);
    }

    private static String home(int i) {
        return "c" + (1 + i % (CLUSTERS - 1));
    }

    private void sheet(int i, long profile, String best, String other) {
        List<CandidateCluster> candidates = List.of(
                TestRecords.candidate(best, 0.9, 0, List.of()), TestRecords.candidate(other, 0.5, 0, List.of()));
        ComponentScores scores = ComponentScores.withoutOffers("front", candidates, 2, Map.of(), List.of());
        lead.give(new LeadInput.SheetRead(
                TestRecords.sheet(key(i), 1, profile, RankingAlgorithm.Borda, false, List.of(scores))));
    }

    private void runUntil(Predicate<Copy> done) {
        lead.drain();
        obey();
        while (!newest.values().stream().flatMap(d -> d.copies().stream()).allMatch(done)) {
            lead.pass(Duration.ofSeconds(1));
            assertThat(++second).as("simulated seconds").isLessThan(10_000);
            reportsBySecond.getOrDefault(second, List.of()).forEach(Runnable::run);
            obey();
        }
    }

    /**
     * Simulates the agents: a copy is Available ten seconds after its run command, and gone one second after its stop
     * command.
     */
    private void obey() {
        for (; read < lead.log.size(); read++) {
            Decision decision = lead.log.get(read);
            AppKey key = decision.application();
            if (key != null) {
                newest.put(key, decision);
                decision.copies().stream()
                        .filter(copy -> commands.add(key + copy.cluster() + copy.stamp()))
                        .forEach(copy -> obey(key.component(copy.component()), copy));
            }
        }
        mostStarting = Math.max(mostStarting, starting);
    }

    private void obey(ComponentKey component, Copy copy) {
        boolean runs = copy.state().runs();
        starting += runs ? 1 : 0;
        reportsBySecond
                .computeIfAbsent(second + (runs ? START_SECONDS : 1), s -> new ArrayList<>())
                .add(() -> {
                    starting -= runs ? 1 : 0;
                    lead.saysAt(
                            component,
                            copy.cluster(),
                            copy.stamp(),
                            runs ? CopyCondition.Available : CopyCondition.Gone);
                });
    }
}
