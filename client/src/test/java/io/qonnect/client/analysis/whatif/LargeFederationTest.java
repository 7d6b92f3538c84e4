package io.qonnect.client.analysis.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.kb.decision.Copy;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs what-if questions on 100 clusters with 1,000 different applications, and prints the times for
 * docs/reference/performance.md.
 */
@Tag("slow")
class LargeFederationTest {
    private static final int CLUSTERS = 100;
    private static final int APPLICATIONS = 1000;
    private static final int COMPONENTS = 5;
    private static final int ROUNDS = 2;

    private final Random random = new Random(1);

    @Test
    void answersEveryKindOfQuestion() {
        DryRunSnapshot state = federation();
        Map<String, Long> copies = state.situation().decisions().values().stream()
                .flatMap(decision -> decision.copies().stream())
                .collect(Collectors.groupingBy(Copy::cluster, TreeMap::new, Collectors.counting()));
        String busiest =
                Collections.max(copies.entrySet(), Map.Entry.comparingByValue()).getKey();
        assertThat(copies.values().stream().mapToLong(Long::longValue).sum()).isEqualTo(APPLICATIONS * COMPONENTS);
        Map<String, WhatIfQuestion> questions = new LinkedHashMap<>();
        questions.put("lost", WhatIfQuestion.ofLostClusters(busiest));
        questions.put("drained", WhatIfQuestion.draining(busiest));
        questions.put("price x 10", WhatIfQuestion.of(new WhatIfQuestion.Value(busiest, "price", 10.0, null)));
        questions.put("added", WhatIfQuestion.of(new WhatIfQuestion.AddedCluster("added", busiest)));
        questions.put("weights", WhatIfQuestion.of(new WhatIfQuestion.Weights("app-1", Map.of("carbon", 1.0))));

        for (int round = 0; round < ROUNDS; round++) {
            questions.forEach((name, question) -> {
                WhatIfAnswer answer = timed(name, () -> WhatIfEvaluator.answer(state, question, SettledFederation.NOW));
                assertThat(answer.unplaced()).isEmpty();
                assertThat(answer.blocked()).isEmpty();
                if (!question.lost().isEmpty() || !question.drained().isEmpty()) {
                    assertThat(answer.moves().stream()
                                    .filter(move -> busiest.equals(move.from()))
                                    .count())
                            .isEqualTo(copies.get(busiest));
                }
            });
        }
    }

    private static WhatIfAnswer timed(String name, Supplier<WhatIfAnswer> asked) {
        Duration cpu = cpu();
        long begun = System.nanoTime();
        WhatIfAnswer answer = asked.get();
        System.out.printf(
                Locale.ROOT,
                "%s: %d moves in %.2f s, with %.2f s of CPU, at load %.1f%n",
                name,
                answer.moves().size(),
                (System.nanoTime() - begun) / 1e9,
                cpu().minus(cpu).toMillis() / 1e3,
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        return answer;
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /**
     * Builds a federation whose applications request about half of all CPU, so that the better half of the clusters is
     * full.
     */
    private DryRunSnapshot federation() {
        SettledFederation federation = new SettledFederation();
        for (int i = 0; i < CLUSTERS; i++) {
            federation.cluster(
                    "cluster-" + i,
                    32,
                    "price=" + (10 + random.nextInt(90)) / 100.0 + " EUR/h",
                    "power=" + (100 + random.nextInt(300)) + " W",
                    "carbon=" + (30 + random.nextInt(600)) + " g/kWh");
        }
        for (int i = 0; i < APPLICATIONS; i++) {
            String name = "app-" + i;
            String weights = "qos: {weights: {cost: %d, energy: %d, carbon: %d}}"
                    .formatted(1 + random.nextInt(9), random.nextInt(10), random.nextInt(10));
            federation.application(
                    name,
                    weights,
                    IntStream.range(0, COMPONENTS)
                            .mapToObj(
                                    c -> SettledFederation.component(name, "c" + c, 50 * (1 + random.nextInt(12)), ""))
                            .toList());
        }
        return federation.settle().state();
    }
}
