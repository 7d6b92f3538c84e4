package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.cronJob;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.tenant.ClusterLimit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rule that a component stays with every claim that its pods mount or its objects own. */
class ClaimUseTest {
    private static final String WEB = component("web", "", deployment("web", "files"));
    private static final String STORE = component("store", "", claim("data"), deployment("store", "data"));
    private static final String BACKUP = component("backup", "", cronJob("backup", "schedule: '@daily'", "data"));
    private static final String POSTGRES =
            "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg}, spec: {instances: 1}}";

    private final DocumentLead shop = new DocumentLead();

    private void serves(ApplicationSpec spec, String... sheet) {
        shop.publish(spec, sheet);
        shop.lead.settle();
    }

    private static ApplicationSpec ofEarlierRelease(String... components) {
        return spec("", components).withClaims(Map.of(), false);
    }

    @Test
    void unlistedClaimPinsInOffersDrainsAndLosses() {
        serves(spec("", WEB), "web a=0.9 b=0.5");

        shop.publish(spec("", WEB), "web b=0.9 a=0.1");
        shop.lead.declare("a", ClusterRegistration::asDraining);
        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.pending("web")).contains("DataKept");

        shop.loseCluster("a");
        assertThat(shop.states()).containsExactly("web@a:Stranded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"claims: {files: SameEverywhere}", "claims: {'f*': Disposable}"})
    void userFreesAClaim(String claims) {
        serves(spec("", WEB), "web a=0.9 b=0.5");

        shop.publish(spec(claims, WEB), "web b=0.9 a=0.1");

        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Preparing");
    }

    @Test
    void userGivesUpUnlistedDataByExcludingItsCluster() {
        serves(spec("", WEB), "web a=0.9 b=0.5");

        shop.publish(spec("placement: {clusterAffinity: {exclude: [a]}}", WEB), "web b=0.9 a=NotInAffinity");
        shop.lead.settle();

        assertThat(shop.lead.decision().homes()).containsExactly(Map.entry("web", "b"));
    }

    @Test
    void narrowerClustersOfATenantDoNotGiveUpData() {
        serves(spec("", STORE), "store a=0.9 b=0.5");

        shop.publish(new ClusterLimit(List.of("b")).applyTo(spec("", STORE)), "store b=0.9 a=NotInAffinity");

        assertThat(shop.states()).containsExactly("store@a:Serving");
        assertThat(shop.pending("store")).contains("DataKept");
    }

    @Test
    void componentStartsBesideTheClaimOfAnother() {
        serves(spec("", BACKUP, STORE), "backup b=0.9 a=0.1", "store a=0.9 b=0.1");
        assertThat(shop.lead.log).noneMatch(decision -> decision.copy("backup", "b") != null);

        shop.loseCluster("a");

        assertThat(shop.states()).containsExactly("backup@a:Stranded", "store@a:Stranded");
        assertThat(shop.pending("backup")).contains("DataKept", "shares a PVC with store");
    }

    @Test
    void groupTakesAClusterThatAllMembersMayUse() {
        serves(spec("", STORE, BACKUP), "store a=0.9 b=0.1", "backup b=0.5 a=ConstraintViolated");

        assertThat(shop.states()).containsExactly("backup@b:Serving", "store@b:Serving");
    }

    @Test
    void groupTakesAClusterWithRoomForAll() {
        shop.lead.node("a", new Resources(150, 1L << 30, 0, 110), Resources.ZERO);

        serves(spec("", STORE, BACKUP), "store a=0.9 b=0.1", "backup a=0.9 b=0.1");

        assertThat(shop.states()).containsExactly("backup@b:Serving", "store@b:Serving");
    }

    @Test
    void groupWithADisposableClaimMovesTogether() {
        serves(spec("claims: {data: Disposable}", STORE, BACKUP), "store a=0.9 b=0.1", "backup a=0.9 b=0.1");

        shop.lead.sheet("store b=0.9 a=0.1", "backup a=0.9 b=0.1");
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("backup@b:Serving", "store@b:Serving");
    }

    @Test
    void claimOfAnOperatorPinsThroughGapsAndANewLead() {
        serves(spec("", component("db", "", POSTGRES)), "db a=0.9 b=0.5");
        shop.reports("db", "a", report -> report.withClaims(List.of("pg-1")));

        shop.reports("db", "a", CopyCondition.Progressing, report -> report);
        shop.replaceLead();
        shop.reports("db", "a", report -> report);
        shop.lead.sheet("db b=0.9 a=0.1");
        shop.loseCluster("a");

        assertThat(shop.states()).containsExactly("db@a:Stranded");
    }

    @Test
    void claimThatIsGoneForGoodNoLongerPins() {
        serves(spec("", component("db", "", POSTGRES)), "db a=0.9 b=0.5");
        shop.reports("db", "a", report -> report.withClaims(List.of("pg-1")));
        shop.lead.sheet("db b=0.9 a=0.1");

        shop.reports("db", "a", report -> report);
        assertThat(shop.states()).containsExactly("db@a:Serving");
        shop.lead.pass(shop.lead.blip().plusSeconds(1));

        assertThat(shop.states()).containsExactly("db@a:Serving", "db@b:Preparing");
    }

    @Test
    void claimThatIsFoundDuringAMoveWithdrawsIt() {
        serves(spec("", component("db", "", POSTGRES)), "db a=0.9 b=0.5");
        shop.lead.sheet("db b=0.9 a=0.1");

        shop.reports("db", "a", report -> report.withClaims(List.of("pg-1")));

        assertThat(shop.states()).containsExactly("db@a:Serving", "db@b:Retired");
        assertThat(shop.lead.decision().homes()).containsExactly(Map.entry("db", "a"));
    }

    @Test
    void renamedComponentKeepsTheClaimsOfItsOperator() {
        serves(spec("", component("db", "", POSTGRES)), "db a=0.9 b=0.5");
        shop.reports("db", "a", report -> report.withClaims(List.of("pg-1")));

        shop.publish(spec("", component("postgres", "", POSTGRES)), "postgres b=0.9 a=TierMismatch");
        shop.reports("postgres", "a", report -> report);
        shop.reports("postgres", "a", report -> report.withClaims(List.of("pg-1")));
        shop.lead.pass(shop.lead.blip().multipliedBy(2));

        assertThat(shop.lead.log).noneMatch(decision -> decision.copy("postgres", "b") != null);
    }

    @Test
    void renamedComponentAndWorkloadKeepAnUnlistedClaim() {
        serves(spec("", WEB), "web a=0.9 b=0.5");

        serves(spec("", component("site", "", deployment("site", "files"))), "site b=0.9 a=0.1");

        assertThat(shop.states()).containsExactly("site@a:Serving");
    }

    @Test
    void claimThatIsNoLongerListedStaysWhilePodsMountIt() {
        serves(spec("", STORE), "store a=0.9 b=0.5");

        serves(spec("", component("store", "", deployment("store", "data"))), "store b=0.9 a=0.1");
        assertThat(shop.states()).containsExactly("store@a:Serving");
        assertThat(shop.command("store", "a").keep()).containsExactly("PersistentVolumeClaim/data");

        serves(spec("", component("store", "", deployment("store"))), "store a=0.9 b=0.1");
        assertThat(shop.command("store", "a").keep()).isEmpty();
    }

    @Test
    void removedComponentLeavesTheClaimThatAnotherMounts() {
        serves(spec("", STORE, BACKUP), "store a=0.9 b=0.1", "backup a=0.9 b=0.1");

        shop.publish(spec("", BACKUP), "backup b=0.9 a=0.1");
        assertThat(shop.lead.the("store", "a").permanent()).isFalse();
        shop.lead.leaves("store", "a", "data");

        assertThat(shop.states()).containsExactly("backup@a:Serving");
        assertThat(shop.lead.decision().kept()).hasSize(1);
    }

    @Test
    void earlierWishMakesNoVoluntaryMoveButFailsOver() {
        serves(ofEarlierRelease(WEB), "web a=0.9 b=0.5");

        shop.lead.sheet("web b=0.9 a=0.1");
        shop.lead.declare("a", ClusterRegistration::asDraining);
        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.pending("web")).contains("DataKept", "spec.claims");

        shop.loseCluster("a");
        assertThat(shop.states()).containsExactly("web@a:Stranded", "web@b:Preparing");
    }

