package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.RefusedVersion;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalChecksTest {
    private static final String FIELD = "spec.qos.weights.enrgy";
    private static final String PROBLEM =
            "line 8, column 15: " + FIELD + " is not known; the fields are cost and energy.";

    private final Fixture fixture = Fixture.healthy();

    @Test
    void aRefusedChangeShowsOnItsApplicationUntilALaterOneIsAccepted() {
        refuse(letter(7, null).about(Bookinfo.KEY.toString(), FIELD));

        assertThat(fixture.complaints())
                .satisfiesExactly(warning(Area.scoring, RunbookEntry.SPEC_REFUSED, "bookinfo", PROBLEM));
        assertThat(refused()).isEqualTo(new RefusedVersion(Fixture.AT, FIELD, List.of(PROBLEM)));

        fixture.wish(8);
        fixture.sheet(8);
        assertThat(fixture.complaints()).isEmpty();
        assertThat(refused()).isNull();
    }

    @Test
    void theKeyNamesTheApplicationOfALetterOfAnEarlierRelease() {
        refuse(letter(7, "bookinfo"));

        assertThat(refused()).isEqualTo(new RefusedVersion(Fixture.AT, null, List.of(PROBLEM)));
    }

    @Test
    void aRefusalBeforeThePresentVersionIsOver() {
        refuse(letter(2, "bookinfo"));

        assertThat(fixture.complaints()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-5, true", "5, false"})
    void publishingThePresentVersionAgainEndsARefusal(long secondsAfter, boolean stillRefused) {
        refuse(letter(7, "bookinfo"));
        Instant at = Fixture.AT.plusSeconds(secondsAfter);
        Event unchanged = Event.of(
                at,
                Event.Severity.Normal,
                EventReasons.SPEC_UNCHANGED,
                "streams-1",
                Bookinfo.KEY.toString(),
                null,
                null,
                "unchanged");
        fixture.input()
                .view()
                .accept(TopicRecord.withoutHeaders(
                        Topics.EVENTS, 0, 99, at.toEpochMilli(), Bookinfo.KEY.toString(), Json.bytes(unchanged)));

        assertThat(refused() != null).isEqualTo(stillRefused);
    }

    @Test
    void aRefusalOutlastsAFloodOfOthers() {
        refuse(letter(7, "bookinfo"));
        IntStream.range(0, 50).forEach(index -> refuse(letter(100 + index, "unknown-" + index)));
        FederationView view = fixture.input().view();
        view.trim(Fixture.AT, 100);

        assertThat(view.refusedNames()).hasSize(11).contains(Bookinfo.KEY, AppKey.parse("unknown-49"));
    }

    @Test
    void aRefusalWithoutAnApplicationIsReportedForADay() {
        refuse(letter(7, "shop"));
        refuse(letter(8, "tenant:bookinfo"));
        assertThat(fixture.complaints())
                .hasSize(2)
                .anySatisfy(warning(Area.scoring, RunbookEntry.SPEC_REFUSED, "new application shop"));
        assertThat(refused()).isNull();

        fixture.secondsLater(90_000);
        assertThat(fixture.complaints()).extracting(Finding::runbook).doesNotContain(RunbookEntry.SPEC_REFUSED);
    }

    private static DeadLetter letter(long offset, @Nullable String key) {
        return TestRecords.deadLetter(Topics.SPECS, 0, offset, "UNKNOWN_FIELD", List.of(PROBLEM), key, 3, "00", "");
    }

    private void refuse(DeadLetter letter) {
        fixture.put(Topics.deadLetters(Topics.SPECS), "", letter);
    }

    private @Nullable RefusedVersion refused() {
        return AppStatus.of(fixture.input().view(), Bookinfo.KEY).refused();
    }
}
