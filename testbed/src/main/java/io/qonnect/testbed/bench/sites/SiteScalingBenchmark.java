package io.qonnect.testbed.bench.sites;

import io.qonnect.testbed.bench.MachineDescription;
import io.qonnect.testbed.bench.Percentiles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Measures the first placement of a component at many sites, and what it costs when a fifth of them is offline for days. */
public final class SiteScalingBenchmark {
    private static final Duration OFFLINE_FOR = Duration.ofDays(3);

    /**
     * The cost of the first placement.
     *
     * @param seconds simulated time until every site serves and reaches the backend
     * @param bytes uncompressed JSON by topic, without heartbeats
     * @param planningStep CPU time of each batch in which the lead decides
     */
    public record FirstPlacement(
            long seconds, long decisions, Map<String, Long> bytes, long totalBytes, Map<String, Object> planningStep) {}

    /**
     * The cost of sites that are offline.
     *
     * @param decisions decisions from the moment at which the sites fall silent to the end of the three days
     * @param versions the generations that are rolled out afterwards, while the sites are still offline
     * @param startedAfterReturn the generations that those sites start when they are back
     */
    public record OfflineSites(
            int sites, long days, long decisions, List<Long> versions, Set<Long> startedAfterReturn) {}

    /** The figures of one run. */
    public record Result(String bench, int sites, FirstPlacement firstPlacement, OfflineSites offline, String load) {}

    private final int sites;
    private final Consumer<String> progressLog;

    public SiteScalingBenchmark(int sites, Consumer<String> progressLog) {
        this.sites = sites;
        this.progressLog = progressLog;
    }

    public Result run() {
        OfflineSites offline = measureOfflineSites();
        progressLog.accept(offline.toString());
        // The first part has warmed the JVM up.
        return new Result("sites", sites, measureFirstPlacement(), offline, MachineDescription.load());
    }

    private FirstPlacement measureFirstPlacement() {
        SiteFleet fleet = SiteFleet.inSeconds(sites);
        List<Long> planning = new ArrayList<>();
        fleet.plane.lead().measurePlanning(planning::add);
        fleet.takeBytes();
        Instant start = fleet.plane.now();
        fleet.rollOut(1);
        Map<String, Long> bytes = fleet.takeBytes();
        return new FirstPlacement(
                Duration.between(start, fleet.plane.now()).toSeconds(),
                fleet.decisions(),
                bytes,
                bytes.values().stream().mapToLong(Long::longValue).sum(),
                new Percentiles(planning).summary());
    }

    private OfflineSites measureOfflineSites() {
        SiteFleet fleet = SiteFleet.inMinutes(sites);
        long first = fleet.rollOut(1);
        fleet.runFor(Duration.ofHours(1));
        List<SiteAgent> silent = fleet.sites.subList(0, sites / 5);
        long before = fleet.decisions();
        fleet.disconnect(silent);
        fleet.runFor(OFFLINE_FOR);
        long decisions = fleet.decisions() - before;

        List<Long> versions = List.of(fleet.rollOut(2), fleet.rollOut(3));
        fleet.reconnect();
        return new OfflineSites(
                silent.size(),
                OFFLINE_FOR.toDays(),
                decisions,
                versions,
                silent.stream()
                        .flatMap(SiteAgent::startedGenerations)
                        .filter(generation -> generation != first)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }
}
