package io.qonnect.planner.lead;

import static io.qonnect.kb.fixture.ShopObjects.claim;
import static io.qonnect.kb.fixture.ShopObjects.component;
import static io.qonnect.kb.fixture.ShopObjects.deployment;
import static io.qonnect.kb.fixture.ShopObjects.service;
import static io.qonnect.kb.fixture.ShopObjects.spec;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.render.CopyCommandRenderer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests new versions that list objects under other components. The lead must keep those objects running where they are.
 */
class HandoverTest {
    private final LeadFixture lead = new LeadFixture();
    private long generation;

    @BeforeEach
    void joinClusters() {
        lead.cluster("a");
        lead.cluster("b");
    }

    @Test
    void startsARenamedComponentWhereItsObjectsAre() {
        serve(spec(component("old", service("web"), deployment("web"))), "old a=0.9 b=0.5");

        publish(spec(component("web", service("web"), deployment("web"))), "web a=0.9 b=0.5");
        assertThat(lead.states()).containsExactly("old@a:Serving", "web@a:Serving");

        lead.says("web", "a", CopyCondition.Available);
        assertThat(lead.states()).containsExactly("old@a:Retired", "web@a:Serving");
    }

    @Test
    void keepsARenamedComponentWithItsData() {
        serve(spec(component("old", claim("data"), deployment("db"))), "old a=0.9 b=0.5");

        serve(spec(component("db", claim("data"), deployment("db"))), "db b=0.9 a=TierMismatch");

        assertThat(lead.states()).containsExactly("db@a:Serving");
        assertThat(lead.decision().homes()).isEqualTo(Map.of("db", "a"));
    }

    /**
     * The cluster that holds a component's data must be recorded in the same decision that adds the claim. The lead may
     * die after any decision, and the next lead may start with a newer version of the application.
     */
    @Test
    void recordsTheHomeInTheDecisionThatGivesAServingCopyItsClaim() {
        serve(spec(component("db", deployment("db"))), "db a=0.9 b=0.5");
        int decided = lead.log.size();

        publish(spec(component("db", claim("data"), deployment("db"))), "db a=0.9 b=0.5");

        assertThat(lead.log.get(decided).homes()).isEqualTo(Map.of("db", "a"));
    }

    @Test
    void holdsAnObjectUntilItsNewComponentServesElsewhere() {
        serve(spec(component("shop", deployment("db"), deployment("web"))), "shop a=0.9 b=0.5");

        publish(
                spec(component("shop", deployment("db")), component("web", deployment("web"))),
                "shop a=0.9 b=0.5",
                "web b=0.9 a=TierMismatch");
        lead.says("shop", "a", CopyCondition.Available);
        lead.says("web", "b", CopyCondition.Available);
        Stamp holding = lead.the("shop", "a").stamp();
        assertThat(lead.decision().objectsOf("shop", "a").held()).containsExactly("Deployment/web");

        lead.pass(lead.steadyFor().plus(lead.drainGrace()));
        assertThat(lead.decision().objectsOf("shop", "a").held()).isEmpty();
        assertThat(lead.the("shop", "a").stamp().isAbove(holding)).isTrue();
    }

    @Test
    void keepsAFailedCopyThatHasTheOnlyInstanceOfWhatItTookOver() {
        serve(
                spec(component("shop", deployment("db")), component("old", deployment("web"))),
                "shop a=0.9",
                "old b=0.9");
        publish(spec(component("shop", deployment("db"), deployment("web"))), "shop b=0.9 a=TierMismatch");
        lead.says("shop", "b", CopyCondition.Available);
        lead.says("old", "b", CopyCondition.Gone);

        lead.says("shop", "b", CopyCondition.Failed);

        assertThat(lead.state("shop", "b").runs()).isTrue();
    }

    @Test
    void keepsAFailedCopyUntilTheOlderOneHasGotItsNewObjects() {
        serve(spec(component("shop", deployment("db"))), "shop a=0.9 b=0.5");
        publish(spec(component("shop", deployment("db"), deployment("web"))), "shop b=0.9 a=0.1");
        lead.lasts("shop", "b");

        lead.says("shop", "b", CopyCondition.Failed);
        assertThat(lead.the("shop", "a").generation()).isEqualTo(generation);
        assertThat(lead.states()).containsExactly("shop@a:Serving", "shop@b:Serving");

        lead.says("shop", "a", CopyCondition.Available);
        assertThat(lead.states()).containsExactly("shop@a:Serving", "shop@b:Draining");
    }

