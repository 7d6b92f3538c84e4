package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.kb.report.CopyCondition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a component becomes Available only once its pods are stable. Times are in seconds after 10:00. */
class StabilityPeriodTest {
    private static final String READY =
            "phase: Running, conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T10:00:%02dZ'}], ";
    private static final String PLAIN = "containers: [{name: web}]";
    private static final String PROBED = "containers: [{name: web, readinessProbe: {httpGet: {port: 80}}}]";

    private final ClusterFixture cluster = new ClusterFixture();

    private static String running(int since, String last) {
        return READY.formatted(since) + "containerStatuses: [{name: web, ready: true, restartCount: "
                + (last.isEmpty() ? 0 : 3) + ", lastState: {" + last
                + "}, state: {running: {startedAt: '2026-01-01T10:00:"
                + "%02d".formatted(since) + "Z'}}}]";
    }

    private static String died(int from, int to) {
        return "terminated: {exitCode: 3, reason: Error, startedAt: '2026-01-01T10:00:%02dZ', finishedAt: '2026-01-01T10:00:%02dZ'}"
                .formatted(from, to);
    }

    @ParameterizedTest
    @CsvSource({"10, Progressing", "13, Progressing", "14, Available"})
    void waitsIfThereIsNoReadinessProbe(int now, CopyCondition condition) {
        cluster.deployment(1).pod(PLAIN, running(10, "")).at(now);

        assertThat(cluster.verdict().condition()).isEqualTo(condition);
        assertThat(cluster.verdict().ready()).isEqualTo(1);
        assertThat(cluster.verdict().issue()).isNull();
    }

    /** A busy cluster may report the start of a container so late that its process has already exited. */
    @Test
    void startsThePeriodWhenALateEventArrives() {
        String creating =
                "phase: Pending, containerStatuses: [{name: web, state: {waiting: {reason: ContainerCreating}}}]";
        cluster.deployment(1).at(10).pod(PLAIN, creating).at(20).pod(PLAIN, running(10, ""));
        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Progressing);

