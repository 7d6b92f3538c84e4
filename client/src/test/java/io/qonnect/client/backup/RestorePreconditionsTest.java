package io.qonnect.client.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestorePreconditionsTest {
    private final FederationView view = new FederationView();

    private void put(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, 0, 0, key, Json.bytes(value)));
    }

    /** Every new etcd begins with the same epoch, so the first lead of the lost installation had that epoch too. */
    @ParameterizedTest
    @CsvSource({"2.3, 2, true", "2.1, 2, true", "9.1, 2, true", "2.3, 7, false"})
    void waitsUntilAgentsWouldFollowTheNextDecision(String obeyed, long epoch, boolean waits) {
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(epoch, 0), "term", "qonnect", Instant.EPOCH, "lead"));
        ComponentReport report = ComponentReport.builder(
                        AppKey.parse("hello").component("web"), Stamp.parse(obeyed), 0, CopyCondition.Available)
                .build();
        put(Topics.reports("edge-1"), Report.COMPONENT_KEY + report.component(), Report.of("agent", 1, report));

        assertThat(RestorePreconditions.unmet(view, List.of()))
                .hasSize(waits ? 1 : 0)
                .allMatch(condition -> condition.contains("run adopt-etcd"));
    }
}