    /**
     * A failed copy that is chosen again must stay Serving. As a Preparing copy, it would be dropped by the next change
     * of plan, together with the only instance of its objects.
     */
    @Test
    void repairsAFailedCopyInPlaceWhenANewVersionChoosesItAgain() {
        lead.cluster("c");
        serve(spec(component("shop", deployment("db"))), "shop a=0.9");
        publish(spec(component("shop", deployment("db"), deployment("web"))), "shop b=0.9 c=0.5 a=TierMismatch");
        lead.lasts("shop", "b");
        lead.says("shop", "b", CopyCondition.Failed);
        assertThat(lead.states()).containsExactly("shop@a:Serving", "shop@b:Serving", "shop@c:Preparing");

        publish(spec(component("shop", deployment("db"), deployment("web"))), "shop b=0.9 c=0.1 a=TierMismatch");

        assertThat(lead.states()).containsExactly("shop@a:Serving", "shop@b:Serving", "shop@c:Retired");
        assertThat(lead.the("shop", "b").generation()).isEqualTo(generation);
    }

    @Test
    void strandsAStartingCopyThatTookObjectsOverWhenItsClusterIsLost() {
        serve(
                spec(component("shop", deployment("db")), component("old", deployment("web"))),
                "shop a=0.9",
                "old b=0.9");
        publish(spec(component("shop", deployment("db"), deployment("web"))), "shop b=0.9 a=TierMismatch");
        lead.says("shop", "b", CopyCondition.Available);
        lead.says("old", "b", CopyCondition.Gone);

        lead.hush("b");
        lead.pass(lead.lostAfter().multipliedBy(3));

        assertThat(lead.states()).containsExactly("shop@a:Serving", "shop@b:Stranded");
    }

    @Test
    void keepsALostCopyThatHasMoreThanTheOlderOneThatServes() {
        serve(spec(component("shop", deployment("db"))), "shop a=0.9 b=0.5");
        publish(spec(component("shop", deployment("db"), deployment("web"))), "shop b=0.9 a=TierMismatch");
        lead.lasts("shop", "b");

        lead.hush("b");
        lead.pass(lead.lostAfter().multipliedBy(3));

        assertThat(lead.states()).containsExactly("shop@a:Serving", "shop@b:Stranded");
    }

    @Test
    void changesNothingWhenAComponentWouldHaveDataInTwoClusters() {
        serve(spec(component("one", claim("x")), component("two", claim("y"))), "one a=0.9", "two b=0.9");

        serve(spec(component("both", claim("x"), claim("y"))), "both a=0.9 b=0.5");

        assertThat(lead.states()).containsExactly("one@a:Serving", "two@b:Serving");
        assertThat(lead.decision().pending())
                .singleElement()
                .satisfies(pending ->
                        assertThat(pending.message()).startsWith("the PVCs of both have their data in a and in b"));
    }

    @Test
    void leavesDataBehindWhenItsNewComponentExcludesTheCluster() {
        serve(spec(component("old", claim("data"))), "old a=0.9 b=0.5");
        ClusterAffinity notA = ClusterAffinity.of(List.of(), Map.of(), List.of("a"));

        publish(spec(component("db", notA, List.of(claim("data")))), "db b=0.9 a=NotInAffinity");
        lead.lasts("db", "b");
        lead.pass(lead.drainGrace());
        assertThat(lead.state("old", "a")).isEqualTo(CopyState.Retired);
        assertThat(lead.the("old", "a").permanent()).isFalse();

        lead.leaves("old", "a", "data");
        assertThat(lead.states()).containsExactly("db@b:Serving");
        assertThat(lead.decision().kept()).containsExactly(new RetainedVolumeClaims("old", "a", "data"));
    }

    @Test
    void waitsForTheLostClusterOfHandedData() {
        serve(spec(component("old", claim("data"))), "old a=0.9 b=0.5");
        lead.silence("a");
        lead.pass(lead.lostAfter());

        publish(spec(component("db", claim("data"))), "db b=0.9 a=NotReady");
        assertThat(lead.states()).containsExactly("old@a:Stranded");

        lead.heal("a");
        lead.sheet("db b=0.9 a=0.5");
        lead.settle();
        assertThat(lead.states()).containsExactly("db@a:Serving");
    }

    @Test
    void staysWithHandedDataWhileAVersionWithoutTheComponentIsNotScored() {
        serve(spec(component("old", claim("data")), component("web", deployment("web"))), "old a=0.9", "web b=0.9");
        lead.silence("b");
        lead.pass(lead.lostAfter());
        lead.sheet("old a=0.9", "web a=NotInAffinity b=NotReady");
        publish(spec(component("web", claim("data"), deployment("web"))), "web a=0.9 b=NotReady");
        lead.wish(ShopWishes.wish(spec(component("all", claim("data"), deployment("web"))), ++generation));

        lead.heal("b");
        lead.says("web", "b", CopyCondition.Available);
        lead.pass(lead.lostAfter());

        assertThat(lead.decision().choices())
                .filteredOn(choice -> choice.component().equals("web"))
                .extracting(ClusterChoice::cluster)
                .containsExactly("a");
    }

