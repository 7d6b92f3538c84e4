package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.WEB;
import static io.qonnect.agent.loop.Manifests.configMap;
import static io.qonnect.agent.loop.Manifests.deployment;
import static io.qonnect.agent.loop.Manifests.moveAway;
import static io.qonnect.agent.loop.Manifests.object;
import static io.qonnect.agent.loop.Manifests.run;
import static io.qonnect.agent.loop.Manifests.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.FencedWorkloadMarker;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a paused component. In the set-up, a person has repaired its Deployment and its Secret, and deleted its Service. */
class PausedComponentTest {
    private static final ObjectNode SECRET = object("v1", "Secret", "login", "data: {password: b2xk}");
    private static final ObjectNode SERVICE = service("web", "ClusterIP", "web");
    private static final ObjectNode DEPLOYMENT = deployment("web", "image: broken");

    private final WatchedCluster cluster = new WatchedCluster();

    private static Command command(long seq, long generation, String address) {
        return run(WEB, seq, generation, SECRET, configMap("addresses", "db: " + address), SERVICE, DEPLOYMENT);
    }

    @BeforeEach
    void pauseAndRepair() {
        cluster.send(command(1, 1, "a"));
        cluster.send(command(2, 1, "a").withPaused(true));
        cluster.edit(DEPLOYMENT, "spec: {template: {spec: {image: repaired}}}");
        cluster.edit(SECRET, "data: {password: bmV3}");
        cluster.delete(SERVICE);
        cluster.becomeReady(DEPLOYMENT);
    }

    private void assertRepaired(boolean repaired) {
        assertThat(cluster.live(DEPLOYMENT).at("/spec/template/spec/image").asText())
                .isEqualTo(repaired ? "repaired" : "broken");
        assertThat(cluster.live(SECRET).at("/data/password").asText()).isEqualTo(repaired ? "bmV3" : "b2xk");
        assertThat(cluster.has(SERVICE)).isEqualTo(!repaired);
    }

    @Test
    void keepsTheRepairAcrossARestartAndANewStampUntilThePauseEnds() {
        cluster.restart(command(3, 1, "a").withPaused(true));
        cluster.pass(Duration.ofHours(1));
        assertRepaired(true);
        assertThat(cluster.report().stamp()).isEqualTo(new Stamp(7, 3));
        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Available);
        assertThat(cluster.report().reason()).isNull();

        cluster.send(command(4, 1, "a"));

        assertRepaired(false);
    }

    @Test
    void appliesAChangedAddressAndNothingElse() {
        cluster.restart(command(3, 1, "b").withPaused(true));

        assertThat(cluster.live(configMap("addresses", "")).at("/data/db").asText())
                .isEqualTo("b");
        assertRepaired(true);
    }

    @Test
    void appliesOnlyWhatANewVersionChanges() {
        cluster.send(command(3, 2, "a").withPaused(true));
        assertRepaired(true);

        ObjectNode rotated = object("v1", "Secret", "login", "data: {password: dGhpcmQ=}");
        Command third = run(WEB, 4, 3, rotated, SERVICE, DEPLOYMENT, configMap("added", ""))
                .withPaused(true);
        cluster.send(third);
        assertThat(cluster.live(SECRET).path("data")).isEqualTo(rotated.path("data"));
        assertThat(cluster.live(DEPLOYMENT).at("/spec/template/spec/image").asText())
                .isEqualTo("repaired");
        assertThat(cluster.has(configMap("added", ""))).isTrue();

        cluster.delete(configMap("added", ""));
        cluster.restart(third);
        assertThat(cluster.has(configMap("added", ""))).isFalse();
    }

    @Test
    void appliesTheSecretsOfAVersionThatCameWhileNoAgentRan() {
        cluster.restart(command(3, 2, "a").withPaused(true));

        assertThat(cluster.live(SECRET).path("data")).isEqualTo(SECRET.path("data"));
        assertThat(cluster.live(DEPLOYMENT).at("/spec/template/spec/image").asText())
                .isEqualTo("repaired");
    }

    @Test
    void stopsAndStartsACopyForAFailover() {
        cluster.send(moveAway(3).withPaused(true));
        assertThat(cluster.api.objects).isEmpty();

        cluster.send(command(4, 1, "a").withPaused(true));
        assertRepaired(false);
    }

    @Test
    void startsAWorkloadAgainThatTheWatchdogStopped() {
        ObjectNode stop =
                FencedWorkloadMarker.stop(cluster.live(DEPLOYMENT), "silence").orElseThrow();
        cluster.api.edit(ObjectRef.of(DEPLOYMENT), stop);

        cluster.send(command(3, 1, "a").withPaused(true));

        assertThat(cluster.live(DEPLOYMENT).at("/spec/replicas").asInt()).isEqualTo(1);
    }

    @Test
    void storesNothingFromWhichASecretCouldBeGuessed() {
        WatchedCluster other = new WatchedCluster();
        other.send(run(1, object("v1", "Secret", "login", "data: {password: b3RoZXI=}")));

        assertThat(digest(other)).isNotNull().isEqualTo(digest(cluster));
    }

    private static @Nullable String digest(WatchedCluster of) {
        return Objects.requireNonNull(
                        of.api.inventory(WEB.application()).components().get("web"))
                .details()
                .digests()
                .get("Secret/login");
    }

    @Test
    void reportsThePauseAfterARestartWithoutCommands() {
        cluster.restart();
        cluster.pass(Duration.ofMinutes(1));
        assertThat(cluster.report().paused()).isTrue();
        assertRepaired(true);

        cluster.send(command(3, 1, "a"));
        assertThat(cluster.report().paused()).isFalse();
    }
}
