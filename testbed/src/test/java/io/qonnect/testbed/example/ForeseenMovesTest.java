package io.qonnect.testbed.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.whatif.MoveForecast;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the moves that the console foresees with those that the lead makes in the example world. */
@Tag("slow")
class ForeseenMovesTest {
    private static final ExampleWorld WORLD = ExampleWorld.named("regions");
    private static final Instant START = Instant.parse("2026-05-11T00:20:00Z");

    @ParameterizedTest
    @ValueSource(ints = {5, 14, 29, 38})
    void theForeseenMovesComeTrue(int hours) {
        Instant now = START.plus(Duration.ofHours(hours));
        // the last hours of a forecast rest on a shorter look-ahead than Score has when their time comes
        Instant end = now.plus(Duration.ofHours(10));
        FederationView present = viewAt(now);
        FederationView later = viewAt(end);
        List<String> foreseen = new ArrayList<>();
        List<String> made = new ArrayList<>();

        for (AppKey key : present.wishes().keySet()) {
            MoveForecast.of(DryRunSnapshot.of(present), key, now).moves().stream()
                    .filter(move -> move.at().isBefore(end))
                    .forEach(move -> foreseen.add(text(move.component(), move.to(), move.at())));
            later.moves(key).stream()
                    .filter(move -> move.from() != null) // the start of a Job that has waited is no move
                    .filter(move -> move.at().isAfter(now))
                    .forEach(move -> made.add(text(move.component(), move.to(), move.at())));
        }

        assertThat(foreseen).isNotEmpty().isEqualTo(made);
    }

    private static FederationView viewAt(Instant time) {
        FederationView view = new FederationView();
        new PastWeekSimulator(WORLD, START, time).run().records().forEach(view::accept);
        return view;
    }

    private static String text(String component, String cluster, Instant at) {
        return component + " to " + cluster + " at " + at.plusSeconds(30).truncatedTo(ChronoUnit.MINUTES);
    }
}
