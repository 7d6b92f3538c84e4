package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.deployment;
import static io.qonnect.agent.loop.Manifests.moveAway;
import static io.qonnect.agent.loop.Manifests.object;
import static io.qonnect.agent.loop.Manifests.pod;
import static io.qonnect.agent.loop.Manifests.run;
import static io.qonnect.agent.loop.Manifests.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ReplicaSetView;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.ContainerExit;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.CopyDetails;
import io.qonnect.kb.report.ObjectReport;
import io.qonnect.kb.report.PodReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the objects and pods in an agent's reports, and what they add to the number and the size of the reports. */
class ReportedPodsTest {
    private static final String ONE = "containers: [{name: main}]";
    private static final String RUNS = "ready: true, state: {running: {startedAt: '1970-01-01T00:00:00Z'}}";
    private static final String BACKS_OFF = "restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}";
    private static final String READY = "phase: Running, conditions: [{type: Ready, status: 'True'}], ";
    private static final String PASSWORD = "correct-horse-battery-staple";
    private static final String TOKEN =
            IntStream.range(0, 80).mapToObj(index -> "horse" + index).collect(Collectors.joining());
    private static final ObjectNode WEB_SET = deployment("web", ONE);
    private static final ObjectNode SECRET =
            object("v1", "Secret", "login", "stringData: {password: " + PASSWORD + "}");
    private static final Command RUN = run(1, WEB_SET, service("web", "ClusterIP", "web"), SECRET);

    private final WatchedCluster cluster = new WatchedCluster();

    @BeforeEach
    void serve() {
        cluster.send(RUN);
        cluster.make(running("web-1-a"));
        cluster.becomeReady(WEB_SET);
        cluster.pass(Duration.ofMinutes(1));
    }

    private static ObjectNode webPod(String name, String spec, String status) {
        ObjectNode pod = pod(name, "web-1", "1", spec, status);
        pod.withObject("/metadata").put("creationTimestamp", "2026-01-01T00:00:00Z");
        return pod;
    }

    private static ObjectNode running(String name) {
        return webPod(name, ONE, READY + "containerStatuses: [{name: main, " + RUNS + "}]");
    }

    private static ObjectNode crashing(String name, String words) {
        ObjectNode pod = webPod(name, ONE, "phase: Running, containerStatuses: [{name: main, " + BACKS_OFF + "}]");
        pod.withObject("/status/containerStatuses/0/lastState/terminated")
                .put("exitCode", 2)
                .put("reason", "Error")
                .put("message", words);
        return pod;
    }

    private CopyDetails details() {
        cluster.pass(ComponentReporter.DETAILS_DELAY);
        return Objects.requireNonNull(cluster.report().details());
    }

