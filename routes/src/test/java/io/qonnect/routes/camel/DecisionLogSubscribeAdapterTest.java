package io.qonnect.routes.camel;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.topic.Topics;
import io.qonnect.routes.process.Mailbox;
import java.util.Collection;
import org.apache.camel.component.kafka.consumer.support.subcription.TopicInfo;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class DecisionLogSubscribeAdapterTest {
    private static final ConsumerRebalanceListener NOBODY = new ConsumerRebalanceListener() {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
    };

    private final MockConsumer<String, String> consumer = new MockConsumer<>("earliest");
    private final DecisionLogReader log =
            new DecisionLogReader(new Mailbox(), new EtcdClusterService("lead-1"), fault -> {});

    @Test
    void assignsDecisionLogWithoutGroup() {
        subscribe(consumer.groupMetadata().groupId());
        assertThat(consumer.assignment()).containsExactly(new TopicPartition(Topics.DECISIONS, 0));
    }

    /**
     * A user's route that reads {@code decisions} must subscribe as usual. Treating that route as the internal consumer
     * would restart the internal reader in the middle of a poll, and the reader would miss records.
     */
    @Test
    void subscribesUserRouteToDecisionLogNormally() {
        subscribe("qonnect-lead-1");
        assertThat(consumer.assignment()).isEmpty();
        assertThat(consumer.subscription()).containsExactly(Topics.DECISIONS);
    }

    private void subscribe(String fold) {
        new DecisionLogSubscribeAdapter(log, fold).subscribe(consumer, NOBODY, new TopicInfo(null, Topics.DECISIONS));
    }
}
