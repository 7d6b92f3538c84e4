package io.qonnect.testbed.command.bench;

import io.qonnect.client.RequestFailed;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.bench.whatif.MemberClusterControl;
import io.qonnect.testbed.bench.whatif.WhatIfAccuracyBenchmark;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "whatif",
        header = "Compare what-if answers with what really happens",
        description = {
            "Asks random what-if questions, makes each real, waits until all has settled, and compares.",
            "Exit code 3 when an answer did not come true that had not warned of a race for room. Starts a federation of its own."
        },
        footer = {"", "Example:", "  qonnect bench whatif --clusters sim --members 5 --leads 1 --questions 200"})
final class WhatIfAccuracyCommand implements Callable<Integer> {
    /**
     * Minimum number of clusters. One stays unregistered, so that the benchmark can test the prediction for a joining
     * cluster. The others must tolerate the loss of one of them.
     */
    private static final int MIN_MEMBERS = 4;

    @Option(names = "--questions", paramLabel = "N", defaultValue = "200", description = "How many; default 200.")
    int questions;

    @Option(
            names = "--fill",
            paramLabel = "PERCENT",
            defaultValue = "60",
            description = "How much of the clusters' CPU the applications request; default 60.")
    int fill;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Of applications and questions; default 1.")
    long seed;

    @Mixin
    MeasurementRunner runner = new MeasurementRunner();

    @Override
    public Integer call() throws InterruptedException {
        if (questions < 1 || fill < 1 || fill > 100) {
            throw RequestFailed.usage("--questions must be at least 1, and --fill from 1 to 100.");
        }
        if (runner.federation.hasRealClusters()) {
            throw RequestFailed.usage("This needs --clusters sim or kube, whose nodes it can change.");
        }
        runner.federation.useOneStreamsInstance();
        LeadCoreSettings lead = runner.federation.profile().equals("fast")
                ? LeadCoreSettings.fast("qonnect", "lead")
                : LeadCoreSettings.defaults("qonnect", "lead");
        return runner.runOnDedicatedFederation("whatif", MIN_MEMBERS, 1, own -> {
            try (WhatIfAccuracyBenchmark trial = new WhatIfAccuracyBenchmark(
                    own.target(),
                    new OwnMembers(own.running().federation()),
                    lead.liveness(),
                    seed,
                    runner::printLine)) {
                return trial.run(questions, fill);
            }
        });
    }

    private record OwnMembers(Federation federation) implements MemberClusterControl {
        @Override
        public Map<String, NodeSpec> nodes() {
            return federation.clusters().stream()
                    .collect(Collectors.toMap(TestbedClusterSpec::name, TestbedClusterSpec::node));
        }

        @Override
        public void setNode(String cluster, NodeSpec node) {
            federation.member(cluster).setNode(node);
        }

        @Override
        public void silence(String cluster) {
            federation.agent(cluster).pause();
        }

        @Override
        public void revive(String cluster) {
            federation.agent(cluster).resume();
        }
    }
}
