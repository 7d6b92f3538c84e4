package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.DataClusterFixture.CHECKSUM;
import static io.qonnect.agent.loop.DataClusterFixture.CLAIM;
import static io.qonnect.agent.loop.DataClusterFixture.task;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.data.Claim;
import io.qonnect.agent.data.ClaimMark;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.DestinationNeeds;
import io.qonnect.kb.data.Snapshot;
import io.qonnect.kb.report.ComponentReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the agent of the cluster that data goes to. */
class DataDestinationTest {
    private static final String RESTORED = "checksum." + CLAIM + "=" + CHECKSUM;

    private final DataClusterFixture cluster = new DataClusterFixture();

    @Test
    void createsTheNamespaceAndMarkedClaimsButNoWorkload() {
        cluster.stop(task(DataTask.Kind.Prefill, 2));

        assertThat(cluster.api.namespaces).containsExactly("shop");
        assertThat(cluster.claims()).containsExactly("data-db-0=Restoring");
        assertThat(cluster.all("StatefulSet")).isEmpty();
        assertThat(cluster.job().at("/spec/template/spec/containers").findValuesAsText("image"))
                .contains("postgres:15");
        assertThat(cluster.all("Secret"))
                .singleElement()
                .satisfies(copy -> assertThat(
                                copy.at("/metadata/ownerReferences/0/kind").asText())
                        .isEqualTo("NetworkPolicy"));
        assertThat(cluster.report().kept()).isEqualTo(CLAIM);
    }

    @Test
    void permitsPodsOnlyAfterTheLastRestore() {
        cluster.stop(task(DataTask.Kind.Prefill, 2));
        cluster.bindClaims();
        cluster.endJob("Restore", 0, "");
        cluster.run(DataTask.keep(2, "store", List.of()));
        assertThat(cluster.hasPermit()).isFalse();
        assertThat(cluster.report().message()).contains("an incomplete copy");

        restore(RESTORED);
        assertThat(cluster.hasPermit()).isFalse();
        cluster.run(DataTask.keep(2, "store", List.of()));

        assertThat(cluster.hasPermit()).isTrue();
        assertThat(cluster.claims()).containsExactly("data-db-0=");
    }

    @Test
    void failsARestoreWhoseOwnersOrModesDiffer() {
        restore("checksum." + CLAIM + "=0123456789abcdef");

        assertThat(cluster.data().state()).isEqualTo(DataState.Restoring);
        assertThat(cluster.result().failure()).contains("differ from the saved ones");
    }

