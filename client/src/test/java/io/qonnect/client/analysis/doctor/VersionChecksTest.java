package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.kb.decision.CopyBuilder;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class VersionChecksTest {
    @Test
    void namesWhoIsBehind() {
        Map<String, String> versions = new TreeMap<>(Map.of(
                "Streams",
                "0.10.0",
                "the lead",
                "0.10.0-rc.1",
                "the agent of a",
                "0.9.0",
                "the agent of b",
                "",
                "the agent of c",
                "9\u001b[2J"));
        assertThat(FindingStandards.checked(VersionChecks.of(versions)))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.level()).isEqualTo(Finding.Level.warning);
                    assertThat(finding.found())
                            .isEqualTo(
                                    "Behind version 0.10.0: the agent of a (0.9.0), the agent of b (an earlier version),"
                                            + " the agent of c (an earlier version), the lead (0.10.0-rc.1).");
                });
    }

    @Test
    void namesEachStandbyAndStreamsInstance() {
        Fixture fixture = new Fixture();
        fixture.etcdIs(new DiagnosisInput.Etcd(
                "http://etcd-1",
                null,
                "3.6.16",
                3,
                1,
                0,
                List.of(),
                0,
                null,
                Map.of("lead-2", "1.0.0", "lead-3", "1.1.0")));
        fixture.groupsAre(new DiagnosisInput.Group(
                Topics.SCORE_GROUP,
                null,
                List.of("streams-1-1", "streams-v2-v1.1.0-rc.1-1", "streams-3-v1.1.0-2", ""),
                0,
                0,
                null));

        assertThat(fixture.diagnosis().findings())
                .filteredOn(Finding::area, Area.versions)
                .satisfiesExactly(warning(
                        Area.versions,
                        RunbookEntry.VERSIONS_DIFFER,
                        "1.1.0",
                        "streams-1",
                        "streams-v2 (1.1.0-rc.1)",
                        "lead-2 (1.0.0)"))
                .allSatisfy(finding -> assertThat(finding.found()).doesNotContain("streams-3", "lead-3"));
    }

    @Test
    void acceptsOneVersion() {
        assertThat(VersionChecks.of(Map.of("Streams", "1.0.0", "the lead", "1.0.0")))
                .extracting(Finding::level)
                .containsExactly(Finding.Level.ok);
    }

    @Test
    void saysWhatKeepsEarlierLeadsFromLeading() {
        Fixture fixture = Fixture.healthy();
        Supplier<List<String>> found = () -> fixture.diagnosis().findings().stream()
                .map(Finding::found)
                .filter(text -> text.contains("0.0.3"))
                .toList();
        assertThat(found.get()).isEmpty();

        fixture.decide(
                List.of(new CopyBuilder()
                        .from(Fixture.copy("details", CopyState.Serving))
                        .slotId("@fog-cost")
                        .build()),
                List.of());
        assertThat(found.get()).singleElement().asString().endsWith("are spread: bookinfo.");

        fixture.decide(List.of(Fixture.copy("details", CopyState.Serving)), List.of());
        assertThat(found.get()).singleElement().asString().contains("until the lead has deleted");
    }

    @Test
    void saysThatOverridesAlsoKeepTheNextReleaseFromLeading() {
        Fixture fixture = Fixture.healthy();
        Supplier<List<String>> found = () -> fixture.diagnosis().findings().stream()
                .map(Finding::found)
                .filter(text -> text.contains("cannot lead"))
                .toList();

        fixture.put(
                Topics.DECISIONS,
                "",
                fixture.nextDecision().kind(Decision.Kind.OverrideChange).build());
        assertThat(found.get())
                .containsExactly(
                        "Leads of 0.1.0 and earlier cannot lead while these applications have hooks or overrides: bookinfo.");

        fixture.decide(List.of(Fixture.copy("details", CopyState.Serving)), List.of());
        assertThat(found.get()).singleElement().asString().contains("0.1.0", "until the lead has deleted");
    }
}
