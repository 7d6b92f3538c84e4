package io.qonnect.streams.assess;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.qos.profile.ProfileChangeFilter;
import io.qonnect.qos.profile.RetainedNodeValues;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AssessCoreTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Resources NODE = new Resources(6000, 8L << 30, 4L << 30, 110);
    private static final Resources USED = new Resources(1000, 1L << 30, 0, 10);

    private final AssessCore core =
            new AssessCore(AssessSettings.of(Duration.ofSeconds(10), Duration.ofSeconds(60), 0.02));
    private long now = 100 * SECOND;
    private long sequence;

    @Test
    void combinesDeclaredAndReportedValues() {
        register(
                "fog-1",
                "{\"name\":\"fog-1\",\"tier\":\"fog\",\"labels\":{\"a\":\"b\"},\"facts\":{\"cost.node\":\"2 EUR/h\"}}");
        beat("fog-1");
        ClusterProfile profile = profile(node(
                "fog-1",
                "n1",
                USED,
                Map.of("power.node", label("0.0024042", "kWh/h"), "cost.node", label("16.3884", "EUR/h"))));
        assertThat(profile.tier()).isEqualTo(Tier.fog);
        assertThat(profile.ready()).isTrue();
        assertThat(profile.registered()).isTrue();
        assertThat(profile.labels())
                .isEqualTo(Map.of("a", "b", "swarmchestrate.tu-berlin.de/location", "Europe_Berlin"));
        assertThat(profile.region()).isEqualTo("Europe_Berlin");
        assertThat(profile.fact(Metric.POWER).value()).isEqualTo(2.4042);
        assertThat(profile.fact(Metric.POWER).source()).isEqualTo("label");
        assertThat(profile.fact(Metric.COST).value()).isEqualTo(2.0);
        assertThat(profile.fact(Metric.COST).source()).isEqualTo("declared");
        assertThat(profile.fact(Metric.CPU).value()).isEqualTo(6000.0);
        assertThat(profile.fact(Metric.BANDWIDTH).state()).isEqualTo(FactState.Unknown);
        assertThat(profile.capacity().free()).isEqualTo(NODE.minus(USED));
        assertThat(profile.sequence()).isEqualTo(2);
    }

    @Test
    void averagesNodesAndFindsLargestFree() {
        ready("fog-1");
        ClusterProfile profile = profile(
                node("fog-1", "n2", new Resources(5000, 1L << 30, 0, 1), Map.of("power.node", label("4", "W"))));
        assertThat(profile.fact(Metric.POWER).value()).isEqualTo(3.0);
        assertThat(profile.capacity().nodes()).isEqualTo(2);
        assertThat(profile.capacity().largestNodeFree()).isEqualTo(NODE.minus(new Resources(1000, 1L << 30, 0, 1)));
        assertThat(profile.capacity().allocatable()).isEqualTo(NODE.times(2));
    }

    /**
     * The mean over identical nodes must be exact. With rounding errors, clusters that differ only in size would get
     * different values, and a price of 0.1 EUR/h would break a limit of 0.1 EUR/h.
     */
    @Test
    void meanOfEqualNodesIsExact() {
        beat("fog-1");
        for (int nodes = 1; nodes <= 12; nodes++) {
            ClusterProfile profile = profile(node(
                    "fog-1",
                    "n" + nodes,
                    USED,
                    Map.of("power.node", label("2.5689", "W"), "cost.node", label("0.1", "EUR/h"))));
            assertThat(profile.fact(Metric.POWER).value()).isEqualTo(2.5689);
            assertThat(profile.fact(Metric.COST).value()).isEqualTo(0.1);
        }
    }

    /**
     * The latest latency must win. Every node report repeats the cluster's latency, and nodes are reported one after
     * the other, so their values may differ.
     */
    @Test
    void usesLatestLatency() {
        ready("fog-1");
        node("fog-1", "n2", USED, latency("10", 1));
        assertThat(profile(node("fog-1", "n1", USED, latency("20", 2)))
                        .fact(Metric.LATENCY)
                        .value())
                .isEqualTo(20.0);
        assertThat(published(node("fog-1", "n2", USED, latency("20", 2)))).isEmpty();
    }

    /**
     * The last latency must survive a restart of the agent. A new agent reports its nodes at once, but measures latency
     * only after its first heartbeat.
     */
    @Test
    void keepsLatencyAfterAgentRestart() {
        ready("fog-1");
        node("fog-1", "n1", USED, latency("10", 1));
        assertThat(profile(report("fog-1", "node/n1", Report.of("next", 1, nodeReport("n1", USED, power("2")))))
                        .fact(Metric.LATENCY)
                        .value())
                .isEqualTo(10.0);

        List<StreamEffect> later = new ArrayList<>();
        for (long second = 0; second <= RetainedNodeValues.RETENTION.toSeconds(); second++) {
            later.addAll(report(
                    "fog-1",
                    "heartbeat",
                    Report.of("next", 2 + second, Heartbeat.builder(1000).build())));
            later.addAll(pass(SECOND));
        }
        assertThat(profile(later).facts()).doesNotContainKey("network.latency");
    }

    private static Map<String, NodeReading> latency(String millis, int second) {
        return Map.of(
                "power.node",
                label("2", "W"),
                "network.latency",
                new NodeReading(millis, "ms", Instant.EPOCH.plusSeconds(second), "measured"));
    }

    /**
     * A value that a new node lacks must become unknown only after a grace period, because a node can be labelled only
     * after it has joined.
     */
    @Test
    void valueOfOnlySomeNodesBecomesUnknown() {
        ready("fog-1");
        assertThat(profile(node("fog-1", "n2", USED, Map.of()))
                        .fact(Metric.POWER)
                        .value())
                .isEqualTo(2.0);
        assertThat(published(live("fog-1", RetainedNodeValues.RETENTION))).isEmpty();

        List<StreamEffect> effects = live("fog-1", Duration.ofSeconds(1));
        assertThat(profile(effects).fact(Metric.POWER).problem()).isEqualTo("node n2 does not say its power.node");
        assertThat(told(effects)).hasSize(1);
        assertThat(published(live("fog-1", RetainedNodeValues.RETENTION))).isEmpty();

        assertThat(profile(node("fog-1", "n2", USED, power("4")))
                        .fact(Metric.POWER)
                        .value())
                .isEqualTo(3.0);
    }

    @Test
    void lateLabelChangesValueOnce() {
        ready("fog-1");
        node("fog-1", "n2", USED, Map.of());
        live("fog-1", Duration.ofSeconds(50));
        node("fog-1", "n2", USED, power("2"));
        node("fog-1", "n3", USED, Map.of());
        assertThat(published(live("fog-1", Duration.ofSeconds(50)))).isEmpty();
    }

    @Test
    void keepsRemovedLabelForAWhile() {
        ready("fog-1");
        assertThat(published(node("fog-1", "n1", USED, Map.of()))).isEmpty();
        live("fog-1", RetainedNodeValues.RETENTION);
        assertThat(profile(live("fog-1", Duration.ofSeconds(1))).facts()).doesNotContainKey("power.node");
    }

    @Test
    void keepsLabelThatNewNodeLacks() {
        ready("fog-1");
        node("fog-1", "n1", USED, power("2"), Map.of("zone", "b"));
        assertThat(profile(node("fog-1", "n2", USED, power("2"), Map.of())).labels())
                .containsEntry("zone", "b");
        live("fog-1", RetainedNodeValues.RETENTION);
        assertThat(profile(live("fog-1", Duration.ofSeconds(1))).labels()).isEmpty();

        assertThat(profile(node("fog-1", "n2", USED, power("2"), Map.of("zone", "b")))
                        .labels())
                .isEqualTo(Map.of("zone", "b"));
        assertThat(profile(node("fog-1", "n2", USED, power("2"), Map.of("zone", "c")))
                        .labels())
                .isEmpty();
    }

    @Test
    void keepsLabelThatReturningNodeLacks() {
        ready("fog-1");
        node("fog-1", "n1", USED, power("2"), Map.of("zone", "b"));
        core.report("fog-1", record("fog-1", "node/n1", null), now);
        assertThat(profile(node("fog-1", "n1", USED, power("2"), Map.of())).labels())
                .containsEntry("zone", "b");
        live("fog-1", RetainedNodeValues.RETENTION);
        assertThat(profile(live("fog-1", Duration.ofSeconds(1))).labels()).isEmpty();
    }

    @Test
    void removesDeclaredLabelAtOnce() {
        String bare = "{\"name\":\"fog-1\",\"tier\":\"fog\"}";
        String labelled = "{\"name\":\"fog-1\",\"tier\":\"fog\",\"labels\":{\"a\":\"b\"}}";
        ready("fog-1");
        assertThat(profile(register("fog-1", labelled)).labels()).containsEntry("a", "b");
        assertThat(profile(register("fog-1", bare)).labels()).doesNotContainKey("a");

        register("fog-1", labelled);
        core.report("fog-1", record("fog-1", "node/n1", null), now);
        assertThat(profile(register("fog-1", bare)).labels())
                .as("while no node counts")
                .containsOnlyKeys("swarmchestrate.tu-berlin.de/location");
    }

    /**
     * A cluster without ready nodes must keep its last values. Missing values would break an affinity or a limit, and
     * move running components away.
     */
    @Test
    void keepsValuesWithoutReadyNodes() {
        ready("fog-1");
        ClusterProfile before =
                profile(node("fog-1", "n1", USED, Map.of("power.node", label("3", "W")), Map.of("zone", "b")));
        NodeReport cordoned = NodeReport.builder("n1")
                .schedulable(false)
                .allocatable(NODE)
                .requested(USED)
                .labels(Map.of("zone", "b"))
                .readings(Map.of("power.node", label("3", "W")))
                .build();

        ClusterProfile after = profile(report("fog-1", "node/n1", Report.of("i", ++sequence, cordoned)));
        assertThat(after.ready()).isFalse();
        assertThat(after.labels()).isEqualTo(before.labels()).containsEntry("zone", "b");
        assertThat(after.facts()).isEqualTo(before.facts()).containsKeys("power.node", "cpu.allocatable");

        assertThat(published(live("fog-1", RetainedNodeValues.RETENTION.multipliedBy(2))))
                .isEmpty();
        assertThat(profile(node("fog-1", "n1", USED, power("3"), Map.of("zone", "c")))
                        .labels())
                .containsEntry("zone", "c");
    }

    @Test
    void reportsInvalidValueOnce() {
        ready("fog-1");
        List<StreamEffect> effects = node("fog-1", "n1", USED, Map.of("power.node", label("abc", "kWh/h")));
        assertThat(profile(effects).fact(Metric.POWER).state()).isEqualTo(FactState.Unknown);
        assertThat(told(effects))
                .singleElement()
                .asString()
                .startsWith("power.node of fog-1 is not counted on: power.node of node n1 is \"abc kWh/h\"");
        assertThat(told(node("fog-1", "n1", Resources.ZERO, Map.of("power.node", label("abc", "kWh/h")))))
                .isEmpty();
        assertThat(told(node("fog-1", "n1", USED, Map.of("power.node", label("-1", "W")))))
                .hasSize(1);
    }

    @Test
    void aReadingWithoutValueOrUnitIsUnknown() {
        ready("fog-1");
        String json =
                "{\"incarnation\":\"i\",\"sequence\":99,\"node\":{\"name\":\"n1\",\"present\":true,\"ready\":true,"
                        + "\"schedulable\":true,\"allocatable\":{\"cpuMillis\":1},\"requested\":{},\"readings\":{\"power.node\":{}}}}";
        List<StreamEffect> effects = core.report("fog-1", record("fog-1", "node/n1", json.getBytes(UTF_8)), now);
        assertThat(profile(effects).fact(Metric.POWER).problem())
                .isEqualTo("power.node of node n1 has no value or no unit");
    }

    @Test
    void publishesNothingInsideDeadBand() {
        ready("fog-1");
        assertThat(published(node("fog-1", "n1", USED.plus(new Resources(40, 1 << 20, 0, 1)), power("2"))))
                .isEmpty();
        assertThat(published(node("fog-1", "n1", USED.plus(new Resources(60, 1 << 20, 0, 1)), power("2"))))
                .hasSize(1);
        assertThat(published(beat("fog-1"))).isEmpty();
    }

    @Test
    void deadBandAppliesToMeasuredValuesOnly() {
        ready("fog-1");
        assertThat(published(node("fog-1", "n1", USED, Map.of("power.node", measured("2")))))
                .hasSize(1);
        assertThat(published(node("fog-1", "n1", USED, Map.of("power.node", measured("2.03")))))
                .isEmpty();
        assertThat(published(node("fog-1", "n1", USED, Map.of("power.node", measured("2.05")))))
                .hasSize(1);
        assertThat(published(node("fog-1", "n1", USED, power("2.05")))).hasSize(1);
        assertThat(published(node("fog-1", "n1", USED, power("2.06")))).hasSize(1);
    }

    @Test
    void publishesExhaustedCapacityAtOnce() {
        ready("fog-1");
        node("fog-1", "n1", NODE.minus(new Resources(10, 0, 0, 0)), power("2"));
        assertThat(published(node("fog-1", "n1", NODE, power("2")))).hasSize(1);
    }

    /**
     * A small increase of free capacity must be published after a delay, because a pending component may need just that
     * amount.
     */
    @Test
    void publishesSmallIncreaseAfterDelay() {
        ready("fog-1");
        node("fog-1", "n1", NODE.minus(new Resources(60, 1L << 30, 1L << 30, 10)), power("2"));
        assertThat(published(node("fog-1", "n1", NODE.minus(new Resources(100, 1L << 30, 1L << 30, 10)), power("2"))))
                .isEmpty();
        assertThat(published(live("fog-1", ProfileChangeFilter.SMALL_INCREASE_DELAY)))
                .isEmpty();

        ClusterProfile profile = profile(live("fog-1", Duration.ofSeconds(1)));
        assertThat(profile.capacity().largestNodeFree().cpuMillis()).isEqualTo(100);

        node("fog-1", "n1", NODE.minus(new Resources(90, 1L << 30, 1L << 30, 10)), power("2"));
        assertThat(published(live("fog-1", Duration.ofSeconds(20)))).isEmpty();
    }

    @Test
    void becomesSilentOnceAndReturns() {
        ready("fog-1");
        pass(10 * SECOND);
        assertThat(published(core.tick(now))).isEmpty();
        ClusterProfile silent = profile(pass(SECOND));
        assertThat(silent.ready()).isFalse();
        assertThat(silent.notReadyReason()).isEqualTo("its agent sends no heartbeats.");
        assertThat(pass(20 * SECOND)).isEmpty();
        assertThat(profile(beat("fog-1")).ready()).isTrue();
    }

    @Test
    void ignoresSilenceAfterOwnPause() {
        ready("fog-1");
        core.tick(now);
        now += 60 * SECOND;
        assertThat(core.tick(now)).isEmpty();
        assertThat(pass(9 * SECOND)).isEmpty();
        assertThat(profile(pass(2 * SECOND)).ready()).isFalse();
    }

    @Test
    void waitsLongerWhenAllClustersAreSilent() {
        ready("fog-1");
        ready("fog-2");
        assertThat(pass(29 * SECOND)).isEmpty();
        assertThat(published(pass(2 * SECOND))).hasSize(2);
    }

    @Test
    void waitsLongerWithSpreadHeartbeats() {
        ready("fog-1");
        ready("fog-2");
        pass(SECOND);
        beat("fog-2");
        assertThat(pass(28 * SECOND)).isEmpty();
        assertThat(published(pass(3 * SECOND))).hasSize(2);
    }

    @Test
    void aMeasuredReadingBecomesStale() {
        ready("fog-1");
        node("fog-1", "n1", USED, Map.of("power.node", measured("2")));
        List<StreamEffect> effects = new ArrayList<>();
        for (int i = 0; i < 61; i++) {
            beat("fog-1");
            effects.addAll(pass(SECOND));
        }
        Fact power = profile(effects).fact(Metric.POWER);
        assertThat(power.state()).isEqualTo(FactState.Stale);
        assertThat(power.value()).isEqualTo(2.0);
        assertThat(profile(node("fog-1", "n1", USED, Map.of("power.node", measured("2"))))
                        .fact(Metric.POWER)
                        .state())
                .isEqualTo(FactState.Fresh);
    }

    @Test
    void isNotReadyWithoutReadyNodesOrApiServer() {
        register("fog-1", "{\"name\":\"fog-1\",\"tier\":\"fog\"}");
        assertThat(profile(beat("fog-1")).notReadyReason()).startsWith("it has no node.");
        NodeReport joining = NodeReport.builder("n1")
                .ready(false)
                .schedulable(false)
                .allocatable(NODE)
                .requested(Resources.ZERO)
                .build();
        assertThat(profile(report("fog-1", "node/n1", Report.of("i", ++sequence, joining)))
                        .notReadyReason())
                .isEqualTo("no node is ready and schedulable.");
        assertThat(profile(node("fog-1", "n1", USED, Map.of())).ready()).isTrue();
        assertThat(profile(report(
                                "fog-1",
                                "heartbeat",
                                Report.of(
                                        "i",
                                        ++sequence,
                                        Heartbeat.builder(1000)
                                                .apiServerReachable(false)
                                                .build())))
                        .notReadyReason())
                .isEqualTo("its API server does not answer its agent.");
    }

    @Test
    void keepsReportsOfAClusterThatIsNotRegistered() {
        node("fog-1", "n1", USED, Map.of());
        ClusterProfile before = profile(beat("fog-1"));
        assertThat(before.registered()).isFalse();
        assertThat(before.tier()).isEqualTo(Tier.UNKNOWN);
        ClusterProfile after = profile(register("fog-1", "{\"name\":\"fog-1\",\"tier\":\"fog\"}"));
        assertThat(after.registered()).isTrue();
        assertThat(after.ready()).isTrue();
        assertThat(profile(register("fog-1", null)).registered()).isFalse();
    }

    @Test
    void forgetsSilentUnregisteredCluster() {
        ready("fog-1");
        ready("fog-2");
        beat("fog-2");
        register("fog-1", null);
        register("fog-2", null);
        pass(40 * SECOND);
        now += AssessCore.FORGOTTEN_AFTER.toNanos() / 2;
        beat("fog-2");
        pass(SECOND);
        now += AssessCore.FORGOTTEN_AFTER.toNanos() / 2;
        assertThat(core.tick(now))
                .containsExactly(
                        new StreamEffect.Unpublish("fog-1"),
                        new StreamEffect.StoreValue("node/fog-1/n1", null),
                        new StreamEffect.StoreValue("heartbeat/fog-1", null),
                        new StreamEffect.StoreValue("sent/fog-1", null));
        assertThat(published(core.republishAll(now)))
                .extracting(ClusterProfile::cluster)
                .as("who still reports would have no nodes when it joins again")
                .containsExactly("fog-2");
    }

    /**
     * An unregistered cluster that never reported must be forgotten at once. Otherwise every explanation would list the
     * cluster as rejected for a day.
     */
    @Test
    void forgetsUnregisteredClusterWithoutReports() {
        register("fog-1", "{\"name\":\"fog-1\",\"tier\":\"fog\"}");
        pass(SECOND);
        assertThat(published(core.republishAll(now))).hasSize(1);
        register("fog-1", null);
        register("fog-1", null); // the tombstone may be read twice
        pass(SECOND);
        assertThat(published(core.republishAll(now))).isEmpty();
    }

    @Test
    void neverForgetsRegisteredCluster() {
        ready("fog-1");
        pass(20 * SECOND);
        now += AssessCore.FORGOTTEN_AFTER.toNanos() * 3;
        pass(2 * SECOND);
        assertThat(published(core.republishAll(now))).hasSize(1);
    }

    @Test
    void publishesCordon() {
        ready("fog-1");
        assertThat(profile(register("fog-1", "{\"name\":\"fog-1\",\"tier\":\"fog\",\"cordoned\":true}"))
                        .cordoned())
                .isTrue();
    }

    @Test
    void refusesARegistrationWithEveryProblem() {
        List<StreamEffect> effects =
                register("fog-1", "{\"name\":\"fog-2\",\"tier\":\"swamp\",\"facts\":{\"cost.node\":\"-1\"}}");
        assertThat(effects).hasAtLeastOneElementOfType(StreamEffect.WriteDeadLetter.class);
        assertThat(((StreamEffect.WriteDeadLetter) effects.get(0)).letter().problems())
                .hasSize(3);
        assertThat(published(effects)).isEmpty();
    }

    @Test
    void refusesInvalidReport() {
        assertThat(refusal("heartbeat", "garbage")).startsWith("not a Report: ");
        assertThat(refusal("heartbeat", "{\"incarnation\":\"i\",\"sequence\":1}"))
                .isEqualTo("a report has 0 bodies; it must have exactly one");
        assertThat(refusal("heartbeat", "{\"sequence\":1,\"heartbeat\":{}}"))
                .isEqualTo("not a Report: incarnation is missing");
        assertThat(refusal("node/n2", Json.text(Report.of("i", 1, nodeReport("n1", USED, Map.of())))))
                .isEqualTo("node is named n1; the record's key is node/n2");
        assertThat(refusal(
                        "node/n1",
                        Json.text(Report.of("i", 1, nodeReport("n1", new Resources(-1, 0, 0, 0), Map.of())))))
                .isEqualTo("allocatable or requested of node n1 is missing or makes no sense");
    }

    @Test
    void forgetsANodeThatIsGone() {
        ready("fog-1");
        assertThat(profile(core.report("fog-1", record("fog-1", "node/n1", null), now))
                        .ready())
                .isFalse();
    }

    @Test
    void dropsNodesRemovedWithoutAgent() {
        ready("fog-1");
        node("fog-1", "n2", USED, power("2"));
        report("fog-1", "node/n3", Report.of("next", 1, nodeReport("n3", USED, power("2"))));
        List<StreamEffect> effects = report(
                "fog-1",
                "heartbeat",
                Report.of("next", 2, Heartbeat.builder(1000).build()));
        assertThat(profile(effects).capacity().nodes()).isEqualTo(1);
        assertThat(effects)
                .contains(
                        new StreamEffect.StoreValue("node/fog-1/n1", null),
                        new StreamEffect.StoreValue("node/fog-1/n2", null))
                .doesNotContain(new StreamEffect.StoreValue("node/fog-1/n3", null));
    }

    @Test
    void ignoresDuplicateReports() {
        ready("fog-1");
        Report old = Report.of("i", 1, nodeReport("n1", NODE, power("9")));
        assertThat(core.report("fog-1", record("fog-1", "node/n1", Json.bytes(old)), now))
                .isEmpty();
        assertThat(profile(report("fog-1", "node/n1", Report.of("another", 1, nodeReport("n1", NODE, power("9")))))
                        .incarnation())
                .isEqualTo("another");
    }

    @Test
    void restoresStateAndSilence() throws UnreadableRecordException {
        List<StreamEffect> effects = new ArrayList<>(ready("fog-1"));
        effects.addAll(ready("fog-2"));
        now += 5 * SECOND;
        effects.addAll(beat("fog-2"));
        effects.addAll(pass(6 * SECOND));
        AssessCore restarted = restarted(effects);
        List<ClusterProfile> again = published(restarted.republishAll(8));
        assertThat(again).extracting(ClusterProfile::cluster).containsExactly("fog-1", "fog-2");
        assertThat(again).extracting(ClusterProfile::ready).containsExactly(false, true);
        assertThat(again.get(1).capacity().nodes()).isEqualTo(1);
        assertThat(restarted.tick(9)).isEmpty();
    }

    /**
     * A cluster that was removed while Assess was down must be unregistered even without its tombstone, which Kafka
     * keeps for only a day.
     */
    @Test
    void unregistersClusterRemovedDuringDowntime() throws UnreadableRecordException {
        List<StreamEffect> before = new ArrayList<>(ready("fog-1"));
        before.addAll(ready("fog-2"));
        AssessCore restarted = restarted(before);
        assertThat(published(restarted.members(new RegisteredClusters(Set.of("fog-2"), 9), 8)))
                .singleElement()
                .satisfies(profile -> {
                    assertThat(profile.cluster()).isEqualTo("fog-1");
                    assertThat(profile.registered()).isFalse();
                });
        assertThat(restarted.members(new RegisteredClusters(Set.of("fog-3"), 9), 8))
                .isEmpty();
    }

    @Test
    void recreatedTopicUnregistersNoCluster() throws UnreadableRecordException {
        assertThat(restarted(ready("fog-1")).members(new RegisteredClusters(Set.of(), 9), 8))
                .isEmpty();
        assertThat(restarted(ready("fog-1")).members(new RegisteredClusters(Set.of("fog-2"), 1), 8))
                .isEmpty();
    }

    /**
     * A cluster that joins while {@code clusters} is being read must stay registered, although the result of that read
     * does not list the cluster.
     */
    @Test
    void keepsClusterThatJoinsDuringRead() throws UnreadableRecordException {
        AssessCore restarted = restarted(ready("fog-1"));
        restarted.registration(registration("fog-1", "{\"name\":\"fog-1\",\"tier\":\"edge\"}"), 8);
        assertThat(restarted.members(new RegisteredClusters(Set.of("fog-2"), 9), 8))
                .isEmpty();
    }

    private static AssessCore restarted(List<StreamEffect> before) throws UnreadableRecordException {
        TreeMap<String, Object> kept = new TreeMap<>();
        before.stream()
                .filter(StreamEffect.StoreValue.class::isInstance)
                .map(StreamEffect.StoreValue.class::cast)
                .forEach(k -> kept.put(k.key(), Objects.requireNonNull(k.value())));
        AssessCore restarted = new AssessCore(AssessSettings.defaults());
        for (Map.Entry<String, Object> entry : kept.entrySet()) {
            restarted.restore(entry.getKey(), Json.bytes(entry.getValue()), 7);
        }
        return restarted;
    }

    private List<StreamEffect> ready(String cluster) {
        List<StreamEffect> effects = new ArrayList<>();
        effects.addAll(register(cluster, "{\"name\":\"" + cluster + "\",\"tier\":\"fog\"}"));
        effects.addAll(beat(cluster));
        effects.addAll(node(cluster, "n1", USED, power("2")));
        return effects;
    }

    private String refusal(String key, String value) {
        List<StreamEffect> effects = core.report("fog-1", record("fog-1", key, value.getBytes(UTF_8)), now);
        return effects.stream()
                .filter(StreamEffect.WriteDeadLetter.class::isInstance)
                .map(e -> ((StreamEffect.WriteDeadLetter) e).letter().problems().get(0))
                .findFirst()
                .orElse("not refused");
    }

    /** Advances time while the cluster sends heartbeats. */
    private List<StreamEffect> live(String cluster, Duration time) {
        List<StreamEffect> effects = new ArrayList<>();
        for (long end = now + time.toNanos(); now < end; ) {
            effects.addAll(beat(cluster));
            effects.addAll(pass(SECOND));
        }
        return effects;
    }

    /** Advances time in steps of one second, so that Assess does not mistake the jump for a pause of its process. */
    private List<StreamEffect> pass(long nanos) {
        List<StreamEffect> effects = new ArrayList<>();
        for (long end = now + nanos; now < end; ) {
            now += SECOND;
            effects.addAll(core.tick(now));
        }
        return effects;
    }

    private List<StreamEffect> register(String cluster, @Nullable String json) {
        return core.registration(registration(cluster, json), now);
    }

    private static IncomingRecord registration(String cluster, @Nullable String json) {
        return IncomingRecord.withoutHeaders(
                Topics.CLUSTERS, 0, 1, cluster.getBytes(UTF_8), json == null ? null : json.getBytes(UTF_8));
    }

    private List<StreamEffect> beat(String cluster) {
        return report(
                cluster,
                "heartbeat",
                Report.of("i", ++sequence, Heartbeat.builder(1000).build()));
    }

    private List<StreamEffect> node(
            String cluster, String name, Resources requested, Map<String, NodeReading> readings) {
        return report(cluster, "node/" + name, Report.of("i", ++sequence, nodeReport(name, requested, readings)));
    }

    private List<StreamEffect> node(
            String cluster,
            String name,
            Resources requested,
            Map<String, NodeReading> readings,
            Map<String, String> labels) {
        NodeReport node = NodeReport.builder(name)
                .allocatable(NODE)
                .requested(requested)
                .labels(labels)
                .readings(readings)
                .build();
        return report(cluster, "node/" + name, Report.of("i", ++sequence, node));
    }

    private static NodeReport nodeReport(String name, Resources requested, Map<String, NodeReading> readings) {
        return NodeReport.builder(name)
                .allocatable(NODE)
                .requested(requested)
                .labels(Map.of("swarmchestrate.tu-berlin.de/location", "Europe_Berlin"))
                .readings(readings)
                .build();
    }

    private List<StreamEffect> report(String cluster, String key, Report report) {
        return core.report(cluster, record(cluster, key, Json.bytes(report)), now);
    }

    private static IncomingRecord record(String cluster, String key, byte @Nullable [] value) {
        return IncomingRecord.withoutHeaders(Topics.reports(cluster), 0, 5, key.getBytes(UTF_8), value);
    }

    private static Map<String, NodeReading> power(String watts) {
        return Map.of("power.node", label(watts, "W"));
    }

    private static NodeReading label(String value, String unit) {
        return new NodeReading(value, unit, Instant.EPOCH, "label");
    }

    private static NodeReading measured(String watts) {
        return new NodeReading(watts, "W", Instant.EPOCH, "measured");
    }

    private static List<ClusterProfile> published(List<StreamEffect> effects) {
        return effects.stream()
                .filter(StreamEffect.Publish.class::isInstance)
                .map(e -> (ClusterProfile) ((StreamEffect.Publish) e).value())
                .toList();
    }

    private static ClusterProfile profile(List<StreamEffect> effects) {
        List<ClusterProfile> all = published(effects);
        return Optional.of(all)
                .filter(l -> !l.isEmpty())
                .map(l -> l.get(l.size() - 1))
                .orElseThrow(() -> new AssertionError("no profile: " + effects));
    }

    private static List<String> told(List<StreamEffect> effects) {
        return effects.stream()
                .filter(StreamEffect.EmitEvent.class::isInstance)
                .map(e -> ((StreamEffect.EmitEvent) e).message())
                .toList();
    }
}
