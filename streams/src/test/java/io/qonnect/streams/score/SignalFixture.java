package io.qonnect.streams.score;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Billing;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.data.TransferForecast;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.charge.Charge;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.assess.AssessCore;
import io.qonnect.streams.assess.ReadingValidator;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs Assess and Score in simulated time. The fixture has one application, {@code shop}, and each test decides where
 * its component {@code web} runs.
 */
final class SignalFixture {

    static final Instant START = Instant.parse("2026-05-04T10:00:00Z");
    static final AppKey APP = AppKey.parse("shop");

    final List<String> events = new ArrayList<>();
    final List<ScoreSheet> sheets = new ArrayList<>();
    final Map<String, ClusterProfile> profiles = new TreeMap<>();
    final Map<String, byte[]> assessState = new TreeMap<>();
    AssessCore assess = new AssessCore(AssessSettings.defaults());
    Instant now = START;

    /** The {@code spread} that the next wish gives the component. */
    @Nullable
    Spread spread;

    /** The {@code data} that the next wish gives the component. */
    @Nullable
    DataSpec data;

    /** The forecast of a move of that data in the next placement. */
    @Nullable
    TransferForecast dataMove;

    private final Map<String, byte[]> scoreState = new TreeMap<>();
    private final ReadingValidator gate = new ReadingValidator();
    private final List<ReadingValidator.CheckedReading> unread = new ArrayList<>();
    private final Map<String, Map<String, NodeReading>> nodeReadings = new TreeMap<>();
    private final Map<String, Long> nodeCores = new TreeMap<>();
    private final Map<String, String> labels = new TreeMap<>();
    private ScoreTask score = new ScoreTask();
    private @Nullable Resources scaled;
    private long offset;

    SignalFixture() {
        score.core().advance(now);
    }

    /** Registers a cluster with one node of 4 cores, or replaces its declared facts. */
    void cluster(String name, String facts) {
        cluster(name, 4, facts);
    }

    void cluster(String name, long cores, String facts) {
        String yaml = "{name: %s, tier: edge, labels: {grid: %s%s}, facts: {%s}}"
                .formatted(name, name.substring(0, 1), labels.getOrDefault(name, ""), facts);
        assessed(assess.registration(record(Topics.CLUSTERS, name, yaml.getBytes(UTF_8)), 0));
        nodeCores.put(name, cores);
        load(name, 0);
    }

    /** Reports the cores that the pods on the node of a cluster request. */
    void load(String name, double requestedCores) {
        long cores = Objects.requireNonNull(nodeCores.get(name));
        NodeReport node = NodeReport.builder("node")
                .allocatable(new Resources(cores * 1000, cores << 32, 1L << 36, 100))
                .requested(new Resources(Math.round(requestedCores * 1000), 0, 0, 0))
                .readings(nodeReadings.getOrDefault(name, Map.of()))
                .build();
        for (Report report : List.of(
                Report.of("agent", ++offset, Heartbeat.builder(1000).build()), Report.of("agent", ++offset, node))) {
            assessed(assess.report(
                    name,
                    record(
                            Topics.reports(name),
                            report.node() == null ? Report.HEARTBEAT_KEY : Report.NODE_KEY + "node",
                            Json.bytes(report)),
                    0));
        }
        tick();
    }

    private IncomingRecord record(String topic, String key, byte[] value) {
        return IncomingRecord.withoutHeaders(topic, 0, ++offset, key.getBytes(UTF_8), value);
    }

    /** Publishes the application with these fields under {@code qos}. */
    void wish(String qos) {
        wish(qos, "", "");
    }

