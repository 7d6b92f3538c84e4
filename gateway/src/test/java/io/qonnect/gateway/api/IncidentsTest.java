package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.analysis.doctor.Diagnosis;
import io.qonnect.client.analysis.doctor.Finding;
import io.qonnect.client.analysis.incident.Incident;
import io.qonnect.client.analysis.incident.Incident.Action;
import io.qonnect.client.analysis.incident.Incident.Action.Kind;
import io.qonnect.client.analysis.incident.IncidentFinder;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.component.Activity;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.Health;
import io.qonnect.client.store.Visibility;
import io.qonnect.gateway.fixture.ClusterLosses;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.status.HealthCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class IncidentsTest {
    private static final AppKey BOOKINFO = AppKey.parse("bookinfo");
    private static final AppKey CONNECTED = AppKey.parse("connected");
    private static final AppKey PAPER = AppKey.parse("paper-bookinfo");
    private static final Duration LOST_AFTER = Duration.ofSeconds(10);
    private static final Map<String, Integer> NO_FOG = Map.of("NotReady", 2, "TierMismatch", 4);

    @AutoClose
    private RecordedGateway gateway = new RecordedGateway();

    private void show(RecordedGateway scene) {
        gateway.close();
        gateway = scene;
    }

    private List<Incident> incidents() {
        return gateway.read(state -> IncidentFinder.find(state.view(), any -> true, gateway.now()));
    }

    private Incident incident() {
        assertThat(incidents()).hasSize(1);
        return incidents().get(0);
    }

    /** Returns the status that the gateway has cached, so that a missed refresh shows. */
    private AppStatus status(AppKey application) {
        return gateway.read(state ->
                state.application(application, Visibility.ALL).orElseThrow().status());
    }

    private String label(String cluster) {
        return gateway.read(state -> ClusterStatus.all(state.view()).stream()
                .filter(one -> one.cluster().equals(cluster))
                .findFirst()
                .orElseThrow()
                .label());
    }

    private ClusterLosses loseFogEnergy() {
        return new ClusterLosses(gateway).silence("fog-energy").pass(LOST_AFTER).lose("fog-energy");
    }

    @Test
    void findsNothingAtRest() {
        assertThat(incidents()).isEmpty();
        assertThat(status(BOOKINFO).health()).isEqualTo(Health.UP);
    }

    @Test
    void tellsWhatIsDownWhatRecoveredAndWhatHelps() {
        Instant silent = gateway.now();
        show(ClusterLosses.lostCluster());

        Incident incident = incident();
        assertThat(incident.title()).isEqualTo("fog-energy is lost");
        assertThat(incident.silentSince()).isEqualTo(silent);
        assertThat(incident.summary()).isEqualTo("3 components are down. 2 recovered after 18 s to 24 s.");
        assertThat(incident.unknown()).contains("may still serve");
        assertThat(incident.down())
                .extracting(Incident.Down::why)
                .allMatch(why -> why.startsWith("no cluster fits: 1 cluster is cordoned"));
        assertThat(incident.actions().get(0))
                .isEqualTo(new Action(
                        Kind.Uncordon,
                        "Uncordon fog-cost: 3 components would fit there.",
                        "fog-cost",
                        null,
                        "uncordon fog-cost",
                        3));
        assertThat(incident.actions())
                .extracting(Action::text)
                .anyMatch(text -> text.startsWith(
                        "Allow the tier cloud: details and reviews of bookinfo would then fit in cloud-"));
        assertThat(label("fog-energy")).isEqualTo("Lost");

        assertThat(status(BOOKINFO).health())
                .extracting(Health::label, Health::since)
                .containsExactly("Down", silent);
        assertThat(status(CONNECTED))
                .extracting(AppStatus::state, AppStatus::health, AppStatus::activity)
                .containsExactly(AppState.Retiring, Health.UP, Activity.CleaningUp);
    }

    @Test
    void showsATenantOnlyItsOwnComponents() {
        show(ClusterLosses.lostCluster());

        assertThat(gateway.as("admin").get("/incidents").is(200).text()).contains("paper-bookinfo");
        assertThat(gateway.as("team").get("/incidents").is(200).json().path("items"))
                .isEmpty();
        assertThat(gateway.as("admin")
                        .get("/incidents?namespace=connected")
                        .is(200)
                        .json()
                        .at("/items/0/summary")
                        .asText())
                .isEqualTo("Nothing is down. 2 components recovered after 18 s to 24 s.");
    }

    @Test
    void countsTheWaitOfAMoveFromTheSilenceAndBreaksTheTimeline() {
        String silent = gateway.now().toString();
        show(ClusterLosses.lostCluster());

        JsonNode moves = gateway.as("admin")
                .get("/moves?application=connected/connected&cluster=cloud-cost")
                .is(200)
                .json();
        assertThat(moves.findValues("waitedSeconds"))
                .extracting(JsonNode::asDouble)
                .containsExactlyInAnyOrder(18.0, 24.0);
        for (AppKey application : List.of(CONNECTED, BOOKINFO)) {
            JsonNode timeline = gateway.as("admin")
                    .get("/applications/" + application)
                    .is(200)
                    .json()
                    .path("timeline");
            assertThat(timeline.findParents("lost").stream()
                            .filter(stay -> stay.path("lost").asBoolean()))
                    .extracting(
                            stay -> stay.path("cluster").asText(),
                            stay -> stay.path("until").asText())
                    .containsExactly(tuple("fog-energy", silent), tuple("fog-energy", silent));
        }
    }

    @Test
    void doubtsASilentClusterUntilItIsHeardAgain() {
        Instant silent = gateway.now();
        ClusterLosses scene = new ClusterLosses(gateway).silence("fog-energy").pass(Duration.ofSeconds(2));
        assertThat(incidents()).isEmpty();

        scene.pass(Duration.ofSeconds(3));
        assertThat(incident())
                .extracting(Incident::state, Incident::title, Incident::summary)
                .containsExactly(
                        Incident.State.Unconfirmed, "fog-energy is not responding", "5 components may be down.");
        assertThat(status(BOOKINFO).health())
                .extracting(Health::cause, Health::since)
                .containsExactly(HealthCause.ClusterSilent, silent);
        assertThat(label("fog-energy")).isEqualTo("Silent");

        scene.restore("fog-energy");
        assertThat(incidents()).isEmpty();
        assertThat(status(BOOKINFO).health()).isEqualTo(Health.UP);
    }

    @Test
    void makesOneIncidentOfAMassFailure() {
        show(ClusterLosses.massFailure());

        assertThat(incident().title()).isEqualTo("edge-cost and fog-energy are not responding");
        assertThat(incident().summary()).endsWith("failovers are halted.");
        assertThat(incident().actions())
                .extracting(Action::kind)
                .containsExactly(Kind.RestoreCluster, Kind.ResumeFailovers);
    }

    @Test
    void keepsLossesApartThatAreMinutesApart() {
        loseFogEnergy()
                .strand(BOOKINFO, NO_FOG)
                .pass(Duration.ofMinutes(5))
                .silence("edge-cost")
                .pass(Duration.ofSeconds(5));

        assertThat(incidents())
                .extracting(Incident::cluster, Incident::state)
                .containsExactly(
                        tuple("fog-energy", Incident.State.Ongoing), tuple("edge-cost", Incident.State.Unconfirmed));
    }

    @Test
    void endsWhenNothingIsDownAndStaysForAnHour() {
        Instant silent = gateway.now();
        ClusterLosses scene = loseFogEnergy();
        List.of(BOOKINFO, CONNECTED, PAPER).forEach(application -> scene.replace(application, "fog-cost"));
        assertThat(incident().down()).extracting(Incident.Down::startingIn).containsOnly("fog-cost");
        assertThat(incident().actions()).isEmpty();

        scene.pass(Duration.ofSeconds(5)).serve(PAPER, "fog");
        List.of(BOOKINFO, CONNECTED)
                .forEach(application -> scene.serve(application, "details").serve(application, "reviews"));
        assertThat(incident().ended()).isEqualTo(silent.plusSeconds(15));

        scene.pass(Duration.ofMinutes(59)).restore("fog-energy");
        assertThat(incident())
                .extracting(Incident::title, Incident::silentSince)
                .containsExactly("fog-energy was lost, and is back", silent);
        assertThat(label("fog-energy")).isEqualTo("Ready");
        scene.pass(Duration.ofMinutes(1));
        assertThat(incidents()).isEmpty();
    }

    @Test
    void asksForTheClusterThatHasTheData() {
        loseFogEnergy().strand(PAPER, Map.of(PendingReason.DATA_KEPT.code(), 1));

        assertThat(incident().actions())
                .extracting(Action::kind, Action::command)
                .containsExactly(
                        tuple(Kind.RestoreCluster, null), tuple(Kind.ConfirmGone, "remove fog-energy --forget"));
        assertThat(incident().actions().get(0).text()).endsWith("The data of fog of paper-bookinfo is there.");
    }

    @Test
    void doesNotAdviseToUncordonAClusterThatIsFull() {
        ClusterLosses scene = loseFogEnergy().strand(PAPER, Map.of("InsufficientCapacity", 1));
        scene.editProfile("fog-cost", profile -> profile.withCordoned(false).withCapacity(Capacity.NONE));
        assertThat(incident().actions())
                .extracting(Action::kind, Action::cluster)
                .contains(tuple(Kind.AddRoom, "fog-cost"));

        scene.cordon("fog-cost");
        assertThat(incident().actions())
                .extracting(Action::kind)
                .contains(Kind.Relax)
                .doesNotContain(Kind.Uncordon, Kind.AddRoom);
    }

    @Test
    void namesTheConstraintToRelax() {
        loseFogEnergy()
                .strand(PAPER, Map.of("ConstraintViolated", 1))
                .editProfile("fog-cost", profile -> profile.withCordoned(false));
        Constraint clean = new Constraint("carbon.intensity", Constraint.Op.lte, 400, "400 gCO2eq/kWh", false, null);
        gateway.add(Topics.APPLICATIONS, PAPER.toString(), gateway.read(state -> {
            Wish wish = Objects.requireNonNull(state.view().wishes().get(PAPER));
            ApplicationSpec spec = wish.wanted().orElseThrow();
            QosSpec qos = new QosSpec(
                    spec.qos().weights(),
                    spec.qos().algorithm(),
                    List.of(clean),
                    spec.qos().whenUnknown(),
                    List.of());
            return Wish.builder(PAPER, wish.generation(), wish.hash())
                    .spec(spec.withQos(qos))
                    .build();
        }));

        assertThat(incident().actions())
                .extracting(Action::text)
                .contains(
                        "Relax the constraint carbon.intensity lte 400 gCO2eq/kWh: fog of paper-bookinfo would then fit in fog-cost.");
    }

    @Test
    void countsFromTheLastHeartbeatWhenTheLeadRecordsNoOutage() {
        Instant silent = gateway.now();
        ClusterLosses scene = loseFogEnergy().strand(BOOKINFO, NO_FOG);
        scene.decide(
                BOOKINFO,
                DecisionCause.ClusterLost,
                before -> new DecisionBuilder().from(before).outages(List.of()));

        assertThat(status(BOOKINFO).health())
                .extracting(Health::cause, Health::since)
                .containsExactly(HealthCause.ClusterLost, silent);
        assertThat(incident().summary()).startsWith("2 components are down.");
    }

    private List<Finding> clusterFindings() {
        return gateway
                .read(state -> Diagnosis.ofWorkloads(
                        gateway.models().checkup().snapshot(state.view(), gateway.now()),
                        List.of(),
                        any -> true,
                        false))
                .stream()
                .filter(finding -> finding.area() == Finding.Area.clusters)
                .toList();
    }

    private ClusterLosses recoverFromLoss() {
        ClusterLosses scene = loseFogEnergy();
        List.of(BOOKINFO, CONNECTED, PAPER).forEach(application -> scene.replace(application, "fog-cost"));
        scene.pass(Duration.ofSeconds(5)).serve(PAPER, "fog");
        List.of(BOOKINFO, CONNECTED)
                .forEach(application -> scene.serve(application, "details").serve(application, "reviews"));
        return scene;
    }

    private void forgetFogEnergy() {
        gateway.add(
                Topics.CLUSTERS,
                "fog-energy",
                gateway.read(
                        state -> Objects.requireNonNull(state.view().clusters().get("fog-energy"))
                                .asForgotten()));
    }

    @Test
    void doesNotReopenAnIncidentWhenItsClusterIsLostAgain() {
        recoverFromLoss().restore("fog-energy").pass(Duration.ofMinutes(10));
        loseFogEnergy();

        assertThat(incident().title()).isEqualTo("fog-energy was lost");
        assertThat(clusterFindings()).isEmpty();
    }

    @Test
    void hasNoFindingOnceTheClusterIsGivenUpAndNothingIsDown() {
        recoverFromLoss();
        assertThat(clusterFindings()).hasSize(1);

        forgetFogEnergy();
        assertThat(clusterFindings()).isEmpty();
    }

    @Test
    void doesNotAskForAClusterThatIsGivenUp() {
        loseFogEnergy().strand(PAPER, NO_FOG);
        forgetFogEnergy();

        assertThat(incidents().get(0).down())
                .extracting(Incident.Down::application)
                .contains(PAPER);
        assertThat(incident().actions()).extracting(Action::kind).doesNotContain(Kind.RestoreCluster);
    }

    @Test
    void countsAReplacementAsRecoveredWhileItsReadyPodsAreStillOnTrial() {
        ClusterLosses scene = loseFogEnergy().replace(PAPER, "fog-cost").pass(Duration.ofSeconds(5));
        Copy next = gateway.read(state -> Objects.requireNonNull(
                state.view().decisionState().decision(PAPER).orElseThrow().copy("fog", "fog-cost")));
        scene.report(
                "fog-cost",
                ComponentReport.builder(
                                PAPER.component("fog"), next.stamp(), next.generation(), CopyCondition.Progressing)
                        .podsScheduled(true)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .build());

        assertThat(incident().down()).extracting(Incident.Down::application).doesNotContain(PAPER);
        assertThat(incident().longestWaitSeconds()).isEqualTo(15);
    }

    @Test
    void showsCallsToAComponentThatIsDownAsFailing() {
        ClusterLosses scene = loseFogEnergy().replace(CONNECTED, "cloud-cost");
        assertThat(callsTo("details")).containsOnly("Failing");

        scene.serve(CONNECTED, "details");
        assertThat(callsTo("details")).containsOnly("Working");
    }

    private List<String> callsTo(String component) {
        return gateway.as("admin")
                .get("/applications/connected/connected")
                .is(200)
                .json()
                .path("calls")
                .valueStream()
                .filter(call -> call.path("to").asText().equals(component))
                .map(call -> call.path("state").asText())
                .toList();
    }
}
