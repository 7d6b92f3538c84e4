package io.qonnect.routes.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.routes.process.LeadLoopMessage;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordDecoderTest {
    private static final String REPORTS = "qonnect.reports.fog-1.v1";

    @Test
    void decodesTombstoneOfCopyReport() throws Exception {
        assertThat(tombstone(REPORTS, "component/shop/shop/web"))
                .contains(new LeadLoopMessage.CoreInput(
                        new InputArrival(7, Instant.EPOCH, null),
                        new LeadInput.ReportForgotten("fog-1", ComponentKey.parse("shop/shop/web"))));
    }

    @Test
    void decodesTombstoneOfQuotaPolicy() throws Exception {
        assertThat(tombstone(Topics.commands("fog-1"), "quota:shop"))
                .contains(new LeadLoopMessage.QuotaTail("fog-1", "shop", null));
        assertThatThrownBy(() -> tombstone(Topics.commands("fog-1"), "quota:No Name"))
                .isInstanceOf(UnreadableRecordException.class);
    }

    @Test
    void decodesTombstoneOfBaselineAndRefusesADeletion() throws Exception {
        AppKey shop = AppKey.parse("shop");
        assertThat(tombstone(Topics.BASELINES, "shop/shop"))
                .contains(new LeadLoopMessage.CoreInput(
                        new InputArrival(7, Instant.EPOCH, null), new LeadInput.BaselineRead(shop, null)));
        assertThatThrownBy(() -> decode(
                        Topics.BASELINES,
                        "shop/shop",
                        Json.bytes(
                                Wish.builder(shop, 1, "deleted").deleted(true).build())))
                .isInstanceOf(UnreadableRecordException.class);
    }

    @Test
    void ignoresOtherReportTombstones() throws Exception {
        assertThat(tombstone(REPORTS, "heartbeat")).isEmpty();
        assertThat(tombstone(REPORTS, "node/n1")).isEmpty();
    }

    @Test
    void rejectsTombstoneWithInvalidKey() {
        assertThatThrownBy(() -> tombstone(REPORTS, "component/web")).isInstanceOf(UnreadableRecordException.class);
    }

    @Test
    void refusesRegistrationsThatAssessRefuses() throws Exception {
        assertThat(registration("{name: edge-cost, tier: edge, gatewayAddress: \"http://10.0.0.7:80\"}"))
                .isEqualTo(new LeadInput.RegistrationRefused("edge-cost"));
        assertThat(registration("{")).isEqualTo(new LeadInput.RegistrationRefused("edge-cost"));
        assertThat(registration("{name: edge-cost, tier: edge}"))
                .isEqualTo(new LeadInput.RegistrationRead(
                        "edge-cost", ClusterRegistration.open("edge-cost", Tier.edge, null, null, Map.of(), Map.of())));
    }

    private static LeadInput registration(String text) throws UnreadableRecordException {
        LeadLoopMessage item = decode(Topics.CLUSTERS, "edge-cost", text.getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
        return ((LeadLoopMessage.CoreInput) item).input();
    }

    private static Optional<LeadLoopMessage> tombstone(String topic, String key) throws UnreadableRecordException {
        return decode(topic, key, null);
    }

    private static Optional<LeadLoopMessage> decode(String topic, String key, byte @Nullable [] value)
            throws UnreadableRecordException {
        return RecordDecoder.decode(
                new ConsumerRecord<>(topic, 0, 0, key.getBytes(StandardCharsets.UTF_8), value),
                7,
                Instant.EPOCH,
                false);
    }
}