    @Test
    void wishThatPinsAClaimKeepsAComponentInItsLostCluster() {
        serves(ofEarlierRelease(WEB), "web a=0.9");
        shop.loseCluster("a");

        shop.publish(spec("", WEB), "web b=0.9");

        assertThat(shop.states()).containsExactly("web@a:Stranded");
    }

    @Test
    void wishThatPinsADisposableClaimDoesNotMoveItsComponent() {
        serves(spec("claims: {data: Disposable}", STORE), "store a=0.9 b=0.1");

        shop.publish(spec("", STORE), "store b=0.9 a=0.1");

        assertThat(shop.states()).containsExactly("store@a:Serving");
    }

    @Test
    void earlierWishIsMovedTogetherOnlyByTheNextOne() {
        serves(ofEarlierRelease(STORE, BACKUP), "store a=0.9 b=0.1", "backup b=0.9 a=0.1");
        assertThat(shop.states()).containsExactly("backup@b:Serving", "store@a:Serving");

        serves(spec("", STORE, BACKUP), "store a=0.9 b=0.1", "backup b=0.9 a=0.1");

        assertThat(shop.states()).containsExactly("backup@a:Serving", "store@a:Serving");
    }

    @Test
    void componentsWithDataOfTheirOwnAreNotMovedTogether() {
        String second = component("second", "", deployment("second", "files"));
        serves(ofEarlierRelease(WEB, second), "web a=0.9 b=0.1", "second b=0.9 a=0.1");

        serves(spec("", WEB, second), "web b=0.9 a=0.1", "second a=0.9 b=0.1");

        assertThat(shop.states()).containsExactly("second@b:Serving", "web@a:Serving");
    }

    @Test
    void policiesTravelWithTheirPodsAndAnAutoscalerGoesOnlyThere() {
        String base = component(
                "base",
                "",
                "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}",
                "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: 3, scaleTargetRef: {kind: Deployment, name: web}}}");

        serves(spec("", base, component("web", "", deployment("web"))), "base a=0.9", "web b=0.9");

        Command web = shop.command("web", "b");
        assertThat(web.shared())
                .extracting(ObjectIds::of)
                .containsExactly("NetworkPolicy/deny", "HorizontalPodAutoscaler/web");
        assertThat(web.objects().get(0).path("spec").has("replicas")).isFalse();
        assertThat(shop.command("base", "a").objects())
                .extracting(ObjectIds::of)
                .containsExactly("NetworkPolicy/deny");
    }
}
