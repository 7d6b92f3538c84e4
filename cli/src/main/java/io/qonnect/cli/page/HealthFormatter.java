package io.qonnect.cli.page;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.component.Activity;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.Health;
import io.qonnect.client.store.MoveCollector;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Outage;
import io.qonnect.planner.status.HealthCause;
import io.qonnect.planner.status.HealthStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Puts health and activity into text for {@code get} and {@code describe}. */
final class HealthFormatter {
    private HealthFormatter() {}

    /**
     * Returns the health of an application, and below it that of each component of which there is something to say.
     * Returns nothing for an application that is Up and at rest.
     */
    static List<String> lines(AppStatus status, List<ComponentStatus> components) {
        List<String> own = components.stream()
                .filter(component -> component.health().reason() != null)
                .sorted(Comparator.comparing(ComponentStatus::health, Health.WORST_FIRST))
                .map(component -> component.component() + ": " + summary(component.health(), component.activity())
                        + ": " + component.health().reason() + ".")
                .toList();
        Health health = status.health();
        if (own.isEmpty() && health.status() == HealthStatus.Up && status.activity() == Activity.None) {
            return List.of();
        }
        // any other reason of an application repeats that of a component
        String calls = health.cause() == HealthCause.CallsFail
                ? ": " + DisplayFormatter.plain(String.valueOf(health.reason()))
                : "";
        return Stream.concat(Stream.of(summary(health, status.activity()) + calls + "."), own.stream())
                .toList();
    }

    private static String summary(Health health, Activity activity) {
        Instant since = health.since();
        return health.label()
                + (since == null ? "" : " since " + since.truncatedTo(ChronoUnit.SECONDS))
                + (activity == Activity.None ? "" : " (" + activity + ")");
    }

    /** Returns whether a cluster works, whatever an operator has ordered for it: Up, Down, Silent, Lost or Unknown. */
    static String cell(ClusterStatus cluster) {
        if (cluster.state() == ClusterStatus.State.Revoked) {
            return "Unknown"; // the reports of a revoked cluster are ignored
        }
        if (cluster.label().equals(ClusterStatus.LOST) || cluster.label().equals(ClusterStatus.State.Silent.name())) {
            return cluster.label();
        }
        return (cluster.state() == ClusterStatus.State.NotReady ? HealthStatus.Down : HealthStatus.Up).name();
    }

    /** Returns a sentence and a space on how long users waited during a move; empty = they did not, or still do. */
    static String waitOf(MoveCollector.Move move) {
        Outage outage = move.outage();
        return outage == null || outage.until() == null
                ? ""
                : "Users waited " + DisplayFormatter.span(Duration.between(outage.since(), outage.until())) + ". ";
    }

    /** Returns an activity as a cell of a table. */
    static String cell(Activity activity) {
        return activity == Activity.None ? "-" : activity.name();
    }
}
