package io.qonnect.agent.kafka;

import io.qonnect.connections.LogThrottle;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests whether the agent can write to its report topic, before it takes over from the previous agent. */
final class ReportTopicProbe {
    private static final Logger LOG = LoggerFactory.getLogger(ReportTopicProbe.class);

    /** Key of the empty record that tests whether the topic is writable. All readers ignore this record. */
    private static final String TEST_KEY = "trial";

    private static final long TEST_TIMEOUT_SECONDS = 5;

    private final Producer<String, byte[]> producer;
    private final String topic;
    private final LogThrottle throttle;

    ReportTopicProbe(Producer<String, byte[]> producer, String topic, LogThrottle throttle) {
        this.producer = producer;
        this.topic = topic;
        this.throttle = throttle;
    }

    /** Returns whether Kafka acknowledges an empty record. Blocks until the answer arrives or the time is over. */
    boolean isWritable() throws InterruptedException {
        try {
            if (!knowsTopic()) {
                return false;
            }
            producer.send(new ProducerRecord<>(topic, TEST_KEY, null)).get(TEST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (java.util.concurrent.TimeoutException silent) {
            logNotWritable("the broker that leads it does not answer within " + TEST_TIMEOUT_SECONDS + " s");
        } catch (ExecutionException | KafkaException failed) {
            logNotWritable(AuthFailureExplainer.explain(failed));
        }
        return false;
    }

    private void logNotWritable(String why) {
        if (throttle.isDue(why, System.nanoTime())) {
            LOG.warn("Kafka does not accept reports yet, so this agent stays inactive topic={} why={}", topic, why);
        }
    }

    /** Returns whether the partitions of the topic are known. Requests them if not, without waiting for the answer. */
    private boolean knowsTopic() {
        try {
            return !producer.partitionsFor(topic).isEmpty();
        } catch (TimeoutException asked) {
            if (AuthFailureExplainer.of(asked).isPresent()) {
                throw asked;
            }
            LOG.debug("the partitions of the topic are not known yet topic={}", topic);
            return false;
        }
    }
}
