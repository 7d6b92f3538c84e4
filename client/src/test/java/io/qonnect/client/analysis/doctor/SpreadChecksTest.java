package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.problem;
import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.LedFleet;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SpreadChecksTest {
    private static final Spread ALL = Spread.all(List.of());

    private static List<Finding> findings(LedFleet fleet) {
        DiagnosisInput healthy = Fixture.healthy().input();
        FederationView view = fleet.view();
        DiagnosisInput input = new DiagnosisInput(
                healthy.commands(),
                false,
                fleet.now(),
                healthy.kafka(),
                List.of(),
                view,
                view.highestReferencedStamp(),
                List.of());
        // the fleet has no profiles, which makes a finding of each cluster that is online
        return FindingStandards.checked(Diagnosis.ofWorkloads(input, AppStatus.all(view), any -> true, true)).stream()
                .filter(finding -> finding.level() != Finding.Level.ok && finding.runbook() != RunbookEntry.NOT_READY)
                .toList();
    }

    @Test
    void offlineSitesAreOneWarning() {
        LedFleet fleet = new LedFleet(12)
                .publish(ALL, 1, null)
                .settle()
                .silence("shop-2", "shop-3", "shop-4", "shop-5", "shop-6")
                .run(20);

        assertThat(findings(fleet))
                .satisfiesExactly(warning(
                        Area.clusters, RunbookEntry.SITES_OFFLINE, "5 sites", "shop-2, shop-3, shop-4 and 2 more"));
    }

    @Test
    void failingSitesAreOneFinding() {
        LedFleet fleet = new LedFleet(12)
                .publish(ALL, 1, null)
                .settle()
                .crash("shop-2", "shop-3")
                .run(2);

        assertThat(findings(fleet))
                .singleElement()
                .returns(Harm.degraded, Finding::harm)
                .satisfies(warning(
                        Area.applications, RunbookEntry.SITES_FAIL, "shop/till", "shop-2, shop-3", "exit code 1"));
    }

    @Test
    void tooFewClustersAreOneFinding() {
        LedFleet fleet = new LedFleet(2).publish(Spread.over(4, null), 1, null).settle();

        assertThat(findings(fleet)).singleElement().satisfies(finding -> {
            assertThat(finding.runbook()).isEqualTo(RunbookEntry.TOO_FEW_CLUSTERS);
            assertThat(finding.found()).startsWith("shop/till is degraded: it serves in 2 of 4 clusters");
        });
    }

    @Test
    void aRollbackIsAProblemThatResumeRetries() {
        RolloutSpec waves = new RolloutSpec(
                List.of(new RolloutSpec.Wave(1, false, Map.of())), 5, RolloutSpec.OnFailure.Rollback, null);
        LedFleet fleet = new LedFleet(4)
                .publish(ALL, 1, waves)
                .settle()
                .publish(ALL, 2, waves)
                .breakVersion()
                .run(5);

        assertThat(findings(fleet))
                .singleElement()
                .satisfies(problem(
                        Area.applications,
                        RunbookEntry.ROLLOUT_STALLED,
                        "shop",
                        "wave 1 of 2",
                        "runs again",
                        "exit code 1"))
                .extracting(Finding::action)
                .asString()
                .contains("./qonnect resume shop");
    }

    @Test
    void sitesWhoseNodesHaveLostALabelAreOneWarning() {
        Map<String, String> amd = Map.of("arch", "amd64");
        LedFleet fleet = new LedFleet(2)
                .nodesShare("shop-1", amd)
                .nodesShare("shop-2", amd)
                .editing(till -> till.withAffinity(ClusterAffinity.of(List.of(), amd, List.of())))
                .publish(ALL, 1, null)
                .settle()
                .nodesShare("shop-1", Map.of())
                .nodesShare("shop-2", Map.of())
                .settle();

        assertThat(findings(fleet)).singleElement().satisfies(finding -> {
            assertThat(finding.runbook()).isEqualTo(RunbookEntry.SITE_LABEL_LOST);
            assertThat(finding.found()).contains("shop-1, shop-2");
            assertThat(finding.action()).contains("label.arch=amd64");
        });
    }
}
