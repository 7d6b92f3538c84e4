package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how several applications, each with one component, affect each other. */
class ManyApplicationsTest {
    private static final int APPLICATIONS = 12;
    private static final int AT_ONCE = 5;

    private final LeadFixture lead = new LeadFixture();
    private final List<AppKey> keys = new ArrayList<>();
    private final Map<AppKey, Long> generations = new HashMap<>();
    private long profile;

    @BeforeEach
    void twoClusters() {
        lead.cluster("a");
        lead.cluster("b");
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 1));
    }

    private void placedOnA() {
        for (int i = 0; i < APPLICATIONS; i++) {
            AppKey key = AppKey.parse("shop-" + (char) ('a' + i));
            keys.add(key);
            wish(key, 1);
            sheet(key, "a", "b");
        }
        lead.drain();
        settle();
    }

    private void wish(AppKey key, long generation) {
        wish(key, generation, ShopWishes.one());
    }

    private void wish(AppKey key, long generation, SpecBuilder spec) {
        generations.put(key, generation);
        lead.give(new LeadInput.WishRead(0, spec.wish(key, generation)));
    }

    private void sheet(AppKey key, String best, String second) {
        sheet(key, scores("front", best, second));
    }

    private void sheet(AppKey key, ComponentScores... components) {
        long generation = generations.getOrDefault(key, 1L);
        lead.give(new LeadInput.SheetRead(
                TestRecords.sheet(key, generation, ++profile, RankingAlgorithm.Borda, false, List.of(components))));
    }

    private static ComponentScores scores(String component, String best, String second) {
        List<CandidateCluster> candidates = List.of(
                TestRecords.candidate(best, 0.9, 0, List.of()), TestRecords.candidate(second, 0.5, 0, List.of()));
        return ComponentScores.withoutOffers(component, candidates, 2, Map.of(), List.of());
    }

    /** Returns scores that reject every cluster for the component. */
    private static ComponentScores rejected(String component) {
        List<ClusterRejection> everywhere = Stream.of("a", "b")
                .map(cluster -> new ClusterRejection(cluster, "ConstraintViolated", cluster + " is out"))
                .toList();
        return ComponentScores.withoutOffers(component, List.of(), 0, Map.of("ConstraintViolated", 2), everywhere);
    }

    private List<Copy> copies(AppKey key) {
        for (int i = lead.log.size() - 1; i >= 0; i--) {
            Decision decision = lead.log.get(i);
            if (key.equals(decision.application())) {
                return decision.copies();
            }
        }
        return List.of();
    }

    /** Lets every copy carry out its command, and lets a grace period pass. */
    private void settle() {
        report(keys, CopyCondition.Available);
        lead.pass(lead.drainGrace().plusMillis(100));
    }

    private void report(List<AppKey> applications, CopyCondition ofThoseThatRun) {
        for (AppKey key : applications) {
            for (Copy copy : copies(key)) {
                lead.saysAt(
                        key.component(copy.component()),
                        copy.cluster(),
                        copy.stamp(),
                        copy.state().runs() ? ofThoseThatRun : CopyCondition.Gone);
            }
        }
    }

    private long in(String cluster, CopyState state) {
        return keys.stream()
                .flatMap(key -> copies(key).stream())
                .filter(c -> c.cluster().equals(cluster) && c.state() == state)
                .count();
    }

    /** Simulates a price change that makes cluster b better for all applications. */
    private void betterOffers() {
        keys.forEach(key -> sheet(key, "b", "a"));
        lead.drain();
    }

    @Test
    void movesFewAtATimeForBetterOffer() {
        placedOnA();
        assertThat(in("a", CopyState.Serving)).isEqualTo(APPLICATIONS);

        betterOffers();
        assertThat(in("b", CopyState.Preparing)).isEqualTo(AT_ONCE);

        int rounds = 0;
        while (in("b", CopyState.Serving) < APPLICATIONS && rounds++ < APPLICATIONS) {
            settle();
            assertThat(in("b", CopyState.Preparing)).isLessThanOrEqualTo(AT_ONCE);
        }
        settle();
        assertThat(in("b", CopyState.Serving)).isEqualTo(APPLICATIONS);
        assertThat(in("a", CopyState.Serving)).isZero();
    }

    /**
     * A {@code maxLatency} makes the lead place both components in one joint choice. A drain must still move only a few
     * applications at a time.
     */
    @Test
    void drainsJointChoicesFewAtATime() {
        ComponentSpec plain = Bookinfo.component("front", Tier.edge, "back");
        Dependency dependency = new Dependency("back", "back", 9080, new Dependency.Limit(20, "20 ms", false), null);
        SpecBuilder close = new SpecBuilder()
                .component(ComponentSpec.builder("front", 1, plain.request())
                        .tiers(plain.tiers())
                        .affinity(plain.affinity())
                        .connectivity(List.of(dependency))
                        .manifests(plain.manifests())
                        .build())
                .component(Bookinfo.component("back", Tier.edge))
                .only(Objective.energy);
        placedOnA();
        for (AppKey key : keys) {
            wish(key, 2, close);
            sheet(key, scores("front", "a", "b"), scores("back", "a", "b"));
        }
        lead.drain();
        settle();

        lead.declare("a", ClusterRegistration::asDraining);

        assertThat(in("b", CopyState.Preparing)).isEqualTo(2 * AT_ONCE);
        assertThat(lead.log).allMatch(decision -> decision.pending().isEmpty());
        for (int round = 0; round < APPLICATIONS; round++) {
            settle();
        }
        assertThat(in("b", CopyState.Serving)).isEqualTo(2 * APPLICATIONS);
    }

    @Test
    void movesForNewWishDespiteOtherMoves() {
        placedOnA();
        betterOffers();
        AppKey last = keys.get(APPLICATIONS - 1);
        assertThat(copies(last)).extracting(Copy::cluster).containsExactly("a");

        wish(last, 2);
        sheet(last, "b", "a");
        lead.drain();

        assertThat(copies(last)).extracting(Copy::cluster).containsExactly("a", "b");
    }

    /**
     * A completed component keeps its chosen cluster after its copy is gone. That choice must not count as an
     * unfinished move, which would block the drain.
     */
    @Test
    void finishesDrainWithCompletedComponents() {
        placedOnA();
        int finished = AT_ONCE + 1;
        List<AppKey> jobs = keys.subList(0, finished);
        for (AppKey key : jobs) {
            wish(key, 2);
            sheet(key, "a", "b");
        }
        lead.drain();
        jobs.forEach(key ->
                lead.completes(key.component("front"), "a", copies(key).get(0).stamp()));

        lead.declare("a", ClusterRegistration::asDraining);
        for (int round = 0; round < APPLICATIONS; round++) {
            settle();
        }

        assertThat(keys.stream().flatMap(key -> copies(key).stream()))
                .extracting(Copy::cluster)
                .containsOnly("b")
                .hasSize(APPLICATIONS - finished);
    }

    @Test
    void continuesOffersWhileExclusiveCopiesFail() {
        lead.watch(4_000, "a", "b");
        placedOnA();
        List<AppKey> failing = keys.subList(0, AT_ONCE);
        for (AppKey key : failing) {
            wish(key, 2, ShopWishes.one().exclusive());
            sheet(key, "b", "a");
        }
        lead.drain();
        for (int round = 0; round < 4; round++) {
            report(failing, CopyCondition.Failed);
        }
        assertThat(failing)
                .allSatisfy(
                        key -> assertThat(copies(key)).extracting(Copy::state).containsExactly(CopyState.Preparing));

        List<AppKey> others = keys.subList(AT_ONCE, APPLICATIONS);
        others.forEach(key -> sheet(key, "b", "a"));
        lead.drain();

        assertThat(copies(others.get(0))).extracting(Copy::cluster).containsExactly("a", "b");
    }

    /**
     * A provider stays on its old cluster until its consumers can run the newest wish, which may never happen. Such a
     * provider must not block the moves of other applications.
     */
    @Test
    void continuesMovesDespitePinnedProviders() {
        placedOnA();
        List<AppKey> stuck = keys.subList(0, AT_ONCE);
        for (AppKey key : stuck) {
            wish(key, 2, ShopWishes.two());
            sheet(key, scores("front", "a", "b"), scores("back", "a", "b"));
        }
        lead.drain();
        settle();
        for (AppKey key : stuck) {
            wish(key, 3, ShopWishes.two());
            sheet(key, rejected("front"), scores("back", "b", "a"));
        }
        lead.drain();
        settle();
        assertThat(stuck)
                .allSatisfy(key -> assertThat(copies(key))
                        .extracting(c -> c.component() + "@" + c.cluster() + ":" + c.state())
                        .containsExactly("back@a:Serving", "back@b:Serving", "front@a:Serving"));

        AppKey offered = keys.get(AT_ONCE);
        sheet(offered, "b", "a");
        lead.drain();
        assertThat(copies(offered)).extracting(Copy::cluster).containsExactly("a", "b");

        lead.declare("a", ClusterRegistration::asDraining);
        assertThat(copies(keys.get(AT_ONCE + 1))).extracting(Copy::cluster).containsExactly("a", "b");
    }

    @Test
    void limitsMovesDespitePendingConsumers() {
        placedOnA();
        for (AppKey key : keys) {
            wish(key, 2, ShopWishes.two());
            sheet(key, scores("front", "a", "b"), scores("back", "a", "b"));
        }
        lead.drain();
        settle();
        for (AppKey key : keys) {
            wish(key, 3, ShopWishes.two());
            sheet(key, rejected("front"), scores("back", "a", "b"));
        }
        lead.drain();
        settle();

        lead.declare("a", ClusterRegistration::asDraining);
        assertThat(keys.stream()
                        .filter(key ->
                                copies(key).stream().anyMatch(c -> c.cluster().equals("b"))))
                .hasSize(AT_ONCE);
    }

    /**
     * A copy's request grows before the copy has started, so no node report includes the copy. The whole request must
     * stay reserved.
     */
    @Test
    void keepsReservationWhenGrowingBeforeStart() {
        LeadFixture small = new LeadFixture();
        small.cluster("a", new Resources(500, 1L << 30, 0, 10));
        small.wish(ShopWishes.wish(ShopWishes.one(400), 1));
        small.sheet("front a=0.9");
        small.wish(ShopWishes.wish(ShopWishes.one(410), 2));
        small.sheet("front a=0.9");
        assertThat(small.the("front", "a").generation()).isEqualTo(2);

        AppKey second = AppKey.parse("second");
        small.give(new LeadInput.WishRead(0, ShopWishes.one(100).wish(second, 1)));
        ComponentScores scores = ComponentScores.withoutOffers(
                "front", List.of(TestRecords.candidate("a", 0.9, 0, List.of())), 1, Map.of(), List.of());
        small.give(new LeadInput.SheetRead(
                TestRecords.sheet(second, 1, 1, RankingAlgorithm.Borda, false, List.of(scores))));
        small.drain();

        assertThat(small.decision().application()).isEqualTo(second);
        assertThat(small.states()).isEmpty();
    }

    /**
     * The first application is deleted before its pods are scheduled, so no node report changes. Its released
     * reservation must still go to the waiting application.
     */
    @Test
    void givesReleasedCapacityToWaitingApplication() {
        LeadFixture small = new LeadFixture();
        small.cluster("a", new Resources(150, 1L << 30, 0, 10));
        AppKey first = AppKey.parse("first");
        small.give(new LeadInput.WishRead(0, ShopWishes.one().wish(first, 1)));
        ComponentScores scores = ComponentScores.withoutOffers(
                "front", List.of(TestRecords.candidate("a", 0.9, 0, List.of())), 1, Map.of(), List.of());
        small.give(new LeadInput.SheetRead(
                TestRecords.sheet(first, 1, 1, RankingAlgorithm.Borda, false, List.of(scores))));
        small.drain();
        small.wish(ShopWishes.wish(ShopWishes.one(), 1));
        small.sheet("front a=0.9");
        assertThat(small.states()).isEmpty();

        small.give(new LeadInput.WishRead(0, SpecBuilder.deleted(first, 2)));
        small.drain();
        small.pass(Duration.ofMillis(100));

        assertThat(small.states()).containsExactly("front@a:Preparing");
    }

    /**
     * A new lead reads a node report that includes a copy's pods before it reads the copy's report, because of topic
     * compaction. The copy's request must be counted only once.
     */
    @Test
    void countsLongRunningCopyOnceAfterStart() {
        Resources node = new Resources(250, 1L << 30, 0, 10);
        LeadFixture old = new LeadFixture();
        old.cluster("a", node);
        old.wish(ShopWishes.wish(ShopWishes.one(), 1));
        old.sheet("front a=0.9");
        old.node("a", node, new Resources(100, 0, 0, 1));
        old.says("front", "a", CopyCondition.Available);

        LeadFixture next = new LeadFixture(old);
        next.pass(Duration.ofMillis(100));
        AppKey second = AppKey.parse("second");
        next.give(new LeadInput.WishRead(0, ShopWishes.one().wish(second, 1)));
        ComponentScores scores = ComponentScores.withoutOffers(
                "front", List.of(TestRecords.candidate("a", 0.9, 0, List.of())), 1, Map.of(), List.of());
        next.give(new LeadInput.SheetRead(
                TestRecords.sheet(second, 1, 1, RankingAlgorithm.Borda, false, List.of(scores))));
        next.drain();

        assertThat(next.decision().application()).isEqualTo(second);
        assertThat(next.states()).containsExactly("front@a:Preparing");
    }

    /**
     * A node report that includes a new copy's pods precedes the copy's report, as after a disconnection, so the copy
     * is briefly counted twice. A waiting application must get the capacity once the reservation ends.
     */
    @Test
    void givesDoublyCountedCapacityToWaitingOne() {
        Resources node = new Resources(250, 1L << 30, 0, 10);
        LeadFixture small = new LeadFixture();
        small.cluster("a", node);
        AppKey first = AppKey.parse("first");
        small.give(new LeadInput.WishRead(0, ShopWishes.one().wish(first, 1)));
        ComponentScores scores = ComponentScores.withoutOffers(
                "front", List.of(TestRecords.candidate("a", 0.9, 0, List.of())), 1, Map.of(), List.of());
        small.give(new LeadInput.SheetRead(
                TestRecords.sheet(first, 1, 1, RankingAlgorithm.Borda, false, List.of(scores))));
        small.drain();
        Copy copy = small.the("front", "a");
        small.wish(ShopWishes.wish(ShopWishes.one(), 1));
        small.node("a", node, new Resources(100, 0, 0, 1));
        small.saysAt(first.component("front"), "a", copy.stamp(), CopyCondition.Available);
        small.sheet("front a=0.9");
        assertThat(small.states()).isEmpty();

        small.pass(Duration.ofSeconds(1));

        assertThat(small.states()).containsExactly("front@a:Preparing");
    }
}
