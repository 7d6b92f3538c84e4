package io.qonnect.planner.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.planner.liveness.LivenessChange.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterLivenessTrackerTest {
    private static final long SECOND = 1_000_000_000L;

    private final ClusterLivenessTracker liveness = new ClusterLivenessTracker(
            LivenessTimeouts.of(
                    Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ofSeconds(10), 0.5, Duration.ZERO),
            cluster -> false);
    private final List<LivenessChange> changes = new ArrayList<>();
    private long now;
    private boolean readable = true;

    private void hear(String... clusters) {
        for (String cluster : clusters) {
            changes.addAll(liveness.recordHeartbeat(cluster, now));
        }
    }

    /** Sends the first heartbeats, whose events are not part of the test. */
    private void appear(String... clusters) {
        hear(clusters);
        assertThat(kinds()).hasSize(clusters.length).containsOnly(Kind.Appeared);
        changes.clear();
    }

    /** Lets seconds pass in which the given clusters send heartbeats every second. */
    private void pass(int seconds, String... beating) {
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            hear(beating);
            advance();
        }
    }

    /**
     * Evaluates the timeouts, and immediately confirms the silence of each Suspected cluster unless the test has made
     * the reports unreadable.
     */
    private void advance() {
        changes.addAll(liveness.advance(now));
        if (readable) {
            changes.stream()
                    .filter(change -> change.kind() == Kind.Suspected && change.cluster() != null)
                    .forEach(change -> liveness.readTo(String.valueOf(change.cluster()), now));
        }
    }

    /**
     * Lets seconds pass in which the agent of cluster a reports an unresponsive API server, while the other clusters
     * are healthy.
     */
    private void passWithoutTheApiServerOfA(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            liveness.markUnanswered("a", now, 0);
            hear("b", "c");
            advance();
        }
    }

    private List<Kind> kinds() {
        return changes.stream().map(LivenessChange::kind).toList();
    }

    @Test
    void losesSilentCluster() {
        appear("a", "b", "c");
        pass(3, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
        assertThat(changes.get(0).text()).isEqualTo("a has sent no heartbeats for 3 s; nothing new goes there");
        pass(6, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
        pass(1, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
        assertThat(changes.get(1).text()).isEqualTo("a has sent no heartbeats for 10 s and counts as lost");
    }

    @Test
    void awaitsNextAgentAfterCleanShutdown() {
        appear("a", "b", "c");
        liveness.awaitAgent("a", true);
        pass(59, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
        hear("a");
        liveness.awaitAgent("a", false);
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);

        pass(9, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
        pass(1, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void losesClusterWithoutNextAgent() {
        appear("a", "b", "c");
        liveness.awaitAgent("a", true);
        pass(60, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    /**
     * A cluster whose registration is read late may have older heartbeats than other clusters. Adding that cluster must
     * not shorten the wait for first heartbeats.
     */
    @Test
    void keepsWaitingTimeWhenClusterIsAddedLate() {
        liveness.markRemembered("a", 2 * SECOND);
        liveness.markRemembered("b", SECOND);
        assertThat(liveness.awaitsFirstHeartbeat(5 * SECOND - 1)).isTrue();
        assertThat(liveness.awaitsFirstHeartbeat(5 * SECOND)).isFalse();
    }

    @Test
    void recoversSuspectedCluster() {
        appear("a", "b", "c");
        pass(5, "b", "c");
        hear("a");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);
        assertThat(kinds()).containsExactly(Kind.Suspected, Kind.Recovered);
    }

    @Test
    void returnsAfterHoldTime() {
        appear("a", "b", "c");
        pass(10, "b", "c");
        hear("a");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Returning);
        pass(9, "a", "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Returning);
        pass(1, "a", "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);
        assertThat(kinds()).containsExactly(Kind.Suspected, Kind.Lost, Kind.Returning, Kind.Returned);
    }

    @Test
    void doublesHoldTimeAfterSecondLoss() {
        appear("a", "b", "c");
        pass(10, "b", "c");
        hear("a");
        pass(10, "a", "b", "c");
        pass(10, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
        hear("a");
        pass(19, "a", "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Returning);
        pass(1, "a", "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);
    }

    @Test
    void resetsHoldTimeAfterCalmPeriod() {
        appear("a", "b", "c");
        for (int losses = 0; losses < 3; losses++) {
            pass(10, "b", "c");
            pass(41, "a", "b", "c");
        }
        pass(400, "a", "b", "c");
        pass(10, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
        hear("a");
        pass(10, "a", "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);
    }

    @Test
    void doesNotCountSilenceAsCalmPeriod() {
        appear("a", "b", "c");
        pass(10, "b", "c");
        pass(11, "a", "b", "c");
        pass(400, "c");
        assertThat(liveness.massFailure()).isPresent();
        changes.addAll(liveness.resume(now));
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);

        hear("a");
        pass(19, "a", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Returning);
        pass(1, "a", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);
    }

    @Test
    void losesReturningClusterWhenSilentAgain() {
        appear("a", "b", "c");
        pass(10, "b", "c");
        hear("a");
        pass(10, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void losesClusterWhoseApiServerFails() {
        appear("a", "b", "c");
        passWithoutTheApiServerOfA(10);
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
        assertThat(changes.get(0).text())
                .isEqualTo("the API server of a has not answered its agent for 3 s; nothing new goes there");
        assertThat(changes.get(1).text())
                .isEqualTo("the API server of a has not answered its agent for 10 s and counts as lost");
    }

    @Test
    void reportsSilenceWhenAgentDiesAfterApiServer() {
        appear("a", "b", "c");
        passWithoutTheApiServerOfA(5);
        pass(5, "b", "c");
        assertThat(changes.get(1).text()).isEqualTo("a has sent no heartbeats for 10 s and counts as lost");
    }

    @Test
    void returnsOnceApiServerAnswersForHoldTime() {
        appear("a", "b", "c");
        passWithoutTheApiServerOfA(20);
        hear("a");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Returning);
        pass(10, "a", "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);
        assertThat(kinds()).containsExactly(Kind.Suspected, Kind.Lost, Kind.Returning, Kind.Returned);
    }

    @Test
    void keepsClusterWhoseApiServerAnswersSometimes() {
        appear("a", "b", "c");
        for (int i = 0; i < 5; i++) {
            passWithoutTheApiServerOfA(4);
            hear("a");
            assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);
        }
        assertThat(kinds()).containsOnly(Kind.Suspected, Kind.Recovered);
    }

    @Test
    void restartsHoldTimeWhenApiServerFails() {
        appear("a", "b", "c");
        passWithoutTheApiServerOfA(10);
        hear("a");
        pass(5, "a", "b", "c");
        passWithoutTheApiServerOfA(4);
        pass(10, "a", "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Returning);
        pass(1, "a", "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);
    }

    @Test
    void losesClusterWhoseApiServerNeverAnswered() {
        appear("b", "c");
        passWithoutTheApiServerOfA(5);
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
        passWithoutTheApiServerOfA(6);
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void treatsManyFailedApiServersAsMassFailure() {
        appear("a", "b", "c");
        for (int i = 0; i < 20; i++) {
            now += SECOND;
            liveness.markUnanswered("a", now, 0);
            liveness.markUnanswered("b", now, 0);
            hear("c");
            advance();
        }
        assertThat(kinds()).containsExactly(Kind.Suspected, Kind.Suspected, Kind.MassFailure);
    }

    @Test
    void losesNoClusterDuringMassFailure() {
        appear("a", "b", "c");
        pass(20, "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
        assertThat(liveness.state("b")).isEqualTo(ClusterState.Suspected);
        assertThat(kinds()).containsExactly(Kind.Suspected, Kind.Suspected, Kind.MassFailure);
        assertThat(changes.get(2).text())
                .isEqualTo(
                        "2 of 3 clusters stopped responding at once, more than the share of 0.5; none is declared lost until"
                                + " they respond again or an operator resumes");

        hear("a");
        pass(1, "a", "c");
        assertThat(liveness.massFailure()).isEmpty();
        assertThat(liveness.state("b")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void endsMassFailureStopOnResume() {
        appear("a", "b", "c");
        pass(20, "c");
        changes.clear();
        changes.addAll(liveness.resume(now));
        assertThat(kinds()).containsExactly(Kind.MassFailureOver, Kind.Lost, Kind.Lost);
    }

    @Test
    void losesOneOfTwoClusters() {
        appear("a", "b");
        pass(10, "b");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void restartsTimeoutsAfterPause() {
        appear("a", "b", "c");
        now += 60 * SECOND;
        liveness.restart(now);
        pass(2);
        assertThat(changes).isEmpty();
        pass(8);
        assertThat(kinds()).contains(Kind.Suspected);
    }

    @Test
    void losesClusterWithoutAnyHeartbeat() {
        liveness.add("x", now);
        appear("a", "b");
        assertThat(liveness.state("x")).isEqualTo(ClusterState.Suspected);
        pass(10, "a", "b");
        assertThat(liveness.state("x")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void returnsNextDeadline() {
        appear("a");
        assertThat(liveness.next()).hasValue(now + 3 * SECOND);
        pass(3);
        assertThat(liveness.next()).hasValue(10 * SECOND);
    }

    @Test
    void losesReturningClusterOnResume() {
        appear("a", "b", "c", "d", "e");
        pass(10, "b", "c", "d", "e");
        hear("a");
        pass(20, "e");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Returning);
        assertThat(liveness.massFailure()).isPresent();

        changes.clear();
        changes.addAll(liveness.resume(now));

        assertThat(kinds()).containsExactly(Kind.MassFailureOver, Kind.Lost, Kind.Lost, Kind.Lost, Kind.Lost);
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void schedulesLossOfSilentReturningCluster() {
        appear("a", "b", "c");
        pass(10, "b", "c");
        hear("a");
        pass(6, "a", "b", "c");
        long last = now;
        for (int second = 0; second < 9; second++) {
            pass(1, "b", "c");
            assertThat(liveness.next().orElseThrow()).isGreaterThan(now);
        }
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Returning);

        pass(1, "b", "c");

        assertThat(now - last).isEqualTo(10 * SECOND);
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void addsClusterThatJoinsBeforeItsNodesAreReady() {
        appear("b", "c");
        for (int i = 0; i < 20; i++) {
            now += SECOND;
            liveness.markUnready("a", now, 0);
            hear("b", "c");
            advance();
        }
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);

        hear("a");

        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);
        assertThat(kinds()).containsExactly(Kind.Lost, Kind.Appeared);
    }

    @Test
    void doesNotTreatOldHeartbeatAsSignOfLife() {
        liveness.markRemembered("a", now);
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
        assertThat(liveness.awaitsFirstHeartbeat(now)).isTrue();

        hear("a");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);
        assertThat(liveness.awaitsFirstHeartbeat(now)).isFalse();
    }

    @Test
    void limitsWaitForFirstHeartbeat() {
        liveness.markRemembered("a", now);
        pass(3, "b");
        assertThat(liveness.awaitsFirstHeartbeat(now)).isFalse();
    }

    /**
     * Lets the given clusters be silent for some seconds and then send heartbeats again, while the other clusters stay
     * on time.
     */
    private void afterOthersWereLate(int seconds, String... late) {
        appear("a", "b", "c", "d", "e");
        List<String> inTime = new ArrayList<>(List.of("a", "b", "c", "d", "e"));
        inTime.removeAll(List.of(late));
        pass(seconds - 1, inTime.toArray(String[]::new));
        pass(1, "a", "b", "c", "d", "e");
    }

    @Test
    void extendsLimitWhileOthersAreLate() {
        afterOthersWereLate(8, "b", "c");
        pass(15, "b", "c", "d", "e");
        assertThat(liveness.state("a")).as("8 s were no loss: 16 s are").isEqualTo(ClusterState.Suspected);
        pass(1, "b", "c", "d", "e");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void keepsLimitWhenOnlyOneOtherIsLate() {
        afterOthersWereLate(8, "b");
        pass(10, "b", "c", "d", "e");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void extendsLimitOfClusterThatIsOftenLate() {
        afterOthersWereLate(8, "a");
        pass(15, "b", "c", "d", "e");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
    }

    @Test
    void forgetsOldDelays() {
        afterOthersWereLate(8, "b", "c");
        pass(601, "a", "b", "c", "d", "e");
        pass(10, "b", "c", "d", "e");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    /**
     * A failed broker was the partition leader for the topics of a third of the clusters. Those clusters keep running,
     * so the time in which their reports cannot be read must not count as silence.
     */
    @Test
    void doesNotCountUnreadableTimeAsSilence() {
        appear("a", "b", "c");
        readable = false;
        pass(11, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
        assertThat(liveness.isUnread("a")).isTrue();

        liveness.readTo("a", now);
        assertThat(liveness.isUnread("a")).isFalse();
        pass(6, "b", "c");
        assertThat(liveness.state("a"))
                .as("its agent finds the new leader meanwhile")
                .isEqualTo(ClusterState.Suspected);
        pass(1, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void losesPermanentlyUnreadableCluster() {
        appear("a", "b", "c");
        readable = false;
        pass(39, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
        pass(1, "b", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    /** Lets seconds pass in which c is healthy, and the given clusters report a silent API server with a patience of five minutes. */
    private void passPatiently(int seconds, String... clusters) {
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            Stream.of(clusters).forEach(cluster -> liveness.markUnanswered(cluster, now, 300 * SECOND));
            hear("c");
            advance();
        }
    }

    @Test
    void losesAClusterWithoutItsApiServerOnlyAfterItsPatience() {
        appear("a", "c");
        passPatiently(300, "a");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);

        passPatiently(10, "a");

        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void patienceEndsWithTheAgentAndCausesNoMassFailure() {
        appear("a", "b", "c");
        passPatiently(60, "a", "b");

        passPatiently(10, "a");

        assertThat(liveness.state("a")).isEqualTo(ClusterState.Suspected);
        assertThat(liveness.state("b")).isEqualTo(ClusterState.Lost);
    }

    @Test
    void aPatientWaitDoesNotDelayTheNextFailover() {
        appear("a", "c");
        passPatiently(180, "a");
        pass(1, "a", "c");
        assertThat(liveness.state("a")).isEqualTo(ClusterState.Alive);

        pass(10, "c");

        assertThat(liveness.state("a")).isEqualTo(ClusterState.Lost);
    }
}
