package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.tenant.ClusterLimit;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests moves with data under the versions that tenants, rollbacks, sealing and waves make. */
class DataVersionTest {
    private static final String SITES = "spread: {clusters: All}";
    private static final String WAVES = "rollout: {waves: [1], soak: 1m}";
    private static final String TILL_SHEET = "till a=0.9 b=0.5 c=0.1";

    private final DataLead db = new DataLead();
    private final DocumentLead shop = db.shop;
    private final Keyring keys = Keyring.generate();

    private static ApplicationSpec withoutData(String fields) {
        return spec("", component("db", fields, deployment("db", "db-data"), claim("db-data")));
    }

    private static String in(String cluster) {
        return "placement: {clusterAffinity: {clusterNames: [" + cluster + "]}}";
    }

    @Test
    void theDataLeavesAClusterThatItsTenantHasLost() {
        shop.publish(new ClusterLimit(List.of("a", "b")).applyTo(DataLead.database("")), DataLead.SHEET);
        db.runs("db", "a", 1);

        shop.publish(new ClusterLimit(List.of("b")).applyTo(DataLead.database("")), "db b=0.5 a=NotInAffinity");
        db.runs("db", "a", 1);
        db.arrive();

        assertThat(db.tasks()).containsExactly("db@b:Serving Keep");
        assertThat(db.status().stay()).isEqualTo(2);
    }

    @Test
    void aRollbackMovesTheDataBackInsteadOfUsingTheOldClaims() {
        shop.publish(DataLead.database(in("a")), "db a=0.9 b=NotInAffinity");
        db.runs("db", "a", 1);
        shop.publish(DataLead.database(in("b")), "db b=0.9 a=NotInAffinity");
        db.runs("db", "a", 1);
        db.arrive();

        shop.publish(DataLead.database(in("a")), "db a=0.9 b=NotInAffinity");
        db.runs("db", "b", 2);
        assertThat(db.tasks()).containsExactly("db@b:Serving Seed");

        db.advanceTo(Transfer.Step.Start);
        assertThat(db.task("a").stay()).isEqualTo(3);
    }

    @Test
    void aRollbackToAVersionWithoutDataStaysInTheNewHome() {
        db.reach(Transfer.Step.Seed);
        db.arrive();
        shop.lead.declare("a", ClusterRegistration::asOpen);

        shop.publish(withoutData(""), DataLead.SHEET);
        shop.lead.settle();

        assertThat(db.tasks()).containsExactly("db@b:Serving");
    }

    @ParameterizedTest
    @EnumSource(names = {"Seed", "Prefill"})
    void aLeadWithoutTheKeyStopsNothing(Transfer.Step step) throws SealException {
        reachSealed(step);

        setLeadKey(false);
        shop.lead.pass(Duration.ofMinutes(1));

        assertThat(db.status().transfer()).isNull();
        assertThat(shop.states()).contains("db@a:Serving");
    }

    @ParameterizedTest
    @EnumSource(names = {"Save", "Restore"})
    void aStoppedComponentStartsAgainOnceTheKeyIsBack(Transfer.Step step) throws SealException {
        reachSealed(step);
        setLeadKey(false);
        shop.lead.pass(Duration.ofMinutes(1));
        assertThat(shop.pending("db")).contains("key");

        setLeadKey(true);

        assertThat(db.tasks()).contains("db@a:Preparing Keep");
    }

    private void reachSealed(Transfer.Step step) throws SealException {
        Stream.of("a", "b")
                .forEach(cluster ->
                        shop.lead.agentKeys.put(cluster, SealingKey.generate().publicKey()));
        setLeadKey(true);
        shop.publish(
                SealedSpecs.edit(
                        DataLead.database(""),
                        manifest -> SecretSealer.seal(manifest, LeadFixture.APP.namespace(), keys, clear -> List.of())),
                DataLead.SHEET);
        db.runs("db", "a", 1);
        db.drain("a");
        db.advanceTo(step);
    }

    private void setLeadKey(boolean present) {
        shop.lead.give(new LeadInput.KeysRead(present ? Set.copyOf(keys.keyIds()) : Set.of()));
        shop.lead.pass(Duration.ofSeconds(1));
    }

    @Test
    void aWaveThatFailsDuringAMoveEndsNeitherTheMoveNorTheCallsOfTheSites() {
        shop.lead.cluster("c");
        shop.connect("a", "b", "c");
        for (String image : List.of("till:1", "till:2")) {
            shop.publish(
                    spec(
                            WAVES,
                            DataLead.withService(""),
                            SpreadLead.component("till", SITES + ", connectivity: [{target: db}]", image)),
                    DataLead.SHEET,
                    TILL_SHEET);
            db.runs("db", "a", 1);
            shop.obey("till");
            shop.lead.pass(shop.lead.steadyFor());
        }
        shop.lead.declare("a", open -> DocumentLead.connected(open).asDraining());
        db.advanceTo(Transfer.Step.Restore);

        shop.lead.says("till", "b", CopyCondition.Failed);
        db.arrive();

        assertThat(Objects.requireNonNull(shop.lead.decision().rollout()).state())
                .isEqualTo(Rollout.State.RolledBack);
        assertThat(shop.lead.the("till", "c").generation()).isEqualTo(1);
        assertThat(shop.lead.the("till", "c").bindings())
                .extracting(ProviderBinding::cluster)
                .containsExactly("b");
    }

    @Test
    void noSiteGetsABaselineThatNeedsAPermit() {
        String till = SpreadLead.component("till", SITES, "till:1");
        shop.publish(spec(WAVES, DataLead.withData("db", ""), till), DataLead.SHEET, TILL_SHEET);
        db.runs("db", "a", 1);

        shop.publish(
                spec(WAVES, component("db", SITES, deployment("db", "db-data"), claim("db-data")), till),
                DataLead.SHEET,
                TILL_SHEET);
        shop.lead.says("db", "a", CopyCondition.Failed);

        assertThat(List.of("a", "b"))
                .allSatisfy(
                        site -> assertThat(shop.command("db", site).objects().toString())
                                .doesNotContain("QONNECT_DATA_STAY"));
    }
}
