package io.qonnect.it.lead;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.decision.Decision;
import io.qonnect.testbed.history.History;
import io.qonnect.testbed.history.HistoryCheckResult;
import io.qonnect.testbed.history.HistoryChecker;
import io.qonnect.testbed.history.kafka.TopicRecorder;
import io.qonnect.testbed.network.NetworkFault;
import io.qonnect.testbed.network.ProxyDirection;
import io.qonnect.testbed.network.TcpProxy;
import io.qonnect.testbed.process.PortAllocator;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cuts or slows the Kafka connection of one lead, while all others work. */
@NeedsTools
@Tag("slow")
class CutLeadIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String A = "edge-a";

    @TempDir
    Path folder;

    private TcpProxy kafka;
    private LeadEnvironment environment;
    private LeadProcesses leads;

    @BeforeEach
    void start() {
        int behindTheProxy = PortAllocator.free();
        kafka = TcpProxy.to(behindTheProxy);
        environment = new LeadEnvironment(folder, Map.of(behindTheProxy, kafka.port()));
        leads = new LeadProcesses(environment, folder);
        environment.join(A);
        leads.start("lead-1", Map.of("QONNECT_BOOTSTRAP_SERVERS", "127.0.0.1:" + kafka.port()));
        environment.publish("first", 1, A);
        awaitPlace("first");
    }

    @AfterEach
    void stop() {
        kafka.heal();
        leads.close();
        environment.close();
        kafka.close();
    }

    private void awaitPlace(String app) {
        await(app)
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> environment.log().place(app).equals(A));
    }

    private HistoryCheckResult verdict() {
        try (TopicRecorder recorder = new TopicRecorder(environment.broker.bootstrapServers(), List.of(A))) {
            recorder.readToEnd();
            return HistoryChecker.check(
                    new History(List.of(), recorder.records(), List.of(), List.of(), List.of(), null));
        }
    }

    @Test
    void leadWithoutKafkaGivesUpItsLease() {
        leads.start("lead-2");

        kafka.cut();
        environment.publish("second", 2, A);
        awaitPlace("second");
        kafka.heal();
        environment.publish("third", 3, A);
        awaitPlace("third");

        assertThat(environment.log().effective().stream().map(Decision::lead).distinct())
                .containsExactly("lead-1", "lead-2");
        assertThat(verdict().violations()).isEmpty();
    }

    /**
     * Drops the broker's acknowledgement, so that the producer resends a record that the broker already has. The
     * decision must still appear only once.
     */
    @Test
    void writesDecisionOnceWhenAckIsLost() {
        kafka.applyFault(ProxyDirection.toServer, (bytes, arrivedNanos, on) -> {
            if (new String(bytes, StandardCharsets.ISO_8859_1).contains("second/second")) {
                kafka.cut(ProxyDirection.toClient);
            }
            on.write(bytes);
        });
        environment.publish("second", 2, A);
        awaitPlace("second");
        kafka.applyFault(ProxyDirection.toServer, NetworkFault.NONE);
        kafka.reset();
        kafka.heal();
        environment.publish("third", 3, A);
        awaitPlace("third");

        assertThat(environment.log().effective().stream().map(d -> d.stamp().text()))
                .doesNotHaveDuplicates();
        assertThat(environment.log().others())
                .as("records that are not effective")
                .isZero();
        assertThat(verdict().violations()).isEmpty();
    }

    /** Adds latency to the lead's Kafka connection, as with a distant broker. The lead's term must continue. */
    @Test
    void slowKafkaDoesNotEndTerm() {
        for (ProxyDirection direction : ProxyDirection.values()) {
            kafka.applyFault(direction, NetworkFault.latency(Duration.ofMillis(100), Duration.ofMillis(50), 7));
        }
        for (int i = 2; i < 12; i++) {
            environment.publish("app-" + i, i, A);
        }
        for (int i = 2; i < 12; i++) {
            awaitPlace("app-" + i);
        }

        assertThat(environment.log().effective().stream().map(Decision::epoch).distinct())
                .hasSize(1);
    }
}