    /** Publishes the application with a further field of its component, and further resources of its container. */
    void wish(String qos, String componentField, String resources) {
        String yaml = """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: shop}
                spec:
                  qos: {%s}
                  components:
                  - name: web
                    %s
                    manifests:
                    - apiVersion: apps/v1
                      kind: Deployment
                      metadata: {name: web}
                      spec:
                        selector: {matchLabels: {app: web}}
                        template:
                          metadata: {labels: {app: web}}
                          spec: {containers: [{name: web, image: "web:1", resources: {%srequests: {cpu: 1, memory: 1Gi}}}]}
                """.formatted(qos, componentField, resources);
        ApplicationSpec spec =
                ApplicationReader.read(yaml.getBytes(UTF_8)).orElseThrow().spec();
        spec = spec.withComponents(
                List.of(spec.components().get(0).withSpread(spread).withData(data)));
        scored(score.onWish(roundTrip(
                Wish.builder(APP, ++offset, ApplicationSpecHasher.of(spec))
                        .spec(spec)
                        .build(),
                Wish.class)));
    }

    /** Places the component, with the given duration of its last move in seconds. */
    void place(String cluster, long moveSeconds) {
        place(cluster, moveSeconds, now);
    }

    void place(String cluster, long moveSeconds, Instant decidedAt) {
        Stamp stamp = new Stamp(1, ++offset);
        List<Placement.PlacedCopy> copies =
                List.of(TestRecords.placedCopy(cluster, CopyState.Serving, stamp, 1, 1, ""));
        scored(score.onPlacement(new Placement(
                APP.component("web"),
                stamp,
                1,
                false,
                copies,
                null,
                decidedAt,
                moveSeconds,
                null,
                List.of(),
                scaled,
                dataMove,
                null)));
        tick();
    }

    /** Writes a record to {@code readings}; Assess consumes it at the next tick. */
    void write(String record) {
        gate.check(++offset, now, record.getBytes(UTF_8)).ifPresent(unread::add);
    }

    /** Publishes a measurement that holds for 45 s. */
    void measure(String cluster, String metric, String value) {
        write("{cluster: %s, metric: %s, source: meter, value: \"%s\", validFor: 45s}"
                .formatted(cluster, metric, value));
    }

    /** Publishes a calendar of prices in EUR/MWh from now on. */
    void prices(String cluster, Duration each, double... values) {
        String intervals = IntStream.range(0, values.length)
                .mapToObj(i -> "{from: \"%s\", validFor: %ds, value: %s}"
                        .formatted(now.plus(each.multipliedBy(i)), each.toSeconds(), values[i]))
                .collect(Collectors.joining(", "));
        write("{cluster: %s, metric: energy.price, unit: EUR/MWh, source: market, values: [%s]}"
                .formatted(cluster, intervals));
    }

    void tick() {
        assessed(assess.readings(List.copyOf(unread), now));
        unread.clear();
        assessed(assess.tick(0));
        score.core().advance(now);
        while (score.core().hasPendingWork()) {
            scored(score.next().orElseThrow());
        }
    }

    void pass(Duration time) {
        tick();
        for (Instant end = now.plus(time); now.isBefore(end); ) {
            now = now.plusSeconds(5);
            tick();
        }
    }

    /** Starts both cores again from their stores. */
    void restart() throws UnreadableRecordException {
        assess = new AssessCore(AssessSettings.defaults());
        score = new ScoreTask();
        for (Map.Entry<String, byte[]> kept : assessState.entrySet()) {
            assess.restore(kept.getKey(), kept.getValue(), 0);
        }
        for (Map.Entry<String, byte[]> kept : scoreState.entrySet()) {
            score.restore(kept.getKey(), kept.getValue());
        }
        score.core().queueRepublish(true);
        tick();
        assessed(assess.republishAll(0));
        tick();
    }

    private void assessed(List<StreamEffect> effects) {
        for (Object value : run(effects, assessState)) {
            ClusterProfile profile = roundTrip(value, ClusterProfile.class);
            profiles.put(profile.cluster(), profile);
            scored(score.onProfile(profile, ++offset));
        }
    }

    private void scored(List<StreamEffect> effects) {
        run(effects, scoreState).forEach(sheet -> sheets.add(roundTrip(sheet, ScoreSheet.class)));
    }

