package io.qonnect.it.real;

import static io.qonnect.it.real.DataFederation.CLOUD;
import static io.qonnect.it.real.DataFederation.EDGE;
import static io.qonnect.it.real.DataFederation.FOG;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Moves applications whose claims, pods or clusters could make a move lose data or stop them for nothing. A cluster sends
 * one component at a time, so the cases of each source run in turn, beside those of the other sources.
 * {@code -Dqonnect.hazards=REGEX} selects cases by their names, such as {@code deleted-claim}.
 */
@NeedsRealNodes
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DataHazardIT {
    private record Case(String name, String source, String destination, ThrowingConsumer<JournalApplication> body) {}

    /** Only the cloud has two nodes. */
    private static final List<Case> CASES = List.of(
            new Case("deleted-claim", CLOUD, FOG, DataHazards::neverStopsThePodOfADeletedClaim),
            new Case("deleted-late", CLOUD, FOG, DataHazards::refusesToStopForAClaimThatIsDeletedInTheLastRound),
            new Case("missing-secret", CLOUD, EDGE, DataHazards::namesAMissingSecretBeforeTheStop),
            new Case("read-only-folder", CLOUD, EDGE, DataHazards::movesAReadOnlyFolder),
            new Case("slow-shutdown", CLOUD, FOG, DataHazards::stopsASlowPodOnlyOnce),
            new Case("kept-claim", CLOUD, EDGE, DataHazards::warnsOfAnEmptyStartBesideAKeptClaim),
            new Case("own-backup", FOG, CLOUD, DataHazards::waitsForItsBackupAndTakesItAlong),
            new Case("two-nodes", FOG, CLOUD, DataHazards::bindsClaimsThatOnePodMountsToOneNode),
            new Case("never-started", FOG, EDGE, DataHazards::leavesAClusterWhereItNeverStarted),
            new Case("never-bound", FOG, EDGE, DataHazards::leavesAClusterThatAdmitsNoClaim),
            new Case("foreign-backup", FOG, EDGE, DataHazards::namesTheBackupOfAnotherApplication),
            new Case("sub-path", FOG, EDGE, DataHazards::movesAFolderThatTheKubeletMade),
            new Case("obstacle", FOG, EDGE, DataHazards::reportsAnObstacleBeforeAnyMove),
            new Case("failing-pods", EDGE, FOG, DataHazards::returnsFromADestinationWhereItsPodsFail),
            new Case("failing-writer", EDGE, FOG, DataHazards::bringsBackWhatFailingPodsHaveWritten),
            new Case("service", EDGE, FOG, DataHazards::keepsItsServiceUntilAMoveSucceeds),
            new Case("quota", EDGE, CLOUD, DataHazards::fitsItsJobsIntoAQuota),
            new Case("expanded-claim", EDGE, CLOUD, DataHazards::keepsTheSizeOfAnExpandedClaim));

    private final DataFederation federation = DataFederation.shared();
    private final Map<String, ExecutorService> threadsBySource = new HashMap<>();

    DataHazardIT() throws IOException {}

    @AfterAll
    void end() {
        threadsBySource.values().forEach(ExecutorService::shutdownNow);
    }

    @TestFactory
    List<DynamicTest> endsSafely() {
        Pattern selected = Pattern.compile(System.getProperty("qonnect.hazards", ""));
        return CASES.stream()
                .filter(one -> selected.matcher(one.name()).find())
                .map(this::begin)
                .toList();
    }

    private DynamicTest begin(Case one) {
        Future<?> result = threadsBySource
                .computeIfAbsent(one.source(), source -> Executors.newSingleThreadExecutor())
                .submit(() -> run(one));
        return DynamicTest.dynamicTest(one.name(), result::get);
    }

    private void run(Case one) {
        try (JournalApplication app = new JournalApplication(federation, one.name(), one.source(), one.destination())) {
            one.body().accept(app);
            System.out.println("[hazard] " + one.name() + " has passed");
        }
    }
}
