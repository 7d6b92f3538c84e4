package io.qonnect.testbed.bench.load;

import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Publishes an electricity price for each cluster in turn. The clusters' prices are 15 % apart and fluctuate by 4 %.
 * The fluctuation is large enough to cause a new record in the {@code cluster-profiles} topic, but too small to change
 * which cluster is cheaper.
 */
public final class PriceFeed implements AutoCloseable {
    public static final String METRIC = "energy.price";

    private final KafkaProducer<byte[], byte[]> producer;
    private final List<String> clusters;
    private final SplittableRandom random = new SplittableRandom(1);
    private boolean reversed;
    private int sent;

    public PriceFeed(String bootstrap, Collection<String> clusters) {
        this.producer = BenchmarkProducerFactory.bytes(bootstrap);
        this.clusters = List.copyOf(clusters);
    }

    /**
     * Reverses the order of the prices, so that the cheapest cluster becomes the most expensive with its next reading.
     */
    public void reverse() {
        reversed = !reversed;
    }

    /** Publishes the price of the next cluster, and waits for the acknowledgement. */
    public void next() throws InterruptedException {
        int index = sent++ % clusters.size();
        double price = 0.05 * Math.pow(1.15, reversed ? clusters.size() - 1 - index : index);
        Map<String, Object> reading = Map.of(
                "cluster",
                clusters.get(index),
                "metric",
                METRIC,
                "value",
                price * random.nextDouble(0.96, 1.04),
                "unit",
                "EUR/kWh",
                "source",
                "bench");
        try {
            producer.send(new ProducerRecord<>(Topics.READINGS, Json.bytes(reading)))
                    .get();
        } catch (ExecutionException e) {
            throw new MeasurementFailedException("a reading cannot be published", e);
        }
    }

    @Override
    public void close() {
        producer.close();
    }
}
