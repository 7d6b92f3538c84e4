package io.qonnect.client.analysis.whatif;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.withMetadata;
import static io.qonnect.client.analysis.whatif.SettledFederation.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.ServerDryRun;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests questions and dry runs for applications with hooks, or with Jobs that have a deadline. */
class JobWhatIfTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final String BY_COST = "qos: {algorithm: Proportional, weights: {cost: 1}}";
    private static final String MIGRATE =
            withMetadata(job("migrate"), "annotations: {helm.sh/hook: 'pre-install,pre-upgrade,post-upgrade'}");
    private static final ApplicationSpec REPORT = spec(
                    BY_COST, component("report", "run: {finishBy: 8h, takes: 1h}", job("report")))
            .publishedAt(NOW);

    private final SettledFederation federation =
            new SettledFederation().cluster("north", 10, "price=1 EUR/h").cluster("south", 10, "price=2 EUR/h");

    private static ApplicationSpec withHook(String fields, String image) {
        return spec(
                BY_COST + ", hooks: Ordered",
                component("web", fields, deployment("web").replace("image: main", "image: " + image), MIGRATE),
                component("worker", fields, deployment("worker")));
    }

    private static List<DryRunResult.Place> places(DryRunSnapshot state, ApplicationSpec spec) {
        return new ServerDryRun(state)
                .run(new Application(SHOP, spec).wish(9), List.of())
                .outlook()
                .places();
    }

    /** Returns the federation in which south becomes the cheapest cluster in two hours. */
    private DryRunSnapshot withCheapHours() {
        DryRunInput input = federation.state().situation();
        ClusterRecords south = Objects.requireNonNull(input.clusters().get("south"));
        ValueTrend trend = new ValueTrend(
                NOW.plus(Duration.ofDays(1)),
                ValueTrend.Range.of(2),
                ValueTrend.Range.of(2),
                null,
                ValueTrend.Outlook.Calendar,
                List.of(new ValueTrend.Step(NOW.plus(Duration.ofHours(2)), 0.1)),
                null);
        Fact price = Fact.builder(2.0, "EUR/h", FactState.Fresh, "market")
                .observedAt(NOW)
                .course(trend)
                .build();
        return new DryRunSnapshot(
                input.with(south.withValues(Objects.requireNonNull(south.profile())
                        .withEachFacts(facts -> facts.put(Metric.COST.id(), price)))),
                Map.of(),
                true);
    }

    @Test
    void aDrainMovesAComponentWhoseHooksHaveRun() {
        federation.publish(SHOP, withHook("", "first")).settle();

        WhatIfAnswer answer = WhatIfEvaluator.answer(federation.state(), WhatIfQuestion.draining("north"), NOW);

        assertThat(answer.blocked()).isEmpty();
        assertThat(answer.moves())
                .extracting(WhatIfAnswer.Move::component, WhatIfAnswer.Move::to)
                .containsExactly(tuple("web", "south"), tuple("worker", "south"));
    }

    @Test
    void theDryRunOfAnUpgradeShowsThePlacesAfterItsHooks() {
        federation.publish(SHOP, withHook("", "first")).settle();

        assertThat(places(federation.state(), withHook("placement: {clusterAffinity: {exclude: [north]}}", "second")))
                .extracting(DryRunResult.Place::then)
                .containsExactly("south", "south");
    }

    @Test
    void theDryRunShowsTheClusterOfThePlannedStart() {
        assertThat(places(withCheapHours(), REPORT))
                .containsExactly(new DryRunResult.Place("report", null, "south", null, null));
    }

    @Test
    void aDrainSendsWaitingJobsElsewhere() {
        federation.publish(SHOP, REPORT);

        WhatIfAnswer answer = WhatIfEvaluator.answer(withCheapHours(), WhatIfQuestion.draining("south"), NOW);

        assertThat(answer.blocked()).isEmpty();
        assertThat(answer.moves())
                .extracting(WhatIfAnswer.Move::from, WhatIfAnswer.Move::to)
                .containsExactly(tuple("south", "north"));
    }
}
