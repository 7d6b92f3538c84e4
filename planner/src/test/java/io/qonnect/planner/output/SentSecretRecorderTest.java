package io.qonnect.planner.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.disclosure.Coverage;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.lead.LeadFixture;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SentSecretRecorderTest {
    private static final long MINUTE = 60_000_000_000L;
    private static final String SECRET =
            "{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {password: x}}";
    private static final String TEMPLATE =
            "{apiVersion: example.org/v1, kind: Holder, metadata: {name: h}, spec: {template: {kind: Secret, stringData: {password: x}}}}";
    private final LeadFixture lead = new LeadFixture();
    private final List<SentSecretRecorder.Write> topic = new ArrayList<>();
    private SentSecretRecorder recorder = new SentSecretRecorder();
    private int decisionsRead;
    private long generation;

    @BeforeEach
    void join() {
        lead.cluster("a");
    }

    private Wish publish(String... manifests) {
        String document =
                "apiVersion: %s\nkind: Application\nmetadata: {name: shop}\nspec: {components: [{name: db, manifests: [%s]}]}"
                        .formatted(ApplicationReader.API_VERSION, String.join(", ", manifests));
        Wish wish = ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .wish(++generation);
        lead.wish(wish);
        lead.sheet("db a=0.5");
        lead.settle();
        readDecisions();
        return wish;
    }

    private void readDecisions() {
        for (; decisionsRead < lead.log.size(); decisionsRead++) {
            recorder.onDecision(decisionsRead, lead.log.get(decisionsRead));
        }
    }

    /** Writes what is due and reads it back, and returns the keys. */
    private List<String> store(long nanos) {
        List<String> keys = new ArrayList<>();
        for (var writes = recorder.next(nanos); !writes.isEmpty(); writes = recorder.next(nanos)) {
            for (SentSecretRecorder.Write write : writes) {
                recorder.onStored(topic.size(), write.key(), Json.bytes(write.value()));
                topic.add(write);
                keys.add(write.key());
            }
        }
        return keys;
    }

    /** Starts a process that reads the topic, and the decisions from an offset on. */
    private void restart(int logStart) {
        recorder = new SentSecretRecorder();
        for (int offset = 0; offset < topic.size(); offset++) {
            recorder.onStored(
                    offset,
                    topic.get(offset).key(),
                    Json.bytes(topic.get(offset).value()));
        }
        decisionsRead = logStart;
        readDecisions();
    }

    private Coverage coverage() {
        return (Coverage) topic.getLast().value();
    }

    @Test
    void recordsEachSecretOnceAlsoAfterItWasRenamed() {
        publish(SECRET.formatted("old"));
        publish(SECRET.formatted("new"));
        assertThat(store(0)).containsExactly("a/shop/shop/Secret/old", "a/shop/shop/Secret/new", Coverage.KEY);

        restart(0);

        assertThat(store(0)).isEmpty();
    }

    @Test
    void recordsATemplateWhoseWishIsReadAfterItsDecision() {
        Wish wish = publish(TEMPLATE);

        recorder.onWish(wish, lead.decision());

        assertThat(store(0)).contains("a/shop/shop/Holder.example.org/h");
    }

    @Test
    void probesWithOneRecordAndClaimsNoCoverageWhileNothingIsReadBack() {
        publish(SECRET.formatted("one"), SECRET.formatted("two"));

        assertThat(recorder.next(0)).hasSize(2);
        assertThat(recorder.next(MINUTE - 1)).isEmpty();
        assertThat(recorder.next(MINUTE)).hasSize(1);
        assertThat(store(2 * MINUTE)).hasSize(3).endsWith(Coverage.KEY);
    }

    @Test
    void keepsItsCoverageThroughItsOwnTrim() {
        publish(SECRET.formatted("one"));
        store(0);
        publish(SECRET.formatted("one"));
        recorder.onTrim();
        store(1);
        int trimmed = decisionsRead;
        publish(SECRET.formatted("one"));

        restart(trimmed);
        store(0);

        assertThat(coverage().fromStart()).isTrue();
    }

    @Test
    void admitsAGapAfterAnEarlierReleaseHasTrimmed() {
        publish(SECRET.formatted("one"));
        store(0);
        publish(SECRET.formatted("unrecorded"));
        int trimmed = decisionsRead;
        publish(SECRET.formatted("one"));

        restart(trimmed);
        store(0);

        assertThat(coverage()).isEqualTo(new Coverage(lead.log.get(trimmed).at(), false, lead.log.size()));
    }

    @Test
    void fillsATopicThatWasCreatedAgain() {
        publish(SECRET.formatted("old"));
        store(0);
        topic.clear();

        publish(SECRET.formatted("new"));

        assertThat(store(MINUTE)).contains("a/shop/shop/Secret/old", "a/shop/shop/Secret/new");
    }
}
