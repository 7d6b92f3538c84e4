package io.qonnect.agent.loop;

import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import java.time.Duration;

/** Creates agents of the installation {@code qonnect} for tests. */
final class AgentFixture {
    private AgentFixture() {}

    /** Returns an agent that has not listed anything yet. */
    static AgentLoop of(InMemoryMemberApi api, SimulatedThreads threads, RecordedReports reports) {
        return new AgentLoop(
                TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect")),
                threads,
                reports,
                threads.clock(),
                Duration.ofMinutes(1));
    }

    /** Returns an agent that has loaded the stored inventories and listed the cluster. */
    static AgentLoop started(InMemoryMemberApi api, SimulatedThreads threads, RecordedReports reports) {
        AgentLoop loop = of(api, threads, reports);
        loop.remember(api.inventories());
        loop.onListed();
        return loop;
    }
}
