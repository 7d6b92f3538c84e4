package io.qonnect.client.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.InterruptedRollout;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RolloutBackupTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final String ALL = "spread: {clusters: All}";

    private final FederationView view = new FederationView();
    private final UnfinishedRolloutCollector collector = new UnfinishedRolloutCollector();
    private final DecisionLogReducer decisions = new DecisionLogReducer();

    private static Wish wish(long generation, String spread) {
        return ApplicationReader.read("""
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: shop}
                spec:
                  %s
                  components:
                  - name: till
                    %s
                    manifests:
                    - apiVersion: apps/v1
                      kind: Deployment
                      metadata: {name: till}
                      spec:
                        selector: {matchLabels: {app: till}}
                        template:
                          metadata: {labels: {app: till}}
                          spec: {containers: [{name: till, image: "example.com/till:%d"}]}
                """.formatted(spread.isEmpty() ? "" : "rollout: {waves: [1]}", spread, generation)
                        .getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .wish(generation);
    }

    private static TopicRecord record(String topic, String key, Object value) {
        return TopicRecord.withoutHeaders(topic, 0, 0, 0, key, Json.bytes(value));
    }

    private void publish(Wish wish) {
        view.accept(record(Topics.APPLICATIONS, SHOP.toString(), wish));
    }

    private void store(Wish baseline) {
        collector.accept(record(Topics.BASELINES, SHOP.toString(), baseline));
    }

    private void decide(Rollout.State state, long baseline, long generation) {
        decisions.accept(0, Decision.barrier(new Stamp(1, 0), "term", "qonnect", Instant.EPOCH, "lead"));
        decisions.accept(
                1,
                Decision.change(new Stamp(1, 1), "term", "qonnect", Instant.EPOCH, "lead")
                        .application(SHOP)
                        .generation(generation)
                        .rollout(new Rollout(
                                state, baseline, generation, 2, 2, List.of("till"), "It fails.", Map.of(), List.of()))
                        .build());
    }

    private void reports(String cluster, long generation, CopyCondition condition) {
        ComponentReport report = ComponentReport.builder(SHOP.component("till"), new Stamp(1, 1), generation, condition)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .build();
        view.accept(record(
                Topics.CLUSTERS,
                cluster,
                ClusterRegistration.open(cluster, Tier.edge, null, null, Map.of(), Map.of())));
        view.accept(record(Topics.reports(cluster), "component/shop/shop/till", Report.of("agent", 1, report)));
    }

    private String text() {
        return Backup.of(view, collector.find(view, decisions).rollouts()).text();
    }

    private RestorePlan plan(AppKey... named) {
        return RestorePlan.of(Backup.parse(text()), Map.of(), Map.of(), List.of(named))
                .withReports(view, List.of(named));
    }

    @Test
    void restoresTheBaselineWithTheStateAndTheUpdatedSites() {
        store(wish(4, ALL));
        publish(wish(7, ALL));
        decide(Rollout.State.Halted, 4, 7);
        reports("a", 4, CopyCondition.Available);
        reports("b", 7, CopyCondition.Failed);
        reports("c", 7, CopyCondition.Gone);

        Wish baseline = Backup.parse(text()).baseline(SHOP, view).orElseThrow();

        assertThat(baseline.generation()).isZero();
        assertThat(baseline.hash()).isEqualTo(wish(4, ALL).hash());
        assertThat(baseline.interrupted())
                .isEqualTo(new InterruptedRollout(
                        InterruptedRollout.State.Halted, 2, "It fails.", Map.of("till", List.of("b"))));
    }

    @Test
    void givesTheBaselineOfADeletedApplicationTheGenerationOfTheDeletion() {
        store(wish(4, ALL));
        publish(wish(7, ALL));
        decide(Rollout.State.RolledBack, 4, 7);
        Backup backup = Backup.parse(text());
        publish(Wish.builder(SHOP, 9, ApplicationSpecHasher.DELETED)
                .deleted(true)
                .build());

        assertThat(backup.baseline(SHOP, view).orElseThrow().generation()).isEqualTo(9);
    }

    @Test
    void startsWithTheFirstWaveForAWishThatWasNotDecidedOn() {
        store(wish(4, ALL));
        decide(Rollout.State.Complete, 4, 4);
        publish(wish(7, ALL));

        assertThat(Backup.parse(text()).baseline(SHOP, view).orElseThrow().interrupted())
                .isEqualTo(new InterruptedRollout(
                        InterruptedRollout.State.Progressing, 1, null, Map.of("till", List.of())));
    }

    @Test
    void leavesOutAStoredBaselineThatTheDecisionHasReplaced() {
        store(wish(4, ALL));
        publish(wish(7, ALL));
        decide(Rollout.State.Complete, 7, 7);

        assertThat(text()).isEqualTo(Backup.of(view).text()).doesNotContain("rollouts");
    }

    @Test
    void warnsOfAMissingBaseline() {
        publish(wish(7, ALL));
        decide(Rollout.State.RolledBack, 4, 7);

        assertThat(collector.find(view, decisions).warnings())
                .containsExactly(WarningCode.BASELINE_MISSING.of("shop", Topics.BASELINES));
    }

    @Test
    void refusesADamagedBaseline() {
        store(wish(4, ALL));
        publish(wish(7, ALL));
        decide(Rollout.State.RolledBack, 4, 7);

        assertThatThrownBy(() -> Backup.parse(text().replaceFirst("\"components\"", "\"parts\"")))
                .hasMessageStartingWith("Line 1 of the backup");
        assertThatThrownBy(() -> Backup.parse(text().replaceFirst("\"progress\"", "\"other\"")))
                .hasMessageContaining("is no backup");
    }

    @Test
    void warnsOfOneSurplusCopyAndHoldsBackForMore() {
        publish(wish(7, ""));
        reports("a", 7, CopyCondition.Available);
        reports("gone", 7, CopyCondition.Gone);
        assertThat(plan().warnings()).isEmpty();

        reports("b", 7, CopyCondition.Available);
        assertThat(plan().published()).containsOnlyKeys(SHOP);
        assertThat(plan().warnings()).extracting(Warning::code).containsExactly(WarningCode.SURPLUS_COPIES);

        reports("c", 7, CopyCondition.Available);
        assertThat(plan().published()).isEmpty();
        assertThat(plan().reasons()).singleElement().asString().contains("till runs in 3 clusters", "--app shop");
        assertThat(plan(SHOP).published()).containsOnlyKeys(SHOP);
    }

    @Test
    void findsNoSurplusWithinTheNumberOrAtSites() {
        List.of("a", "b", "c").forEach(cluster -> reports(cluster, 7, CopyCondition.Available));
        for (Wish wish : List.of(wish(7, "spread: {clusters: 3}"), wish(8, ALL))) {
            publish(wish);
            assertThat(plan().published()).containsOnlyKeys(SHOP);
            assertThat(plan().warnings()).isEmpty();
        }
    }

    @Test
    void holdsBackAPausedApplicationUnlessItIsNamed() {
        publish(wish(7, ALL));
        reports("a", 7, CopyCondition.Available);
        ComponentReport paused =
                view.report("a", SHOP.component("till")).orElseThrow().withPaused(true);

        view.accept(record(Topics.reports("a"), "component/shop/shop/till", Report.of("agent", 2, paused)));

        assertThat(plan().published()).isEmpty();
        assertThat(plan().reasons()).singleElement().asString().contains("paused in a", "--app shop");
        assertThat(plan(SHOP).published()).containsOnlyKeys(SHOP);
    }
}
