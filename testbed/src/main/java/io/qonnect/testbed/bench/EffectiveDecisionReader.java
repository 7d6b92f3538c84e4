package io.qonnect.testbed.bench;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Reads the {@code decisions} topic from its start and passes each placement decision to a sink. Skips records that do
 * not take effect, such as duplicates and late records of a former leader. Also skips records that concern no
 * application, such as the one that announces a new leader.
 */
public final class EffectiveDecisionReader implements AutoCloseable {
    /** Receives a decision and its arrival time as {@link System#nanoTime()}. */
    public interface Sink {
        void take(Decision decision, long atNanos);
    }

    private final TopicReader tail;
    private final DecisionLogReducer reducer = new DecisionLogReducer();

    public EffectiveDecisionReader(String bootstrap) {
        tail = new TopicReader(bootstrap, Topics.DECISIONS, 1, true);
    }

    /** Polls for records for at most the given time and passes the decisions of the first batch to the sink. */
    public void poll(Duration atMost, Sink sink) {
        tail.poll(atMost, record -> take(record, sink));
    }

    private void take(ConsumerRecord<byte[], byte[]> record, Sink sink) {
        long now = System.nanoTime();
        Optional<Decision> decision = Json.tryRead(record.value(), Decision.class);
        if (decision.isEmpty()) {
            reducer.acceptUnreadable(record.offset());
            return;
        }
        boolean effective = reducer.accept(record.offset(), decision.get()) == DecisionLogReducer.Verdict.Effective;
        if (effective && decision.get().application() != null) {
            sink.take(decision.get(), now);
        }
    }

    @Override
    public void close() {
        tail.close();
    }
}
