package io.qonnect.testbed.command.bench;

import io.qonnect.client.kafka.RecordSender;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.JoiningClusters;
import io.qonnect.testbed.command.federation.TemporaryFederation;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.ProductProcess;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.sim.SimClusterProcess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Simulated clusters, run in a separate process, that can join a federation. */
final class SimulatedJoiningClusters implements JoiningClusters, AutoCloseable {
    private final Federation federation;
    private final Map<String, TestbedClusterSpec> clusters = new LinkedHashMap<>();
    private final Map<String, ProductProcess> agents = new ConcurrentHashMap<>();
    private final SimClusterProcess process;

    private SimulatedJoiningClusters(Federation federation, List<TestbedClusterSpec> more, SimClusterProcess process) {
        this.federation = federation;
        this.process = process;
        more.forEach(c -> clusters.put(c.name(), c));
        more.forEach(c -> process.cluster(c.name()).setNode(c.node()));
    }

    /**
     * Starts additional simulated clusters. They are the next clusters in the list of {@link TestbedClusterSpec#first},
     * after those that the federation already has.
     */
    static SimulatedJoiningClusters start(TemporaryFederation temporary, int count) {
        int present = temporary.federation().clusters().size();
        List<TestbedClusterSpec> more =
                TestbedClusterSpec.first(present + count).subList(present, present + count);
        SimClusterProcess process = SimClusterProcess.start(
                more.stream().map(TestbedClusterSpec::name).toList(),
                temporary.folder().resolve("newcomers"),
                KubeOptions.TEST.pods(),
                false);
        return new SimulatedJoiningClusters(temporary.federation(), more, process);
    }

    @Override
    public List<String> names() {
        return List.copyOf(clusters.keySet());
    }

    @Override
    public void join(String name) {
        TestbedClusterSpec cluster = Objects.requireNonNull(clusters.get(name));
        FederationTopicInitializer.prepare(federation.bootstrapServers(), List.of(cluster.registration()));
        agents.put(name, federation.startAgent(name, process.cluster(name).agentKubeconfig()));
    }

    @Override
    public void remove(String name) {
        try (RecordSender sender = new RecordSender(KafkaConnectionSettings.open(federation.bootstrapServers()))) {
            sender.send(Topics.CLUSTERS, "io.qonnect.cluster.v1", name, null);
        }
        Objects.requireNonNull(agents.get(name)).terminate();
    }

    @Override
    public void close() {
        agents.values().forEach(ProductProcess::close);
        process.close();
    }
}
