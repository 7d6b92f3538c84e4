package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a component with {@code clusters: All}. The clusters s1 to s3 are its sites, and its sheet lists no cluster. */
class SiteTest {
    private static final String SHOPS = "placement: {clusterAffinity: {labelSelector: {matchLabels: {kind: shop}}}}";
    private static final String ALL =
            SHOPS + ", spread: {clusters: All, overrides: [{matchLabels: {size: large}, replicas: 4}]}";
    private static final String CONFIG =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: site}, data: {id: \"${cluster.name} ${cluster.label.size}\"}}";

    private static final String CRON_JOB =
            "{apiVersion: batch/v1, kind: CronJob, metadata: {name: bill}, spec: {schedule: '0 * * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'bill:1'}]}}}}}}";

    private final SpreadLead fleet = new SpreadLead();

    @BeforeEach
    void join() {
        fleet.join("s1", "kind=shop");
        fleet.join("s2", "kind=shop", "size=large");
        fleet.join("s3", "kind=shop");
    }

    @Test
    void runsAtEverySiteWithItsReplicasAndValues() {
        serve(CONFIG);

        assertThat(lead().states()).containsExactly("till@s1:Serving", "till@s2:Serving", "till@s3:Serving");
        assertThat(lead().decision().copies()).extracting(Copy::replicas).containsExactly(1, 4, 1);
        assertThat(lead().the("till", "s2").clusterValues()).isEqualTo(Map.of("name", "s2", "label.size", "large"));
        assertThat(lead().the("till", "s1").clusterValues()).containsEntry("label.size", "");
    }

    @Test
    void followsLabelsAndFutureSites() {
        serve(CONFIG);

        fleet.join("s4", "kind=shop");
        fleet.join("s1", "kind=shop", "size=large");
        fleet.join("s3", "kind=depot");
        lead().pass(lead().blip());

        assertThat(lead().states())
                .containsExactly("till@s1:Serving", "till@s2:Serving", "till@s3:Retired", "till@s4:Preparing");
        assertThat(lead().the("till", "s1").replicas()).isEqualTo(4);
        assertThat(lead().the("till", "s3").permanent()).isFalse();
    }

    @Test
    void aLabelThatIsMissingForAMomentStopsNothing() {
        serve(CONFIG);
        int decisions = lead().log.size();

        fleet.join("s2");
        lead().pass(lead().blip().dividedBy(2));
        fleet.join("s2", "kind=shop", "size=large");
        lead().pass(lead().progressDeadline());

        assertThat(lead().log).hasSize(decisions);
    }

    @Test
    void anOfflineSiteCausesNoDecisionAndCatchesUp() {
        serve();
        int decisions = lead().log.size();

        fleet.lose("s2");
        lead().pass(Duration.ofMinutes(3));
        assertThat(lead().log).hasSize(decisions);
        fleet.shop.replaceLead();
        lead().pass(Duration.ofSeconds(30));
        assertThat(lead().state("till", "s2")).isEqualTo(CopyState.Serving);

        fleet.publish("", List.of(component("till", ALL, "till:2")), "till");
        assertThat(fleet.clustersAt("till", 2)).containsExactly("s1", "s2", "s3");
    }

    @Test
    void aSiteThatFailsKeepsItsCopy() {
        fleet.publish("", List.of(component("till", ALL, "till:1")), "till");

        lead().says("till", "s1", CopyCondition.Failed);
        lead().pass(lead().startDeadline().multipliedBy(2));

        assertThat(lead().state("till", "s1")).isEqualTo(CopyState.Preparing);
        assertThat(lead().decision().failures()).isEmpty();
    }

    @Test
    void aDrainStopsTheCopyUntilTheSiteIsOpenAgain() {
        serve();

        fleet.drain("s1");
        lead().settle();
        assertThat(lead().states()).containsExactly("till@s2:Serving", "till@s3:Serving");
        assertThat(lead().decision().pending())
                .extracting(PendingComponent::slot)
                .containsExactly(Slot.site("till", "s1"));
        fleet.join("s1", "kind=shop");

        assertThat(lead().states()).contains("till@s1:Preparing");
    }

    @Test
    void aSelectorThatMatchesNothingStopsNothing() {
        serve();

        fleet.publish("", List.of(component("till", ALL.replace("shop", "shpo"), "till:1")), "till");
        lead().pass(lead().progressDeadline());

        assertThat(fleet.clustersAt("till", 1)).containsExactly("s1", "s2", "s3");
        assertThat(fleet.shop.pending("till")).contains("no cluster has kind=shpo; 3 copies stay");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {labelSelector: {matchLabels: {kind: shop, size: lrage}}}         | no cluster has size=lrage.
            {labelSelector: {matchLabels: {knid: shop, size: lrage}}}         | no cluster has knid=shop or size=lrage.
            {labelSelector: {matchLabels: {size: large}}, exclude: [s2]}      | no cluster matches its tier and clusterAffinity.
            """)
    void namesOnlyTheLabelsThatNoClusterHas(String affinity, String reason) {
        String fields = "spread: {clusters: All}, placement: {clusterAffinity: " + affinity + "}";

        fleet.publish("", List.of(component("till", fields, "till:1")), "till");
        lead().settle();

        assertThat(fleet.shop.pending("till")).contains(reason);
    }

    @Test
    void aRestoreKeepsTheCopyOfACordonedSite() {
        serve();

        fleet.restore();
        fleet.declare("s2", open -> open.withCordoned(true));
        fleet.publish("", List.of(component("till", ALL, "till:1")), "till");
        lead().settle();

        assertThat(lead().states()).containsExactly("till@s1:Serving", "till@s2:Serving", "till@s3:Serving");
    }

    @Test
    void becomesASiteWhereItRunsAndGoesBackToOneCluster() {
        fleet.publish("", List.of(component("till", SHOPS, "till:1")), "till s2=0.9 s1=0.1");
        lead().settle();
        serve();
        assertThat(lead().log)
                .noneMatch(decision -> decision.copies().stream()
                        .anyMatch(copy -> !copy.state().runs()));

        fleet.publish("", List.of(component("till", SHOPS, "till:1")), "till s3=0.9 s1=0.5 s2=0.1");
        lead().settle();

        assertThat(lead().states()).containsExactly("till@s3:Serving");
        assertThat(lead().decision().kind()).isEqualTo(Decision.Kind.Change);
    }

    @Test
    void eachSiteHasItsOwnData() {
        serve(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");
        fleet.lose("s1");

        fleet.join("s2", "kind=depot");
        lead().leaves("till", "s2", "data");
        lead().pass(Duration.ofSeconds(1));

        assertThat(lead().decision().homes()).isEmpty();
        assertThat(lead().decision().kept())
                .extracting(RetainedVolumeClaims::cluster)
                .containsExactly("s2");
    }

    @Test
    void oneBrokenSiteDoesNotHoldItsProvidersMove() {
        fleet.publish(
                "",
                List.of(
                        component("till", ALL + ", connectivity: [{target: back}]", "till:1"),
                        component("back", "", "back:1")),
                "till",
                "back a=0.9 b=0.1");
        lead().settle();
        lead().sheet("till", "back b=0.9 a=0.1");
        lead().lasts("back", "b");

        lead().says("till", "s1", CopyCondition.Failed);
        lead().says("till", "s2", CopyCondition.Available);
        lead().says("till", "s3", CopyCondition.Available);
        assertThat(lead().state("back", "a")).isEqualTo(CopyState.Serving);
        lead().pass(lead().progressDeadline().plusSeconds(5));

        assertThat(lead().states()).contains("back@a:Retired", "back@b:Serving");
    }

    @Test
    void aPauseHoldsSitesThatNoLongerMatchOrAreRemoved() {
        serve();
        fleet.setPaused(true);

        fleet.join("s2", "kind=depot");
        lead().remove("s3");
        assertThat(lead().states()).containsExactly("till@s1:Serving", "till@s2:Serving", "till@s3:Serving");

        fleet.setPaused(false);
        assertThat(lead().states()).containsExactly("till@s1:Serving", "till@s2:Retired", "till@s3:Retired");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCopyFromBeforeTheSitesStaysUntilOneServes(boolean drained) {
        fleet.publish("", List.of(component("till", "", "till:1")), "till a=0.9");
        lead().settle();
        fleet.join("a", "changed=lately");

        fleet.publish("", List.of(component("till", ALL, "till:1")), "till");
        if (drained) {
            fleet.drain("a");
        }
        lead().pass(lead().blip());
        assertThat(lead().state("till", "a")).isEqualTo(CopyState.Serving);

        fleet.allAvailable();
        assertThat(lead().state("till", "a")).isEqualTo(CopyState.Retired);
    }

    @Test
    void aCronJobThatAMoveHasSuspendedRunsOnceItsClusterIsASite() {
        fleet.publish("", List.of(component("till", SHOPS, "till:1", CRON_JOB)), "till s1=0.9 s2=0.1");
        lead().settle();
        lead().sheet("till s2=0.9 s1=0.1");
        assertThat(lead().the("till", "s2").suspended()).containsExactly("bill");

        serve(CRON_JOB);

        assertThat(lead().decision().copies()).flatExtracting(Copy::suspended).isEmpty();
    }

    @Test
    void aSuspensionByHandThatAFailoverBroughtAlongCanBeEndedAtTheSite() {
        fleet.publish("", List.of(component("till", SHOPS, "till:1", CRON_JOB)), "till s1=0.9 s2=0.1");
        lead().settle();
        reportsCronJob("s1", true);
        fleet.lose("s1");
        serve(CRON_JOB);
        assertThat(lead().the("till", "s2").suspendedByHand()).containsExactly("bill");
        assertThat(lead().the("till", "s3").suspendedByHand()).isEmpty();

        reportsCronJob("s2", false);

        assertThat(lead().the("till", "s2").suspendedByHand()).isEmpty();
    }

    private void reportsCronJob(String cluster, boolean suspendedByHand) {
        BatchJobStatus.Schedule schedule =
                new BatchJobStatus.Schedule("bill", suspendedByHand, null, Instant.EPOCH, suspendedByHand);
        fleet.shop.reports(
                "till", cluster, report -> report.withWork(new BatchJobStatus(List.of(schedule), List.of())));
    }

    @Test
    void sitesGetTheirTimeToLeaveASurplusCopy() {
        String till = component("till", ALL + ", connectivity: [{target: back}]", "till:1");
        fleet.publish(
                "", List.of(till, component("back", "spread: {clusters: 2}", "back:1")), "till", "back a=0.9 b=0.8");
        lead().settle();
        lead().pass(lead().progressDeadline().multipliedBy(2));

        fleet.publish(
                "", List.of(till, component("back", "spread: {clusters: 1}", "back:1")), "till", "back a=0.9 b=0.8");
        lead().says("back", "a", CopyCondition.Available);
        lead().pass(lead().progressDeadline().dividedBy(2));
        assertThat(lead().state("back", "b")).isEqualTo(CopyState.Serving);

        fleet.allAvailable();
        assertThat(lead().state("back", "b")).isEqualTo(CopyState.Draining);
    }

    private LeadFixture lead() {
        return fleet.lead();
    }

    private void serve(String... moreManifests) {
        fleet.publish("", List.of(component("till", ALL, "till:1", moreManifests)), "till");
        lead().settle();
    }
}