    @Test
    void remembersDataThatIsHandedBackWhileItsClusterIsLost() {
        serve(spec(component("old", claim("data"))), "old a=0.9 b=0.5");
        lead.silence("a");
        lead.pass(lead.lostAfter());

        publish(spec(component("db", claim("data"))), "db b=0.9 a=NotReady");
        publish(spec(component("old", claim("data"))), "old b=0.9 a=NotReady");

        assertThat(lead.states()).containsExactly("old@a:Stranded");
    }

    @Test
    void prefersThePresentDataToALostCopyThatOnceHadTheClaim() {
        serve(spec(component("old", claim("data"), deployment("web"))), "old a=0.9 b=0.5");
        lead.silence("a");
        lead.pass(lead.lostAfter());
        ClusterAffinity notA = ClusterAffinity.of(List.of(), Map.of(), List.of("a"));
        publish(
                spec(component("db", notA, List.of(claim("data"))), component("web", deployment("web"))),
                "db b=0.9 a=NotInAffinity",
                "web b=TierMismatch a=NotReady");
        lead.lasts("db", "b");
        assertThat(lead.decision().homes()).isEqualTo(Map.of("db", "b"));

        publish(spec(component("old", claim("data"), deployment("web"))), "old b=0.9 a=NotReady");

        assertThat(lead.decision().homes()).isEqualTo(Map.of("old", "b"));
    }

    @Test
    void keepsAReturnedCopyInWhichANewVersionIsTried() {
        serve(spec(component("shop", deployment("db"))), "shop a=0.9");
        lead.silence("a");
        lead.pass(lead.lostAfter());
        lead.says("shop", "a", CopyCondition.Progressing);
        lead.heal("a");
        publish(spec(component("shop", deployment("db"), deployment("web"))), "shop a=0.9");
        assertThat(lead.states()).containsExactly("shop@a:Preparing");

        lead.silence("a");
        lead.pass(lead.lostAfter());

        assertThat(lead.states()).containsExactly("shop@a:Stranded");
    }

    @Test
    void keepsConsumersBoundToAReturnedCopyThatIsLostAgain() {
        serve(ShopWishes.two(), "front b=0.9", "back a=0.9");
        lead.silence("a");
        lead.pass(lead.lostAfter());
        lead.says("back", "a", CopyCondition.Progressing);
        lead.heal("a");
        publish(ShopWishes.two().tolerationSeconds(30), "front b=0.9", "back a=0.9");
        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Preparing);

        lead.silence("a");
        lead.pass(lead.lostAfter());

