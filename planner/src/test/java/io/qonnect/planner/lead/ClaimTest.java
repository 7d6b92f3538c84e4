package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Kept;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A component whose data is on a volume of one cluster. It would start empty anywhere else. */
class ClaimTest {
    private static final String HINT =
            " To have it start elsewhere without its data, exclude a under its clusterAffinity";

    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void serveOnA() {
        stage.cluster("a");
        stage.cluster("b");
        stage.wish(ShopWishes.wish(store(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void ignoresBetterOffer() {
        stage.sheet("front b=0.9 a=0.1");
        assertThat(stage.states()).containsExactly("front@a:Serving");

        stage.wish(ShopWishes.wish(store().only(Objective.cost), 2));
        stage.sheet("front b=0.9 a=0.1");

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.the("front", "a").generation()).isEqualTo(2);
        assertThat(stage.decision().choices().get(0).why())
                .containsExactly("front -> a: its data is there, in its claims, so nothing is compared.");
    }

    @Test
    void ignoresBetterOfferWithStatefulSetClaims() {
        JsonNode set = Json.mapper()
                .createObjectNode()
                .put("kind", "StatefulSet")
                .set("spec", Json.mapper().createObjectNode().set("volumeClaimTemplates", array("log")));
        stage.wish(ShopWishes.wish(with(set), 2));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();

        stage.sheet("front b=0.9 a=0.1");

        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void staysDuringDrainWithReason() {
        stage.declare("a", ClusterRegistration::asDraining);
        stage.pass(Duration.ofMinutes(1));

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending().get(0).message())
                .isEqualTo("a is being drained; the data of front is there, in its claims: it stays." + HINT);
        assertThat(stage.eventCodes()).contains("DataKept").doesNotContain("Unschedulable");

        stage.wish(ShopWishes.wish(store().only(Objective.cost), 2));
        stage.sheet("front b=0.9 a=0.1");
        assertThat(stage.the("front", "a").generation())
                .as("a new wish reaches it")
                .isEqualTo(2);

        stage.declare("a", ClusterRegistration::asOpen);
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void staysWhenLimitBreaksWithReason() {
        stage.sheet("front b=0.9 a=ConstraintViolated");

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending().get(0).message())
                .startsWith("a is out: ConstraintViolated; the data of front is there");
    }

    /**
     * A label disappears with the only cordoned node, and a tier with a registration. Neither means that the data may
     * be abandoned.
     */
    @ParameterizedTest
    @ValueSource(strings = {"NotInAffinity", "TierMismatch"})
    void staysWhenClusterNoLongerMatchesWish(String code) {
        stage.sheet("front b=0.9 a=" + code);

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending().get(0).message())
                .isEqualTo("a is out: " + code + "; the data of front is there, in its claims: it stays." + HINT);
    }

    @Test
    void staysWhenExclusionIsRevertedBeforeMove() {
        wishWithout(2, "a");
        stage.sheet("front b=0.5 a=NotInAffinity");
        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");

        wishWithout(3);
        stage.sheet("front b=0.9 a=0.1");

        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Retired");
        assertThat(stage.the("front", "a").generation()).isEqualTo(3);
    }

    /** The new copy is Available, but no request has reached it yet. */
    @Test
    void staysWhenExclusionIsRevertedLate() {
        wishWithout(2, "a");
        stage.sheet("front b=0.5 a=NotInAffinity");
        wishWithout(3);
        stage.give(new Input.SheetRead(RescoreTest.sheet(stage, "a", 1, Map.of())));
        stage.says("front", "b", CopyCondition.Available);
        stage.settle();
        stage.pass(stage.drainGrace().multipliedBy(2));
        stage.settle();

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().homes()).containsExactly(Map.entry("front", "a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void staysWhenExclusionWithoutEffectIsReverted(boolean exclusive) {
        if (exclusive) {
            stage.watch(4_000, "a", "b");
            stage.wish(ShopWishes.wish(store().exclusive(), 2));
            stage.sheet("front a=0.9 b=0.5");
            stage.settle();
        }
        stage.silence("a");
        stage.pass(Duration.ofMinutes(2));
        wishWithout(3, "a");
        stage.sheet("front a=NotInAffinity b=InsufficientCapacity");
        assertThat(stage.decision().pending().get(0).reasons()).doesNotContainKey("DataKept");

        wishWithout(4);
        stage.sheet("front b=0.9");

        assertThat(stage.states()).containsExactly(exclusive ? "front@a:Retired" : "front@a:Stranded");
        assertThat(stage.decision().pending().get(0).message()).contains("it waits for a");
    }

    /** Data written since the new copy serves exists nowhere else, and the wish does not allow the old cluster. */
    @Test
    void keepsFailingReplacementThatHoldsData() {
        wishWithout(2, "a");
        stage.sheet("front b=0.5 a=NotInAffinity");
        stage.lasts("front", "b");
        assertThat(stage.states()).containsExactly("front@a:Draining", "front@b:Serving");

        stage.says("front", "b", CopyCondition.Failed);
        stage.sheet("front b=0.5 c=0.4 a=NotInAffinity");
        stage.pass(Duration.ofMinutes(30));

        assertThat(stage.states()).containsExactly("front@a:Draining", "front@b:Serving");
        assertThat(stage.the("front", "a").generation()).isEqualTo(1);
    }

    @Test
    void awaitsLostReplacementThatHoldsData() {
        wishWithout(2, "a");
        stage.sheet("front b=0.5 a=NotInAffinity");
        stage.lasts("front", "b");

        stage.silence("b");
        stage.cluster("c");
        stage.sheet("front c=0.4 a=NotInAffinity");
        stage.pass(Duration.ofSeconds(40));

        assertThat(stage.states()).containsExactly("front@a:Draining", "front@b:Stranded");
        assertThat(stage.decision().pending().get(0).message()).contains("it waits for b");

        stage.heal("b");
        stage.pass(Duration.ofMinutes(2));
        stage.sheet("front b=0.5 c=0.4 a=NotInAffinity");
        assertThat(stage.states()).contains("front@b:Serving").doesNotContain("front@a:Serving");
    }

    @Test
    void awaitsReturnOfLostCluster() {
        stage.silence("a");
        stage.pass(Duration.ofMinutes(1));
        stage.sheet("front b=0.9");
        assertThat(stage.states()).containsExactly("front@a:Stranded");
        assertThat(stage.decision().pending().get(0).message())
                .isEqualTo("a is Lost; the data of front is there, in its claims: it waits for a." + HINT);

        stage.heal("a");
        stage.pass(Duration.ofSeconds(30));
        stage.sheet("front b=0.9 a=0.1");

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.decision().pending()).isEmpty();
    }

    /** The watchdog has certainly stopped the old copy, so the component could start elsewhere. */
    @Test
    void awaitsReturnOfLostClusterWhenExclusive() {
        stage.watch(4_000, "a", "b");
        stage.wish(ShopWishes.wish(store().exclusive(), 2));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();

        stage.silence("a");
        stage.sheet("front b=0.9");
        stage.pass(Duration.ofMinutes(2));
        assertThat(stage.states()).containsExactly("front@a:Retired");
        assertThat(stage.decision().pending().get(0).reasons()).containsOnlyKeys("DataKept");

        stage.heal("a");
        stage.pass(Duration.ofSeconds(30));
        stage.leaves("front", "a", "data");
        stage.sheet("front b=0.9 a=0.1");
        assertThat(stage.states()).containsExactly("front@a:Preparing");
    }

    /** The component stays there anyway, and a new image may repair it. */
    @Test
    void getsNewestWishOnExcludedCluster() {
        wishWithout(2);
        stage.sheet("front b=0.9 a=NotInAffinity");

        assertThat(stage.states()).containsExactly("front@a:Serving");
        assertThat(stage.the("front", "a").generation()).isEqualTo(2);
        assertThat(stage.decision().pending().get(0).reasons()).containsOnlyKeys("DataKept");
    }

    @Test
    void isBoundToDataWhenNewWishArrivesBeforeServing() {
        LeadFixture fresh = new LeadFixture();
        fresh.cluster("a");
        fresh.cluster("b");
        fresh.wish(ShopWishes.wish(store(), 1));
        fresh.sheet("front a=0.9 b=0.5");
        fresh.wish(ShopWishes.wish(store(), 2));
        fresh.says("front", "a", CopyCondition.Available);

        assertThat(fresh.decision().homes()).containsExactly(Map.entry("front", "a"));
    }

    /** The data exists, whatever a wish without a decision says. */
    @Test
    void isBoundToDataWhenUndecidedWishOmitsComponent() {
        LeadFixture fresh = new LeadFixture();
        fresh.cluster("a");
        fresh.cluster("b");
        fresh.wish(ShopWishes.wish(store(), 1));
        fresh.sheet("front a=0.9 b=0.5");
        fresh.wish(ShopWishes.wish(backAlone(), 2));
        fresh.says("front", "a", CopyCondition.Available);

        fresh.wish(ShopWishes.wish(store(), 3));
        fresh.sheet("front b=0.9 a=0.1");

        assertThat(fresh.states()).containsExactly("front@a:Serving");
    }

    @Test
    void isBoundToDataWhenUndecidedWishHasNoClaims() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.drain();

        stage.wish(ShopWishes.wish(store(), 3));
        stage.sheet("front b=0.5 a=TierMismatch");

        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    @Test
    void isNotBoundToClusterFromBeforeClaims() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();

        stage.wish(ShopWishes.wish(store(), 3));
        stage.sheet("front b=0.5 a=TierMismatch");

        assertThat(stage.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void returnsWhenClusterWithDataIsExcluded() {
        wishWithout(2, "a");
        stage.sheet("front b=0.5 a=NotInAffinity");
        stage.says("front", "b", CopyCondition.Available);
        stage.says("front", "b", CopyCondition.Failed);

        wishWithout(3, "b");
        stage.sheet("front a=0.5 b=NotInAffinity");

        assertThat(stage.states()).contains("front@a:Serving");
        assertThat(stage.the("front", "a").generation()).isEqualTo(3);
    }

    /** Of many feasible clusters, a sheet lists only the best 32. */
    @Test
    void requestsSheetWithClusterOfData() {
        stage.watch(4_000, "a", "b");
        stage.wish(ShopWishes.wish(store().exclusive(), 2));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.silence("a");
        stage.sheet("front b=0.9");
        stage.pass(Duration.ofMinutes(2));
        stage.heal("a");
        stage.pass(Duration.ofSeconds(30));
        stage.leaves("front", "a", "data");

        RescoreTest.listed(stage, "b", 3, Map.of());
        assertThat(stage.rescores).last().extracting(r -> r.full().get("front")).isEqualTo(List.of("b"));
        RescoreTest.listed(stage, "c", 2, Map.of("PassedOver", 1));
        assertThat(stage.rescores).last().extracting(r -> r.full().get("front")).isEqualTo(List.of("b", "c"));

        RescoreTest.listed(stage, "a", 1, Map.of("PassedOver", 2));
        assertThat(stage.states()).containsExactly("front@a:Preparing");
    }

    @Test
    void startsElsewhereWhenClusterIsRemovedForGood() {
        stage.silence("a");
        stage.sheet("front b=0.9");

        stage.declare("a", ClusterRegistration::asForgotten);

        assertThat(stage.states()).contains("front@b:Preparing");
    }

    @Test
    void recordsClaimsLeftBehindByMove() {
        leadToB();

        assertThat(stage.states()).containsExactly("front@b:Serving");
        assertThat(stage.decision().kept()).containsExactly(new Kept("front", "a", "data"));
        assertThat(stage.events)
                .anyMatch(e -> e.reason().equals("DataLeft")
                        && e.message()
                                .equals("front left its data in a, in its claims data: they stay until it is deleted"));
    }

    @Test
    void deletesClaimsWithApplication() {
        leadToB();
        stage.wish(SpecBuilder.deleted(LeadFixture.APP, 3));
        stage.drain();

        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Retired");
        assertThat(stage.the("front", "a").forGood()).isTrue();
        assertThat(stage.the("front", "a").stamp()).isEqualTo(stage.decision().stamp());

        stage.says("front", "b", CopyCondition.Gone);
        assertThat(stage.decision().isLast()).isFalse();
        stage.says("front", "a", CopyCondition.Gone);
        assertThat(stage.decision().isLast()).isTrue();
    }

    /** The copy was still being stopped when the application was deleted, and that command keeps the claims. */
    @Test
    void deletesClaimsOfStoppingCopyWithApplication() {
        moveToB();
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Serving");
        stage.wish(SpecBuilder.deleted(LeadFixture.APP, 3));
        stage.drain();
        stage.says("front", "b", CopyCondition.Gone);

        stage.leaves("front", "a", "data");
        assertThat(stage.states()).containsExactly("front@a:Retired");
        assertThat(stage.the("front", "a").forGood()).isTrue();

        stage.says("front", "a", CopyCondition.Gone);
        assertThat(stage.decision().isLast()).isTrue();
    }

    @Test
    void deletesClaimsWithComponent() {
        leadToB();
        stage.wish(ShopWishes.wish(backAlone(), 3));
        stage.sheet("back b=0.9");

        assertThat(stage.the("front", "a").forGood()).isTrue();
        assertThat(stage.decision().kept()).isEmpty();
    }

    /** Otherwise each final stop would be followed by another one. */
    @Test
    void ignoresClaimsThatRemainAfterDeletion() {
        stage.wish(ShopWishes.wish(backAlone(), 2));
        stage.sheet("back b=0.9");
        assertThat(stage.the("front", "a").forGood()).isTrue();

        stage.leaves("front", "a", "data");

        assertThat(stage.states()).containsExactly("back@b:Preparing");
        assertThat(stage.decision().kept()).isEmpty();
    }

    @Test
    void dropsClaimsOfClusterRemovedForGood() {
        leadToB();
        stage.declare("a", ClusterRegistration::asForgotten);

        assertThat(stage.decision().kept()).isEmpty();
    }

    @Test
    void reportsClaimsFoundOnReturn() {
        leadToB();
        wishWithout(3, "b");
        stage.sheet("front a=0.9 b=NotInAffinity");

        assertThat(stage.states()).containsExactly("front@a:Preparing", "front@b:Serving");
        assertThat(stage.decision().kept()).isEmpty();
        assertThat(stage.decision().choices().get(0).why())
                .contains("It finds the data there that it left, in its claims: data");
        assertThat(stage.eventCodes()).contains("DataFound");
    }

    /** A copy that never served has no data, and perhaps no volume. */
    @Test
    void leavesFirstClusterWhenStartFails() {
        LeadFixture fresh = new LeadFixture();
        fresh.cluster("a");
        fresh.cluster("b");
        fresh.wish(ShopWishes.wish(store(), 1));
        fresh.sheet("front a=0.9 b=0.5");
        fresh.says("front", "a", CopyCondition.Failed);

        assertThat(fresh.states()).contains("front@b:Preparing");
    }

    @Test
    void isBoundToDataUnderNextLeader() {
        LeadFixture next = new LeadFixture(stage);
        next.sheet("front b=0.9 a=0.1");

        assertThat(next.states()).containsExactly("front@a:Serving");
    }

    private void moveToB() {
        wishWithout(2, "a");
        stage.sheet("front b=0.5 a=NotInAffinity");
        stage.says("front", "b", CopyCondition.Available);
        stage.pass(stage.drainGrace().multipliedBy(2));
    }

    /** Returns the wish with excluded clusters. */
    private void wishWithout(long generation, String... clusters) {
        ComponentSpec old = store().build().components().get(0);
        stage.wish(ShopWishes.wish(
                new SpecBuilder()
                        .component(new ComponentSpec(
                                old.name(),
                                old.tiers(),
                                old.replicas(),
                                old.request(),
                                new ClusterAffinity(List.of(), Map.of(), List.of(clusters)),
                                old.connectivity(),
                                old.manifests()))
                        .only(Objective.energy),
                generation));
    }

    private void leadToB() {
        moveToB();
        stage.leaves("front", "a", "data");
    }

    private static SpecBuilder backAlone() {
        return new SpecBuilder()
                .component(Bookinfo.component("back", Tier.edge))
                .only(Objective.energy);
    }

    /** Returns an application of one component that claims a volume. */
    static SpecBuilder store() {
        return with(Json.mapper().createObjectNode().put("kind", "PersistentVolumeClaim"));
    }

    private static JsonNode array(String text) {
        return Json.mapper().createArrayNode().add(text);
    }

    private static SpecBuilder with(JsonNode manifest) {
        ComponentSpec old = ShopWishes.one().build().components().get(0);
        List<JsonNode> manifests = new ArrayList<>(old.manifests());
        manifests.add(manifest);
        return new SpecBuilder()
                .component(new ComponentSpec(
                        old.name(),
                        old.tiers(),
                        old.replicas(),
                        old.request(),
                        old.affinity(),
                        old.connectivity(),
                        manifests))
                .only(Objective.energy);
    }
}
