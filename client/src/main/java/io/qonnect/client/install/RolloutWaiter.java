package io.qonnect.client.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.process.Program;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.problem.SafeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Waits for the pods of a release, and gives up early on a cause that will not pass by itself. */
record RolloutWaiter(ChartRelease release, Duration timeout, Consumer<String> progress) {
    /** The time for which a failure may last. A kubelet tries a pull twice within it. */
    private static final Duration RETRIES = Duration.ofSeconds(25);

    /**
     * Waits for some workloads. An image that cannot be pulled ends the wait, whichever workload needs it.
     *
     * @param startLimit how long a program may run without becoming ready
     * @param startRemedy what to do after that time
     */
    void await(Predicate<String> workloads, Duration startLimit, String startRemedy) {
        Poller poller = new Poller(progress);
        Map<List<Object>, Duration> since = new HashMap<>();
        while (true) {
            List<JsonNode> objects = release.cluster().list("deployments,statefulsets,jobs,pods", release.selector());
            RolloutCheck.stuckPods(objects)
                    .forEach(pod ->
                            release.cluster().run("delete", ObjectIds.of(pod), "--wait=false", "--ignore-not-found"));
            List<RolloutCheck.Wait> waits = RolloutCheck.waits(objects).stream()
                    .filter(wait -> workloads.test(wait.workload()) || wait.cause() == RolloutCheck.Cause.NoImage)
                    .toList();
            if (waits.isEmpty()) {
                return;
            }
            for (RolloutCheck.Wait wait : waits) {
                Duration limit = switch (wait.cause()) {
                    case NoImage, Refused -> RETRIES;
                    case NotReady -> startLimit;
                    case Starting, NoNode -> timeout;
                };
                Duration began =
                        since.computeIfAbsent(List.of(wait.workload(), wait.cause()), first -> poller.elapsed());
                if (poller.elapsed().minus(began).compareTo(limit) > 0) {
                    throw failure(wait, startRemedy);
                }
            }
            if (!poller.retry(
                    timeout, waits.stream().map(RolloutCheck.Wait::sentence).toList())) {
                throw failure(waits.get(0), startRemedy);
            }
        }
    }

    private RequestFailed failure(RolloutCheck.Wait wait, String startRemedy) {
        List<String> lines = new ArrayList<>(List.of(wait.sentence()));
        Program kubectl = release.cluster().kubectl();
        if (wait.cause() != RolloutCheck.Cause.NoImage) {
            Program.Result evidence = wait.pod().isEmpty()
                    ? kubectl.run("get", "events", "--field-selector=type=Warning", "--no-headers")
                    : kubectl.run("logs", wait.pod(), "--tail=5");
            Stream.concat(evidence.output().lines(), evidence.remarks().stream())
                    .limit(10)
                    .forEach(line -> lines.add("  " + SafeText.plain(line, 400)));
        }
        lines.add(
                switch (wait.cause()) {
                    case NoImage ->
                        "Push the images where the nodes can pull them, and name that place with --registry. A registry with a login needs the chart's imagePullSecrets.";
                    case NoNode -> "Make room, or give the chart's tolerations and nodeSelector with --set.";
                    case Refused -> "Correct that, or change the chart's values with --set.";
                    case Starting -> "If the nodes are only slow, allow more time with --timeout.";
                    case NotReady -> startRemedy;
                });
        return RequestFailed.notAccepted(lines);
    }
}