        cluster.at(23).pod(PLAIN, running(10, ""));
        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(cluster.at(24).verdict().condition()).isEqualTo(CopyCondition.Available);
    }

    @Test
    void trustsAReadinessProbeAtOnce() {
        cluster.deployment(1).pod(PROBED, running(10, "")).at(10);

        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Available);
    }

    /**
     * The container ran for 6 s before it crashed, and was restarted at second 20. The stability period is then 8 s +
     * 1.5 x 6 s.
     */
    @ParameterizedTest
    @CsvSource({"20, Progressing", "36, Progressing", "37, Available"})
    void waitsLongerAfterACrash(int now, CopyCondition condition) {
        for (String spec : new String[] {PLAIN, PROBED}) {
            cluster.deployment(1).pod(spec, running(20, died(2, 8))).at(now);

            assertThat(cluster.verdict().condition()).isEqualTo(condition);
            assertThat(cluster.verdict().issue())
                    .isEqualTo(
                            condition == CopyCondition.Available
                                    ? null
                                    : HealthIssue.temporary(
                                            "CrashLoopBackOff",
                                            "container web of pod x-1-a ended with exit code 3 after 6 s, 3 times"));
        }
    }

    /**
     * A container that ended after months of running, as in a node restart, is no sign of instability and must not
     * lengthen the stability period.
     */
    @Test
    void waitsOnlyShortlyAfterALongRun() {
        String last = "terminated: {exitCode: 255, reason: Unknown, startedAt: '2025-06-01T10:00:00Z',"
                + " finishedAt: '2026-01-01T10:00:01Z'}";
        cluster.deployment(1).pod(PLAIN, running(10, last)).at(18);

        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Available);
    }

    /** The time that a container ran before its node went down says nothing of when it would crash. */
    @ParameterizedTest
    @CsvSource({"255, Unknown, 17, Progressing", "255, Unknown, 18, Available", "255, Error, 18, Progressing"})
    void waitsOnlyShortlyAfterANodeRestart(int code, String reason, int now, CopyCondition condition) {
        String last =
                "terminated: {exitCode: %d, reason: %s, startedAt: '2026-01-01T09:53:00Z', finishedAt: '2026-01-01T10:00:01Z'}"
                        .formatted(code, reason);
        cluster.deployment(1).pod(PROBED, running(10, last)).at(now);

        assertThat(cluster.verdict().condition()).isEqualTo(condition);
    }

    /**
     * The agent must count the ready pods itself, because the Deployment's replica counts come from another watch and
     * may be outdated.
     */
    @Test
    void countsReadyPodsDirectly() {
        cluster.deployment(1)
                .pod(
                        PLAIN,
                        "phase: Running, conditions: [{type: Ready, status: 'False'}], containerStatuses: [{name: web,"
                                + " restartCount: 1, state: {" + died(10, 11) + "}}]")
                .at(30);

        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(cluster.verdict().ready()).isZero();
        assertThat(cluster.verdict().wanted()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "apps/v1 | StatefulSet | controller-revision-hash: x-7 | replicas: 1 | replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1, updateRevision: x-7",
                "apps/v1 | DaemonSet | pod-template-generation: '1' | '' | desiredNumberScheduled: 1, currentNumberScheduled: 1, updatedNumberScheduled: 1, numberReady: 1, numberAvailable: 1",
                "batch/v1 | Job | batch.kubernetes.io/job-name: x | parallelism: 1 | active: 1, ready: 1"
            })
    void appliesToEveryWorkload(String apiVersion, String kind, String labels, String spec, String status) {
        cluster.workload(apiVersion, kind, spec, status)
                .pod("x-0", "x", labels, "nodeName: n, " + PLAIN, running(20, died(2, 8)))
                .at(25);
        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Progressing);

        assertThat(cluster.at(37).verdict().condition()).isEqualTo(CopyCondition.Available);
    }

    /** A Job creates a new pod for each attempt instead of restarting a container. */
    @Test
    void waitsLongerAfterAFailedPodOfAJob() {
        cluster.workload("batch/v1", "Job", "parallelism: 1, completions: 1", "active: 1, ready: 1, failed: 1")
                .pod(
                        "x-a",
                        "x",
                        "",
                        PLAIN,
                        "phase: Failed, containerStatuses: [{name: web, state: {" + died(2, 8) + "}}]")
                .pod("x-b", "x", "", "nodeName: n, " + PLAIN, running(20, ""))
                .at(25);

        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(cluster.verdict().issue())
                .extracting(HealthIssue::message)
                .isEqualTo("container web of pod x-a ended with exit code 3 after 6 s");
        assertThat(cluster.at(37).verdict().condition()).isEqualTo(CopyCondition.Available);
    }

    /**
     * A Job with many short tasks would never become Available if each of its pods had to run for the stability period.
     */
    @Test
    void doesNotWaitAfterASuccessfulPodOfAJob() {
        String done = "terminated: {exitCode: 0, reason: Completed, startedAt: '2026-01-01T10:00:05Z',"
                + " finishedAt: '2026-01-01T10:00:09Z'}";
        cluster.workload("batch/v1", "Job", "parallelism: 1, completions: 9", "active: 1, ready: 1, succeeded: 1")
                .pod("x-a", "x", "", PLAIN, "phase: Succeeded, containerStatuses: [{name: web, state: {" + done + "}}]")
                .pod("x-b", "x", "", "nodeName: n, " + PLAIN, running(10, ""))
                .at(10);

        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Available);
    }

    /** The status of the Job counts a pod only some time after the pod has ended. */
    @Test
    void keepsAJobAvailableBetweenItsPods() {
        String done =
                "terminated: {exitCode: %d, startedAt: '2026-01-01T10:00:05Z', finishedAt: '2026-01-01T10:00:09Z'}";
        String pod = "phase: %s, containerStatuses: [{name: web, state: {" + done + "}}]";
        cluster.workload("batch/v1", "Job", "parallelism: 1, completions: 9", "active: 0, ready: 0")
                .at(10)
                .pod("x-a", "x", "", PLAIN, pod.formatted("Succeeded", 0));
        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Available);

        cluster.pod("x-b", "x", "", "nodeName: n, " + PLAIN, "phase: Pending");
        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Available);

        cluster.pod("x-a", "x", "", PLAIN, pod.formatted("Failed", 1));
        assertThat(cluster.verdict().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(cluster.verdict().issue())
                .extracting(HealthIssue::message)
                .isEqualTo("container web of pod x-a ended with exit code 1 after 4 s");
    }

    /**
     * The Camel K operator reports an integration as ready as soon as its pod is ready, and the pod has no probe by
     * default. The stability period must therefore apply to integrations too.
     */
    @Test
    void appliesToCamelK() {
        cluster.object(
                        "camel.apache.org/v1",
                        "Integration",
                        "phase: Running, replicas: 1, conditions: [{type: Ready, status: 'True'}]")
                .camelPod(PLAIN, running(20, died(2, 8)));

        assertThat(cluster.at(25).verdict().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(cluster.verdict().issue()).extracting(HealthIssue::reason).isEqualTo("CrashLoopBackOff");
        assertThat(cluster.at(37).verdict().condition()).isEqualTo(CopyCondition.Available);
    }
}
