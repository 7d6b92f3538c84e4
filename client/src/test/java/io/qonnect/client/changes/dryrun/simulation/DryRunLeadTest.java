package io.qonnect.client.changes.dryrun.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DryRunLeadTest {
    private final Map<AppKey, Decision> decisions = new TreeMap<>();
    private final List<ClusterProfile> profiles = new ArrayList<>(PaperTestbed.profiles());

    @Test
    void showsPlacementOfNewWish() {
        assertThat(places(ask(Bookinfo.spec().only(Objective.energy), 1)))
                .containsExactlyInAnyOrder(
                        "productpage cloud-energy", "details fog-energy", "reviews fog-energy", "ratings edge-energy");
    }

    @Test
    void showsMovesOfChangedWish() {
        Decision first = ask(Bookinfo.spec().only(Objective.energy), 1);
        decisions.put(Bookinfo.KEY, first);

        Decision next = ask(Bookinfo.spec().only(Objective.cost), 2);
        assertThat(places(next))
                .containsExactlyInAnyOrder(
                        "productpage cloud-cost", "details fog-cost", "reviews fog-cost", "ratings edge-cost");
        assertThat(next.choices()).extracting(ClusterChoice::previous).contains("cloud-energy", "edge-energy");
    }

    @Test
    void ignoresSilentAndClosedClusters() {
        profiles.replaceAll(p -> p.cluster().equals("fog-energy") ? silent(p) : p);
        assertThat(places(ask(Bookinfo.spec().only(Objective.energy), 1)))
                .contains("details fog-cost", "reviews fog-cost");
    }

    @Test
    void showsComponentsThatFitNowhere() {
        profiles.removeIf(p -> p.tier().name().equals("edge"));
        assertThat(ask(Bookinfo.spec().only(Objective.energy), 1).pending())
                .extracting(PendingComponent::component)
                .containsExactly("ratings");
    }

    private Decision ask(SpecBuilder spec, long generation) {
        Map<String, ClusterRecords> clusters = new TreeMap<>();
        for (ClusterRegistration registration : PaperTestbed.registrations()) {
            String name = registration.name();
            profiles.stream()
                    .filter(profile -> profile.cluster().equals(name))
                    .forEach(profile -> clusters.put(
                            name,
                            new ClusterRecords(
                                    name,
                                    registration,
                                    profile,
                                    node(profile).stream()
                                            .map(report -> new ClusterRecords.TimestampedReport(report, Instant.EPOCH))
                                            .toList(),
                                    Set.of())));
        }
        long epoch =
                decisions.values().stream().mapToLong(Decision::epoch).max().orElse(-1);
        DryRunInput situation = new DryRunInput("qonnect", epoch, clusters, Map.of(), decisions, Set.of());
        return new DryRunLead(situation, Instant.EPOCH.plusSeconds(60))
                .decide(spec.wish(Bookinfo.KEY, generation))
                .orElseThrow()
                .decision();
    }

    private static List<Report> node(ClusterProfile profile) {
        Resources node = profile.capacity().allocatable();
        return List.of(
                Report.of(
                        "a",
                        1,
                        NodeReport.builder("n")
                                .allocatable(node)
                                .requested(Resources.ZERO)
                                .build()),
                Report.of("a", 2, Heartbeat.builder(250).build()));
    }

    private static ClusterProfile silent(ClusterProfile p) {
        return ClusterProfile.builder(p.cluster())
                .registered(true)
                .tier(p.tier())
                .region(p.region())
                .labels(p.labels())
                .ready(false)
                .notReadyReason("silent for 60 s")
                .facts(p.facts())
                .capacity(p.capacity())
                .incarnation(p.incarnation())
                .sequence(p.sequence())
                .build();
    }

    private static List<String> places(Decision decision) {
        return decision.choices().stream()
                .map(c -> c.component() + " " + c.cluster())
                .toList();
    }
}
