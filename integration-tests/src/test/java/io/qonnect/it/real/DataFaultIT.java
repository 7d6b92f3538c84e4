package io.qonnect.it.real;

import static io.qonnect.it.real.DataFederation.EDGE;
import static io.qonnect.it.real.DataFederation.FOG;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.data.Transfer.Step;
import io.qonnect.kb.decision.Decision;
import io.qonnect.testbed.federation.QonnectPodProcess;
import io.qonnect.testbed.federation.RealMemberClusters;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.real.LocalPathDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Breaks one part during one step of a move from the fog to the edge, repairs it, and lets the move end.
 * {@code -Dqonnect.faults=REGEX} selects cases by their names, such as {@code store-save}.
 */
@NeedsRealNodes
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DataFaultIT {
    private static final int MEGABYTES = 5;

    /** How long the store is down or the disk is full, unless the move gives up earlier. */
    private static final Duration OUTAGE = Duration.ofSeconds(30);

    /** A fault, and the steps that it meets. */
    enum Fault {
        LEAD(Step.Prefill, Step.Save, Step.Restore, Step.Start),
        SOURCE_AGENT(Step.Seed, Step.Save, Step.Restore),
        DESTINATION_AGENT(Step.Prefill, Step.Restore, Step.Start),
        JOB(Step.Seed, Step.Save, Step.Restore),
        STORE(Step.Seed, Step.Save, Step.Restore),
        DISK(Step.Prefill, Step.Restore);

        @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
        private final List<Step> steps;

        Fault(Step... steps) {
            this.steps = List.of(steps);
        }
    }

    record Case(Fault fault, Step step) {
        @Override
        public String toString() {
            return (fault + "-" + step).toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final DataFederation federation = DataFederation.start(1);
    private final RealMemberClusters clusters = federation.real().federation().real();

    DataFaultIT() throws IOException {}

    @AfterAll
    void end() {
        federation.close();
    }

    static Stream<Case> cases() {
        Pattern selected = Pattern.compile(System.getProperty("qonnect.faults", ""));
        return Stream.of(Fault.values())
                .flatMap(fault -> fault.steps.stream().map(step -> new Case(fault, step)))
                .filter(one -> selected.matcher(one.toString()).find());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void losesNoWriteAndHasOneWriter(Case one) throws IOException {
        try (DataApplication app = new DataApplication(federation, one.toString(), new SqliteDatabase())) {
            app.startIn(FOG, MEGABYTES);
            long begun = System.nanoTime();
            app.allowOnly(EDGE);
            boolean needsSpace = one.equals(new Case(Fault.DISK, Step.Restore));
            if (needsSpace) {
                // no seed has these bytes, so the last restore must write them
                app.await(
                        "the last seed is made",
                        decision -> DataApplication.statusIn(decision)
                                .openTransfer()
                                .filter(move -> move.round() == 2 && move.step() == Step.Prefill)
                                .isPresent());
                app.grow(MEGABYTES);
            }
            Transfer move = app.awaitStep(one.step());

            boolean met = breakAndRepair(one.fault(), app, move);
            long repaired = System.nanoTime();
            app.client().awaitWrite();
            Duration toService = app.client().timeToServiceSince(repaired);
            app.assertIntact();

            boolean gaveUp = finishMove(app);
            app.assertIntact();
            app.assertSound();
            System.out.printf(
                    Locale.ROOT,
                    "[fault] %s: service %.1f s after the repair, longest pause %.1f s, the move %s; %d acknowledged, 0 lost%n",
                    one,
                    toService.toMillis() / 1000.0,
                    app.client().longestPauseSince(begun).toMillis() / 1000.0,
                    gaveUp ? "was given up and tried again" : "went on",
                    app.client().count());
            app.delete();
            assumeTrue(met && (gaveUp || !needsSpace), "the step had ended before the fault came");
        }
    }

    /** Waits until the data is in the edge, and returns whether a first move was given up. */
    private static boolean finishMove(DataApplication app) {
        Decision ended = app.await(
                "the move has ended",
                decision -> DataApplication.stepIn(decision).isEmpty());
        if (!DataApplication.isSettledIn(ended, EDGE)) {
            app.resume();
            app.awaitSettledIn(EDGE);
        }
        return app.decisions().stream()
                .anyMatch(decision ->
                        !DataApplication.statusIn(decision).failures().isEmpty());
    }

    /** Returns whether the move was still in its step when the fault came. */
    private boolean breakAndRepair(Fault fault, DataApplication app, Transfer move) {
        return switch (fault) {
            case LEAD -> killAndReplace(clusters.pod("lead-1"), app, move);
            case SOURCE_AGENT -> killAndReplace(clusters.pod("agent-" + FOG), app, move);
            case DESTINATION_AGENT -> killAndReplace(clusters.pod("agent-" + EDGE), app, move);
            case JOB -> killJob(app, move);
            case STORE -> interrupt(federation.store()::kill, federation.store()::restart, app, move);
            case DISK -> {
                LocalPathDisk disk = clusters.cluster(EDGE).nodes().get(0).localPathDisk();
                yield interrupt(disk::fill, disk::free, app, move);
            }
        };
    }

    private static boolean isInStep(DataApplication app, Transfer move) {
        return app.step().equals(Optional.of(move.step()));
    }

    /** Kills a process, and replaces its pod, because the kubelet would wait longer after each case. */
    private static boolean killAndReplace(QonnectPodProcess process, DataApplication app, Transfer move) {
        process.kill();
        boolean met = isInStep(app, move);
        process.replace();
        return met;
    }

    private static boolean interrupt(Runnable damage, Runnable repair, DataApplication app, Transfer move) {
        damage.run();
        try {
            boolean met = isInStep(app, move);
            long end = System.nanoTime() + OUTAGE.toNanos();
            app.await(
                    "the outage ends",
                    decision -> DataApplication.stepIn(decision).isEmpty() || System.nanoTime() - end > 0);
            return met;
        } finally {
            repair.run();
        }
    }

    /** Kills the container of the step's Job. The store is paused meanwhile, so that the Job cannot end first. */
    private boolean killJob(DataApplication app, Transfer move) {
        federation.store().pause();
        try {
            JsonNode pod = Awaitility.await("a Job runs in " + move.activeCluster())
                    .atMost(RealFederation.PATIENCE)
                    .until(() -> runningJobPod(app, move.activeCluster()), Optional::isPresent)
                    .orElseThrow();
            clusters.cluster(move.activeCluster())
                    .node(pod.at("/spec/nodeName").asText())
                    .killContainer(runningContainer(pod).orElseThrow());
            return isInStep(app, move);
        } finally {
            federation.store().resume();
        }
    }

    private static Optional<JsonNode> runningJobPod(DataApplication app, String cluster) {
        return app.objects(cluster, ApiResource.PODS).stream()
                .filter(pod ->
                        pod.at("/metadata/ownerReferences/0/kind").asText().equals("Job"))
                .filter(pod -> runningContainer(pod).isPresent())
                .findFirst();
    }

    private static Optional<String> runningContainer(JsonNode pod) {
        return pod.at("/status/containerStatuses")
                .valueStream()
                .filter(container -> container.path("state").has("running"))
                .map(container -> container.path("containerID").asText())
                .findFirst();
    }
}
