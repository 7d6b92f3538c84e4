package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.InProcessAgents;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolls a version that crashes out to 50 sites, and then restores the stalled application into an empty Kafka. */
@NeedsTools
@Tag("slow")
class BadVersionIT {
    private static final int SITES = 50;
    private static final AppKey TILL = AppKey.parse("till");
    private static final AppKey BACKEND = AppKey.parse("backend");
    private static final String ALL = "{clusters: All}";
    private static final String BAD = "example.com/app:bad";

    @TempDir
    Path folder;

    @Test
    void reachesOneSiteDespiteANewLeadCompactionAndARestore() throws Exception {
        try (Broker first = Broker.start("first", folder.resolve("first"), false);
                Federation federation = Federation.start(
                        Operator.simulated(folder, SITES).withoutAgents(),
                        Map.of(KafkaConnectionSettings.SERVERS, first.bootstrapServers()),
                        Distribution.find(),
                        ProgressListener.SILENT);
                InProcessAgents agents = new InProcessAgents()) {
            Operator operator = new Operator(first.bootstrapServers());
            startAgents(agents, federation, first);
            operator.awaitClusters(SITES);
            publishTwoGoodVersions(operator, first);
            eventually(() -> assertThat(Operator.pods(federation, null)).hasSize(SITES + 2));
            List<String> pods = Operator.pods(federation, null);

            publishBadVersionAndKillLead(operator, federation, first);
            TopicCompactor.compact(first, TILL.toString(), List.of(Topics.APPLICATIONS, Topics.BASELINES));
            federation.startSuccessor("lead-1", Distribution.find(), Map.of());

            awaitSettled(first, TILL, SITES, Rollout.State.RolledBack);
            assertThat(clustersGivenBadVersion(first)).hasSize(1);
            eventually(() -> assertThat(Operator.pods(federation, null)).isEqualTo(pods));

            Path backup = Files.writeString(folder.resolve("backup.jsonl"), operator.run("backup"));
            List<String> processes = federation.productNames();
            processes.forEach(name -> federation.product(name).kill());
            agents.stopAll();
            first.kill();
            try (Broker second = Broker.start("second", folder.resolve("second"), false);
                    InProcessAgents nextAgents = new InProcessAgents()) {
                Operator after = new Operator(second.bootstrapServers());
                CompletableFuture<String> restore = CompletableFuture.supplyAsync(
                        () -> after.run("restore", "-f", backup.toString()),
                        Thread.ofPlatform().daemon()::start);
                eventually(() -> assertThat(restore.isDone()
                                || after.attempt("get", "clusters")
                                                .out()
                                                .lines()
                                                .count()
                                        > SITES)
                        .as("the clusters are registered")
                        .isTrue());
                processes.forEach(name -> federation.startSuccessor(
                        name, Distribution.find(), Map.of(KafkaConnectionSettings.SERVERS, second.bootstrapServers())));
                startAgents(nextAgents, federation, second);

                assertThat(restore.get()).contains("2 of 2 applications published");
                awaitSettled(second, TILL, SITES, Rollout.State.RolledBack);
                awaitSettled(second, BACKEND, 2, Rollout.State.Complete);
                assertThat(clustersGivenBadVersion(second)).isEmpty();
                assertThat(Operator.pods(federation, null)).isEqualTo(pods);
            }
        }
    }

    private static void startAgents(InProcessAgents agents, Federation federation, Broker broker) throws IOException {
        for (String cluster : federation.clusterNames()) {
            agents.start(cluster, federation.member(cluster).agentKubeconfig(), broker.bootstrapServers());
        }
    }