    private PodReport reported(ObjectNode pod) {
        cluster.make(pod);
        return details().pods().stream()
                .filter(one -> one.name().equals(ObjectRef.of(pod).name()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void listsObjectsAndPods() {
        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Available);
        assertThat(details().objects())
                .extracting(object -> object.kind() + "/" + object.name() + " " + object.state())
                .containsExactly("Deployment/web Ready", "Secret/login Applied", "Service/web Applied");
        assertThat(Json.text(details().pods())).isEqualTo("""
                [{"name":"web-1-a","state":"Running","ready":1,"containers":1,"node":"n1","created":"2026-01-01T00:00:00Z"}]""");
    }

    @Test
    void saysSinceWhenNoPodIsReadyInEveryLaterReport() {
        assertThat(cluster.report().troubledSince()).isNull();
        cluster.edit(WEB_SET, "status: {readyReplicas: 0, availableReplicas: 0}");
        reported(crashing("web-1-a", "first"));
        Instant since = cluster.report().troubledSince();

        cluster.pass(Duration.ofMinutes(1));
        reported(crashing("web-1-a", "second"));
        assertThat(cluster.report().troubledSince()).isNotNull().isEqualTo(since);
    }

    @Test
    void reportsNothingAtRest() {
        cluster.reports.components.clear();
        for (int hour = 0; hour < 24; hour++) {
            cluster.edit(running("web-1-a"), "metadata: {annotations: {touched: '" + hour + "'}}");
            cluster.pass(Duration.ofHours(1));
        }
        assertThat(cluster.reports.components).isEmpty();
    }

    @Test
    void mergesChangesOfPodsAloneIntoOneReportThatOtherwiseRepeatsTheLast() {
        ComponentReport before = cluster.report();
        cluster.reports.components.clear();
        for (int i = 0; i < 20; i++) {
            cluster.api.make(webPod("web-1-done" + i, ONE, "phase: Succeeded"));
            cluster.pass(Duration.ofMillis(100));
        }
        assertThat(details().morePods()).isEqualTo(17);
        assertThat(cluster.reports.components)
                .extracting(report -> report.withDetails(null))
                .containsExactly(before.withDetails(null));
    }

    @Test
    void quotesTheLastLinesOfACrashWithoutSecretsOrControlCharacters() {
        PodReport pod = reported(crashing(
                "web-1-b",
                "noise\n".repeat(50) + "\u001b[31mlogin " + PASSWORD + " refused\u001b[0m\n\u001b]0;title\u0007bye\n"));

        assertThat(pod.state()).isEqualTo("CrashLoopBackOff");
        assertThat(pod.troubled()).isTrue();
        assertThat(pod.restarts()).isEqualTo(3);
        assertThat(pod.message()).isEqualTo("container main of pod web-1-b ended with exit code 2 after 0 s, 4 times");
        assertThat(pod.exit())
                .isEqualTo(new ContainerExit(
                        2, "Error", null, true, "noise\n".repeat(18) + "login *** refused\n\uFFFD]0;title\uFFFDbye"));
    }

    /** The lengths put the password across the places where the sentence of the copy and the last words are cut. */
    @ParameterizedTest
    @CsvSource({"45, 400", "400, 225", "400, 985"})
    void leavesNoPartOfASecretWhereATextIsCut(int before, int after) {
        cluster.edit(WEB_SET, "metadata: {annotations: {deployment.kubernetes.io/revision: '1'}}");
        cluster.loop.watched().replicaSet(new ReplicaSetView("shop", "web-1", "web", "1"));
        reported(crashing("web-1-b", "x".repeat(before) + PASSWORD + "y".repeat(after)));

        assertThat(cluster.report().message()).contains("yyy");
        assertThat(Json.text(cluster.report())).doesNotContain("correct", "staple");
    }

    @Test
    void quotesNothingUntilARestartedAgentKnowsTheSecrets() {
        reported(crashing("web-1-b", "login " + PASSWORD));
        cluster.restart();
        assertThat(Json.text(details())).contains("CrashLoopBackOff").doesNotContain("login ", PASSWORD);

        cluster.send(RUN);
        assertThat(Json.text(details())).contains("login ***");
    }

    @Test
    void listsTroubledPodsFirstAndCountsTheOthers() {
        for (int i = 0; i < 200; i++) {
            cluster.api.make(i < 188 ? running("web-1-n" + i) : crashing("web-1-z" + i, "w".repeat(4096)));
        }
        CopyDetails details = details();

        assertThat(details.pods()).hasSize(10).allMatch(PodReport::troubled);
        assertThat(details.morePods()).isEqualTo(191);
        assertThat(details.moreTroubledPods()).isEqualTo(2);
        assertThat(details.pods())
                .filteredOn(pod -> Objects.requireNonNull(pod.exit()).lastWords() != null)
                .hasSize(3);
        assertThat(Json.bytes(cluster.report()).length).isLessThan(8_000);
    }

    @Test
    void callsAWorkloadFailedWhosePodCannotStart() {
        cluster.edit(
                WEB_SET,
                "metadata: {annotations: {deployment.kubernetes.io/revision: '1'}}, status: {availableReplicas: 0}");
        cluster.loop.watched().replicaSet(new ReplicaSetView("shop", "web-1", "web", "1"));
        assertThat(details().objects().get(0).state()).isEqualTo(ObjectReport.State.Progressing);

        reported(webPod(
                "web-1-a",
                ONE,
                "phase: Pending, containerStatuses: [{name: main, state: {waiting: {reason: InvalidImageName}}}]"));

        assertThat(details().objects().get(0))
                .isEqualTo(new ObjectReport("Deployment", "web", ObjectReport.State.Failed, null));
    }

    @Test
    void namesTheInitContainerThatFails() {
        PodReport pod = reported(webPod("web-1-b", ONE + ", initContainers: [{name: fetch}, {name: migrate}]", """
                phase: Pending,
                initContainerStatuses: [{name: fetch, state: {terminated: {exitCode: 0, reason: Completed}}},
                  {name: migrate, state: {terminated: {exitCode: 1, reason: Error, message: no such table}}}],
                containerStatuses: [{name: main, state: {waiting: {reason: PodInitializing}}}]"""));

        assertThat(pod.state()).isEqualTo("Init:Error");
        assertThat(pod.container()).isEqualTo("migrate");
        assertThat(pod.exit()).isEqualTo(new ContainerExit(1, "Error", null, false, "no such table"));
    }

    @Test
    void countsASidecarAndRemembersItsRestart() {
        PodReport pod = reported(webPod(
                "web-1-b",
                ONE + ", initContainers: [{name: proxy, restartPolicy: Always}]",
                READY + "containerStatuses: [{name: main, " + RUNS
                        + "}], initContainerStatuses: [{name: proxy, started: true, restartCount: 1, " + RUNS
                        + ", lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}]"));

        assertThat(pod)
                .extracting(
                        PodReport::state,
                        PodReport::ready,
                        PodReport::containers,
                        PodReport::troubled,
                        PodReport::container)
                .containsExactly("Running", 2, 2, false, "proxy");
        assertThat(pod.message()).contains("OOMKilled");
    }

    @Test
    void saysWhyAPodWaits() {
        ObjectNode unscheduled = webPod(
                "web-1-b",
                ONE,
                "phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: 1 Insufficient cpu}]");
        unscheduled.withObject("/spec").remove("nodeName");
        String waiting = "phase: Pending, containerStatuses: [{name: main, state: {waiting: {%s}}}]";

        assertThat(reported(unscheduled))
                .extracting(PodReport::state, PodReport::node, PodReport::unstarted, PodReport::message)
                .containsExactly("Pending", null, true, "pod web-1-b waits for a node: 1 Insufficient cpu");
        assertThat(reported(webPod("web-1-c", ONE, waiting.formatted("reason: ErrImagePull, message: not found")))
                        .message())
                .endsWith("ErrImagePull not found");
        assertThat(reported(webPod("web-1-d", ONE, waiting.formatted("reason: ContainerCreating"))))
                .extracting(PodReport::state, PodReport::troubled)
                .containsExactly("ContainerCreating", false);
    }

    @Test
    void tellsAnEvictionFromAnOrderlyStop() {
        ObjectNode stopped = webPod(
                "web-1-c",
                ONE,
                "phase: Running, containerStatuses: [{name: main, state: {terminated: {exitCode: 143, reason: Error}}}]");
        stopped.withObject("/metadata").put("deletionTimestamp", "2026-01-01T00:01:00Z");

        assertThat(reported(webPod("web-1-b", ONE, "phase: Failed, reason: Evicted, message: low on memory")))
                .extracting(PodReport::state, PodReport::troubled, PodReport::message)
                .containsExactly("Evicted", true, "pod web-1-b failed: low on memory");
        assertThat(reported(stopped))
                .extracting(PodReport::state, PodReport::troubled, PodReport::exit)
                .containsExactly("Terminating", false, null);
    }

    @Test
    void listsWhatIsLeftOfAStoppedCopyAndNothingOnceItIsGone() {
        cluster.send(moveAway(2));
        assertThat(details().objects()).isEmpty();
        assertThat(details().pods()).hasSize(1);

        cluster.delete(running("web-1-a"));
        cluster.pass(Duration.ofMinutes(1));
        assertThat(cluster.report().condition()).isEqualTo(CopyCondition.Gone);
        assertThat(cluster.report().details()).isNull();
    }

    /** A logger may colour a part of a value, and the kubelet keeps only the end of a long message. */
    @ParameterizedTest
    @ValueSource(
            strings = {"login correct-\u001b[1mhorse\u001b[0m-battery-staple refused", "horse-battery-staple refused"})
    void hidesASecretThatIsColouredOrHasLostItsBeginning(String words) {
        ContainerExit exit =
                Objects.requireNonNull(reported(crashing("web-1-b", words)).exit());
        assertThat(exit.lastWords()).endsWith("*** refused").doesNotContain("horse");
    }

    /** The message of the copy quotes the last words in one line, and leaves out their middle. */
    @ParameterizedTest
    @MethodSource("wordsWithPartsOfSecrets")
    void hidesWhatIsLeftOfASecretInTheMessageOfTheCopy(String words) {
        cluster.send(run(
                2,
                WEB_SET,
                SECRET,
                object("v1", "Secret", "more", "stringData: {token: " + TOKEN + ", phrase: 'my  horse  is brown'}")));
        cluster.edit(WEB_SET, "metadata: {annotations: {deployment.kubernetes.io/revision: '1'}}");
        cluster.loop.watched().replicaSet(new ReplicaSetView("shop", "web-1", "web", "1"));
        reported(crashing("web-1-b", words));

        assertThat(cluster.report().message()).contains("***").doesNotContain("horse");
    }

    static List<String> wordsWithPartsOfSecrets() {
        return List.of(
                "horse-battery-staple refused",
                TOKEN.substring(100) + " refused",
                TOKEN.substring(100) + " refused" + " again".repeat(60),
                "x".repeat(40) + " correct-horse-bat\u001b[1mtery-staple" + " again".repeat(60),
                "my  horse  is brown is no password");
    }
}
