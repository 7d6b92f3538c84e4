package io.qonnect.testbed.command.federation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.example.ExampleWorld;
import io.qonnect.testbed.example.PastWeek;
import io.qonnect.testbed.example.kafka.ForecastPublisher;
import io.qonnect.testbed.example.kafka.PastWeekWriter;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.federation.MemberSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Starts the federation of an {@link ExampleWorld}. The past week is computed while Kafka and the clusters start. The leads start last, because until Streams has heard of every cluster, its scores would drive components out of theirs. */
final class ExampleStarter {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Set<String> TOPICS = Set.of(Topics.APPLICATIONS, Topics.DECISIONS, Topics.CLUSTER_PROFILES);

    private ExampleStarter() {}

    /**
     * Returns when the clusters are ready and the leads are launched; see {@link #awaitServing}.
     *
     * @param resumed whether Kafka has the data of an earlier run, which then goes on
     */
    static Federation start(ExampleWorld world, FederationOptions options, boolean resumed, ProgressListener progress) {
        Instant now = Instant.now();
        Consumer<String> writePast = resumed ? servers -> {} : computePast(world, now, progress);
        List<MemberSpec> members = world.clusters().stream()
                .map(cluster -> new MemberSpec(cluster.registration(), cluster.liveNodes()))
                .toList();
        Federation federation =
                Federation.startWithoutLeads(options, members, writePast, Distribution.find(), progress);
        try {
            federation.closeAtEnd(new ForecastPublisher(
                    KafkaConnectionSettings.open(federation.bootstrapServers()),
                    world,
                    resumed ? Instant.EPOCH : now,
                    progress));
            await(
                    federation,
                    "the clusters",
                    view -> view.profiles().values().stream()
                                    .filter(ClusterProfile::ready)
                                    .count()
                            >= members.size(),
                    progress);
            progress.step("starting " + DisplayFormatter.count(options.leads(), "lead"));
            federation.launchLeads(options.leads());
            return federation;
        } catch (RuntimeException failed) {
            federation.close();
            throw failed;
        }
    }

    /** Begins to compute the past week, and returns the action that writes it to the Kafka with a given address. */
    private static Consumer<String> computePast(ExampleWorld world, Instant now, ProgressListener progress) {
        CompletableFuture<PastWeek> week = CompletableFuture.supplyAsync(
                () -> PastWeek.before(world, now), Thread.ofPlatform().daemon()::start);
        return servers -> {
            PastWeekWriter.write(KafkaConnectionSettings.open(servers), week.join());
            progress.step("the past week of the example is computed");
        };
    }

    /** Waits until all processes are ready and the applications of the example serve. */
    static void awaitServing(Federation federation, ProgressListener progress) {
        federation.productNames().forEach(name -> federation.product(name).awaitReady());
        await(
                federation,
                "the applications",
                view -> AppStatus.all(view).stream().allMatch(status -> status.serving() == status.components()),
                progress);
    }

    /** Follows the topics until something is ready. A slow machine is no reason to fail, so a timeout is only reported. */
    private static void await(
            Federation federation, String what, Predicate<FederationView> ready, ProgressListener progress) {
        FederationView view = new FederationView();
        long end = System.nanoTime() + PATIENCE.toNanos();
        try (TopicFollower follower = new TopicFollower(
                KafkaConnectionSettings.open(federation.bootstrapServers()),
                topic ->
                        TOPICS.contains(topic) || Topics.clusterOfReports(topic).isPresent(),
                view::accept)) {
            follower.readToEnd();
            while (!ready.test(view) && System.nanoTime() - end < 0) {
                follower.pollMore(Duration.ofMillis(100));
            }
            progress.step(
                    ready.test(view)
                            ? what + " are ready"
                            : "not all " + what + " are ready yet; the others may follow");
        } catch (RequestFailed slow) {
            progress.step("Kafka answers too slowly to say whether " + what + " are ready");
        }
    }
}
