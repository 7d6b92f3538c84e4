package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.RetainedVolumeClaims;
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

/**
 * Tests a component whose data is on a volume in one cluster. In any other cluster the component would start without
 * data.
 */
class ClaimTest {
    private static final String HINT =
            " To have it start elsewhere without its data, exclude a under its clusterAffinity";

    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void serveOnA() {
        lead.cluster("a");
        lead.cluster("b");
        lead.wish(ShopWishes.wish(store(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void ignoresBetterOffer() {
        lead.sheet("front b=0.9 a=0.1");
        assertThat(lead.states()).containsExactly("front@a:Serving");

        lead.wish(ShopWishes.wish(store().only(Objective.cost), 2));
        lead.sheet("front b=0.9 a=0.1");

        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.the("front", "a").generation()).isEqualTo(2);
        assertThat(lead.decision().choices().get(0).why())
                .containsExactly("front -> a: its data is there, in its PVCs, so nothing is compared.");
    }

    @Test
    void ignoresBetterOfferWithStatefulSetClaims() {
        JsonNode set = Json.mapper()
                .createObjectNode()
                .put("kind", "StatefulSet")
                .set("spec", Json.mapper().createObjectNode().set("volumeClaimTemplates", array("log")));
        lead.wish(ShopWishes.wish(with(set), 2));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();

        lead.sheet("front b=0.9 a=0.1");

        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void staysDuringDrainWithReason() {
        lead.declare("a", ClusterRegistration::asDraining);
        lead.pass(Duration.ofMinutes(1));

        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending().get(0).message())
                .isEqualTo("a is being drained; the data of front is there, in its PVCs: it stays." + HINT);
        assertThat(lead.eventCodes()).contains("DataKept").doesNotContain("Unschedulable");

        lead.wish(ShopWishes.wish(store().only(Objective.cost), 2));
        lead.sheet("front b=0.9 a=0.1");
        assertThat(lead.the("front", "a").generation())
                .as("a new wish reaches it")
                .isEqualTo(2);

        lead.declare("a", ClusterRegistration::asOpen);
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void staysWhenLimitBreaksWithReason() {
        lead.sheet("front b=0.9 a=ConstraintViolated");

        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending().get(0).message())
                .startsWith("a is out: ConstraintViolated; the data of front is there");
    }

    /**
     * A cluster can stop matching the wish: a label disappears when the only node is cordoned, and the tier disappears
     * with the registration. In both cases the component must stay with its data.
     */
    @ParameterizedTest
    @ValueSource(strings = {"NotInAffinity", "TierMismatch"})
    void staysWhenClusterNoLongerMatchesWish(String code) {
        lead.sheet("front b=0.9 a=" + code);

        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending().get(0).message())
                .isEqualTo("a is out: " + code + "; the data of front is there, in its PVCs: it stays." + HINT);
    }

    @Test
    void staysWhenExclusionIsRevertedBeforeMove() {
        wishWithout(2, "a");
        lead.sheet("front b=0.5 a=NotInAffinity");
        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");

        wishWithout(3);
        lead.sheet("front b=0.9 a=0.1");

        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Retired");
        assertThat(lead.the("front", "a").generation()).isEqualTo(3);
    }

    /**
     * The wish allows the old cluster again just as the new copy becomes Available. No request has reached the new copy
     * yet, so the component must stay in the old cluster.
     */
    @Test
    void staysWhenExclusionIsRevertedLate() {
        wishWithout(2, "a");
        lead.sheet("front b=0.5 a=NotInAffinity");
        wishWithout(3);
        lead.give(new LeadInput.SheetRead(RescoreTest.sheet(lead, "a", 1, Map.of())));
        lead.says("front", "b", CopyCondition.Available);
        lead.settle();
        lead.pass(lead.drainGrace().multipliedBy(2));
        lead.settle();

        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().homes()).containsExactly(Map.entry("front", "a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void staysWhenExclusionWithoutEffectIsReverted(boolean exclusive) {
        if (exclusive) {
            lead.watch(4_000, "a", "b");
            lead.wish(ShopWishes.wish(store().exclusive(), 2));
            lead.sheet("front a=0.9 b=0.5");
            lead.settle();
        }
        lead.silence("a");
        lead.pass(Duration.ofMinutes(2));
        wishWithout(3, "a");
        lead.sheet("front a=NotInAffinity b=InsufficientCapacity");
        assertThat(lead.decision().pending().get(0).reasons()).doesNotContainKey("DataKept");

        wishWithout(4);
        lead.sheet("front b=0.9");

        assertThat(lead.states()).containsExactly(exclusive ? "front@a:Retired" : "front@a:Stranded");
        assertThat(lead.decision().pending().get(0).message()).contains("it waits for a");
    }

    /**
     * The new copy fails after it has begun to serve. The new copy must be kept, because the data written since then
     * exists nowhere else, and the wish excludes the old cluster.
     */
    @Test
    void keepsFailingReplacementThatHoldsData() {
        wishWithout(2, "a");
        lead.sheet("front b=0.5 a=NotInAffinity");
        lead.lasts("front", "b");
        assertThat(lead.states()).containsExactly("front@a:Draining", "front@b:Serving");

        lead.says("front", "b", CopyCondition.Failed);
        lead.sheet("front b=0.5 c=0.4 a=NotInAffinity");
        lead.pass(Duration.ofMinutes(30));

        assertThat(lead.states()).containsExactly("front@a:Draining", "front@b:Serving");
        assertThat(lead.the("front", "a").generation()).isEqualTo(1);
    }

    @Test
    void awaitsLostReplacementThatHoldsData() {
        wishWithout(2, "a");
        lead.sheet("front b=0.5 a=NotInAffinity");
        lead.lasts("front", "b");

        lead.silence("b");
        lead.cluster("c");
        lead.sheet("front c=0.4 a=NotInAffinity");
        lead.pass(Duration.ofSeconds(40));

        assertThat(lead.states()).containsExactly("front@a:Draining", "front@b:Stranded");
        assertThat(lead.decision().pending().get(0).message()).contains("it waits for b");

        lead.heal("b");
        lead.pass(Duration.ofMinutes(2));
        lead.sheet("front b=0.5 c=0.4 a=NotInAffinity");
        assertThat(lead.states()).contains("front@b:Serving").doesNotContain("front@a:Serving");
    }

    @Test
    void awaitsReturnOfLostCluster() {
        lead.silence("a");
        lead.pass(Duration.ofMinutes(1));
        lead.sheet("front b=0.9");
        assertThat(lead.states()).containsExactly("front@a:Stranded");
        assertThat(lead.decision().pending().get(0).message())
                .isEqualTo("a is lost; the data of front is there, in its PVCs: it waits for a." + HINT);

        lead.heal("a");
        lead.pass(Duration.ofSeconds(30));
        lead.sheet("front b=0.9 a=0.1");

        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.decision().pending()).isEmpty();
    }

    /**
     * The watchdog has certainly stopped the old copy, so starting elsewhere would be safe. The component must still
     * wait for the lost cluster, which has its data.
     */
    @Test
    void awaitsReturnOfLostClusterWhenExclusive() {
        lead.watch(4_000, "a", "b");
        lead.wish(ShopWishes.wish(store().exclusive(), 2));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();

        lead.silence("a");
        lead.sheet("front b=0.9");
        lead.pass(Duration.ofMinutes(2));
        assertThat(lead.states()).containsExactly("front@a:Retired");
        assertThat(lead.decision().pending().get(0).reasons()).containsOnlyKeys("DataKept");

        lead.heal("a");
        lead.pass(Duration.ofSeconds(30));
        lead.leaves("front", "a", "data");
        lead.sheet("front b=0.9 a=0.1");
        assertThat(lead.states()).containsExactly("front@a:Preparing");
    }

    /**
     * The component stays in an excluded cluster because of its data. The copy must still get the newest wish, because
     * a new image may repair the component.
     */
    @Test
    void getsNewestWishOnExcludedCluster() {
        wishWithout(2);
        lead.sheet("front b=0.9 a=NotInAffinity");

        assertThat(lead.states()).containsExactly("front@a:Serving");
        assertThat(lead.the("front", "a").generation()).isEqualTo(2);
        assertThat(lead.decision().pending().get(0).reasons()).containsOnlyKeys("DataKept");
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

    /**
     * A wish omits the component, but is replaced before the lead decides on it. The data still exists, so the
     * component must stay in its cluster.
     */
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
        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.drain();

        lead.wish(ShopWishes.wish(store(), 3));
        lead.sheet("front b=0.5 a=TierMismatch");

        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    @Test
    void isNotBoundToClusterFromBeforeClaims() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();

        lead.wish(ShopWishes.wish(store(), 3));
        lead.sheet("front b=0.5 a=TierMismatch");

        assertThat(lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
    }

    @Test
    void returnsWhenClusterWithDataIsExcluded() {
        wishWithout(2, "a");
        lead.sheet("front b=0.5 a=NotInAffinity");
        lead.says("front", "b", CopyCondition.Available);
        lead.says("front", "b", CopyCondition.Failed);

        wishWithout(3, "b");
        lead.sheet("front a=0.5 b=NotInAffinity");

        assertThat(lead.states()).contains("front@a:Serving");
        assertThat(lead.the("front", "a").generation()).isEqualTo(3);
    }

    /**
     * A sheet lists only the best 32 feasible clusters. If the cluster with the data is not listed, the lead must
     * request another sheet.
     */
    @Test
    void requestsSheetWithClusterOfData() {
        lead.watch(4_000, "a", "b");
        lead.wish(ShopWishes.wish(store().exclusive(), 2));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
        lead.silence("a");
        lead.sheet("front b=0.9");
        lead.pass(Duration.ofMinutes(2));
        lead.heal("a");
        lead.pass(Duration.ofSeconds(30));
        lead.leaves("front", "a", "data");

        RescoreTest.listed(lead, "b", 3, Map.of());
        assertThat(lead.rescores).last().extracting(r -> r.full().get("front")).isEqualTo(List.of("b"));
        RescoreTest.listed(lead, "c", 2, Map.of("PassedOver", 1));
        assertThat(lead.rescores).last().extracting(r -> r.full().get("front")).isEqualTo(List.of("b", "c"));

        RescoreTest.listed(lead, "a", 1, Map.of("PassedOver", 2));
        assertThat(lead.states()).containsExactly("front@a:Preparing");
    }

    @Test
    void startsElsewhereWhenClusterIsRemovedForGood() {
        lead.silence("a");
        lead.sheet("front b=0.9");

        lead.declare("a", ClusterRegistration::asForgotten);

        assertThat(lead.states()).contains("front@b:Preparing");
    }

    @Test
    void recordsClaimsLeftBehindByMove() {
        leadToB();

        assertThat(lead.states()).containsExactly("front@b:Serving");
        assertThat(lead.decision().kept()).containsExactly(new RetainedVolumeClaims("front", "a", "data"));
        assertThat(lead.events)
                .anyMatch(e -> e.reason().equals("DataLeft")
                        && e.message()
                                .equals("front left its data in a, in its PVCs data: they stay until it is deleted"));
    }

    @Test
    void deletesClaimsWithApplication() {
        leadToB();
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 3));
        lead.drain();

        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Retired");
        assertThat(lead.the("front", "a").permanent()).isTrue();
        assertThat(lead.the("front", "a").stamp()).isEqualTo(lead.decision().stamp());

        lead.says("front", "b", CopyCondition.Gone);
        assertThat(lead.decision().isLast()).isFalse();
        lead.says("front", "a", CopyCondition.Gone);
        assertThat(lead.decision().isLast()).isTrue();
    }

    /**
     * An old copy is still stopping, under a command that keeps its claims, when the application is deleted. The lead
     * must send a second stop command that deletes the claims.
     */
    @Test
    void deletesClaimsOfStoppingCopyWithApplication() {
        moveToB();
        assertThat(lead.states()).containsExactly("front@a:Retired", "front@b:Serving");
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 3));
        lead.drain();
        lead.says("front", "b", CopyCondition.Gone);

