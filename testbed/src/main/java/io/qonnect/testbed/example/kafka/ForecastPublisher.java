package io.qonnect.testbed.example.kafka;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.example.ExampleReadings;
import io.qonnect.testbed.example.ExampleWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Renews the forecasts of an example each hour, for as long as its federation runs. */
public final class ForecastPublisher implements AutoCloseable {
    private final KafkaConnectionSettings kafka;
    private final ExampleWorld world;
    private final ProgressListener log;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "forecasts"));
    private Instant published;

    /** Starts to publish. The topic has the readings up to the forecast of the time {@code published}. */
    public ForecastPublisher(
            KafkaConnectionSettings kafka, ExampleWorld world, Instant published, ProgressListener log) {
        this.kafka = kafka;
        this.world = world;
        this.published = published;
        this.log = log;
        // looks at the wall clock each minute, because timers stand still while the machine sleeps
        var _ = timer.scheduleWithFixedDelay(this::publishIfDue, 0, 1, TimeUnit.MINUTES);
    }

    private void publishIfDue() {
        Instant now = Instant.now();
        if (Duration.between(published, now).toHours() == 0) {
            return;
        }
        try {
            BatchSender.send(
                    kafka,
                    ExampleReadings.of(world, now, now).stream()
                            .map(reading -> new ProducerRecord<String, byte[]>(Topics.READINGS, reading))
                            .toList());
            published = now;
        } catch (TestbedException failed) {
            log.step(failed.getMessage() + "; trying again in a minute");
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
