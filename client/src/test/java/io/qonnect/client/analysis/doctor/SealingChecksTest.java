package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.ok;
import static io.qonnect.client.analysis.doctor.ExpectedFinding.problem;
import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SealingChecksTest {
    private static final AppKey SHOP = new AppKey("shop", "shop");

    private final Fixture federation = Fixture.healthy();
    private final Keyring keys = Keyring.generate();

    private void announce(boolean undone, @Nullable String problem) {
        federation.put(
                Topics.KEYS,
                SealingStatus.KEY,
                new SealingStatus(keys.newest(), keys.keyIds(), false, undone, problem));
        PaperTestbed.registrations()
                .forEach(cluster ->
                        heartbeat(cluster.name(), SealingKey.generate().publicKey()));
    }

    private void heartbeat(String cluster, @Nullable PublicSealingKey key) {
        federation.put(
                Topics.reports(cluster),
                Report.HEARTBEAT_KEY,
                Report.of("i", 5, new Heartbeat(1000, true, false, null, null, true, null, null, key, 0, true)));
    }

    /** Stores an application with a Secret; a null keyring leaves its value in clear. */
    private void store(@Nullable Keyring sealedFor) throws SealException {
        ObjectNode secret =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", "db");
        secret.putObject("stringData").put("password", "hunter2");
        if (sealedFor != null) {
            SecretSealer.seal(secret, "shop", sealedFor, value -> List.of());
        }
        ApplicationSpec spec = Bookinfo.wish(4, Objective.cost).wanted().orElseThrow();
        federation.put(
                Topics.APPLICATIONS,
                SHOP.toString(),
                new Application(
                                SHOP,
                                spec.withComponents(
                                        List.of(spec.components().get(0).withManifests(List.of(secret)))))
                        .wish(4));
    }

    private List<Finding> findings() {
        return FindingStandards.checked(SealingChecks.of(federation.input()));
    }

    @Test
    void saysNothingOfAFederationThatDoesNotSeal() throws SealException {
        store(null);

        assertThat(findings()).isEmpty();
    }

    @Test
    void namesTheKeyOfASoundFederation() throws SealException {
        announce(false, null);
        store(keys);

        assertThat(findings()).satisfiesExactly(ok(Area.scoring, keys.newest().id()));
    }

    @Test
    void reportsAStreamsWithoutKeys() {
        announce(false, "The key file /keys.json does not exist.");

        assertThat(federation.complaints())
                .satisfiesExactly(problem(Area.scoring, RunbookEntry.SEALING_TROUBLE, "/keys.json"));
    }

    @Test
    void needsNoKeysOnceEverythingIsInClearAgain() throws SealException {
        announce(true, "The key file /keys.json does not exist.");
        store(null);

        assertThat(findings()).satisfiesExactly(ok(Area.scoring));
    }

    @Test
    void reportsAFailedBeginningForADay() {
        federation.event(EventReasons.SEALING_TROUBLE, null, "The key file /keys.json does not exist.");
        assertThat(findings()).satisfiesExactly(warning(Area.scoring, RunbookEntry.SEALING_TROUBLE));

        federation.secondsLater(Duration.ofDays(1).toSeconds());

        assertThat(findings()).isEmpty();
    }

    /** An operator has put back a copy of the keys from before a rotation. */
    @Test
    void namesTheApplicationsThatNeedAMissingKey() throws SealException {
        Keyring rotated = keys.rotated();
        announce(false, null);
        store(rotated);

        assertThat(findings())
                .satisfiesExactly(problem(
                        Area.scoring, RunbookEntry.KEY_MISSING, rotated.newest().id(), "shop"));
    }

    @Test
    void reportsClearValuesOnceIntakeHasHadTime() throws SealException {
        announce(false, null);
        store(null);
        federation.event(EventReasons.SEALING_CHANGED, null, "turned on");
        assertThat(findings()).satisfiesExactly(ok(Area.scoring));

        federation.secondsLater(300);

        assertThat(findings()).satisfiesExactly(warning(Area.versions, RunbookEntry.NOT_CONVERTED, "shop", "clear"));
    }

    @Test
    void reportsAgentsWithoutAKeyUntilNothingIsSealed() throws SealException {
        announce(true, null);
        heartbeat("fog-cost", null);
        store(keys);
        assertThat(findings())
                .satisfiesExactly(
                        warning(Area.versions, RunbookEntry.NOT_CONVERTED, "shop", "sealed"),
                        warning(Area.clusters, RunbookEntry.NO_AGENT_KEY, "fog-cost"));

        store(null);

        assertThat(findings()).satisfiesExactly(ok(Area.scoring, "undone"));
    }

    @Test
    void reportsALeadOfAnEarlierReleaseWhileItLeads() {
        announce(false, null);
        federation.barrierOfEarlierRelease(6);
        assertThat(findings()).satisfiesExactly(problem(Area.versions, RunbookEntry.TOO_OLD_FOR_SEALING));

        federation.barrier(7, "s");

        assertThat(findings()).satisfiesExactly(ok(Area.scoring));
    }

    @Test
    void leadsAWaitingComponentToTheKeysOrToItsAgent() {
        for (String reason : List.of(PendingReason.KEY_MISSING.code(), PendingComponent.NO_AGENT_KEY)) {
            federation.decide(
                    List.of(Fixture.copy("details", CopyState.Serving)),
                    List.of(PendingComponent.of("details", Map.of(reason, 1), "as the lead says")));

            assertThat(federation.complaints()).singleElement().satisfies(finding -> {
                assertThat(finding.found()).contains("bookinfo/details");
                assertThat(finding.runbook()).hasToString(reason);
            });
        }
    }
}
