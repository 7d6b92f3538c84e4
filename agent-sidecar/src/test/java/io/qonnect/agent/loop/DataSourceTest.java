package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.DataClusterFixture.CHECKSUM;
import static io.qonnect.agent.loop.DataClusterFixture.CLAIM;
import static io.qonnect.agent.loop.DataClusterFixture.SAVED;
import static io.qonnect.agent.loop.DataClusterFixture.SNAPSHOT;
import static io.qonnect.agent.loop.DataClusterFixture.task;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Snapshot;
import io.qonnect.kb.report.ComponentReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the agent of the cluster that data leaves. In the set-up, a StatefulSet runs there on its claim. */
class DataSourceTest {

    private final DataClusterFixture cluster = new DataClusterFixture();

    @BeforeEach
    void start() {
        cluster.run(DataTask.keep(0, "store", List.of()));
        cluster.add(Manifests.boundClaim(CLAIM));
    }

    @Test
    void writesThePermitBeforeTheWorkloadAndMeasuresTheData() {
        assertThat(cluster.api.writes)
                .containsSubsequence("apply ConfigMap shop/qonnect-data.shop.web", "apply StatefulSet shop/db");
        assertThat(cluster.hasPermit()).isTrue();

        cluster.pass(Duration.ofSeconds(20));
        cluster.endJob("Measure", 0, "bytes=8192\n");

        assertThat(cluster.data()).isEqualTo(new DataReport(DataState.Current, 1, 8192L, null, null, null));
        assertThat(cluster.all("Job")).isEmpty();
    }

    @Test
    void opensTheStoreBeforeItSeedsAndHidesSecretsInTheFailure() {
        cluster.run(task(DataTask.Kind.Seed, 1));

        cluster.endJob("Open", 1, "the store cannot be used: wrong a-long-password");

        assertThat(cluster.result().failure()).isEqualTo("the store cannot be used: wrong ***");
        assertThat(cluster.hasPermit()).isTrue();
    }

