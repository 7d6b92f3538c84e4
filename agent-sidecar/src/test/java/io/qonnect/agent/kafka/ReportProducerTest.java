package io.qonnect.agent.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ReportProducerTest {
    private static final ComponentKey FRONT = AppKey.parse("shop").component("front");
    private static final ComponentKey BACK = AppKey.parse("shop").component("back");

    private final MockProducer<String, byte[]> kafka =
            new MockProducer<>(false, null, new StringSerializer(), new ByteArraySerializer());
    private final List<Long> heard = new ArrayList<>();
    private final CommandTracer traces = new CommandTracer();
    private final ReportProducer reports =
            new ReportProducer(kafka, "edge-1", "a", (sequence, sentNanos) -> heard.add(sequence), traces);

    @Test
    void repeatsFailedReportsAfterAHeartbeat() {
        reports.component(report(FRONT, CopyCondition.Available));
        reports.component(report(BACK, CopyCondition.Gone));
        kafka.errorNext(away());
        kafka.errorNext(away());
        sendHeartbeat();
        kafka.errorNext(away());
        assertThat(said()).containsExactly("front Available", "back Gone", "heartbeat");

        sendHeartbeat();
        kafka.completeNext();

        assertThat(heard).containsExactly(4L);
        assertThat(said().subList(4, 6)).containsExactly("front Available", "back Gone");
    }

    @Test
    void repeatsOnlyTheNewestFailedReport() {
        reports.component(report(FRONT, CopyCondition.Progressing));
        reports.component(report(FRONT, CopyCondition.Available));
        kafka.errorNext(away());

        sendHeartbeat();
        kafka.completeNext();
        kafka.completeNext();

        assertThat(said()).containsExactly("front Progressing", "heartbeat", "front Available");
    }

    @Test
    void dropsReportsThatAreTooLarge() {
        reports.component(report(FRONT, CopyCondition.Available));
        kafka.errorNext(new RecordTooLargeException("too large"));

        sendHeartbeat();
        kafka.completeNext();

        assertThat(said()).containsExactly("front Available", "heartbeat");
    }

    @Test
    void sendsLaterReportsAfterADroppedOne() {
        reports.component(report(FRONT, CopyCondition.Progressing));
        reports.component(report(FRONT, CopyCondition.Available));
        kafka.errorNext(new RecordTooLargeException("too large"));

        sendHeartbeat();
        kafka.completeNext();

        assertThat(said()).contains("front Available");
    }

    @Test
    void continuesTheTraceOfTheCommand() {
        String trace = RecordHeaders.newTrace();
        traces.recordCommand(FRONT, new Stamp(1, 1), trace, false);
        String newer = RecordHeaders.newTrace();
        traces.recordCommand(BACK, new Stamp(1, 2), newer, false);

        reports.component(report(FRONT, CopyCondition.Available));
        reports.component(report(BACK, CopyCondition.Available));
        sendHeartbeat();

        Headers front = kafka.history().get(0).headers();
        assertThat(RecordHeaders.trace(front)).contains(trace);
        assertThat(new String(front.lastHeader("ce_type").value(), StandardCharsets.UTF_8))
                .isEqualTo("io.qonnect.report.v1");
        assertThat(RecordHeaders.trace(kafka.history().get(1).headers()))
                .as("a trace of its own, since its command is not the newest")
                .isPresent()
                .isNotEqualTo(Optional.of(newer));
        assertThat(kafka.history().get(2).headers()).isEmpty();
    }

    /**
     * The last heartbeat must be sent without waiting for earlier records. Without that heartbeat, the lead would
     * consider the whole cluster lost instead of waiting for the next agent.
     */
    @Test
    void sendsTheLastHeartbeatWithoutWaitingForOthers() throws Exception {
        sendHeartbeat();

        CompletableFuture<Boolean> last = sendLastHeartbeat(20);
        untilSent(2);
        sendHeartbeat();
        kafka.completeNext();
        kafka.completeNext();

        assertThat(last.get(20, TimeUnit.SECONDS)).isTrue();
        assertThat(heartbeats()).extracting(Heartbeat::stopping).containsExactly(false, true);
    }

    @Test
    void repeatsTheLastHeartbeatUntilAcknowledged() throws Exception {
        sendHeartbeat();
        kafka.errorNext(away());

        CompletableFuture<Boolean> last = sendLastHeartbeat(20);
        untilSent(2);
        kafka.errorNext(away());
        untilSent(3);
        kafka.completeNext();

        assertThat(last.get(20, TimeUnit.SECONDS)).isTrue();
        assertThat(heartbeats()).extracting(Heartbeat::stopping).containsExactly(false, true, true);
    }

    /**
     * The wait for the last heartbeat must be limited, because a kubelet kills a process 30 s after asking it to stop.
     */
    @Test
    void limitsTheWaitForTheLastHeartbeat() throws Exception {
        assertThat(sendLastHeartbeat(0).get(20, TimeUnit.SECONDS)).isFalse();
    }

    @Test
    void sendsWaitingReportsBeforeClosing() throws Exception {
        reports.component(report(FRONT, CopyCondition.Available));
        kafka.errorNext(away());

        CompletableFuture<Boolean> last = sendLastHeartbeat(20);
        untilSent(2);
        kafka.completeNext();
        assertThat(last.get(20, TimeUnit.SECONDS)).isTrue();
        reports.close();
        reports.component(report(BACK, CopyCondition.Available));

        assertThat(said()).containsExactly("front Available", "heartbeat", "front Available");
    }

    private CompletableFuture<Boolean> sendLastHeartbeat(long seconds) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return reports.sendFinalHeartbeat(
                                Heartbeat.builder(1_000).stopping(true).build(), Duration.ofSeconds(seconds));
                    } catch (InterruptedException ended) {
                        throw new AssertionError(ended);
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }

    /** Waits until another thread has sent this number of records. */
    private void untilSent(int records) throws InterruptedException {
        for (int i = 0; kafka.history().size() < records; i++) {
            assertThat(i).as("waits for record " + records).isLessThan(2_000);
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    private List<Heartbeat> heartbeats() {
        return kafka.history().stream()
                .map(record -> read(record).heartbeat())
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * The producer must not block, because the loop's thread and the heartbeat thread call it. By default, the Kafka
     * client would block the caller for a minute.
     */
    @Test
    @Timeout(value = 20, unit = TimeUnit.SECONDS)
    void neverBlocksWhileNoBrokerIsReachable() {
        try (ReportProducer alone = new ReportProducer(
                new AgentKafkaSettings(KafkaConnectionSettings.open("127.0.0.1:1"), "edge-1", Duration.ZERO),
                "a",
                (sequence, sentNanos) -> {},
                traces)) {
            alone.component(report(FRONT, CopyCondition.Available));
            alone.heartbeat(Heartbeat.builder(1_000).build());
        }
    }

    private void sendHeartbeat() {
        reports.heartbeat(Heartbeat.builder(1_000).build());
    }

    private static TimeoutException away() {
        return new TimeoutException("Topic reports.edge-1 not present in metadata after 60000 ms.");
    }

    private static ComponentReport report(ComponentKey component, CopyCondition condition) {
        return ComponentReport.builder(component, new Stamp(1, 1), 1, condition)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .build();
    }

    private List<String> said() {
        return kafka.history().stream().map(ReportProducerTest::text).toList();
    }

    private static String text(ProducerRecord<String, byte[]> record) {
        ComponentReport component = read(record).component();
        return component == null ? record.key() : component.component().component() + " " + component.condition();
    }

    private static Report read(ProducerRecord<String, byte[]> record) {
        try {
            return Json.read(record.value(), Report.class);
        } catch (UnreadableRecordException bug) {
            throw new AssertionError(bug);
        }
    }

    /**
     * The served API must be sent together with a heartbeat, because older versions of Streams refuse a report without
     * a body that they know. After the last heartbeat, the served API must no longer be sent, as another heartbeat
     * would make the agent appear alive again.
     */
    @Test
    void sendsServedApiBesideAHeartbeatUntilTheLastOne() throws InterruptedException, UnreadableRecordException {
        Heartbeat heartbeat = Heartbeat.builder(1_000).build();
        ServedApi api = TestRecords.servedApi("v1.33.4", Map.of("v1", List.of("Pod")));
        reports.api(heartbeat, api);
        kafka.completeNext();
        reports.sendFinalHeartbeat(Heartbeat.builder(1_000).stopping(true).build(), Duration.ZERO);
        reports.api(heartbeat, api);

        assertThat(kafka.history()).extracting(sent -> sent.key()).containsExactly("api", "heartbeat");
        assertThat(Json.read(kafka.history().get(0).value(), Report.class))
                .isEqualTo(Report.of("a", 1, heartbeat, api));
    }
}