        lead.leaves("front", "a", "data");
        assertThat(lead.states()).containsExactly("front@a:Retired");
        assertThat(lead.the("front", "a").permanent()).isTrue();

        lead.says("front", "a", CopyCondition.Gone);
        assertThat(lead.decision().isLast()).isTrue();
    }

    @Test
    void deletesClaimsWithComponent() {
        leadToB();
        lead.wish(ShopWishes.wish(backAlone(), 3));
        lead.sheet("back b=0.9");

        assertThat(lead.the("front", "a").permanent()).isTrue();
        assertThat(lead.decision().kept()).isEmpty();
    }

    /**
     * Claims that remain after a final stop must not be recorded. Otherwise each final stop command would cause another
     * stop command.
     */
    @Test
    void ignoresClaimsThatRemainAfterDeletion() {
        lead.wish(ShopWishes.wish(backAlone(), 2));
        lead.sheet("back b=0.9");
        assertThat(lead.the("front", "a").permanent()).isTrue();

        lead.leaves("front", "a", "data");

        assertThat(lead.states()).containsExactly("back@b:Preparing");
        assertThat(lead.decision().kept()).isEmpty();
    }

    @Test
    void dropsClaimsOfClusterRemovedForGood() {
        leadToB();
        lead.declare("a", ClusterRegistration::asForgotten);

        assertThat(lead.decision().kept()).isEmpty();
    }

    @Test
    void reportsClaimsFoundOnReturn() {
        leadToB();
        wishWithout(3, "b");
        lead.sheet("front a=0.9 b=NotInAffinity");

        assertThat(lead.states()).containsExactly("front@a:Preparing", "front@b:Serving");
        assertThat(lead.decision().kept()).isEmpty();
        assertThat(lead.decision().choices().get(0).why())
                .contains("It finds the data there that it left, in its PVCs: data");
        assertThat(lead.eventCodes()).contains("DataFound");
    }

    /**
     * A copy that never served has no data, and perhaps no volume. The component must therefore move if its first start
     * fails.
     */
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
        LeadFixture next = new LeadFixture(lead);
        next.sheet("front b=0.9 a=0.1");

        assertThat(next.states()).containsExactly("front@a:Serving");
    }

    private void moveToB() {
        wishWithout(2, "a");
        lead.sheet("front b=0.5 a=NotInAffinity");
        lead.says("front", "b", CopyCondition.Available);
        lead.pass(lead.drainGrace().multipliedBy(2));
    }

    /** Publishes the wish with the given clusters excluded. */
    private void wishWithout(long generation, String... clusters) {
        ComponentSpec old = store().build().components().get(0);
        lead.wish(ShopWishes.wish(
                new SpecBuilder()
                        .component(ComponentSpec.builder(old.name(), old.replicas(), old.request())
                                .tiers(old.tiers())
                                .affinity(ClusterAffinity.of(List.of(), Map.of(), List.of(clusters)))
                                .connectivity(old.connectivity())
                                .manifests(old.manifests())
                                .build())
                        .only(Objective.energy),
                generation));
    }

    private void leadToB() {
        moveToB();
        lead.leaves("front", "a", "data");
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
                .component(ComponentSpec.builder(old.name(), old.replicas(), old.request())
                        .tiers(old.tiers())
                        .affinity(old.affinity())
                        .connectivity(old.connectivity())
                        .manifests(manifests)
                        .build())
                .only(Objective.energy);
    }
}
