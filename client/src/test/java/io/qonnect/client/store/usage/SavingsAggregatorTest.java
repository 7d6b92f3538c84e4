package io.qonnect.client.store.usage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SavingsAggregatorTest {
    private static final Instant SINCE = Instant.parse("2026-05-04T10:00:00Z");

    private final SavingsAggregator fold =
            new SavingsAggregator(SINCE, application -> !application.namespace().equals("other"));

    @Test
    void sumsByApplicationAndNamespaceWithLosses() {
        total("shop/web", 300, 300, 10, 30);
        total("shop/web", 600, 300, 10, 30);
        total("shop/db", 300, 300, 12, 4);
        total("lab/job", 300, 300, 5, 5);
        total("other/app", 300, 300, 99, 0);
        Savings savings = fold.savings();
        assertThat(savings.applications())
                .extracting(
                        Savings.Line::name,
                        line -> line.used().grams(),
                        line -> line.saved().grams())
                .containsExactly(
                        tuple("lab/job", 5.0, 0.0), tuple("shop/db", 12.0, -8.0), tuple("shop/web", 20.0, 40.0));
        assertThat(savings.namespaces())
                .extracting(Savings.Line::name, line -> line.saved().grams())
                .containsExactly(tuple("lab", 0.0), tuple("shop", 32.0));
        assertThat(savings.total().baseline().grams()).isEqualTo(69);
        assertThat(savings.total().used().wattHours()).isNull();
        assertThat(savings.countedUntil()).isEqualTo(SINCE.plusSeconds(600));
    }

    @Test
    void countsEverySecondOnceAndOnlyAfterTheStart() {
        total("shop/web", 0, 300, 300, 300);
        total("shop/web", 150, 300, 300, 300);
        total("shop/web", 150, 300, 300, 300);
        total("shop/web", 300, 300, 300, 300);
        total("shop/web", 900, 100, 100, 100);
        Savings savings = fold.savings();
        assertThat(savings.total().used().grams()).isEqualTo(400);
        assertThat(savings.total().uncountedSeconds()).isEqualTo(500);
        assertThat(savings.countedFrom()).isEqualTo(SINCE);
    }

    @Test
    void countsAMoveOnceThatWasWrittenTwice() {
        HistoryRecord.Move move =
                new HistoryRecord.Move(ComponentKey.parse("shop/web/ui"), "a", "b", 20, "", null, null);
        for (int second : new int[] {-5, 5, 5, 90}) {
            read(Json.bytes(new HistoryRecord(SINCE.plusSeconds(second), move, List.of())));
        }
        assertThat(fold.savings().total().moves()).isEqualTo(2);
    }

    @Test
    void countsMovesByTheirTypedCause() {
        List<String> causes =
                List.of(", \"cause\": \"Gain\"", ", \"cause\": \"Drain\"", ", \"cause\": \"FromALaterRelease\"", "");
        for (int i = 0; i < causes.size(); i++) {
            read("""
      {"at": "2026-05-04T11:0%d:00Z", "move": {"component": "shop/web/ui", "from": "a", "to": "b",
       "seconds": 1, "reason": "a is lost"%s}}
      """.formatted(i, causes.get(i)).getBytes(UTF_8));
        }
        assertThat(fold.savings().total().movesByCause())
                .isEqualTo(Map.of(MoveCause.Gain, 1, MoveCause.Drain, 1, MoveCause.UNKNOWN, 2));
    }

    @Test
    void ratePerMonthNeedsAMinuteIsRoughUnderADayAndLeavesOutGaps() {
        total("shop/web", 36, 36, 0.01, 0.02);
        assertThat(fold.savings().total().perMonth()).isNull();

        total("shop/web", 3600, 3564, 0.99, 1.98);
        assertThat(fold.savings().total().perMonth())
                .extracting("countedSeconds", "rough")
                .containsExactly(3600L, true);

        total("shop/web", 100 * 3600, 22 * 3600, 22, 44);
        MonthlyRate rate = Objects.requireNonNull(fold.savings().total().perMonth());
        assertThat(rate.saved().grams()).isCloseTo(730, within(1e-6));
        assertThat(rate.rough()).isFalse();
    }

    @Test
    void ratePerMonthDoesNotAddUpApplicationsThatRanOneAfterAnother() {
        total("shop/old", 24 * 3600, 24 * 3600, 24, 24);
        total("shop/new", 48 * 3600, 24 * 3600, 24, 24);
        total("shop/brief", 30 * 3600, 3600, 0, 0);
        Savings savings = fold.savings();
        assertThat(Objects.requireNonNull(savings.total().perMonth()).used().grams())
                .isCloseTo(730, within(1e-6));
        assertThat(savings.applications().get(0).perMonth()).as("brief").hasFieldOrPropertyWithValue("rough", true);
    }

    /** The JSON is a record in its stored format, which later versions must still be able to read. */
    @Test
    void keepsCurrenciesApartAndNamesWhatIsUnknown() {
        read("""
            {"at": "2026-05-04T10:05:00Z", "totals": [{"application": "shop/web", "seconds": 300.0,
             "used": {"money": {"USD": 2.0}}, "baseline": {"money": {"EUR": 3.0}}, "unknown": {"energy": ["a"]}}]}
            """.getBytes(UTF_8));
        read("{\"totals\": 7}".getBytes(UTF_8));
        Savings savings = fold.savings();
        assertThat(savings.total().saved().money()).isEqualTo(Map.of("EUR", 3.0, "USD", -2.0));
        assertThat(savings.unknown()).isEqualTo(Map.of("energy", Set.of("a")));
        assertThat(savings.unreadable()).isEqualTo(1);
    }

    private void total(String application, int until, int seconds, double used, double baseline) {
        HistoryRecord.Total total = TestRecords.total(
                AppKey.parse(application), seconds, grams(used), used == baseline ? null : grams(baseline), Map.of());
        read(Json.bytes(new HistoryRecord(SINCE.plusSeconds(until), null, List.of(total))));
    }

    private static EstimatedConsumption grams(double grams) {
        return new EstimatedConsumption(Map.of(), null, grams);
    }

    private void read(byte[] value) {
        fold.accept(TopicRecord.withoutHeaders(Topics.HISTORY, 0, 0, 0, null, value));
    }
}