    @Test
    void seedsFromReadOnlyMountsInPodsThatNoServiceSelects() {
        cluster.run(task(DataTask.Kind.Seed, 1));
        cluster.endJob("Open", 0, "");

        JsonNode template = cluster.job().at("/spec/template");
        assertThat(template.at("/metadata/labels").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("qonnect.io/mover", "sidecar.istio.io/inject");
        assertThat(template.at("/spec/containers/0/volumeMounts/2"))
                .isEqualTo(Manifests.yaml("name: claim-0, mountPath: /data/data-db-0, readOnly: true"));
        assertThat(template.toString()).doesNotContain("a-long-password");
    }

    @Test
    void doesNotSeedAClaimThatAnotherPodUses() {
        cluster.add(Manifests.object("v1", "Pod", "debug", "spec: {" + Manifests.mounting(CLAIM) + "}"));

        cluster.run(task(DataTask.Kind.Seed, 1));

        assertThat(cluster.result().failure())
                .isEqualTo("the pod debug uses the PVC data-db-0, and is no part of the component");
    }

    @Test
    void savesOnlyWithoutAPermitAndWithoutAPod() {
        cluster.seed();
        ObjectNode pod = cluster.ownPod();

        cluster.stop(task(DataTask.Kind.Save, 1));
        assertThat(cluster.hasPermit()).isFalse();
        assertThat(cluster.all("Job")).isEmpty();

        cluster.api.objects.remove(ObjectRef.of(pod));
        cluster.pass(Duration.ofSeconds(10));
        assertThat(cluster.variable("FINAL")).isEqualTo("true");
        cluster.endJob("Backup", 0, SAVED);

        assertThat(cluster.data().state()).isEqualTo(DataState.Saved);
        assertThat(cluster.result().snapshots()).containsExactly(new Snapshot(SNAPSHOT, Map.of(CLAIM, CHECKSUM), 4096));
    }

    @Test
    void onlyALeadThatKnowsOfPermitsStartsTheComponentAgain() {
        save();

        cluster.run(null);
        assertThat(cluster.hasPermit()).isFalse();

        cluster.run(DataTask.keep(1, "store", List.of()));
        assertThat(cluster.hasPermit()).isTrue();
        assertThat(cluster.all("NetworkPolicy")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2})
    void neverPermitsPodsOnReleasedClaims(long stay) {
        release();

        cluster.run(DataTask.keep(stay, "store", List.of()));

        assertThat(cluster.hasPermit()).isFalse();
        assertThat(cluster.all("StatefulSet")).isEmpty();
        assertThat(cluster.report().reason()).isEqualTo(ComponentReport.DATA_NOT_CURRENT);
    }

    @Test
    void marksNoClaimThatPodsMayHaveWrittenSinceTheBackup() {
        save();
        cluster.run(DataTask.keep(1, "store", List.of()));

        cluster.stop(DataTask.cleanUp(DataTask.Kind.Release));
        cluster.stop(DataTask.cleanUp(DataTask.Kind.Discard));

        assertThat(cluster.claims()).containsExactly("data-db-0=");
        assertThat(cluster.result().failure()).isNotNull();
    }

    @Test
    void discardsOldClaimsThatStillHaveTheSavedFiles() {
        release();

        cluster.stop(DataTask.cleanUp(DataTask.Kind.Discard));
        cluster.endJob("Check", 0, "checksum." + CLAIM + "=" + CHECKSUM);
        assertThat(cluster.result().failure()).isNull();
        cluster.stop(null);

        // the garbage collector deletes the copy of the Secret with its owner
        assertThat(cluster.api.objects.keySet()).extracting(ObjectRef::kind).containsExactly("Secret");
        assertThat(cluster.report().data()).isNull();
        assertThat(cluster.report().kept()).isNull();
    }

    @Test
    void keepsOldClaimsThatSomebodyHasWrittenTo() {
        release();

        cluster.stop(DataTask.cleanUp(DataTask.Kind.Discard));
        cluster.endJob("Check", 0, "checksum." + CLAIM + "=0123456789abcdef");

        assertThat(cluster.result().failure()).contains("has files that no snapshot has");
        assertThat(cluster.claims()).hasSize(1);
    }

    @Test
    void aVersionWithoutDataMakesOrdinaryClaimsOfOldOnes() {
        release();

        cluster.runWithoutData();

        assertThat(cluster.claims()).containsExactly("data-db-0=");
        assertThat(cluster.all("ConfigMap")).isEmpty();
    }

    @Test
    void aRestartedAgentReportsItsDataWithoutACommand() {
        release();
        DataReport before = cluster.data();

        cluster.restart();

        assertThat(cluster.data()).isEqualTo(before);
    }

    @Test
    void putsBackAPermitThatSomebodyHasDeleted() {
        cluster.run(DataTask.keep(1, "store", List.of()));

        cluster.api.objects.remove(ObjectRef.of(cluster.all("ConfigMap").get(0)));
        cluster.pass(Duration.ofMinutes(1));

        assertThat(cluster.hasPermit()).isTrue();
    }

    @Test
    void startsNothingAfterItsNamespaceWasEmptied() {
        cluster.api.objects.clear();

        cluster.run(DataTask.keep(1, "store", List.of()));

        assertThat(cluster.hasPermit()).isFalse();
        assertThat(cluster.report().message()).startsWith("this cluster should have the data, and has no record of it");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void takesUnchangedDataBackWithoutTheStore(boolean untouched) {
        release();

        cluster.stop(task(DataTask.Kind.Restore, 3).withRound(0));
        cluster.endJob("Check", 0, "checksum." + CLAIM + "=" + (untouched ? CHECKSUM : "0123456789abcdef"));
        cluster.run(DataTask.keep(3, "store", List.of()));

        assertThat(cluster.hasPermit()).isEqualTo(untouched);
    }

    private void save() {
        cluster.seed();
        cluster.stop(task(DataTask.Kind.Save, 1));
        cluster.endJob("Backup", 0, SAVED);
    }

    private void release() {
        save();
        cluster.stop(DataTask.cleanUp(DataTask.Kind.Release));
        assertThat(cluster.claims()).containsExactly("data-db-0=Copied:" + CHECKSUM);
    }
}
