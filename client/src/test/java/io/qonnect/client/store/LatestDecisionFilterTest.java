package io.qonnect.client.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LatestDecisionFilterTest {
    private final FederationView whole = new FederationView();
    private final FederationView skimmed = new FederationView();
    private final LatestDecisionFilter skimmer = new LatestDecisionFilter(skimmed);
    private long offset;

    @Test
    void yieldsTheSameStateAsReadingEveryDecision() {
        append(barrier(5));
        append(change(5, 1, "shop", "edge"));
        append(change(5, 2, "blog", "edge"));
        append(change(5, 3, "shop", "fog"));
        append(barrier(6));
        append(change(5, 4, "shop", "late"));
        append(change(6, 2, "blog", "after-a-gap"));
        append("{\"kind\": [".getBytes(StandardCharsets.UTF_8));
        append(change(6, 1, "blog", "cloud"));

        skimmer.finish();

        assertThat(skimmed.decisionState().decisions())
                .isEqualTo(whole.decisionState().decisions());
        assertThat(clusterOf("shop")).isEqualTo("fog");
        assertThat(skimmed.terms()).isEqualTo(whole.terms());
        assertThat(skimmed.unreadable()).isEqualTo(1);
    }

    @Test
    void decodesOnlyTheHeaderOfASupersededDecision() {
        append(barrier(5));
        String json = new String(change(5, 1, "shop", "edge"), StandardCharsets.UTF_8);
        append(json.substring(0, json.indexOf("\"copies\"")).getBytes(StandardCharsets.UTF_8));
        append(change(5, 2, "shop", "fog"));

        skimmer.finish();

        assertThat(skimmed.unreadable()).isZero();
    }

    @Test
    void followsDecisionsAfterTheFirstReading() {
        append(barrier(5));
        skimmer.finish();

        append(change(5, 1, "shop", "edge"));

        assertThat(clusterOf("shop")).isEqualTo("edge");
    }

    private String clusterOf(String application) {
        return skimmed.decisionState()
                .decision(AppKey.parse(application))
                .orElseThrow()
                .copies()
                .get(0)
                .cluster();
    }

    private void append(byte[] value) {
        TopicRecord record = TopicRecord.withoutHeaders(Topics.DECISIONS, 0, offset++, 0, null, value);
        whole.accept(record);
        skimmer.accept(record);
    }

    private static byte[] barrier(long epoch) {
        return Json.bytes(Decision.barrier(new Stamp(epoch, 0), "term-" + epoch, "qonnect", Instant.EPOCH, "lead-1"));
    }

    private static byte[] change(long epoch, long seq, String application, String cluster) {
        Stamp stamp = new Stamp(epoch, seq);
        return Json.bytes(Decision.change(stamp, "term-" + epoch, "qonnect", Instant.ofEpochSecond(seq), "lead-1")
                .application(AppKey.parse(application))
                .generation(1)
                .copies(List.of(
                        Copy.builder("web", cluster, CopyState.Serving, stamp).build()))
                .build());
    }
}
