package io.qonnect.gateway.kafka;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.client.analysis.doctor.Diagnosis;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.kafka.KafkaInspector;
import io.qonnect.client.status.sources.ReceivedReading;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.values.ClusterMetricHistory;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.gateway.model.AdviceUpdater;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.gateway.model.HistoryModel;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background threads that consume Kafka into the {@link GatewayModels}, run health checks, compute advice, and drop expired
 * history.
 */
public final class ModelUpdaters implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ModelUpdaters.class);
    private static final Duration CHECKUP_INTERVAL = Duration.ofSeconds(30);
    private static final Duration TRIM_INTERVAL = Duration.ofMinutes(15);

    /** How long before its values a calendar is usually published, as day-ahead prices are. */
    private static final Duration CALENDAR_LEAD = Duration.ofDays(1);

    private final KafkaConnectionSettings kafka;
    private final GatewayModels models;
    private final List<TopicConsumerThread> feeds;
    private final AdviceUpdater advice;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "checkup"));

    public ModelUpdaters(KafkaConnectionSettings kafka, GatewayModels models) {
        this.kafka = kafka;
        this.models = models;
        advice = new AdviceUpdater(models);
        feeds = List.of(
                new TopicConsumerThread(
                        "present", kafka, FederationModel::needsTopic, follower -> {}, present(models.present())),
                new TopicConsumerThread(
                        "past",
                        kafka,
                        HistoryModel::needsTopic,
                        follower -> follower.skipBefore(
                                Topics.READINGS,
                                Instant.now().minus(ClusterMetricHistory.KEPT).minus(CALENDAR_LEAD)),
                        records -> records.forEach(record -> models.past().accept(record, Instant.now()))));
    }

    private static TopicConsumerThread.Sink present(FederationModel model) {
        return new TopicConsumerThread.Sink() {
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
        feeds.forEach(TopicConsumerThread::start);
        advice.start();
        every(CHECKUP_INTERVAL, this::runDoctorChecks);
        every(TRIM_INTERVAL, () -> models.past().trimExpired(Instant.now()));
    }

    private void every(Duration interval, Runnable task) {
        Runnable logged = () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                // the timer would cancel a task that throws, without a word
                LOG.error("A periodic task failed, and runs again in {} s.", interval.toSeconds(), e);
            }
        };
        var _ = timer.scheduleWithFixedDelay(logged, interval.toSeconds() / 6, interval.toSeconds(), TimeUnit.SECONDS);
    }

    /**
     * Runs the health checks of {@code qonnect doctor}, and caches their findings for the API.
     *
     * <p>The newest decision that agents refer to is noted before the brokers are inspected. That gives the consumer
     * time to read the decision, which would otherwise be reported as lost.
     */
    private void runDoctorChecks() {
        FederationModel model = models.present();
        if (model.currentAt().isEmpty()) {
            return;
        }
        model.refreshAndTrim(Instant.now());
        FederationView.ReferencedStamp cited = model.read(state -> state.view().highestReferencedStamp());
        DiagnosisInput.Kafka brokers = KafkaInspector.inspect(
                kafka, model.read(state -> List.copyOf(state.view().clusters().keySet())));
        List<ReceivedReading> readings = models.past().readings(Instant.now());
        models.checkup()
                .update(model.read(state -> Diagnosis.ofPlatform(
                        models.checkup().snapshot(state.view(), cited, brokers, readings, Instant.now()),
                        KeptVersions.NONE)));
    }

    /** Whether the threads that consume Kafka run. */
    public boolean isAlive() {
        return feeds.stream().allMatch(TopicConsumerThread::isAlive);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        advice.close();
        feeds.forEach(TopicConsumerThread::close);
    }
}