        assertThat(lead.state("back", "a")).isEqualTo(CopyState.Stranded);
        assertThat(lead.log.stream().flatMap(decision -> decision.copiesOf("front").stream()))
                .allMatch(front -> front.bindings().get(0).cluster().equals("a"));
    }

    /**
     * A new wish moves objects between components and has no score sheet yet. No copy may take over meanwhile, because
     * the calls to check are derived from that wish, which no copy runs yet.
     */
    @Test
    void letsNoCopyTakeOverWhileAVersionThatRegroupsObjectsAwaitsItsScores() {
        ComponentSpec db = component("db", service("db"), deployment("db"));
        serve(spec(db, component("web", deployment("web"))), "db a=0.9", "web a=0.9");
        publish(spec(db, component("web", deployment("web"))), "db a=0.9", "web b=0.9 a=TierMismatch");
        lead.wish(ShopWishes.wish(
                spec(component("web", service("db"), deployment("db"), deployment("web"))), ++generation));

        lead.lasts("web", "b");

        assertThat(lead.states()).containsExactly("db@a:Serving", "web@a:Serving", "web@b:Preparing");
    }

    @Test
    void stopsAnExclusiveWorkloadBeforeItsNewComponentStartsItElsewhere() {
        lead.watch(8_000, "a", "b");
        serve(spec(component("old", deployment("db"))).exclusive(), "old a=0.9 b=0.5");

        publish(spec(component("db", deployment("db"))).exclusive(), "db b=0.9 a=TierMismatch");
        assertThat(lead.states()).containsExactly("old@a:Retired");

        lead.says("old", "a", CopyCondition.Gone);
        assertThat(lead.states()).containsExactly("db@b:Preparing");
    }

    @Test
    void keepsTheDonorWhileAnOlderAgentTakesNothingOver() {
        serve(spec(component("old", claim("data"))), "old a=0.9 b=0.5");

        publish(spec(component("db", claim("data"))), "db a=0.9 b=0.5");
        lead.says("db", "a", CopyCondition.Progressing, "AlreadyExists", "the claim is of old");

        assertThat(lead.state("old", "a")).isEqualTo(CopyState.Serving);
    }

    @Test
    void releasesTheCopiesOfAnOrphanedApplication() {
        serve(spec(component("db", claim("data"))), "db a=0.9 b=0.5");

        lead.wish(Wish.builder(LeadFixture.APP, ++generation, ApplicationSpecHasher.DELETED)
                .deleted(true)
                .orphan(true)
                .build());
        lead.drain();

        Command command = CopyCommandRenderer.retire(
                LeadFixture.APP, lead.the("db", "a"), lead.decision().objectsOf("db", "a"));
        assertThat(command.action()).isEqualTo(Command.Action.Release);
        lead.says("db", "a", CopyCondition.Gone);
        assertThat(lead.decision().isLast()).isTrue();
    }

    private void serve(SpecBuilder spec, String... sheet) {
        publish(spec, sheet);
        lead.settle();
    }

    private void publish(SpecBuilder spec, String... sheet) {
        lead.wish(ShopWishes.wish(spec, ++generation));
        lead.sheet(sheet);
    }

    @Test
    void staysWithItsDataWhileAVersionThatExcludesTheClusterIsNotScored() {
        serve(spec(component("old", claim("data")), component("web", deployment("web"))), "old a=0.9", "web b=0.9");
        lead.silence("b");
        lead.pass(lead.lostAfter());
        lead.sheet("old a=0.9", "web a=NotInAffinity b=NotReady");
        publish(spec(component("web", claim("data"), deployment("web"))), "web a=0.9 b=NotReady");
        ClusterAffinity notInA = ClusterAffinity.of(List.of(), Map.of(), List.of("a"));
        lead.wish(ShopWishes.wish(
                spec(component("web", notInA, List.of(claim("data"), deployment("web")))), ++generation));

        lead.heal("b");
        lead.says("web", "b", CopyCondition.Available);
        lead.pass(lead.lostAfter());

        assertThat(lead.decision().choices())
                .filteredOn(choice -> choice.component().equals("web"))
                .extracting(ClusterChoice::cluster)
                .containsExactly("a");
    }

    @Test
    void remembersDataThatChangesItsComponentAgainBeforeItWasTakenOver() {
        serve(spec(component("one", deployment("web")), component("two", claim("data"))), "one a=0.9", "two a=0.9");
        publish(spec(component("two", claim("data"))), "two a=0.9 b=0.5");
        lead.says("two", "a", CopyCondition.Available);
        lead.register("a", null, true);
        publish(spec(component("one", claim("data"))), "one b=0.5 a=Cordoned");
        assertThat(lead.states()).containsExactly("one@a:Retired", "two@a:Serving");

        publish(spec(component("three", claim("data"))), "three b=0.5 a=TierMismatch");

        assertThat(lead.decision().homes()).isEqualTo(Map.of("three", "a"));
    }

    /** Lets shop start in b, and then gives one of its objects to web, which starts in b too. */
    private void splitStartingCopy(JsonNode given) {
        JsonNode db = deployment("db");
        JsonNode cache = deployment("cache");
        serve(spec(component("shop", db, given), component("web", cache)), "shop a=0.9", "web a=0.9");
        publish(spec(component("shop", db, given), component("web", cache)), "shop b=0.9 a=TierMismatch", "web a=0.9");
        publish(
                spec(component("shop", db), component("web", cache, given)),
                "shop b=0.9 a=TierMismatch",
                "web b=0.9 a=TierMismatch");
        lead.hush("b");
        lead.pass(lead.lostAfter().multipliedBy(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Deployment", "Service"})
    void keepsAStartingDonorInALostClusterAsLongAsItsRecipient(String kind) {
        splitStartingCopy(kind.equals("Service") ? service("web") : deployment("web"));

        assertThat(lead.states()).contains("shop@b:Stranded", "web@b:Stranded");
    }

    @Test
    void keepsADonorForARecipientThatIsItselfOnlyKept() {
        JsonNode db = deployment("db");
        JsonNode cache = deployment("cache");
        JsonNode web = deployment("web");
        serve(spec(component("shop", db, web), component("web", cache)), "shop a=0.9", "web a=0.9");
        publish(spec(component("shop", db, web), component("web", cache)), "shop b=0.9 a=TierMismatch", "web a=0.9");
        publish(
                spec(component("shop", db), component("web", cache, web)),
                "shop b=0.9 a=TierMismatch",
                "web b=0.9 a=0.1");

        lead.hush("b");
        lead.pass(lead.lostAfter().multipliedBy(3));

        assertThat(lead.states()).contains("shop@b:Stranded", "web@b:Stranded");
    }

    @Test
    void retiresAStartingDonorInALostClusterWithItsRecipient() {
        splitStartingCopy(deployment("web"));

        lead.declare("b", ClusterRegistration::asForgotten);
        lead.sheet("shop a=0.9", "web a=0.9");
        lead.settle();

        assertThat(lead.states()).containsExactly("shop@a:Serving", "web@a:Serving");
    }
}
