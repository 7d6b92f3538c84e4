package io.qonnect.testbed.simulation.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.LeadInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts this version on the topics of a released one, and feeds it the same readings for an hour. The script {@code upgrade/record} has made the recording, and lists its applications and readings.
 */
class UpgradeWithReadingsTest implements ModelledControlPlane.Listener {
    private static final Duration TICK = Duration.ofSeconds(15);

    private final List<Recorded> records = read("dc45c84b");
    private final Map<String, Set<String>> hosts = new TreeMap<>();
    private long sequence;

    private record Recorded(
            String topic,
            int partition,
            long offset,
            long ts,
            @Nullable String key,
            @Nullable String payload) {
        byte @Nullable [] bytes() {
            return payload == null ? null : payload.getBytes(StandardCharsets.UTF_8);
        }

        <T> T as(Class<T> type) {
            return Json.tryRead(Objects.requireNonNull(bytes()), type).orElseThrow();
        }
    }

    @Test
    void recordingHasWhatTheUpgradeCouldMove() {
        assertThat(releasedHosts())
                .hasSize(9)
                .allSatisfy((component, clusters) -> assertThat(clusters).hasSize(1));
        assertThat(lastReadings())
                .map(reading -> reading.path("metric").asText())
                .contains("cost.node", "energy.price", "carbon.intensity", "power.node");
        assertThat(lastReports("cloud-cost").values())
                .map(Report::component)
                .filteredOn(Objects::nonNull)
                .anyMatch(copy ->
                        copy.component().application().name().equals("autoscaled") && copy.readyReplicas() == 5);
    }

    @ParameterizedTest(name = "Streams has its stored state: {0}")
    @ValueSource(booleans = {true, false})
    void movesNothingForUnchangedReadings(boolean withState) {
        run(upgrade(withState), lastReadings(), Duration.ofHours(1));

        assertThat(hosts).isEqualTo(releasedHosts());
    }

    @ParameterizedTest(name = "Streams has its stored state: {0}")
    @ValueSource(booleans = {true, false})
    void stillFollowsAChangedReading(boolean withState) {
        List<ObjectNode> readings = lastReadings();
        readings.stream()
                .filter(reading -> reading.path("cluster").asText().equals("cloud-performance")
                        && reading.path("metric").asText().equals("cost.node"))
                .forEach(reading -> reading.put("value", "0.15 EUR/h"));

        run(upgrade(withState), readings, Duration.ofMinutes(5));

        assertThat(hosts.get("price/price/web")).containsExactly("cloud-cost", "cloud-performance");
    }

    private ModelledControlPlane upgrade(boolean withState) {
        StoredState state = new StoredState();
        if (withState) {
            changelog("assess")
                    .forEach(record -> state.putAssess(Objects.requireNonNull(record.key()), record.bytes()));
            changelog("score").forEach(record -> state.putScore(Objects.requireNonNull(record.key()), record.bytes()));
        }
        Instant end = Instant.ofEpochMilli(
                records.stream().mapToLong(Recorded::ts).max().orElseThrow());
        ModelledControlPlane plane = new ModelledControlPlane(end.plus(Duration.ofMinutes(2)), TICK, state, this);
        ModelledLead lead = plane.lead();
        topic(Topics.CLUSTERS).forEach(record -> plane.register(record.as(ClusterRegistration.class)));
        topic(Topics.APPLICATIONS).forEach(record -> lead.handle(new LeadInput.WishRead(0, record.as(Wish.class))));
        topic(Topics.CLUSTER_PROFILES)
                .forEach(record -> lead.handle(new LeadInput.ProfileRead(record.as(ClusterProfile.class))));
        topic(Topics.SCORE_SHEETS).forEach(record -> lead.handle(new LeadInput.SheetRead(record.as(ScoreSheet.class))));
        topic(Topics.DECISIONS)
                .forEach(record -> lead.handle(LeadInput.DecisionRead.of(record.offset(), record.as(Decision.class))));
        if (!withState) {
            topic(Topics.READINGS)
                    .forEach(record ->
                            plane.reading(Instant.ofEpochMilli(record.ts()), Objects.requireNonNull(record.bytes())));
            topic(Topics.APPLICATIONS).forEach(record -> plane.streams().score(record.as(Wish.class)));
            topic(Topics.PLACEMENTS).forEach(record -> plane.streams().score(record.as(Placement.class)));
            topic(Topics.CLUSTER_PROFILES).forEach(record -> plane.streams().score(record.as(ClusterProfile.class)));
        }
        plane.elect(1
                + topic(Topics.DECISIONS)
                        .mapToLong(record -> record.as(Decision.class).epoch())
                        .max()
                        .orElseThrow());
        return plane;
    }

