package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.seal.SecretSealer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the lead decides when a key is missing in the middle of a start, a drain, a renaming or a roll-out. */
class MissingKeyTest {
    private static final String STRICT = "failover: {fencing: Strict}";
    private static final String SHEET = "db a=0.9 b=0.5";
    private static final Duration LONG = Duration.ofMinutes(5);

    private final Keyring keys = Keyring.generate();
    private final DocumentLead shop = new DocumentLead();

    @BeforeEach
    void giveKeys() {
        setLeadKey(true);
        Stream.of("a", "b").forEach(cluster -> setAgentKey(cluster, true));
        shop.lead.watch(5_000, "a", "b");
    }

    @Test
    void aStartGetsItsTimeOnceTheLeadHasTheKey() throws SealException {
        shop.publish(sealed("", "", "first"), SHEET);
        setLeadKey(false);
        shop.lead.pass(LONG);

        setLeadKey(true);
        assertThat(shop.states()).containsExactly("db@a:Preparing");

        shop.lead.pass(LONG);
        assertThat(shop.states()).contains("db@a:Retired");
    }

    @Test
    void aStartGetsItsTimeOnceTheAgentHasAKey() throws SealException {
        shop.publish(sealed("", "", "first"), SHEET);
        setAgentKey("a", false);
        shop.lead.pass(LONG);

        setAgentKey("a", true);

        assertThat(shop.states()).containsExactly("db@a:Preparing");
    }

    @Test
    void aCopyThatItsWatchdogStoppedStartsAgainInItsCluster() throws SealException {
        shop.publish(sealed(STRICT, "", "first"), SHEET);
        shop.lead.settle();
        setLeadKey(false);
        shop.lead.says("db", "a", CopyCondition.Fenced);
        shop.lead.pass(LONG);

        setLeadKey(true);
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("db@a:Serving");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STRICT})
    void aDrainStopsNothing(String fields) throws SealException {
        shop.publish(sealed(fields, "", "first"), SHEET);
        shop.lead.settle();
        setLeadKey(false);

        shop.lead.declare(
                "a", open -> open.withCordoned(true).withDraining(true).withForced(true));
        shop.lead.pass(LONG);

        assertThat(shop.states()).containsExactly("db@a:Serving");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STRICT})
    void aRenamedComponentKeepsItsPods(String fields) throws SealException {
        ApplicationSpec first = sealed(fields, "", "first");
        shop.publish(first, SHEET);
        shop.lead.settle();
        setLeadKey(false);

        shop.publish(first.withComponents(List.of(first.components().get(0).withName("store"))), "store b=0.9 a=0.5");
        shop.lead.pass(LONG);
        assertThat(shop.states()).containsExactly("db@a:Serving");

        setLeadKey(true);
        assertThat(shop.states()).contains("store@a:" + (fields.isEmpty() ? "Serving" : "Preparing"));
    }

    @Test
    void aRolloutWaitsAndGoesOnInWaves() throws SealException {
        shop.lead.cluster("c");
        setAgentKey("c", true);
        String rollout = "rollout: {waves: [1, 2], soak: 1m}";
        String spread = "spread: {clusters: All}";
        shop.publish(sealed(rollout, spread, "first"), SHEET + " c=0.1");
        shop.lead.settle();
        shop.lead.pass(LONG);
        shop.publish(sealed(rollout, spread, "second"), SHEET + " c=0.1");
        shop.lead.settle();
        assertThat(generations()).containsExactlyInAnyOrder(2L, 1L, 1L);

        setLeadKey(false);
        shop.lead.pass(LONG);
        setLeadKey(true);

        assertThat(generations()).containsExactlyInAnyOrder(2L, 2L, 1L);
    }

    private Stream<Long> generations() {
        return shop.lead.decision().copies().stream().map(Copy::generation);
    }

    private ApplicationSpec sealed(String fields, String ofComponent, String password) throws SealException {
        String secret =
                "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: " + password + "}}";
        return SealedSpecs.edit(
                SpreadLead.spec(fields, List.of(SpreadLead.component("db", ofComponent, "db:1", secret))),
                manifest -> SecretSealer.seal(manifest, LeadFixture.APP.namespace(), keys, clear -> List.of()));
    }

    private void setLeadKey(boolean present) {
        shop.lead.give(new LeadInput.KeysRead(present ? Set.copyOf(keys.keyIds()) : Set.of()));
        shop.lead.pass(Duration.ofSeconds(1));
    }

    private void setAgentKey(String cluster, boolean present) {
        shop.lead.agentKeys.compute(
                cluster, (same, earlier) -> present ? SealingKey.generate().publicKey() : null);
        shop.lead.pass(Duration.ofSeconds(1));
    }
}
