package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.SavingsAggregator;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SavingsCsvWriterTest {
    private static final AppKey WEB = AppKey.parse("shop/web");

    /** Two hours around the turn of a month, in which a move for gain saves and a failover loses. */
    private static Savings savings() {
        SavingsAggregator aggregator = new SavingsAggregator(Instant.EPOCH, any -> true);
        aggregator.accept(new HistoryRecord(
                Instant.parse("2026-05-01T00:10:00Z"),
                new HistoryRecord.Move(WEB.component("ui"), "north", "south", 20, "", MoveCause.Failover, null),
                List.of()));
        aggregator.accept(new HistoryRecord(
                Instant.parse("2026-05-01T00:30:00Z"),
                null,
                List.of(new HistoryRecord.Total(
                        WEB,
                        7200,
                        grams(0.0008),
                        grams(0.0004),
                        Map.of(),
                        Map.of(SavingPart.gain, grams(0.0002), SavingPart.forced, grams(-0.0006)),
                        null,
                        null,
                        List.of(),
                        null))));
        return aggregator.savings();
    }

    private static EstimatedConsumption grams(double amount) {
        return new EstimatedConsumption(Map.of(), null, amount);
    }

    private static List<String> rows(SavingsCsvWriter.Grouping by) {
        return SavingsCsvWriter.text(savings(), by).lines().skip(1).toList();
    }

    @Test
    void aRowHasItsPeriodItsRateAndNoExponent() {
        assertThat(rows(SavingsCsvWriter.Grouping.application))
                .containsExactly(
                        "shop/web,carbon,gCO2eq,0.0008,0.0004,-0.0004,shop,,2026-04-30T22:30:00Z,2026-05-01T00:30:00Z,0.0002,-0.0006,1,0.292,0.073");
        assertThat(rows(SavingsCsvWriter.Grouping.namespace))
                .singleElement()
                .asString()
                .startsWith(",carbon,gCO2eq,0.0008,");
    }

    @Test
    void aTotalAcrossTheTurnOfAMonthIsDividedByTime() {
        assertThat(rows(SavingsCsvWriter.Grouping.month))
                .containsExactly(
                        ",carbon,gCO2eq,0.0006,0.0003,-0.0003,shop,2026-04,2026-04-30T22:30:00Z,2026-05-01T00:00:00Z,0.00015,-0.00045,0,,",
                        ",carbon,gCO2eq,0.0002,0.0001,-0.0001,shop,2026-05,2026-05-01T00:00:00Z,2026-05-01T00:30:00Z,0.00005,-0.00015,1,,");
    }
}
