package io.qonnect.client.status.risk;

import static io.qonnect.client.changes.dryrun.simulation.DataFederation.APP;
import static io.qonnect.client.changes.dryrun.simulation.DataFederation.HOME;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DataFederation;
import io.qonnect.client.changes.warning.DataWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a publish, a drain and a what-if question all name the risks of a move. */
class DataMoveRisksTest {
    private final DataFederation federation = new DataFederation("");

    private static Wish backup(String namespace, String claim) {
        return new Application(new AppKey(namespace, "backup"), DataFederation.read("""
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: backup}
                spec:
                  components:
                    - name: nightly
                      manifests:
                        - {apiVersion: batch/v1, kind: CronJob, metadata: {name: dump}, spec: {schedule: '@daily',
                           jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}],
                             volumes: [{name: v, persistentVolumeClaim: {claimName: %s}}]}}}}}}
                """.formatted(claim))).wish(50);
    }

    private List<Warning> atPublish(Wish version) {
        return DataWarnings.ofVersion(version, List.of(), List.of(), federation.view());
    }

    private List<PlacementRisk> risks() {
        return AppStatus.of(federation.view(), APP).risks();
    }

    private void assertEveryPreviewSays(Warning warning) {
        FederationView view = federation.view();
        assertThat(atPublish(federation.versions().get(0))).containsExactly(warning);
        assertThat(DataWarnings.ofDrain(view, HOME)).containsExactly(warning.about("shop"));
        assertThat(DataWarnings.ofDrain(view, "fog-cost")).isEmpty();
        WhatIfAnswer answer = WhatIfEvaluator.ifRegistered(
                DryRunSnapshot.of(view),
                Objects.requireNonNull(view.clusters().get(HOME)).asDraining(),
                federation.now());
        assertThat(DisplayFormatter.json(answer)).contains(warning.text());
    }

    @Test
    void namesAnObstacleUntilItIsGone() {
        federation.measure("the PVC data-db-0 is being deleted.");

        assertEveryPreviewSays(WarningCode.DATA_OBSTACLE.of("db", "the PVC data-db-0 is being deleted"));
        assertThat(risks()).extracting(PlacementRisk::kind).containsExactly(PlacementRisk.Kind.DataCannotMove);
        assertThat(Objects.requireNonNull(federation.db().data()).obstacle()).endsWith("deleted");

        federation.measure(null);
        assertThat(risks()).isEmpty();
    }

    @Test
    void namesAnIdleWorkloadToBothApplications() {
        Wish backup = backup("shop", "data-db-0");
        Warning use = WarningCode.CLAIM_USER_STAYS.of("CronJob", "dump", "shop/backup", "data-db-0", "shop", "db");
        assertThat(atPublish(backup)).containsExactly(use);

        federation.show(backup);
        assertEveryPreviewSays(use);
        assertThat(risks()).extracting(PlacementRisk::kind).containsExactly(PlacementRisk.Kind.ForeignClaimUser);
    }

    @Test
    void aWorkloadThatTheAgentReportsTooIsOneRisk() {
        federation.show(backup("shop", "data-db-0")).measure("the CronJob dump mounts the PVC data-db-0");

        assertThat(risks()).extracting(PlacementRisk::kind).containsExactly(PlacementRisk.Kind.DataCannotMove);
        federation.measure(null);
        assertThat(risks()).extracting(PlacementRisk::kind).containsExactly(PlacementRisk.Kind.ForeignClaimUser);
    }

    @Test
    void saysAfterAMoveThatTheWorkloadSeesOutdatedData() {
        Wish backup = backup("shop", "data-db-0");
        Decision moved = federation.show(backup).drain().run(30).decision();
        Decision leftBehind = new DecisionBuilder()
                .from(moved)
                .copies(List.of(Copy.builder("nightly", HOME, CopyState.Serving, moved.stamp())
                        .build()))
                .build();
        FederationView view = federation.view();

        assertThat(new DataMoveRisks(view.wishes(), Map.of(APP, moved, backup.application(), leftBehind), view::report)
                        .causedBy(backup.application()))
                .containsExactly(WarningCode.CLAIM_USER_APART.of(
                        "CronJob", "dump", "shop/backup", "data-db-0", "shop", "db", HOME, "fog-cost"));
    }

    @Test
    void saysBeforeItsStartThatAWorkloadAwayFromTheHomeSeesOutdatedData() {
        Wish backup = backup("shop", "data-db-0");
        ApplicationSpec spec = backup.wanted().orElseThrow();
        ClusterAffinity onlyHome = DataFederation.spec("", "placement: {clusterAffinity: {clusterNames: [fog-energy]}}")
                .components()
                .get(0)
                .affinity();
        Wish pinned = backup.withSpec(
                spec.withComponents(List.of(spec.components().get(0).withAffinity(onlyHome))));
        assertThat(atPublish(pinned)).extracting(Warning::code).containsExactly(WarningCode.CLAIM_USER_STAYS);

        federation.drain().run(30);
        assertThat(atPublish(pinned)).extracting(Warning::code).containsExactly(WarningCode.CLAIM_USER_APART);
    }

    @ParameterizedTest
    @CsvSource({"other, data-db-0", "shop, data-db-archive", "shop, data"})
    void ignoresOtherClaims(String namespace, String claim) {
        federation.show(backup(namespace, claim));

        assertThat(risks()).isEmpty();
        assertThat(atPublish(backup(namespace, claim))).isEmpty();
    }

    @Test
    void warnsOfALongGracePeriodWithoutAFinding() {
        federation
                .publish(DataFederation.read(DataFederation.document("maxPause: 70s", "")
                        .replace("spec: {containers", "spec: {terminationGracePeriodSeconds: 300, containers")))
                .run(5);

        assertEveryPreviewSays(WarningCode.SLOW_SHUTDOWN.of("db", 300, 20, 70, 320));
        assertThat(risks()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"49s, 1", "50s, 0"})
    void addsTheDefaultGracePeriodToThePauseOfTheMeasuredSize(String maxPause, int warnings) {
        assertThat(atPublish(new Application(APP, DataFederation.spec("maxPause: " + maxPause, "")).wish(9)))
                .hasSize(warnings);
    }
}
