package io.qonnect.client.analysis.advice;

import static io.qonnect.client.analysis.whatif.SettledFederation.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.whatif.SettledFederation;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.record.Json;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Examines questions at 100 clusters and 1,000 different applications, and prints the times for docs/reference/performance.md. {@code -Dqonnect.questions=2000} examines a whole round. */
@Tag("slow")
class LargeAdviceTest {
    private static final int CLUSTERS = 100;
    private static final int APPLICATIONS = 1000;
    private static final int COMPONENTS = 5;
    private static final int TEAMS = 25;
    private static final int QUESTIONS = Integer.getInteger("qonnect.questions", 80);
    private static final List<Tier> TIERS = List.of(Tier.cloud, Tier.fog, Tier.edge);

    private final Random random = new Random(1);

    @Test
    void findsAdviceAmongTheFirstQuestions() throws Exception {
        DryRunSnapshot state = federation();
        Advisor advisor = new Advisor();
        // one thread does all work, as in the gateway, so that its CPU time is the whole
        ForkJoinPool thread = new ForkJoinPool(1);
        try {
            thread.submit(() -> measure(advisor, state)).get();
        } finally {
            thread.shutdown();
        }

        AdviceReport report = advisor.report(any -> true);

        assertThat(report.items())
                .extracting(Advice::kind)
                .contains(Advice.Kind.Tier, Advice.Kind.Uncordon, Advice.Kind.IdleWeight);
        assertThat(Json.bytes(report.items().subList(0, 3)).length).isLessThan(40_000);
    }

    private static void measure(Advisor advisor, DryRunSnapshot state) {
        List<AdviceQuestion> all = List.copyOf(new AdvicePlan(state, ValueHistory.constantSince(NOW), NOW)
                .questions()
                .keySet());
        System.out.printf(
                Locale.ROOT,
                "CPU time: plan %.2f s%n",
                cpuSeconds(() -> advisor.plan(state, ValueHistory.constantSince(Instant.EPOCH), any -> true, NOW)));
        Map<Advice.Kind, DoubleSummaryStatistics> times = new EnumMap<>(Advice.Kind.class);
        all.stream()
                .limit(QUESTIONS)
                .forEachOrdered(
                        question -> times.computeIfAbsent(question.kind(), kind -> new DoubleSummaryStatistics())
                                .accept(cpuSeconds(advisor::examineNext)));
        times.forEach((kind, seconds) -> System.out.printf(
                Locale.ROOT,
                "CPU time: %s, %d of %d questions: mean %.3f s, longest %.2f s%n",
                kind,
                seconds.getCount(),
                all.stream().filter(question -> question.kind() == kind).count(),
                seconds.getAverage(),
                seconds.getMax()));
        System.out.printf(
                Locale.ROOT,
                "CPU time: a report with %d items %.3f s, at load %.1f%n",
                advisor.report(any -> true).items().size(),
                cpuSeconds(() -> advisor.report(any -> true)),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    private static double cpuSeconds(Runnable work) {
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        work.run();
        return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / 1e9;
    }

    /** Builds a federation in which every application names a tier, one in a hundred names a cluster, and the best cluster is cordoned. */
    private DryRunSnapshot federation() {
        SettledFederation federation = new SettledFederation();
        for (int i = 1; i < CLUSTERS; i++) {
            federation.cluster(
                    "cluster-" + i,
                    TIERS.get(i % TIERS.size()),
                    32,
                    "price=" + (10 + 20 * (i % TIERS.size()) + random.nextInt(50)) / 100.0 + " EUR/h",
                    "power=" + (100 + random.nextInt(300)) + " W",
                    "carbon=" + (30 + random.nextInt(600)) + " g/kWh");
        }
        federation
                .cluster("cluster-0", Tier.cloud, 32, "price=0.05 EUR/h", "power=80 W", "carbon=20 g/kWh")
                .register("cluster-0", ClusterRegistration::asCordoned);
        for (int i = 0; i < APPLICATIONS; i++) {
            String name = "team-" + i % TEAMS + "/app-" + i;
            String rule = i % 100 == 0
                    ? "placement: {clusterAffinity: {clusterNames: [cluster-" + (1 + i / 100) + "]}}"
                    : "tier: " + TIERS.get(i % TIERS.size());
            String weights = "qos: {weights: {cost: %d, energy: %d, carbon: %d, latency: %d}}"
                    .formatted(1 + random.nextInt(9), random.nextInt(10), random.nextInt(10), i % 50 == 1 ? 1 : 0);
            federation.application(
                    name,
                    weights,
                    IntStream.range(0, COMPONENTS)
                            .mapToObj(c -> "{" + rule + ", "
                                    + SettledFederation.component(name, "c" + c, 50 * (1 + random.nextInt(12)), "")
                                            .substring(1))
                            .toList());
        }
        return federation.settle().state();
    }
}
