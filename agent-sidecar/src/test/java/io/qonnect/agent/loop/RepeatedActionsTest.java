package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.WEB;
import static io.qonnect.agent.loop.Manifests.boundClaim;
import static io.qonnect.agent.loop.Manifests.delete;
import static io.qonnect.agent.loop.Manifests.moveAway;
import static io.qonnect.agent.loop.Manifests.run;
import static io.qonnect.agent.loop.Manifests.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The lead drops the report of a copy that is gone, and writes a second event for each action that a later report repeats. */
class RepeatedActionsTest {
    private static final ObjectNode SET = statefulSet("db", "");

    private final WatchedCluster cluster = new WatchedCluster(Duration.ofDays(1));

    @Test
    void aComponentThatIsPublishedAgainReportsNoEarlierDeletion() {
        cluster.send(run(1, SET));
        cluster.send(delete(WEB, 2));
        assertThat(cluster.actions()).containsExactly("Deleted StatefulSet/db");

        cluster.send(run(3, SET));

        assertThat(cluster.actions()).isEmpty();
    }

    @Test
    void aComponentThatMovesAwayTwiceReportsEachDeletionOnce() {
        cluster.send(run(1, SET));
        cluster.send(moveAway(2));
        cluster.send(run(3, SET));
        cluster.send(moveAway(4));

        assertThat(cluster.actions()).containsExactly("Deleted StatefulSet/db");
    }

    @Test
    void aDeletionAfterAMoveReportsNothingOfTheMove() {
        cluster.send(run(1, SET));
        cluster.send(moveAway(2));
        cluster.send(delete(WEB, 3));

        assertThat(cluster.actions()).isEmpty();
    }

    @Test
    void anExpiredClaimIsReportedWithoutTheRemovalThatRetainedIt() {
        cluster.send(run(1, boundClaim("files"), SET));
        cluster.send(delete(WEB, 2));

        cluster.pass(Duration.ofDays(1).plusHours(1));

        assertThat(cluster.actions()).containsExactly("Deleted PersistentVolumeClaim/files");
    }
}