    /** Leaves two records of the till in {@code baselines}. Its versions differ only in their soak time, so no pod restarts. */
    private void publishTwoGoodVersions(Operator operator, Broker broker) throws IOException {
        operator.run("publish", "-f", document(BACKEND, "{clusters: 2}", "example.com/app:1", "5s"));
        operator.run("publish", "-f", document(TILL, ALL, "example.com/app:1", "5s"));
        awaitSettled(broker, TILL, SITES, Rollout.State.Complete);
        operator.run("publish", "-f", document(TILL, ALL, "example.com/app:1", "10s"));
        eventually(() -> assertThat(TopicCompactor.generations(broker, Topics.BASELINES, TILL.toString()))
                .hasSize(2));
        awaitSettled(broker, TILL, SITES, Rollout.State.Complete);
        awaitSettled(broker, BACKEND, 2, Rollout.State.Complete);
    }

    private void publishBadVersionAndKillLead(Operator operator, Federation federation, Broker broker)
            throws IOException {
        FederationView view = new FederationView();
        try (TopicFollower follower = new TopicFollower(broker.access(), Topics.DECISIONS::equals, view::accept)) {
            follower.readToEnd();
            operator.run("publish", "-f", document(TILL, ALL, BAD, "10s"));
            Awaitility.await().atMost(Operator.PATIENCE).pollInSameThread().until(() -> {
                follower.pollMore(Duration.ofMillis(100));
                return state(view, TILL).orElseThrow() != Rollout.State.Complete;
            });
            federation.lead(1).kill();
            follower.readToEnd();
        }
        assertThat(state(view, TILL)).as("what the killed lead has left").contains(Rollout.State.Progressing);
    }

    private static Optional<Rollout.State> state(FederationView view, AppKey application) {
        return view.decisionState().decision(application).map(Decision::rollout).map(Rollout::state);
    }

    /** Waits until a roll-out has a state, and each copy serves and has reported that it has carried out its last command. */
    private static void awaitSettled(Broker broker, AppKey application, int copies, Rollout.State state) {
        FederationView view = new FederationView();
        try (TopicFollower follower = new TopicFollower(
                broker.access(),
                topic -> topic.equals(Topics.DECISIONS)
                        || Topics.clusterOfReports(topic).isPresent(),
                view::accept)) {
            Awaitility.await()
                    .atMost(Operator.PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .pollInSameThread()
                    .untilAsserted(() -> {
                        follower.readToEnd();
                        assertThat(state(view, application)).contains(state);
                        assertThat(view.decisionState()
                                        .decision(application)
                                        .orElseThrow()
                                        .copies())
                                .hasSize(copies)
                                .allMatch(copy -> copy.state() == CopyState.Serving
                                        && view.report(copy.cluster(), application.component(copy.component()))
                                                .filter(report -> report.stamp().equals(copy.stamp())
                                                        && report.condition() == CopyCondition.Available)
                                                .isPresent());
                    });
        }
    }

    private static Set<String> clustersGivenBadVersion(Broker broker) {
        Set<String> topics = new TreeSet<>();
        try (TopicFollower follower = new TopicFollower(
                broker.access(), topic -> Topics.clusterOfCommands(topic).isPresent(), record -> {
                    if (record.value() != null && new String(record.value(), StandardCharsets.UTF_8).contains(BAD)) {
                        topics.add(record.topic());
                    }
                })) {
            follower.readToEnd();
        }
        return topics;
    }

    private String document(AppKey application, String spread, String image, String soak) throws IOException {
        return Files.writeString(folder.resolve("application.yaml"), """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: %s}
                spec:
                  rollout: {waves: [1, "25%%"], soak: %s, onFailure: Rollback}
                  rescheduling: {cooldown: 1h}
                  components:
                  - name: app
                    spread: %s
                    startDeadline: 30s
                    manifests:
                    - apiVersion: apps/v1
                      kind: Deployment
                      metadata: {name: app}
                      spec:
                        selector: {matchLabels: {app: app}}
                        template:
                          metadata: {labels: {app: app}, annotations: {%s: "%s"}}
                          spec: {containers: [{name: app, image: "%s"}]}
                """.formatted(
                                application.name(), soak, spread, PodBehaviour.FAIL, image.equals(BAD), image))
                .toString();
    }
}
