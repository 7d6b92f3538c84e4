package io.qonnect.testbed.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.SavingsAggregator;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PastWeekTest {
    private static final ExampleWorld WORLD = ExampleWorld.named("regions");
    private static final Instant NOW = Instant.parse("2026-05-11T13:22:10Z");
    private static final PastWeek WEEK = PastWeek.before(WORLD, NOW);

    @Test
    void endsJustBeforeNowWithEverythingServing() {
        FederationView view = new FederationView();
        WEEK.records().forEach(view::accept);

        assertThat(WEEK.end()).isBetween(NOW.minus(Duration.ofMinutes(6)), NOW);
        assertThat(AppStatus.all(view))
                .hasSameSizeAs(WORLD.applications())
                .allSatisfy(status -> assertThat(status.state())
                        .isEqualTo(
                                status.application().name().equals("evaluation")
                                        ? AppState.Scheduled
                                        : AppState.Serving));
    }

    @Test
    void movesOnlyWhatFollowsTheWeatherOrLostItsCluster() {
        List<Savings.TimedMove> moves = savings(WEEK).moves();

        assertThat(moves)
                .hasSizeBetween(20, 70)
                .allSatisfy(move -> assertThat(move.move().seconds()).isBetween(10.0, 90.0));
        assertThat(moves)
                .extracting(move -> move.move().component().application().name())
                .containsOnly("training", "pipeline", "transcoder", "search");
        assertThat(moves)
                .filteredOn(move -> move.move().component().application().name().equals("search"))
                .extracting(move -> move.move().cause())
                .containsExactly(MoveCause.Failover, MoveCause.Gain);
    }

    @Test
    void earnsWhatEachFollowerWishes() {
        assertEarns(WEEK);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {0, 19, 38, 57, 76, 95, 114, 133, 152})
    void earnsWheneverItStarts(int hour) {
        assertEarns(PastWeek.before(WORLD, Instant.parse("2026-05-11T00:01:30Z").plus(Duration.ofHours(hour))));
    }

    @Test
    void forecastsWhatLaterHappens() {
        Instant tomorrow = NOW.plus(Duration.ofDays(1));
        List<byte[]> forecasts = ExampleReadings.of(WORLD, NOW, NOW);
        List<byte[]> renewed = ExampleReadings.of(WORLD, tomorrow, tomorrow);

        for (int i = 0; i < forecasts.size(); i++) {
            assertThat(ReadingParser.read(forecasts.get(i), NOW).orElseThrow().intervals())
                    .endsWith(ReadingParser.read(renewed.get(i), tomorrow)
                            .orElseThrow()
                            .intervals()
                            .get(24));
        }
    }

    private static void assertEarns(PastWeek week) {
        Savings savings = savings(week);
        assertThat(savings.unknown()).isEmpty();
        assertThat(savings.total().saved().money().get("EUR")).isGreaterThan(50);
        assertThat(savings.total().saved().grams()).isGreaterThan(10_000);
        assertThat(saved(savings, "analytics").money().get("EUR")).isGreaterThan(30);
        assertThat(saved(savings, "research").grams()).isGreaterThan(10_000);
        assertThat(saved(savings, "media").grams()).isPositive();
        assertThat(savings.total().savedBy(SavingPart.waiting).grams()).isGreaterThan(500);
    }

    private static EstimatedConsumption saved(Savings savings, String team) {
        return savings.namespaces().stream()
                .filter(line -> line.name().equals(team))
                .findFirst()
                .orElseThrow()
                .saved();
    }

    private static Savings savings(PastWeek week) {
        SavingsAggregator report = new SavingsAggregator(Instant.EPOCH, application -> true);
        week.records().stream()
                .filter(record -> record.topic().equals(Topics.HISTORY))
                .forEach(report::accept);
        return report.savings();
    }
}
