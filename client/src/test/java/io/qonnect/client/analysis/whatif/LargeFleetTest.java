package io.qonnect.client.analysis.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.ServerDryRun;
import io.qonnect.client.changes.dryrun.WavePlan;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs dry runs on a till at 500 sites that calls a backend in two zones, and prints the times for docs/reference/performance.md. */
@Tag("slow")
class LargeFleetTest {
    private static final int SITES = 500;

    private static SettledFederation publish(SettledFederation federation, int millicores) {
        String service = "{apiVersion: v1, kind: Service, metadata: {name: backend}, spec: {ports: [{port: 80}]}},";
        String backend = SettledFederation.component("shop", "backend", 1000, service)
                .replaceFirst("manifests", "tier: fog, spread: {clusters: 2, across: zone}, manifests");
        String till = SettledFederation.component("shop", "till", millicores, "")
                .replaceFirst(
                        "manifests",
                        "tier: edge, spread: {clusters: All}, connectivity: [{target: backend}], manifests");
        return federation.application("shop", "qos: {weights: {cost: 1}}, rollout: {}", List.of(backend, till));
    }

    @Test
    void answersForAllSites() {
        DryRunSnapshot state = publish(SpreadFederation.withSites(SpreadFederation.zones(), SITES), 100)
                .settle()
                .state();
        Wish next = Objects.requireNonNull(publish(new SettledFederation(), 200)
                .state()
                .situation()
                .wishes()
                .get(SpreadFederation.SHOP));

        WhatIfAnswer lost = timed(
                "lost provider",
                () -> WhatIfEvaluator.answer(state, WhatIfQuestion.ofLostClusters("a1"), SettledFederation.NOW));
        WhatIfAnswer drained = timed(
                "drained site",
                () -> WhatIfEvaluator.answer(state, WhatIfQuestion.draining("shop-7"), SettledFederation.NOW));
        DryRunResult version = timed(
                "new version",
                () -> new ServerDryRun(state).run(next, List.of()).outlook());

        assertThat(lost.moves()).extracting(WhatIfAnswer.Move::to).containsExactly("a2");
        assertThat(lost.sites()).isEmpty();
        assertThat(drained.sites().get(0).sites().after()).isEqualTo(SITES - 1);
        assertThat(version.waves()).singleElement().extracting(WavePlan::copies).isEqualTo(List.of(1, 124, 375));
    }

    private static <T> T timed(String name, Supplier<T> asked) {
        Duration before = cpu();
        T answer = asked.get();
        System.out.println(name + ": " + DisplayFormatter.span(cpu().minus(before)) + " of CPU");
        return answer;
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
