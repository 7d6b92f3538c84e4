package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.WEB;
import static io.qonnect.agent.loop.Manifests.boundClaim;
import static io.qonnect.agent.loop.Manifests.claim;
import static io.qonnect.agent.loop.Manifests.delete;
import static io.qonnect.agent.loop.Manifests.deployment;
import static io.qonnect.agent.loop.Manifests.mounting;
import static io.qonnect.agent.loop.Manifests.moveAway;
import static io.qonnect.agent.loop.Manifests.object;
import static io.qonnect.agent.loop.Manifests.run;
import static io.qonnect.agent.loop.Manifests.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ExpiringClaim;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests an agent that retains claims for a day. In the set-up, a component has a listed claim and one of a StatefulSet. */
class ClaimRetentionTest {
    private static final ObjectNode FILES = boundClaim("files");
    private static final ObjectNode MADE = boundClaim("data-db-0");
    private static final ObjectNode SET = statefulSet("db", "");
    private static final ComponentKey OTHER = ComponentKey.parse("shop/other/web");

    private final WatchedCluster cluster = new WatchedCluster(Duration.ofDays(1));

    @BeforeEach
    void start() {
        cluster.send(run(1, FILES, SET));
        cluster.make(MADE);
    }

    @Test
    void deletesClaimsAndThenTheNamespaceAfterADayAlsoAcrossARestart() {
        cluster.send(delete(WEB, 2));
        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Gone);
        assertThat(cluster.report().kept()).isNull();
        assertThat(cluster.actions())
                .contains("Retained PersistentVolumeClaim/files", "Retained PersistentVolumeClaim/data-db-0");
        cluster.pass(Duration.ofHours(23));
        cluster.expiring = List.of();
        cluster.restart(delete(WEB, 2));
        assertThat(cluster.expiring).extracting(ExpiringClaim::name).containsExactly("data-db-0", "files");

        cluster.pass(Duration.ofHours(2));

        assertThat(cluster.api.objects).isEmpty();
        assertThat(cluster.api.namespaces).isEmpty();
        assertThat(cluster.expiring).isEmpty();
        assertThat(cluster.actions()).contains("Deleted PersistentVolumeClaim/files");
    }

    @Test
    void aRollbackGetsTheDataOfADroppedClaim() {
        String uid = cluster.uid(FILES);
        cluster.send(run(2, SET));
        assertThat(cluster.expiring).hasSize(1);

        cluster.send(run(3, FILES, SET));
        cluster.pass(Duration.ofDays(2));

        assertThat(cluster.uid(FILES)).isEqualTo(uid);
        assertThat(cluster.actions())
                .containsExactly("Retained PersistentVolumeClaim/files", "Restored PersistentVolumeClaim/files");
        assertThat(cluster.report().notes()).isEmpty();
    }

    @Test
    void anotherApplicationGetsTheClaimsByTheirNames() {
        List<String> uids = List.of(cluster.uid(FILES), cluster.uid(MADE));
        cluster.send(delete(WEB, 2));

        cluster.restart(delete(WEB, 2), run(OTHER, 1, 1, FILES, SET));
        cluster.pass(Duration.ofDays(2));

        assertThat(List.of(cluster.uid(FILES), cluster.uid(MADE))).isEqualTo(uids);
        assertThat(WatchedCluster.LABELS.isOf(cluster.live(FILES), OTHER)).isTrue();
    }

    @Test
    void aRunningApplicationThatOnlyMountsTheClaimKeepsIt() {
        cluster.send(run(OTHER, 1, 1, deployment("reader", mounting("files"))));

        cluster.send(delete(WEB, 2));
        assertThat(cluster.expiring).extracting(ExpiringClaim::name).containsExactly("data-db-0");
        cluster.pass(Duration.ofDays(2));

        assertThat(cluster.has(FILES)).isTrue();
    }

    @Test
    void obeysAPersonWhoRemovesTheMarkOrMountsTheClaim() {
        cluster.send(delete(WEB, 2));

        cluster.edit(FILES, "metadata: {labels: {qonnect.io/expiring: null}}");
        cluster.make(object("v1", "Pod", "rescue", "spec: {" + mounting("data-db-0") + "}"));
        cluster.pass(Duration.ofDays(2));

        assertThat(List.of(FILES, MADE)).allMatch(cluster::has);
        assertThat(cluster.expiring).isEmpty();
    }

    @Test
    void retainsNeitherEmptyClaimsNorThoseThatAMoveLeaves() {
        cluster.send(run(2, FILES, SET, claim("empty")));
        cluster.send(run(3, FILES, SET));
        cluster.send(moveAway(4));

        assertThat(cluster.has(claim("empty"))).isFalse();
        assertThat(cluster.expiring).isEmpty();
        assertThat(cluster.report().kept()).isEqualTo("data-db-0, files");
    }
}
