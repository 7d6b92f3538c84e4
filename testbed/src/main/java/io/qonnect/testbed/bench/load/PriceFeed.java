package io.qonnect.testbed.bench.load;

import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.observe.NotMeasured;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Publishes a price of electricity for each cluster, one cluster after the other. The prices lie 15 % apart and waver by 4 %,
 * which is more than Assess ignores and too little to change their order.
 */
public final class PriceFeed implements AutoCloseable {
    public static final String METRIC = "energy.price";

    private final KafkaProducer<byte[], byte[]> producer;
    private final List<String> clusters;
    private final SplittableRandom random = new SplittableRandom(1);
    private boolean reversed;
    private int sent;

    public PriceFeed(String bootstrap, Collection<String> clusters) {
        this.producer = Producers.bytes(bootstrap);
        this.clusters = List.copyOf(clusters);
    }

    /** Makes the cheapest cluster the dearest, from its next reading on. */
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
            throw new NotMeasured("a reading cannot be published", e);
        }
    }

    @Override
    public void close() {
        producer.close();
    }
}
