package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.cluster.DataSupport;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.data.Snapshot;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.OutputReconciler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests when a move with data begins, and what the lead sends in each of its steps. */
class DataMoveTest {
    private final DataLead db = new DataLead();
    private final DocumentLead shop = db.shop;

    @Test
    void movesStepByStep() {
        db.serve();
        assertThat(db.tasks()).containsExactly("db@a:Serving Keep");

        db.drain("a");
        assertThat(db.tasks()).containsExactly("db@a:Serving Seed");
        assertThat(shop.command("db", "a").action()).isEqualTo(Command.Action.Run);

        for (int round = 1; round <= 2; round++) {
            assertThat(db.task("a").round()).isEqualTo(round);
            db.finishes("a", 1);
            assertThat(db.tasks()).containsExactly("db@a:Serving Seed", "db@b:Retired Prefill");
            assertThat(db.task("b").snapshots()).extracting(Snapshot::id).containsExactly("Seed-" + round);
            db.finishes("b", 1);
        }
        assertThat(db.tasks()).containsExactly("db@a:Retired Save", "db@b:Retired Prefill");
        assertThat(shop.command("db", "a").permanent()).isFalse();
        assertThat(shop.pending("db")).contains(PendingReason.DATA_MOVING.code());

        db.finishes("a", 1);
        assertThat(db.tasks()).containsExactly("db@a:Retired Save", "db@b:Retired Restore");
        assertThat(db.task("b").snapshots()).extracting(Snapshot::id).containsExactly("Save-2");
        assertThat(shop.lead.decision().homes()).containsEntry("db", "a");

        db.finishes("b", 1);
        assertThat(db.tasks()).containsExactly("db@a:Retired Release", "db@b:Preparing Keep");
        assertThat(shop.lead.decision().homes()).containsEntry("db", "b");
        assertThat(db.task("b").stay()).isEqualTo(2);

        db.runs("db", "b", 2);
        db.cleansUp("a");
        assertThat(db.tasks()).containsExactly("db@b:Serving Keep");
        assertThat(db.status().transfer()).isNull();
        assertThat(db.status().lastMove()).isNotNull();
    }

    @Test
    void deletesOldClaimsAndSnapshotsAfterKeepOld() {
        db.reach(Transfer.Step.Start);
        String move = db.move().id();
        db.runs("db", "b", 2);
        db.cleansUp("a");

        shop.lead.pass(Duration.ofSeconds(59));
        assertThat(db.tasks()).containsExactly("db@b:Serving Keep");

        shop.lead.pass(Duration.ofSeconds(2));
        assertThat(db.tasks()).containsExactly("db@a:Retired Discard", "db@b:Serving Keep");
        assertThat(db.task("b").expired()).containsExactly(move);

        db.cleansUp("a");
        db.finishes("b", 1);
        assertThat(db.status().leftovers()).isEmpty();
    }

    @Test
    void triesAFailedDeletionAgain() {
        db.reach(Transfer.Step.Start);
        db.runs("db", "b", 2);
        db.cleansUp("a");
        shop.lead.pass(Duration.ofSeconds(61));

        db.runs("db", "b", 2);
        db.fails("a", "the Job was killed");
        shop.lead.says("db", "a", CopyCondition.Gone);
        assertThat(db.tasks()).containsExactly("db@b:Serving Keep");

        shop.lead.pass(shop.lead.blip().plusSeconds(1));
        assertThat(db.tasks()).contains("db@a:Retired Discard");
    }

    @Test
    void keepsOldClaimsAndAddressesWhileTheNewHomeDoesNotServe() {
        db.reach(Transfer.Step.Start);
        db.finishes("a", 0);
        shop.lead.pauses("db", "b", "ImagePull");

        shop.lead.pass(Duration.ofMinutes(2));

        assertThat(db.tasks()).containsExactly("db@a:Retired Release", "db@b:Preparing Keep");
        assertThat(db.task("b").expired()).isEmpty();
    }

    @Test
    void sendsTheDestinationNoSecretButThatOfTheStore() {
        db.reach(Transfer.Step.Prefill);

        Command command = shop.command("db", "b");

        assertThat(command.action()).isEqualTo(Command.Action.Stop);
        assertThat(command.data()).isEqualTo(db.task("b"));
        assertThat(command.objects()).isEmpty();
        assertThat(command.dataObjects().toString())
                .contains(DataLead.PASSWORD)
                .doesNotContain(DataLead.OTHER_PASSWORD);
        assertThat(shop.lead.decision().objectsOf("db", "b").listed()).containsExactly("Secret/db-store");
    }

