package io.qonnect.client.status.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.Visibility;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ChangeVerdictTest {
    private static final AppKey SHOP = new AppKey("shop", "shop");
    private final FederationView view = new FederationView();

    @Test
    void acceptsARecordThatIntakeCallsUnchanged() {
        store(3);
        assertThat(outcomeAt(7)).isEqualTo(ChangeVerdict.Outcome.Waiting);
        answer(SHOP, 7, 3);
        assertThat(outcomeAt(7)).isEqualTo(ChangeVerdict.Outcome.Accepted);
        assertThat(outcomeAt(8)).isEqualTo(ChangeVerdict.Outcome.Waiting);
        store(9);
        assertThat(outcomeAt(7)).isEqualTo(ChangeVerdict.Outcome.Replaced);
    }

    @Test
    void waitsForTheGenerationThatTheEventNames() {
        store(3);
        answer(SHOP, 7, 5);
        assertThat(outcomeAt(7)).isEqualTo(ChangeVerdict.Outcome.Waiting);
        store(5);
        assertThat(outcomeAt(7)).isEqualTo(ChangeVerdict.Outcome.Accepted);
    }

    @Test
    void ignoresTheAnswerToAnotherApplication() {
        store(3);
        answer(new AppKey("shop", "other"), 7, 3);
        assertThat(outcomeAt(7)).isEqualTo(ChangeVerdict.Outcome.Waiting);
    }

    @Test
    void aCopyOfTheViewKnowsTheAnswersOfItsNamespaces() {
        answer(SHOP, 7, 3);
        FederationView own = new FederationView();
        own.copyFrom(view, any -> true, Visibility.only("shop"));
        FederationView foreign = new FederationView();
        foreign.copyFrom(view, any -> true, Visibility.only("other"));
        assertThat(own.unchangedGeneration(SHOP, 7)).contains(3L);
        assertThat(foreign.unchangedGeneration(SHOP, 7)).isEmpty();
    }

    private ChangeVerdict.Outcome outcomeAt(long offset) {
        return ChangeVerdict.of(view, SHOP, offset, any -> false).outcome();
    }

    private void store(long generation) {
        put(
                Topics.APPLICATIONS,
                Wish.builder(SHOP, generation, "any").deleted(true).build());
    }

    private void answer(AppKey application, long offset, long generation) {
        put(
                Topics.EVENTS,
                new Event(
                        Instant.EPOCH,
                        Event.Severity.Normal,
                        EventReasons.SPEC_UNCHANGED,
                        "streams-1",
                        application.toString(),
                        null,
                        null,
                        "",
                        null,
                        new Event.Unchanged(offset, generation)));
    }

    private void put(String topic, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, 0, 0, "", Json.bytes(value)));
    }
}
