package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.WEB;
import static io.qonnect.agent.loop.Manifests.deployment;
import static io.qonnect.agent.loop.Manifests.object;
import static io.qonnect.agent.loop.Manifests.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.IgnoredFields;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.CronJobHandover;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ObjectNote;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the agent reports and keeps so that a move takes along what is in force, or waits. */
class StateInForceTest {
    private static final String SUSPEND = "spec: {suspend: true}";
    private static final String RESUME = "spec: {suspend: false}";
    private static final ObjectNode CRON = object("batch/v1", "CronJob", "bill", "spec: {schedule: hourly}");

    private final WatchedCluster cluster = new WatchedCluster();

    private static Command held(long seq, String hold) {
        ObjectNode held = CRON.deepCopy();
        held.withObject("/spec").put("suspend", true);
        held.withObject("/metadata/annotations").put(CronJobHandover.HELD, hold);
        return run(WEB, seq, 1, held);
    }

    private boolean isByHand() {
        return Objects.requireNonNull(cluster.report().workOrNone().schedule("bill"))
                .suspendedByHand();
    }

    private boolean isSuspended() {
        return cluster.live(CRON).at("/spec/suspend").asBoolean();
    }

    @Test
    void tellsASuspensionByHandFromAHoldAlsoIfTheHoldComesOnTop() {
        cluster.send(held(1, "true"));
        assertThat(isByHand()).isFalse();
        cluster.send(run(WEB, 2, 1, CRON));

        cluster.edit(CRON, SUSPEND);
        assertThat(isByHand()).isTrue();
        cluster.send(held(3, "true"));

        assertThat(isByHand()).isTrue();
    }

    @Test
    void letsAPersonResumeASuspensionThatCameAlong() {
        cluster.send(held(1, "true"));
        cluster.send(held(2, "by-hand"));
        assertThat(isSuspended()).isTrue();
        assertThat(isByHand()).isTrue();

        cluster.edit(CRON, RESUME);
        cluster.restart(held(3, "by-hand"));

        assertThat(isSuspended()).isFalse();
        assertThat(isByHand()).isFalse();
    }

    @Test
    void passesASuspensionOnInASecondMoveAndEndsItWithItsMark() {
        cluster.send(held(1, "by-hand"));

        cluster.send(held(2, "true"));
        assertThat(isByHand()).isTrue();

        cluster.send(run(WEB, 3, 1, CRON));
        assertThat(isSuspended()).isFalse();
        assertThat(cluster.live(CRON).path("status").has("lastScheduleTime")).isTrue();
    }

    @Test
    void neverReportsASuspensionThatItReverts() {
        cluster.send(run(1, object("batch/v1", "CronJob", "bill", RESUME)));

        cluster.edit(CRON, SUSPEND);

        assertThat(isSuspended()).isFalse();
        assertThat(cluster.reports.components)
                .flatMap(report -> report.workOrNone().schedules())
                .noneMatch(BatchJobStatus.Schedule::suspendedByHand);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollingUpdate: {partition: 1}", "type: OnDelete"})
    void notesAStatefulSetThatKeepsAnOlderRevision(String strategy) {
        ObjectNode set =
                object("apps/v1", "StatefulSet", "db", "spec: {replicas: 2, updateStrategy: {" + strategy + "}}");
        cluster.send(run(1, set));

        cluster.edit(set, "status: {replicas: 2, updatedReplicas: 1, currentRevision: db-1, updateRevision: db-2}");
        assertThat(cluster.noted(ObjectNote.Kind.PartialRollout)).containsExactly("StatefulSet/db");

        cluster.edit(set, "status: {updatedReplicas: 2, currentRevision: db-2}");
        assertThat(cluster.report().notes()).isEmpty();
    }

    @Test
    void notesAKeyThatAProgramFilledFromTheFirstReportAfterARestart() {
        ObjectNode secret = object("v1", "Secret", "login", "stringData: {user: admin}");
        cluster.send(run(1, secret)
                .withIgnoreDifferences(List.of(
                        new IgnoredFields("Secret", null, List.of("/stringData/token"), IgnoredFields.OnMove.Wait))));
        assertThat(cluster.report().notes()).isEmpty();

        cluster.edit(secret, "data: {token: c2VjcmV0}");
        cluster.restart();

        assertThat(cluster.report().notes())
                .containsExactly(new ObjectNote(
                        ObjectNote.Kind.FieldChanged,
                        "Secret/login",
                        "Secret/login differs from its manifest in /data/token"));
    }

    @Test
    void notesChangedReplicasOnlyWhileTheyDifferAndAMoveWaits() {
        ObjectNode web = deployment("web", "");
        cluster.send(run(1, web).withIgnoreDifferences(replicas(IgnoredFields.OnMove.Wait)));

        cluster.edit(web, "spec: {replicas: 0}");
        assertThat(cluster.noted(ObjectNote.Kind.FieldChanged)).containsExactly("Deployment/web");
        cluster.edit(web, "spec: {replicas: 1}");
        assertThat(cluster.report().notes()).isEmpty();
        cluster.edit(web, "spec: {replicas: 3}");
        cluster.send(run(2, web).withIgnoreDifferences(replicas(IgnoredFields.OnMove.Reset)));

        assertThat(cluster.report().notes()).isEmpty();
        assertThat(cluster.live(web).at("/spec/replicas").asInt()).isEqualTo(3);
    }

    private static List<IgnoredFields> replicas(IgnoredFields.OnMove onMove) {
        return List.of(new IgnoredFields("Deployment", "web", List.of("/spec/replicas"), onMove));
    }
}