    @Test
    void sealsTheTasksThatCarryTheKeysOfTheStore() throws SealException {
        Keyring keys = Keyring.generate();
        Map<String, SealingKey> agents = Map.of("a", SealingKey.generate(), "b", SealingKey.generate());
        OutputReconciler output = new OutputReconciler();
        agents.forEach((cluster, key) -> shop.lead.agentKeys.put(cluster, key.publicKey()));
        shop.lead.give(new LeadInput.KeysRead(Set.copyOf(keys.keyIds())));
        shop.lead.pass(Duration.ofSeconds(1));
        ApplicationSpec sealed = SealedSpecs.edit(
                DataLead.database(""),
                manifest -> SecretSealer.seal(manifest, LeadFixture.APP.namespace(), keys, clear -> List.of()));
        shop.publish(sealed, DataLead.SHEET);
        db.runs("db", "a", 1);
        db.drain("a");
        db.advanceTo(Transfer.Step.Restore);

        output.onKeys(keys);
        shop.lead.agentKeys.forEach(output::onAgentKey);
        output.onWish(new Application(LeadFixture.APP, sealed).wish(1));
        output.onDecision(shop.lead.decision(), null);
        List<ComponentOutputRecord> records = output.next(Integer.MAX_VALUE).stream()
                .filter(record -> record.cluster() != null)
                .toList();

        assertThat(records).hasSize(2);
        for (ComponentOutputRecord record : records) {
            String cluster = Objects.requireNonNull(record.cluster());
            byte[] value = Objects.requireNonNull(record.value());
            assertThat(new String(value, StandardCharsets.UTF_8)).doesNotContain(DataLead.PASSWORD);
            Command opened = Objects.requireNonNull(
                            Json.tryRead(value, Command.class).orElseThrow().sealed())
                    .open(cluster, record.key(), Objects.requireNonNull(agents.get(cluster)));
            assertThat(opened.data()).isEqualTo(db.task(cluster));
            assertThat(opened.dataObjects().toString()).contains(DataLead.PASSWORD);
        }
    }

    @Test
    void staysForABetterScore() {
        db.serve();

        shop.lead.sheet("db b=0.9 a=0.1");
        shop.lead.pass(Duration.ofMinutes(1));

        assertThat(db.tasks()).containsExactly("db@a:Serving Keep");
    }

    @Test
    void sendsAnExcludedHomeTheKeysThatTakeItsDataAway() {
        db.serve();

        shop.publish(DataLead.database("placement: {clusterAffinity: {exclude: [a]}}"), "db b=0.5 a=Excluded");
        db.runs("db", "a", 1);
        assertThat(shop.command("db", "a").objects().toString()).contains(DataLead.PASSWORD);

        db.advanceTo(Transfer.Step.Save);
        db.fails("a", "the store cannot be used");
        assertThat(db.tasks()).containsExactly("db@a:Preparing Keep", "db@b:Retired");
    }

    @Test
    void sendsOneComponentOfAClusterAtATime() {
        shop.publish(
                spec("", DataLead.withData("db", ""), DataLead.withData("files", "")),
                DataLead.SHEET,
                "files a=0.9 b=0.5");
        db.runs("db", "a", 1);
        db.runs("files", "a", 1);

        db.drain("a");
        db.advanceTo(Transfer.Step.Restore);
        assertThat(db.status("files").transfer()).isNull();
        assertThat(shop.pending("files")).contains(PendingReason.DATA_QUEUED.code());

        db.finishes("b", 1);
        assertThat(db.tasks()).contains("files@a:Serving Seed");
    }

    @Test
    void aSendingClusterIsBusyForOtherApplications() {
        db.reach(Transfer.Step.Seed);
        DataSenders senders = new DataSenders();

        senders.follow(LeadFixture.APP, shop.lead.decision());
        assertThat(senders.sendsForOthers("a", AppKey.parse("blog"))).isTrue();
        assertThat(senders.sendsForOthers("a", LeadFixture.APP)).isFalse();

        db.advanceTo(Transfer.Step.Start);
        assertThat(senders.follow(LeadFixture.APP, shop.lead.decision())).containsExactly("a");
    }

    @Test
    void waitsForADestinationWithAStorageClassAndAnAgentThatMovesData() {
        db.serve();
        db.supports("b", null);

        db.drain("a");
        assertThat(shop.pending("db")).contains(PendingReason.DATA_KEPT.code(), "upgrade that agent");

        db.supports("b", new DataSupport(List.of("usual"), false));
        assertThat(shop.pending("db")).contains("b has no default storage class");
        assertThat(db.tasks()).containsExactly("db@a:Serving Keep");

        db.supportsData("b");
        assertThat(db.tasks()).containsExactly("db@a:Serving Seed");
    }

    @Test
    void reservesRoomInTheDestination() {
        shop.lead.cluster("c");
        String large = "cpu: 3";
        shop.publish(
                spec(
                        "",
                        component("web", "", deployment("web")).replace("cpu: 100m", large),
                        DataLead.withData("db", "").replace("cpu: 100m", large)),
                "web c=0.9 b=0.5",
                DataLead.SHEET);
        shop.lead.says("web", "c", CopyCondition.Available);
        db.runs("db", "a", 1);
        db.drain("a");

        db.drain("c");

        assertThat(db.tasks()).containsExactly("db@a:Serving Seed", "web@c:Serving");
    }

    @Test
    void stopsACopyThatHasTakenItsObjectsFromAnotherComponent() {
        shop.publish(spec("", DataLead.withData("db", "").replaceFirst("name: db", "name: old")), "old a=0.9 b=0.5");
        db.runs("old", "a", 1);
        shop.publish(DataLead.database(""), DataLead.SHEET);
        db.runs("db", "a", 1);
        shop.lead.pass(Duration.ofSeconds(5));

        db.drain("a");
        db.advanceTo(Transfer.Step.Save);

        assertThat(db.tasks()).contains("db@a:Retired Save");
    }
}
