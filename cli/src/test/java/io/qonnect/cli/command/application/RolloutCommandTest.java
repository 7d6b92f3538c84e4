package io.qonnect.cli.command.application;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RolloutCommandTest {
    private final FederationView view = new FederationView();

    @Test
    void failsForARefusedChangeUnlessALaterOneWaits() {
        String key = Bookinfo.KEY.toString();
        view.accept(TopicRecord.withoutHeaders(
                Topics.APPLICATIONS, 0, 0, 0, key, Json.bytes(Bookinfo.wish(7, Objective.cost))));
        Wish inForce = Objects.requireNonNull(view.wishes().get(Bookinfo.KEY));
        assertThatCode(() -> RolloutCommand.requireNotRefused(view, inForce)).doesNotThrowAnyException();

        DeadLetter letter = TestRecords.deadLetter(
                Topics.SPECS, 0, 8, "TENANT_QUOTA", List.of("It exceeds the quota."), key, 1, "0", "");
        view.accept(TopicRecord.withoutHeaders(Topics.deadLetters(Topics.SPECS), 0, 0, 0, key, Json.bytes(letter)));
        assertThatThrownBy(() -> RolloutCommand.requireNotRefused(view, inForce))
                .hasMessageContainingAll("generation 7 stays in force", "It exceeds the quota.");
        assertThatCode(() -> RolloutCommand.requireNotRefused(view, Bookinfo.wish(9, Objective.energy)))
                .doesNotThrowAnyException();
    }
}
