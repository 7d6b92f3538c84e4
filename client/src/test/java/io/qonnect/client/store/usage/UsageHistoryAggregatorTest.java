package io.qonnect.client.store.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsageHistoryAggregatorTest {
    private static final Instant START = Instant.parse("2026-05-01T00:00:00Z");
    private static final Instant NOW = START.plus(Duration.ofDays(5));
    private static final AppKey SHOP = AppKey.parse("shop");

    private final UsageHistoryAggregator rollup = new UsageHistoryAggregator();
    private final List<HistoryRecord> records = new ArrayList<>();

    /** Fills five days with totals, some of which are missing, repeated or overlap, as after restarts of Streams. */
    UsageHistoryAggregatorTest() {
        Random random = new Random(1);
        for (Instant at = START.plusSeconds(300); !at.isAfter(NOW); at = at.plusSeconds(300)) {
            EstimatedConsumption used =
                    new EstimatedConsumption(Map.of("EUR", random.nextDouble()), random.nextDouble(), null);
            EstimatedConsumption baseline = random.nextBoolean() ? null : used.times(2);
            HistoryRecord record = new HistoryRecord(
                    at,
                    null,
                    List.of(TestRecords.total(SHOP, random.nextInt(20) == 0 ? 450 : 300, used, baseline, Map.of())));
            boolean onTheHour = at.equals(at.truncatedTo(ChronoUnit.HOURS));
            int copies = random.nextInt(20) == 0 ? 2 : onTheHour || random.nextInt(20) > 0 ? 1 : 0;
            records.addAll(Collections.nCopies(copies, record));
        }
        records.forEach(record -> rollup.accept(record, record.at()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 24, 100})
    void sumsUpAsTheReportDoesAlsoAfterHoursBecameDays(int hours) {
        Instant since = START.plus(Duration.ofHours(hours));
        SavingsAggregator report = new SavingsAggregator(since, application -> true);
        records.forEach(report::accept);

        rollup.trim(START, NOW);

        Savings.Line total = rollup.savings(since, application -> true).total();
        assertThat(total.used().wattHours())
                .isCloseTo(report.savings().total().used().wattHours(), within(1e-6));
        assertThat(total.saved().money().get("EUR"))
                .isCloseTo(report.savings().total().saved().money().get("EUR"), within(1e-6));
    }

    @Test
    void forgetsWhatIsTooOld() {
        rollup.trim(START.plus(Duration.ofDays(1)).plusSeconds(1), NOW);

        assertThat(rollup.periods(START, application -> true, ChronoUnit.DAYS))
                .extracting(UsageHistoryAggregator.Period::at)
                .hasSize(4)
                .startsWith(START.plus(Duration.ofDays(1)));
    }
}
