package io.qonnect.streams.assess;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.NodeTaint;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.ChargeFormula;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A cluster named {@code c} in an {@link AssessCore}, with the charges that follow from its published profile. */
final class PooledCluster {
    static final String PRICE = "swarmchestrate.tu-berlin.de/price";

    final Map<String, byte[]> store = new TreeMap<>();
    int profiles;
    AssessCore core = new AssessCore(AssessSettings.defaults());

    private final ReadingValidator validator = new ReadingValidator();
    private @Nullable ClusterProfile profile;
    private Instant time = Instant.parse("2030-01-01T00:00:00Z");
    private long sequence;

    /** Registers the cluster with these further fields, such as {@code facts: {...}}. */
    PooledCluster(String registration) {
        register(registration);
        pass(Duration.ZERO);
    }

    /** Returns a node of 4 cores and 16 GiB with these labels, given as {@code key=value}. */
    static NodeReport node(String name, String... labels) {
        Map<String, String> all = new TreeMap<>(Map.of("kubernetes.io/hostname", name));
        for (String label : labels) {
            all.put(label.substring(0, label.indexOf('=')), label.substring(label.indexOf('=') + 1));
        }
        Map<String, NodeReading> readings = all.containsKey(PRICE)
                ? Map.of("cost.node", new NodeReading(all.get(PRICE), "EUR/h", Instant.EPOCH, "label"))
                : Map.of();
        return NodeReport.builder(name)
                .allocatable(new Resources(4_000, 16L << 30, 0, 110))
                .requested(Resources.ZERO)
                .labels(NodeLabels.normalise(all, ""))
                .readings(readings)
                .build();
    }

    /** Returns a node of EKS with this instance type and capacity type. */
    static NodeReport eks(String name, String type, String capacityType) {
        return node(name, NodeLabels.INSTANCE_TYPE + "=" + type, "eks.amazonaws.com/capacityType=" + capacityType);
    }

    static NodeReport tainted(NodeReport node, String key) {
        return node.withSchedulable(false).withTaints(List.of(new NodeTaint(key, "yes", "NoSchedule")));
    }

    /** Returns the demand of one pod of 1 core and 1 GiB, whose spec has these fields in JSON with single quotes. */
    static Demand pod(String fields) {
        String json =
                "{'apiVersion': 'apps/v1', 'kind': 'Deployment', 'spec': {'template': {'spec': {" + fields + "}}}}";
        JsonNode manifest = Json.tryRead(json.replace('\'', '"').getBytes(UTF_8), JsonNode.class)
                .orElseThrow();
        return Demand.of(ComponentSpec.builder("web", 1, new Resources(1_000, 1L << 30, 0, 1))
                .manifests(List.of(manifest))
                .build());
    }

    void register(String fields) {
        take(core.registration(
                IncomingRecord.withoutHeaders(
                        Topics.CLUSTERS,
                        0,
                        ++sequence,
                        "c".getBytes(UTF_8),
                        ("{name: c, tier: cloud" + (fields.isEmpty() ? "" : ", ") + fields + "}").getBytes(UTF_8)),
                0));
    }

    PooledCluster with(NodeReport... nodes) {
        for (NodeReport node : nodes) {
            byte[] report = Json.bytes(Report.of("i", ++sequence, node));
            take(core.report(
                    "c",
                    IncomingRecord.withoutHeaders(
                            Topics.reports("c"), 0, sequence, ("node/" + node.name()).getBytes(UTF_8), report),
                    0));
        }
        take(core.tick(0));
        return this;
    }

    PooledCluster without(String node) {
        return with(node(node).withPresent(false));
    }

    /** Publishes a reading of the cluster from the source {@code bill}, with these further fields. */
    PooledCluster read(String fields) {
        ReadingValidator.CheckedReading checked = validator
                .check(++sequence, time, ("{cluster: c, source: bill, " + fields + "}").getBytes(UTF_8))
                .orElseThrow();
        assertThat(checked.refusal()).isNull();
        take(core.readings(List.of(checked), time));
        take(core.tick(0));
        return this;
    }

    /** Publishes the price of the nodes of an instance type and capacity type. */
    PooledCluster price(String type, String capacityType, String metric, String value) {
        return read("nodes: {" + NodeLabels.INSTANCE_TYPE + ": " + type + ", " + NodeLabels.CAPACITY_TYPE + ": "
                + capacityType + "}, metric: " + metric + ", value: " + value);
    }

    void pass(Duration duration) {
        time = time.plus(duration);
        take(core.readings(List.of(), time));
        take(core.tick(0));
    }

    /** Replaces Assess by one that has read the stored values whose keys pass a test. */
    void restart(Predicate<String> isRead) throws UnreadableRecordException {
        core = new AssessCore(AssessSettings.defaults());
        for (Map.Entry<String, byte[]> stored : store.entrySet()) {
            if (isRead.test(stored.getKey())) {
                core.restore(stored.getKey(), stored.getValue(), 0);
            }
        }
        pass(Duration.ZERO);
        take(core.republishAll(0));
    }

    Instant time() {
        return time;
    }

    ClusterProfile profile() {
        return Objects.requireNonNull(profile);
    }

    List<String> poolNames() {
        return profile().pools().stream().map(NodePool::name).toList();
    }

    ChargeFormula formula(Demand demand) {
        return new ChargeCalculator(List.of(profile())).money(demand, profile());
    }

    /** Returns what a demand costs per hour, rounded to a millionth; NaN = unknown. */
    double cost(Demand demand) {
        return Math.rint(formula(demand).total().now() * 1e6) / 1e6;
    }

    private void take(List<StreamEffect> effects) {
        for (StreamEffect effect : effects) {
            if (effect instanceof StreamEffect.Publish published) {
                profile = Json.tryRead(Json.bytes(published.value()), ClusterProfile.class)
                        .orElseThrow();
                profiles++;
            } else if (effect instanceof StreamEffect.StoreValue stored) {
                store.compute(stored.key(), (key, old) -> stored.value() == null ? null : Json.bytes(stored.value()));
            }
        }
    }
}
