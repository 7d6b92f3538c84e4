package io.qonnect.gateway.kafka;

import io.qonnect.client.doctor.Diagnosis;
import io.qonnect.client.doctor.FederationSnapshot;
import io.qonnect.client.kafka.KafkaInspector;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.TopicRecord;
import io.qonnect.gateway.model.ClusterCurves;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.gateway.model.HistoryModel;
import io.qonnect.kb.access.kafka.KafkaAccess;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads that keep the models of a gateway up to date. */
public final class ModelFeeds implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ModelFeeds.class);
    private static final Duration CHECKUP_INTERVAL = Duration.ofSeconds(30);
    private static final Duration TRIM_INTERVAL = Duration.ofMinutes(15);

    private final KafkaAccess kafka;
    private final GatewayModels models;
    private final List<TopicFeed> feeds;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "checkup"));

    public ModelFeeds(KafkaAccess kafka, GatewayModels models) {
        this.kafka = kafka;
        this.models = models;
        feeds = List.of(
                new TopicFeed("present", kafka, FederationModel::needsTopic, follower -> {}, present(models.present())),
                new TopicFeed(
                        "past",
                        kafka,
                        HistoryModel::needsTopic,
                        follower -> follower.skipBefore(
                                Topics.READINGS, Instant.now().minus(ClusterCurves.KEPT)),
                        records -> records.forEach(record -> models.past().accept(record, Instant.now()))));
    }

    private static TopicFeed.Sink present(FederationModel model) {
        return new TopicFeed.Sink() {
            @Override
            public void accept(List<TopicRecord> records) {
                model.accept(records);
            }

            @Override
            public void recordsLost(String topic) {
                model.recordsLost(topic);
            }

            @Override
            public void caughtUp(Instant at) {
                model.caughtUp(at);
            }
        };
    }

    public void start() {
        feeds.forEach(TopicFeed::start);
        every(CHECKUP_INTERVAL, this::runDoctorChecks);
        every(TRIM_INTERVAL, () -> models.past().trimExpired(Instant.now()));
    }

    private void every(Duration interval, Runnable task) {
        Runnable logged = () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.error("A periodic task failed, and runs again in {} s.", interval.toSeconds(), e);
            }
        };
        var unused =
                timer.scheduleWithFixedDelay(logged, interval.toSeconds() / 6, interval.toSeconds(), TimeUnit.SECONDS);
    }

    /**
     * Runs the checks of {@code doctor}. One check verifies that the decision log contains the newest decision that any
     * placement or report refers to. That decision's stamp is read before the brokers are inspected, so that a decision
     * written in between is not reported as missing.
     */
    private void runDoctorChecks() {
        FederationModel model = models.present();
        if (model.currentAt().isEmpty()) {
            return;
        }
        model.refreshAndTrim(Instant.now());
        FederationView.Cited cited = model.read(state -> state.view().cited());
        FederationSnapshot.Kafka brokers = KafkaInspector.inspect(
                kafka, model.read(state -> List.copyOf(state.view().clusters().keySet())));
        models.checkup()
                .update(model.read(
                        state -> Diagnosis.of(models.checkup().snapshot(state.view(), cited, brokers, Instant.now()))));
    }

    /** Whether all threads run. */
    public boolean isAlive() {
        return feeds.stream().allMatch(TopicFeed::isAlive);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        feeds.forEach(TopicFeed::close);
    }
}