    @Test
    void givesNoPermitIfARestoredClaimWasReplaced() {
        restore(RESTORED);
        cluster.add(Manifests.boundClaim(CLAIM));

        cluster.run(DataTask.keep(2, "store", List.of()));

        assertThat(cluster.hasPermit()).isFalse();
        assertThat(cluster.report().message()).startsWith("the PVC data-db-0 was deleted during a move");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data-db-0", "data-db-7"})
    void touchesNoClaimWithFilesOfItsOwn(String claim) {
        cluster.api.namespaces.add("shop");
        cluster.api.allowed.add("shop");
        cluster.add(Manifests.boundClaim(claim));

        cluster.stop(task(DataTask.Kind.Prefill, 2));
        cluster.endJob("Check", 0, "checksum." + claim + "=0123456789abcdef");

        assertThat(cluster.result().failure()).startsWith("the PVC " + claim + " has files that no snapshot has");
        assertThat(cluster.claims()).containsExactly(claim + "=");
    }

    @Test
    void deletesAnEmptyClaimOfAnOrdinalThatTheSourceLacks() {
        cluster.api.namespaces.add("shop");
        cluster.api.allowed.add("shop");
        cluster.add(Manifests.boundClaim("data-db-1"));

        cluster.stop(task(DataTask.Kind.Prefill, 2));
        cluster.endJob("Check", 0, "checksum.data-db-1=" + ClaimMark.EMPTY);

        assertThat(cluster.claims()).containsExactly("data-db-0=Restoring");
    }

    @ParameterizedTest
    @CsvSource({"5f1c0a2b, ../etc", "5f1c0a2b, others", "latest, data-db-0"})
    void refusesASnapshotThatTheSourceHasMadeUp(String id, String claim) {
        cluster.stop(DataTask.builder(DataTask.Kind.Prefill, 2)
                .store("store")
                .transfer("1")
                .round(1)
                .snapshots(List.of(new Snapshot(id, Map.of(claim, ""), 1)))
                .build());

        assertThat(cluster.result().failure()).contains("does not fit");
        assertThat(cluster.claims()).isEmpty();
    }

    @Test
    void startsNoJobWhileThePodOfAnEarlierOneStillWrites() {
        cluster.stop(task(DataTask.Kind.Prefill, 2));
        ObjectNode earlier = cluster.jobPod("Running");

        cluster.stop(task(DataTask.Kind.Restore, 2));
        assertThat(cluster.all("Job")).isEmpty();

        cluster.api.objects.remove(ObjectRef.of(earlier));
        cluster.pass(Duration.ofSeconds(1));
        assertThat(cluster.variable("FINAL")).isEqualTo("true");
    }

    @Test
    void failsWhenAnImageCannotBePulled() {
        cluster.stop(task(DataTask.Kind.Prefill, 2));
        cluster.jobPod("Pending")
                .withObject("/status/containerStatuses/0/state/waiting")
                .put("reason", "ImagePullBackOff")
                .put("message", "not found");

        cluster.pass(Duration.ofSeconds(10));
        assertThat(cluster.data().result()).isNull();
        cluster.pass(Duration.ofSeconds(30));

        assertThat(cluster.result().failure()).endsWith("cannot start: not found");
    }

    @Test
    void aVersionWithoutDataDoesNotStartOnAnIncompleteCopy() {
        cluster.stop(task(DataTask.Kind.Prefill, 2));
        cluster.bindClaims();

        cluster.runWithoutData();

        assertThat(cluster.claims()).isEmpty();
        assertThat(cluster.all("StatefulSet")).hasSize(1);
    }

    @Test
    void startsAfreshOnAClaimThatReplacesAnIncompleteCopyButNotOnThatCopy() {
        cluster.stop(task(DataTask.Kind.Prefill, 2));
        cluster.bindClaims();
        cluster.all("PersistentVolumeClaim").get(0).withObject("/metadata").remove("annotations");
        cluster.run(DataTask.keep(0, "store", List.of()));
        assertThat(cluster.hasPermit()).isFalse();

        cluster.add(Manifests.boundClaim(CLAIM));
        cluster.run(DataTask.keep(0, "store", List.of()));

        assertThat(cluster.hasPermit()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"Prefill", "Restore"})
    void appliesNothingForAnEarlierLeadThatStartsTheComponentOnACopy(DataTask.Kind step) {
        cluster.stop(task(step, 2));
        cluster.bindClaims();
        cluster.endJob("Restore", 0, RESTORED);

        cluster.run(null);

        assertThat(cluster.all("StatefulSet")).isEmpty();
        assertThat(cluster.report().reason()).isEqualTo(ComponentReport.DATA_NOT_CURRENT);
    }

    @Test
    void deletingTheComponentLeavesNoCopy() {
        cluster.stop(task(DataTask.Kind.Prefill, 2));
        cluster.bindClaims();

        cluster.deleteComponent();

        assertThat(cluster.claims()).isEmpty();
        assertThat(cluster.all("ConfigMap")).isEmpty();
        assertThat(cluster.all("Job")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Secret/absent, p, the Secret absent",
        "ConfigMap/settings, b, the key b of the ConfigMap settings",
        "ServiceAccount/robot, '', the ServiceAccount robot",
        "ConfigMap/settings, a,"
    })
    void checksWhatThePodsNeedBeforeTheStop(String object, String key, @Nullable String lacking) {
        cluster.stop(
                task(DataTask.Kind.Prefill, 2).withNeeds(new DestinationNeeds(Map.of(object, List.of(key)), Map.of())));
        cluster.add(Manifests.object("v1", "ConfigMap", "settings", "data: {a: x}"));
        cluster.endJob("Restore", 0, "");

        if (lacking == null) {
            assertThat(cluster.result().failure()).isNull();
        } else {
            assertThat(cluster.result().failure()).contains(lacking);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void makesAClaimAsLargeAsInTheSource(boolean hasSmallerCopy) {
        if (hasSmallerCopy) {
            cluster.stop(task(DataTask.Kind.Prefill, 2));
        }
        cluster.stop(task(DataTask.Kind.Prefill, 2)
                .withRound(2)
                .withNeeds(new DestinationNeeds(Map.of(), Map.of(CLAIM, 5L << 30))));

        assertThat(cluster.all("PersistentVolumeClaim"))
                .extracting(Claim::requestedBytes)
                .containsExactly(5L << 30);
    }

    @ParameterizedTest
    @CsvSource({CHECKSUM + ", " + DataClusterFixture.SNAPSHOT, "0123456789abcdef, 0000aaaa"})
    void backsUpForTheWayBackOnlyIfThePodsHaveWritten(String found, String snapshot) {
        restore(RESTORED);
        cluster.run(DataTask.keep(2, "store", List.of()));

        cluster.stop(task(DataTask.Kind.Save, 2).withRound(0));
        cluster.endJob("Check", 0, "checksum." + CLAIM + "=" + found);
        if (!found.equals(CHECKSUM)) {
            cluster.endJob("Backup", 0, "snapshot=" + snapshot);
        }

        assertThat(cluster.result().snapshots()).extracting(Snapshot::id).containsExactly(snapshot);
    }

    @Test
    void goesBackWithoutAJobIfNoPodHasHadAPermit() {
        restore(RESTORED);

        cluster.stop(task(DataTask.Kind.Save, 2).withRound(0));

        assertThat(cluster.result().snapshots())
                .isEqualTo(task(DataTask.Kind.Restore, 2).snapshots());
    }

    @Test
    void aClaimThatHasComeBackEmptyNeitherGoesBackNorEndsItsSnapshots() {
        restore(RESTORED);
        cluster.run(DataTask.keep(2, "store", List.of()));
        cluster.add(Manifests.boundClaim(CLAIM));

        cluster.run(DataTask.keep(2, "store", List.of("expired")));
        assertThat(cluster.all("Job")).isEmpty();
        cluster.stop(task(DataTask.Kind.Save, 2).withRound(0));

        assertThat(cluster.result().failure()).contains(CLAIM);
    }

    @Test
    void deletingTheComponentLeavesAWholeCopyThatIsToBeKept() {
        restore(RESTORED);
        cluster.all("PersistentVolumeClaim")
                .get(0)
                .withObject("/metadata/annotations")
                .put("helm.sh/resource-policy", "keep");

        cluster.deleteComponent();

        assertThat(cluster.claims()).hasSize(1);
    }

    private void restore(String result) {
        cluster.stop(task(DataTask.Kind.Restore, 2));
        cluster.bindClaims();
        cluster.endJob("Restore", 0, result);
    }
}
