package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.demand.nodes.NodeView;
import io.qonnect.kb.cluster.Resources;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class NodeReporterTest {
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private final NodeReporter nodes =
            new NodeReporter(new ObservedCluster(Clock.systemUTC()), threads, reports, threads.clock());

    @Test
    void mergesManyChangesIntoOneReportPerNode() {
        nodes.onSeen(node("a"));
        nodes.onSeen(node("b"));
        nodes.onListed();
        threads.pass(1_000);
        assertThat(reports.nodes).containsExactly("a", "b");

        for (int i = 0; i < 100; i++) {
            nodes.onChanged("a");
            nodes.onChanged("b");
            nodes.onPodsScheduled();
            threads.pass(1);
        }
        threads.pass(1_000);
        assertThat(reports.nodes).containsExactly("a", "b", "a", "b");
    }

    @Test
    void reportsUnchangedNodesOnlyOnRequest() {
        nodes.onSeen(node("a"));
        nodes.onListed();
        threads.pass(1_000);
        nodes.onChanged("a");
        threads.pass(1_000);
        assertThat(reports.nodes).containsExactly("a");

        nodes.onPodsScheduled();
        threads.pass(1_000);
        nodes.onChanged("a");
        threads.pass(1_000);
        assertThat(reports.nodes).containsExactly("a", "a");
    }

    @Test
    void reportsAllNodesOnceTheyAreListed() {
        nodes.onSeen(node("a"));
        nodes.onSeen(node("b"));
        assertThat(reports.nodes).isEmpty();

        nodes.onListed();
        assertThat(reports.nodes).containsExactly("a", "b");
    }

    /**
     * A new agent must not report nodes before it takes over: the previous agent may still report for the cluster, and
     * the new agent's first report would override those reports.
     */
    @Test
    void ignoresNodesRemovedBeforeTheTakeover() {
        nodes.onSeen(node("a"));
        nodes.onGone("a");
        nodes.onListed();
        assertThat(reports.nodes).isEmpty();
    }

    @Test
    void reportsLatencyOnChangeAndOnceAMinute() {
        nodes.onSeen(node("a"));
        nodes.onListed();
        nodes.onLatency(OptionalDouble.empty());
        threads.pass(1_000);
        assertThat(reports.nodes).hasSize(1);

        for (int second = 0; second < 50; second += 10) {
            nodes.onLatency(OptionalDouble.of(12));
            threads.pass(10_000);
        }
        assertThat(reports.nodes).hasSize(2);
        assertThat(reports.latency).isEqualTo("12.000 ms measured");

        threads.pass(11_000);
        nodes.onLatency(OptionalDouble.of(12));
        threads.pass(1_000);
        assertThat(reports.nodes).hasSize(3);

        nodes.onLatency(OptionalDouble.empty());
        threads.pass(1_000);
        assertThat(reports.nodes).hasSize(4);
        assertThat(reports.latency).isEmpty();
    }

    @Test
    void reportsOneOfManyNodesForAScheduledPod() {
        for (int i = 0; i < 500; i++) {
            nodes.onSeen(node("node-" + i));
        }
        nodes.onListed();
        reports.nodes.clear();

        nodes.onChanged("node-7");
        nodes.onPodsScheduled();
        threads.pass(1_000);
        assertThat(reports.nodes).containsExactly("node-7");

        nodes.onChanged("removed");
        nodes.onPodsScheduled();
        threads.pass(1_000);
        assertThat(reports.nodes).containsExactly("node-7", "node-0");
    }

    private static NodeView node(String name) {
        return new NodeView(name, true, true, new Resources(4_000, 8L << 30, 0, 110), Map.of(), 0, List.of(), Map.of());
    }
}
