package io.qonnect.client.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RegistrationWriterTest {
    private static final ClusterRegistration OLD =
            ClusterRegistration.open("edge-cost", Tier.edge, null, "10.0.0.7", Map.of(), Map.of());

    @Test
    void refusesInvalidRegistrations() {
        ClusterRegistration bad = ClusterRegistrationEditor.apply(OLD, Map.of("gateway", "http://10.0.0.7:80"));
        assertThatThrownBy(() -> ClusterRegistrationEditor.requireValid(bad))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining(
                        "gatewayAddress is \"http://10.0.0.7:80\"; it must be a host name or an IP address")
                .hasMessageContaining("without scheme and port");
    }

    /** The topic of clusters, with a concurrent writer. */
    private static final class SharedLog implements RegistrationLog {
        private final List<TopicRecord> entries = new ArrayList<>();
        private final Deque<Runnable> others = new ArrayDeque<>();
        private Runnable afterwards = () -> {};
        private int told;

        void write(@Nullable ClusterRegistration registration) {
            byte[] value = registration == null ? null : Json.bytes(registration);
            entries.add(TopicRecord.withoutHeaders(Topics.CLUSTERS, 0, entries.size(), 0, OLD.name(), value));
        }

        @Override
        public List<TopicRecord> newRecords() {
            List<TopicRecord> news = List.copyOf(entries.subList(told, entries.size()));
            told = entries.size();
            return news;
        }

        @Override
        public RecordMetadata append(byte @Nullable [] value) {
            if (!others.isEmpty()) {
                others.remove().run();
            }
            entries.add(TopicRecord.withoutHeaders(Topics.CLUSTERS, 0, entries.size(), 0, OLD.name(), value));
            long own = entries.size() - 1L;
            afterwards.run();
            return new RecordMetadata(new TopicPartition(Topics.CLUSTERS, 0), own, 0, 0, 0, 0);
        }

        FederationView view() {
            FederationView view = new FederationView();
            entries.forEach(view::accept);
            return view;
        }
    }

    private final SharedLog log = new SharedLog();

    private RecordMetadata declareRegion() {
        return RegistrationWriter.change(
                OLD.name(), old -> ClusterRegistrationEditor.apply(old, Map.of("region", "north")), log);
    }

    @Test
    void keepsConcurrentChange() {
        log.write(OLD);
        log.others.add(() -> log.write(OLD.asDraining()));
        log.others.add(() -> log.write(OLD.asCordoned()));

        assertThat(declareRegion().offset()).isEqualTo(5);
        ClusterRegistration now = ClusterRegistrationEditor.find(log.view(), OLD.name());
        assertThat(now).isEqualTo(ClusterRegistrationEditor.apply(OLD.asCordoned(), Map.of("region", "north")));
    }

    /**
     * A change that is written after this writer's record needs no retry: its author has either read this writer's
     * record, or will detect the conflict.
     */
    @Test
    void ignoresLaterChange() {
        log.write(OLD);
        log.afterwards = () -> log.write(OLD.asDraining());

        assertThat(declareRegion().offset()).isEqualTo(1);
        assertThat(ClusterRegistrationEditor.find(log.view(), OLD.name())).isEqualTo(OLD.asDraining());
    }

    @Test
    void keepsConcurrentRemoval() {
        log.write(OLD);
        log.others.add(() -> log.write(null));

        assertThatThrownBy(this::declareRegion).hasMessageContaining("edge-cost was removed meanwhile");
        assertThat(log.view().clusters()).isEmpty();
    }

    @Test
    void repairsInvalidRegistration() {
        ClusterRegistration bad = ClusterRegistrationEditor.apply(OLD, Map.of("gateway", "10.0.0.7:80"));
        ClusterRegistration mended = ClusterRegistrationEditor.apply(bad, Map.of("gateway", "10.0.0.7"));
        assertThat(ClusterRegistrationEditor.requireValid(mended)).isEqualTo(OLD);
    }
}
