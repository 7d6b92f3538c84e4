package io.qonnect.client.analysis.doctor;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.client.analysis.doctor.ExpectedFinding.problem;
import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.UndeclaredCopy;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.connectivity.MeshFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationStatusChecksTest {
    private static final Stamp STAMP = new Stamp(Fixture.EPOCH, 1);
    private static final String DENY_ALL = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy,"
            + " metadata: {name: deny-all}, spec: {podSelector: {}}}";

    private final Fixture fixture = Fixture.healthy();

    @ParameterizedTest
    @ValueSource(strings = {"RunCannotStart", "NoAddress", "DataLost"})
    void namesUndoneWorkOfAnAvailableCopy(String kind) {
        report(available()
                .withNotes(List.of(
                        new ObjectNote(ObjectNote.Kind.valueOf(kind), "Thing/a", "Thing a is stuck."),
                        new ObjectNote(ObjectNote.Kind.StillInUse, "ConfigMap/b", "ConfigMap b stays."))));

        assertThat(fixture.complaints()).singleElement().satisfies(finding -> {
            assertThat(finding.runbook()).hasToString(kind);
            assertThat(finding.level()).isEqualTo(Finding.Level.warning);
            assertThat(finding.found()).contains("bookinfo/details", "fog-cost", "Thing a");
        });
    }

    @Test
    void namesAPauseAndWhatItHolds() {
        PendingComponent held =
                PendingComponent.of("details", Map.of(PendingReason.PAUSED.code(), 1), "details stays in fog-cost");
        decide(decision("details", "fog-cost").pending(List.of(held)).pause(new Pause(Fixture.AT, "ada")));

        assertThat(fixture.complaints())
                .satisfiesExactly(
                        warning(Area.applications, RunbookEntry.PAUSED, "bookinfo/details", "fog-cost"),
                        warning(Area.applications, RunbookEntry.PAUSED, "ada", Fixture.AT.toString()));
    }

    @Test
    void namesUnlistedAndReportedClaimsOfAnEarlierRelease() {
        ApplicationSpec spec = spec("", component("details", "", deployment("details", "existing")));
        decide(decision("details", "fog-cost"));
        report(available().withClaims(List.of("db-1")));

        wish(spec);
        assertThat(fixture.complaints()).isEmpty();

        wish(asReleased(spec));
        assertThat(fixture.complaints())
                .satisfiesExactly(
                        warning(Area.applications, RunbookEntry.UNLISTED_CLAIM, "db-1"),
                        warning(Area.applications, RunbookEntry.UNLISTED_CLAIM, "existing"));
        assertThat(fixture.diagnosis().findings())
                .filteredOn(finding -> finding.runbook() == RunbookEntry.UNLISTED_CLAIM)
                .allMatch(finding -> String.valueOf(finding.action()).contains("spec.claims"));
    }

    @Test
    void saysNothingOfAFailoverThatAListedClaimPrevents() {
        wish(asReleased(spec("", component("details", "", claim("own"), deployment("details", "existing")))));
        decide(decision("details", "fog-cost"));

        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void namesAPolicyOnlyWhileItIsMissing() {
        ApplicationSpec spec =
                spec("", component("base", "", DENY_ALL), component("details", "", deployment("details")));
        wish(asReleased(spec));
        decide(decision("base", "fog-energy", "details", "fog-cost"));
        assertThat(fixture.complaints())
                .satisfiesExactly(warning(
                        Area.applications,
                        RunbookEntry.POLICY_ELSEWHERE,
                        "deny-all",
                        "details",
                        "fog-cost",
                        "base",
                        "fog-energy"));

        wish(spec);
        assertThat(fixture.complaints()).isEmpty();

        wish(asReleased(spec));
        decide(decision("base", "fog-cost", "details", "fog-cost"));
        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void namesComponentsThatShareAClaimAndRunApart() {
        wish(spec("", component("details", "", claim("data")), component("backup", "", deployment("backup", "data"))));
        decide(decision("details", "fog-cost", "backup", "fog-energy"));
        assertThat(fixture.complaints())
                .satisfiesExactly(warning(
                        Area.applications,
                        RunbookEntry.CLAIM_ELSEWHERE,
                        "backup",
                        "fog-energy",
                        "data",
                        "details",
                        "fog-cost"));

        decide(decision("details", "fog-cost", "backup", "fog-cost"));
        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void pointsToKeptClaimsWithoutWarning() {
        List<ExpiringClaim> kept = List.of(new ExpiringClaim(AppKey.parse("gone"), "data", Fixture.AT));
        fixture.put(
                Topics.reports("fog-cost"),
                Report.EXPIRING_KEY,
                Report.of("i", 2, Heartbeat.builder(1000).build(), kept));

        assertThat(fixture.complaints()).isEmpty();
        assertThat(fixture.diagnosis().findings())
                .anyMatch(finding -> finding.found().contains("still kept: 1; `./qonnect get claims`"));
    }

    @Test
    void namesAnApplicationThatItsHubHasGivenUp() {
        fixture.put(Topics.APPLICATIONS, Bookinfo.KEY.toString(), storedWish().put("author", "hub/main"));

        assertThat(fixture.complaints())
                .satisfiesExactly(warning(Area.applications, RunbookEntry.RESOURCE_GONE, "bookinfo", "hub/main"));
    }

    @Test
    void namesAHeldDeletion() {
        fixture.put(
                Topics.APPLICATIONS,
                Bookinfo.KEY.toString(),
                storedWish().put("author", "hub/main").put("owner", "hub/main"));
        assertThat(fixture.complaints()).isEmpty();

        fixture.eventOfCopy(EventReasons.DELETION_HELD);
        assertThat(fixture.complaints()).satisfiesExactly(warning(Area.applications, RunbookEntry.DELETION_HELD));
    }

    private static ObjectNode storedWish() {
        return Json.mapper().valueToTree(Bookinfo.wish(3, Objective.cost));
    }

    /** Returns the specification as a release stored it that knew only what a component lists. */
    private static ApplicationSpec asReleased(ApplicationSpec spec) {
        return spec.withComponents(spec.components().stream()
                        .map(component -> component.withShared(List.of()))
                        .toList())
                .withClaims(Map.of(), false);
    }

    private void wish(ApplicationSpec spec) {

        fixture.put(
                Topics.APPLICATIONS,
                Bookinfo.KEY.toString(),
                storedWish().set("spec", Json.mapper().valueToTree(spec)));
    }

    /** Returns a decision in which components serve; each component is followed by its cluster. */
    private DecisionBuilder decision(String... places) {
        List<Copy> copies = new ArrayList<>();
        List<ClusterChoice> choices = new ArrayList<>();
        for (int i = 0; i < places.length; i += 2) {
            copies.add(Copy.builder(places[i], places[i + 1], CopyState.Serving, STAMP)
                    .generation(3)
                    .replicas(1)
                    .request(Resources.ZERO)
                    .build());
            choices.add(TestRecords.choice(places[i], places[i + 1], null, 1, List.of()));
        }
        return fixture.nextDecision().copies(copies).choices(choices);
    }

    private void decide(DecisionBuilder decision) {
        fixture.put(Topics.DECISIONS, Bookinfo.KEY.toString(), decision.build());
    }

    private static ComponentReport available() {
        return ComponentReport.builder(Bookinfo.KEY.component("details"), STAMP, 3, CopyCondition.Available)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .build();
    }

    private void report(ComponentReport body) {
        fixture.put(Topics.reports("fog-cost"), Report.COMPONENT_KEY + body.component(), Report.of("i", 2, body));
    }

    @Test
    void namesAnUndeclaredCopyBesideTheOneThatServes() {
        wish(spec("", component("details", "", deployment("details"))));
        decide(decision("details", "fog-cost")
                .undeclared(List.of(
                        new UndeclaredCopy("details", "fog-energy", "fog-energy is not one of the named clusters."))));

        assertThat(fixture.complaints())
                .satisfiesExactly(warning(Area.applications, RunbookEntry.SECRETS_WITHHELD, "details", "fog-energy"));
    }

    @Test
    void podsWithoutTheProxyThatTheirPolicyNeedsAreAProblem() {
        fixture.put(
                Topics.reports("fog-cost"),
                Report.API_KEY,
                Report.of("i", 9, Heartbeat.builder(1000).build(), MeshFixture.istio()));
        wish(spec("", component("details", "", deployment("details"), MeshFixture.STRICT)));
        decide(decision("details", "fog-cost"));

        report(available().withProxies(Map.of("Deployment/details", true)));
        assertThat(fixture.complaints()).isEmpty();

        report(available().withProxies(Map.of("Deployment/details", false)));
        assertThat(fixture.complaints())
                .satisfiesExactly(problem(Area.applications, RunbookEntry.PROXY_MISSING, "details", "fog-cost"));
    }
}
