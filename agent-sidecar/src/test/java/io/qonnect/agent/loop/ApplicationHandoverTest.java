package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.WEB;
import static io.qonnect.agent.loop.Manifests.boundClaim;
import static io.qonnect.agent.loop.Manifests.configMap;
import static io.qonnect.agent.loop.Manifests.delete;
import static io.qonnect.agent.loop.Manifests.deployment;
import static io.qonnect.agent.loop.Manifests.job;
import static io.qonnect.agent.loop.Manifests.pod;
import static io.qonnect.agent.loop.Manifests.reading;
import static io.qonnect.agent.loop.Manifests.run;
import static io.qonnect.agent.loop.Manifests.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the renaming of an application, whose Deployment, StatefulSet, settings and completed Job pass to the new name. */
class ApplicationHandoverTest {
    private static final ComponentKey TAKER = ComponentKey.parse("shop/store/main");
    private static final ObjectNode DEPLOYMENT = deployment("web", reading("settings"));
    private static final ObjectNode JOB = job("migrate", "", "");
    private static final ObjectNode MADE = boundClaim("data-db-0");
    private static final ObjectNode POD =
            pod("web-1-a", "web-1", "1", "", "phase: Running, conditions: [{type: Ready, status: 'True'}]");
    private static final List<ObjectNode> LASTING =
            List.of(configMap("settings", "a: b"), statefulSet("db", ""), DEPLOYMENT);
    private static final JsonNode[] OBJECTS =
            Stream.concat(LASTING.stream(), Stream.of(JOB)).toArray(JsonNode[]::new);
    private static final Command GIVE = run(WEB, 9, 1, OBJECTS);
    private static final Command TAKE = run(TAKER, 1, 1, OBJECTS)
            .withTakeOver(Stream.of(OBJECTS).collect(Collectors.toMap(ObjectIds::of, object -> "shop")));

    private WatchedCluster cluster = new WatchedCluster();
    private List<JsonNode> before = List.of();

    @BeforeEach
    void startTheGiver() {
        cluster.send(GIVE);
        cluster.make(MADE);
        ObjectNode pod = POD.deepCopy();
        pod.withObject("/metadata/labels").put("pod-template-hash", "1");
        pod.withObject("/metadata/ownerReferences/0")
                .put("apiVersion", "apps/v1")
                .put("kind", "ReplicaSet");
        cluster.make(pod);
        LASTING.subList(1, 3).forEach(cluster::becomeReady);
        cluster.complete(JOB);
        cluster.delete(JOB);
        before = identities();
    }

    /** Returns what would change if an object were created again or its pods restarted. */
    private List<JsonNode> identities() {
        return Stream.concat(LASTING.stream(), Stream.of(MADE))
                .map(cluster::live)
                .flatMap(live -> Stream.of(live.at("/metadata/uid"), live.at("/spec/template")))
                .toList();
    }

    private void assertHandedOver() {
        cluster.pass(Duration.ofMinutes(5));
        assertThat(identities()).isEqualTo(before);
        assertThat(LASTING).allMatch(object -> WatchedCluster.LABELS.isOf(cluster.live(object), TAKER));
        assertThat(cluster.has(JOB)).isFalse();
        assertThat(cluster.report(TAKER).condition()).isEqualTo(CopyCondition.Available);
        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Gone);
        assertThat(cluster.report().kept()).isNull();
    }

    @Test
    void movesTheObjectsWithTheirPodsAndClaims() {
        cluster.send(TAKE);
        assertThat(cluster.report().reason())
                .as("the giver's old command finds nothing to put back")
                .isNull();
        cluster.send(delete(WEB, 10));

        assertHandedOver();
        assertThat(cluster.loop.watched().podsOf(OwnershipLabeler.owner(TAKER))).hasSize(1);

        cluster.send(delete(TAKER, 2));
        assertThat(cluster.has(MADE)).isFalse();
    }

    @Test
    void survivesACrashAtEveryWriteInEitherOrderOfTheCommands() {
        for (int write = 1; write <= 9; write++) {
            for (Command[] commands : List.of(new Command[] {GIVE, TAKE}, new Command[] {TAKE, GIVE})) {
                cluster = new WatchedCluster();
                startTheGiver();
                cluster.api.dieAfter(write);
                assertThatThrownBy(() -> cluster.send(TAKE)).isInstanceOf(InMemoryMemberApi.Died.class);

                cluster.restart(commands);
                cluster.send(delete(WEB, 10));

                assertHandedOver();
            }
        }
    }

    @Test
    void theGiversStopWaitsForATakerThatIsBlocked() {
        ObjectNode foreign = configMap("foreign", "");
        cluster.make(foreign);
        cluster.send(TAKE.withObjects(
                Stream.concat(Stream.of(foreign), Stream.of(OBJECTS)).toList(), List.of(), List.of()));

        cluster.send(delete(WEB, 10));
        assertThat(identities()).isEqualTo(before);
        cluster.delete(foreign);

        assertHandedOver();
    }

    @Test
    void anOldCommandDoesNotTakeBackWhatWasPassedOn() {
        cluster.send(TAKE);
        cluster.send(run(WEB, 10, 2, OBJECTS)
                .withTakeOver(Stream.of(OBJECTS).collect(Collectors.toMap(ObjectIds::of, object -> "store"))));

        cluster.restart(TAKE);

        assertThat(LASTING).allMatch(object -> WatchedCluster.LABELS.isOf(cluster.live(object), WEB));
        assertThat(identities()).isEqualTo(before);
    }

    @Test
    void takesNothingThatTheCommandDoesNotName() {
        cluster.send(TAKE.withTakeOver(Map.of("Deployment/web", "shop")));

        assertThat(LASTING).allMatch(object -> WatchedCluster.LABELS.isOf(cluster.live(object), WEB));
    }
}