    /** Lets new agents repeat the last reports of the old ones, with the heartbeat last, and sources repeat the readings. */
    private void run(ModelledControlPlane plane, List<ObjectNode> readings, Duration time) {
        Map<String, Map<String, Report>> reports = new TreeMap<>();
        topic(Topics.CLUSTERS)
                .map(record -> Objects.requireNonNull(record.key()))
                .forEach(cluster -> reports.put(cluster, lastReports(cluster)));
        for (long tick = 0; tick < time.dividedBy(TICK); tick++) {
            reports.forEach(
                    (cluster, last) -> last.forEach((key, report) -> plane.report(cluster, key, repeat(report))));
            readings.forEach(reading -> plane.reading(plane.now(), Json.bytes(reading)));
            plane.settle();
            plane.advance();
        }
    }

    private Report repeat(Report report) {
        return Json.mapper()
                .convertValue(
                        Json.mapper()
                                .<ObjectNode>valueToTree(report)
                                .put("incarnation", "upgraded")
                                .put("sequence", ++sequence),
                        Report.class);
    }

    private Map<String, Report> lastReports(String cluster) {
        Map<String, Report> last = new TreeMap<>(Comparator.comparing((String key) -> key.equals(Report.HEARTBEAT_KEY))
                .thenComparing(Comparator.naturalOrder()));
        topic(Topics.reports(cluster))
                .filter(record -> !Report.API_KEY.equals(record.key()))
                .forEach(record -> last.compute(
                        record.key(), (key, older) -> record.payload() == null ? null : record.as(Report.class)));
        return last;
    }

    private List<ObjectNode> lastReadings() {
        Map<String, ObjectNode> last = new TreeMap<>();
        topic(Topics.READINGS)
                .map(record -> record.as(ObjectNode.class))
                .forEach(reading -> last.put(reading.path("cluster") + " " + reading.path("metric"), reading));
        return List.copyOf(last.values());
    }

    private Map<String, Set<String>> releasedHosts() {
        Map<String, Set<String>> released = new TreeMap<>();
        topic(Topics.PLACEMENTS)
                .map(record -> record.as(Placement.class))
                .forEach(placement -> released.put(placement.component().toString(), clustersOf(placement)));
        return released;
    }

    private static Set<String> clustersOf(Placement placement) {
        return placement.copies().stream()
                .map(Placement.PlacedCopy::cluster)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<Recorded> topic(String name) {
        return records.stream().filter(record -> record.topic().equals(name));
    }

    private List<Recorded> changelog(String stage) {
        List<Recorded> stored = records.stream()
                .filter(record -> record.topic().endsWith(stage + "-state-changelog"))
                .toList();
        assertThat(stored).as("the changelog of %s", stage).isNotEmpty();
        return stored;
    }

    private static List<Recorded> read(String release) {
        try (InputStream dump = new GZIPInputStream(
                Files.newInputStream(Path.of("src/test/resources/upgrade", release + ".jsonl.gz")))) {
            return Json.mapper()
                    .readerFor(Recorded.class)
                    .<Recorded>readValues(dump)
                    .readAll();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Collects every cluster that the upgraded lead has ever named for a component. */
    @Override
    public void placement(Placement placement) {
        hosts.computeIfAbsent(placement.component().toString(), component -> new TreeSet<>())
                .addAll(clustersOf(placement));
    }

    @Override
    public void command(ComponentKey component, Copy copy) {}

    @Override
    public void event(String reason, String message) {
        assertThat(reason).as(message).isNotEqualTo(EventReasons.READING_REFUSED);
    }
}
