package io.qonnect.testbed.command.federation;

import io.qonnect.testbed.ManagedProcess;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.faults.BenchmarkFaultInjector;
import io.qonnect.testbed.federation.Federation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Injects faults into a federation that this process started. */
public final class FederationFaultInjector implements BenchmarkFaultInjector {
    private final Federation federation;

    public FederationFaultInjector(Federation federation) {
        this.federation = federation;
    }

    /** Returns what a benchmark needs to observe the federation: its Kafka address, kubeconfigs and process ids. */
    public static BenchmarkTarget target(Federation federation) {
        Map<String, Long> pids = new TreeMap<>();
        federation.parts().forEach((part, process) -> pids.put(part, process.pid()));
        return new BenchmarkTarget(
                federation.bootstrapServers(),
                federation.kubeconfigs(),
                federation.clusterKind().name(),
                pids);
    }

    @Override
    public void killCluster(String name) {
        federation.killCluster(name);
    }

    @Override
    public void restartCluster(String name) {
        federation.restartCluster(name);
    }

    @Override
    public void killMember(String name) {
        federation.member(name).kill();
    }

    @Override
    public void restartMember(String name) {
        federation.member(name).restart();
    }

    @Override
    public void kill(String part) {
        part(part).kill();
    }

    @Override
    public void stop(String part) {
        part(part).terminate();
    }

    @Override
    public void restart(String part) {
        part(part).restart();
    }

    private ManagedProcess part(String name) {
        return federation.part(name);
    }

    @Override
    public List<String> streams() {
        return federation.productNames().stream()
                .filter(n -> n.startsWith("streams-"))
                .toList();
    }
}
