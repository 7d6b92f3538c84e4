package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.report.CopyCondition;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutControlTest {
    private static final String RINGS = "waves: [{matchLabels: {ring: lab}}, 100%, {matchLabels: {ring: flagship}}]";

    private final SixShops shops = new SixShops();

    @ParameterizedTest
    @CsvSource({"1, s2, Complete", "20%, s2, Complete", "10%, s2, RolledBack", "1, s2 s6, RolledBack"})
    void failuresEndAVersionAtItsBudget(String budget, String failing, Rollout.State end) {
        shops.publish("waves: [1], maxFailures: " + budget);
        shops.soakWithout();
        String[] sites = failing.split(" ", -1);
        Stream.of(sites).forEach(this::fail);
        shops.soakWithout(sites);

        assertThat(shops.rollout().state()).isEqualTo(end);
    }

    @Test
    void noBudgetCoversTheCanary() {
        shops.publish("maxFailures: 100%");
        fail("s1");

        assertThat(shops.rollout().state()).isEqualTo(Rollout.State.RolledBack);
    }

    @Test
    void theLabComesFirstAndTheFlagshipLast() {
        ring("lab", "s4", "s5");
        ring("flagship", "s1");
        shops.publish(RINGS);
        assertThat(shops.updated()).containsExactly("s4", "s5");
        shops.soakWithout();
        assertThat(shops.updated()).hasSize(5).doesNotContain("s1");
        shops.soakWithout();
        assertThat(shops.updated()).hasSize(6);
        shops.soakWithout();

        assertThat(shops.rollout().state()).isEqualTo(Rollout.State.Complete);
    }

    @Test
    void anOfflineLabIsAwaitedUntilItIsSkipped() {
        ring("lab", "s4");
        ring("flagship", "s1");
        shops.fleet.lose("s4");
        shops.publish(RINGS);
        shops.soakWithout();
        assertThat(shops.updated()).isEmpty();
        assertThat(shops.rollout().message()).contains("rollout skip");

        give(order(OperatorOrder.Kind.SkipSite, "s4"));

        assertThat(shops.updated()).containsExactly("s2");
    }

    @Test
    void aSkipOutlastsARetryAndTheLeadButNotTheVersion() {
        shops.publish(SixShops.WAVES);
        fail("s1");
        shops.fleet.allAvailable();
        LeadInput skip = order(OperatorOrder.Kind.SkipSite, "s1");
        give(skip);
        shops.fleet.shop.replaceLead();
        resume();
        shops.soakWithout();
        shops.soakWithout();
        assertThat(shops.updated()).hasSize(5).doesNotContain("s1");
        shops.soakWithout();
        assertThat(shops.updated()).hasSize(6);
        shops.fleet.allAvailable();

        shops.publish(SixShops.WAVES, component("till", SixShops.ALL, "till:3"));
        give(skip);

        assertThat(shops.rollout().skipped()).isEmpty();
    }

    @Test
    void aPromotionEndsOneSoakOfAvailableCopies() {
        shops.publish(SixShops.WAVES);
        LeadInput promote = order(OperatorOrder.Kind.Promote, null);
        give(promote);
        assertThat(shops.updated()).hasSize(1);
        shops.fleet.allAvailable();
        shops.fleet.allAvailable();
        assertThat(shops.updated()).hasSize(3);

        fail("s2");
        resume();
        shops.fleet.shop.replaceLead();
        give(promote);
        shops.fleet.allAvailable();

        assertThat(shops.updated()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"false, 6", "true, 0"})
    void aFullPromotionReachesAllUnlessTheVersionHasFailedMeanwhile(boolean fails, int updated) {
        shops.publish(SixShops.WAVES);
        LeadInput promote = order(OperatorOrder.Kind.PromoteFully, null);
        if (fails) {
            fail("s1");
        }
        give(promote);

        assertThat(shops.updated()).hasSize(updated);
    }

    @Test
    void aVersionCanSkipItsWaves() {
        shops.fleet.shop.publish(new Application(
                        LeadFixture.APP,
                        SpreadLead.spec("rollout: {}", List.of(component("till", SixShops.ALL, "till:0"))))
                .wish(2)
                .withAtOnce(true));
        shops.lead().sheet("till");

        assertThat(shops.updated()).hasSize(6);
    }

    @Test
    void aRollbackNamesTheSecretsThatItRestores() {
        String till = component(
                "till",
                SixShops.ALL,
                "till:1",
                "{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {KEY: old}}");
        shops.publish("waves: [100%]", till);
        shops.soakWithout();
        shops.publish(SixShops.WAVES, till.replace("old", "new"));
        fail("s1");

        assertThat(shops.rollout().message()).endsWith("earlier values back: key)");
    }

    private void ring(String ring, String... sites) {
        Stream.of(sites).forEach(site -> shops.fleet.join(site, "kind=shop", "ring=" + ring));
    }

    private void fail(String site) {
        shops.lead().says("till", site, CopyCondition.Failed);
    }

    private void resume() {
        give(new LeadInput.ResumeRequested(
                LeadFixture.APP, shops.lead().decision().stamp(), null));
    }

    private LeadInput order(OperatorOrder.Kind kind, @Nullable String site) {
        return new LeadInput.RolloutSteered(
                LeadFixture.APP,
                new OperatorOrder(kind, LeadFixture.APP, shops.lead().decision().stamp(), Instant.EPOCH, null, site),
                null);
    }

    private void give(LeadInput order) {
        shops.lead().give(order);
        shops.lead().drain();
    }
}