    private List<Object> run(List<StreamEffect> effects, Map<String, byte[]> state) {
        List<Object> published = new ArrayList<>();
        for (StreamEffect effect : effects) {
            if (effect instanceof StreamEffect.StoreValue keep) {
                state.compute(keep.key(), (key, old) -> keep.value() == null ? null : Json.bytes(keep.value()));
            } else if (effect instanceof StreamEffect.EmitEvent tell) {
                events.add(tell.reason() + ": " + tell.message());
            } else if (effect instanceof StreamEffect.Publish publish) {
                published.add(publish.value());
            }
        }
        return published;
    }

    private static <T> T roundTrip(Object value, Class<T> type) {
        return Json.tryRead(Json.bytes(value), type).orElseThrow();
    }

    Fact fact(String cluster, String metric) {
        return Objects.requireNonNull(profiles.get(cluster)).fact(metric);
    }

    ComponentScores scores() {
        return sheets.getLast().components().get(0);
    }

    List<String> ranking() {
        return scores().candidates().stream().map(CandidateCluster::cluster).toList();
    }

    /** Returns the clusters that the newest sheet offers. */
    List<String> offered() {
        return offered(scores());
    }

    private static List<String> offered(ComponentScores scores) {
        return Stream.ofNullable(scores.offers())
                .flatMap(offers -> offers.worthwhile().stream())
                .map(MoveProposals.Offer::cluster)
                .toList();
    }

    /** Returns the clusters that any sheet has offered. */
    List<String> everOffered() {
        return sheets.stream()
                .flatMap(sheet -> offered(sheet.components().get(0)).stream())
                .distinct()
                .toList();
    }

    /** Registers a cluster with one node of 4 cores and a label {@code zone}, or gives it another zone. */
    void zonedCluster(String name, String zone, String facts) {
        labels.put(name, ", zone: " + zone);
        cluster(name, facts);
    }

    /** Registers a cluster with one node of 4 cores that is rented or owned. */
    void billedCluster(String name, String billing, String facts) {
        labels.put(name, ", " + Billing.LABEL + ": " + billing);
        cluster(name, facts);
    }

    /** Lets an autoscaler run this many pods of the component in a cluster. */
    void scale(String cluster, int pods) {
        scaled = new Resources(1000, 1L << 30, 0, 1).times(pods);
        place(cluster, 10);
    }

    /** Returns the first term of a cluster's score in the newest sheet. */
    ScoreTerm term(String cluster) {
        return scores().candidates().stream()
                .filter(candidate -> candidate.cluster().equals(cluster))
                .findFirst()
                .orElseThrow()
                .terms()
                .get(0);
    }

    /** Returns what the component is charged per hour in a cluster, as reports count it. */
    Charge charge(String cluster) {
        return new ChargeCalculator(profiles.values())
                .perHour(score.core().demand(APP.component("web")), Objects.requireNonNull(profiles.get(cluster)));
    }

    /** Reports a further node of a cluster. */
    void node(String cluster, NodeReport node) {
        assessed(assess.report(
                cluster,
                record(
                        Topics.reports(cluster),
                        Report.NODE_KEY + node.name(),
                        Json.bytes(Report.of("agent", ++offset, node))),
                0));
    }

    /** Registers a cluster with one node of 4 cores, whose label states its power in kWh per hour. */
    void labelledCluster(String name, String facts, String power) {
        nodeReadings.put(name, Map.of("power.node", new NodeReading(power, "kWh/h", now, "label")));
        cluster(name, facts);
    }

    /** Places a copy in each cluster, in the slot with the given number; 0 = the cluster is a site. */
    void placeSlots(Map<String, Integer> numbers) {
        Stamp stamp = new Stamp(1, ++offset);
        List<Placement.PlacedCopy> copies = new ArrayList<>();
        new TreeMap<>(numbers).forEach((cluster, number) -> {
            Slot slot = number == 0 ? Slot.site("web", cluster) : Slot.numbered("web", number);
            copies.add(new Placement.PlacedCopy(cluster, CopyState.Serving, stamp, 1, 1, "", slot.id(), null));
        });
        scored(score.onPlacement(TestRecords.placement(APP.component("web"), stamp, 1, false, copies, null, now)));
        tick();
    }
}
