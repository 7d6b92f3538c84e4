package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectTransfers;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.ComponentScores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the application {@code shop} takes objects from the application {@code old} of its namespace. */
class ApplicationTakeOverTest {
    private static final AppKey OLD = new AppKey("shop", "old");
    private static final String STORE = component("store", "", claim("data"), deployment("store", "data"));
    private static final String WEB = component("web", "", deployment("web"));

    private final DocumentLead shop = new DocumentLead();
    private final LeadFixture lead = shop.lead;

    private void oldServesInA(String component) {
        publishOld(new Application(OLD, spec("", component)).wish(1));
        Copy copy = oldCopy();
        isAvailable(OLD, copy);
    }

    private void isAvailable(AppKey application, Copy copy) {
        lead.report(
                copy.cluster(),
                ComponentReport.builder(
                                application.component(copy.component()),
                                copy.stamp(),
                                copy.generation(),
                                CopyCondition.Available)
                        .podsScheduled(true)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .build());
    }

    private void publishOld(Wish wish) {
        lead.give(new LeadInput.WishRead(0, wish));
        wish.wanted()
                .ifPresent(spec -> lead.give(new LeadInput.SheetRead(TestRecords.sheet(
                        OLD,
                        wish.generation(),
                        wish.generation(),
                        RankingAlgorithm.Borda,
                        false,
                        List.of(ComponentScores.withoutOffers(
                                spec.components().get(0).name(),
                                List.of(TestRecords.candidate("a", 1, 0, List.of())),
                                1,
                                Map.of(),
                                List.of()))))));
        lead.drain();
    }

    private static Map<String, String> objectsOf(String component, String application) {
        Map<String, String> objects = new TreeMap<>();
        ObjectIds.listedBy(spec("", component).components().get(0)).forEach(id -> objects.put(id, application));
        return objects;
    }

    private void oldGivesEverything(String component, boolean orphan) {
        publishOld(Wish.builder(OLD, 2, "deleted")
                .deleted(true)
                .orphan(orphan)
                .transfers(new ObjectTransfers(Map.of(), objectsOf(component, "shop")))
                .build());
    }

    private Wish shopTakes(String component, String sheet) {
        Wish wish = new Application(LeadFixture.APP, spec("", component))
                .wish(2)
                .withTransfers(new ObjectTransfers(objectsOf(component, "old"), Map.of()));
        lead.wish(wish);
        lead.sheet(sheet);
        return wish;
    }

    private Decision decisionOf(AppKey application) {
        return lead.log.stream()
                .filter(decision -> application.equals(decision.application()))
                .reduce((older, newer) -> newer)
                .orElseThrow();
    }

    private Copy oldCopy() {
        return decisionOf(OLD).copies().get(0);
    }

    private Copy newCopy() {
        assertThat(decisionOf(LeadFixture.APP).copies()).hasSize(1);
        return decisionOf(LeadFixture.APP).copies().get(0);
    }

    private void newCopyIsAvailable() {
        isAvailable(LeadFixture.APP, newCopy());
        lead.pass(Duration.ofMillis(1100));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void renamedApplicationTakesItsObjectsWhereTheyAre(boolean deletionArrivesFirst) {
        oldServesInA(STORE);

        if (deletionArrivesFirst) {
            oldGivesEverything(STORE, false);
        }
        Wish wish = shopTakes(STORE, "store b=0.9 a=0.1");
        oldGivesEverything(STORE, false);
        lead.pass(Duration.ofSeconds(5));

        assertThat(oldCopy().state()).isEqualTo(CopyState.Serving);
        assertThat(DocumentLead.command(wish, decisionOf(LeadFixture.APP), "store", "a")
                        .takeOver())
                .isEqualTo(objectsOf(STORE, "old"));
        newCopyIsAvailable();
        assertThat(oldCopy().state()).isEqualTo(CopyState.Retired);
        assertThat(decisionOf(LeadFixture.APP).homes()).containsExactly(Map.entry("store", "a"));
    }

    @Test
    void takerWaitsForDataInALostCluster() {
        oldServesInA(STORE);
        shop.loseCluster("a");

        shopTakes(STORE, "store b=0.9");
        oldGivesEverything(STORE, false);
        lead.pass(Duration.ofMinutes(1));

        assertThat(decisionOf(LeadFixture.APP).copies()).isEmpty();
        assertThat(oldCopy().state()).isEqualTo(CopyState.Stranded);
    }

    @Test
    void oldPodsRunUntilTheTakerHasServedElsewhereAndAreThenStopped() {
        oldServesInA(WEB);
        oldGivesEverything(WEB, true);
        shopTakes(WEB, "web b=0.9 a=TierMismatch");

        newCopyIsAvailable();
        assertThat(oldCopy().state()).isEqualTo(CopyState.Serving);
        lead.pass(lead.steadyFor().plus(lead.drainGrace()).plusSeconds(1));

        assertThat(oldCopy().state()).isEqualTo(CopyState.Retired);
        assertThat(decisionOf(OLD).objectsOf("web", "a").orphaned()).isFalse();
    }

    @Test
    void splitApplicationKeepsTheObjectsUntilTheyAreTaken() {
        oldServesInA(component("all", "", claim("data"), deployment("store", "data"), deployment("web")));

        publishOld(new Application(OLD, spec("", component("all", "", deployment("web"))))
                .wish(2)
                .withTransfers(new ObjectTransfers(Map.of(), objectsOf(STORE, "shop"))));
        shopTakes(STORE, "store b=0.9 a=0.1");
        assertThat(decisionOf(OLD).objectsOf("all", "a").held())
                .containsExactly("Deployment/store", "PersistentVolumeClaim/data");

        newCopyIsAvailable();
        assertThat(newCopy().cluster()).isEqualTo("a");
        assertThat(decisionOf(OLD).objectsOf("all", "a").held()).isEmpty();
    }

    @Test
    void deletionGoesOnWhenTheTakerIsDeletedToo() {
        oldServesInA(WEB);
        oldGivesEverything(WEB, false);

        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 3));
        lead.pass(Duration.ofSeconds(2));

        assertThat(oldCopy().state()).isEqualTo(CopyState.Retired);
    }
}
