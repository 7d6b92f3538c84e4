package io.qonnect.client.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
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
                Report.of("i", 5, new Heartbeat(1000, true, false, null, null, true, null, null, key)));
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

    private List<String> findings() {
        return FindingStandards.checked(SealingChecks.of(federation.input())).stream()
                .map(finding -> finding.level() + ": " + finding.found())
                .toList();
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

        assertThat(findings())
                .containsExactly(
                        "ok: Secrets are sealed for the key " + keys.newest().id() + ".");
    }

    @Test
    void reportsAStreamsWithoutKeys() {
        announce(false, "The key file /keys.json does not exist.");

        assertThat(federation.complaints())
                .singleElement()
                .asString()
                .startsWith("problem scoring: Streams lacks the keys")
                .endsWith("[SealingTrouble]");
        assertThat(federation.details()).containsExactly("The key file /keys.json does not exist.");
    }

    @Test
    void needsNoKeysOnceEverythingIsInClearAgain() throws SealException {
        announce(true, "The key file /keys.json does not exist.");
        store(null);

        assertThat(findings()).singleElement().asString().startsWith("ok");
    }

    @Test
    void reportsAFailedBeginningForADay() {
        federation.event(EventReasons.SEALING_TROUBLE, null, "The key file /keys.json does not exist.");
        assertThat(findings()).singleElement().asString().startsWith("warning: Streams could not begin");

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
                .containsExactly("problem: The federation lacks the key "
                        + rotated.newest().id() + ", so the Secrets of shop do not open.");
    }

    @Test
    void reportsClearValuesOnceIntakeHasHadTime() throws SealException {
        announce(false, null);
        store(null);
        federation.event(EventReasons.SEALING_CHANGED, null, "turned on");
        assertThat(findings()).singleElement().asString().startsWith("ok");

        federation.secondsLater(300);

        assertThat(findings())
                .containsExactly("warning: The federation seals, and the Secrets of shop are stored in clear.");
    }

    @Test
    void reportsAgentsWithoutAKeyUntilNothingIsSealed() throws SealException {
        announce(true, null);
        heartbeat("fog-cost", null);
        store(keys);
        assertThat(findings())
                .containsExactly(
                        "warning: Sealing is undone, and the Secrets of shop are still sealed.",
                        "warning: No component with Secrets can start or change in fog-cost, where the agent has no key.");

        store(null);

        assertThat(findings()).containsExactly("ok: Sealing is undone: Secrets are stored in clear.");
    }

    @Test
    void reportsALeadOfAnEarlierReleaseWhileItLeads() {
        announce(false, null);
        federation.barrierOfEarlierRelease(6);
        assertThat(findings()).singleElement().asString().startsWith("problem: The lead is of a release");

        federation.barrier(7, "s");

        assertThat(findings()).singleElement().asString().startsWith("ok");
    }

    @Test
    void leadsAWaitingComponentToTheKeysOrToItsAgent() {
        for (String reason : List.of(PendingComponent.KEY_MISSING, PendingComponent.NO_AGENT_KEY)) {
            federation.decide(
                    List.of(Fixture.copy("details", CopyState.Serving)),
                    List.of(PendingComponent.of("details", Map.of(reason, 1), "as the lead says")));

            assertThat(federation.complaints())
                    .singleElement()
                    .asString()
                    .contains("bookinfo/details")
                    .endsWith("[" + reason + "]");
        }
    }
}
