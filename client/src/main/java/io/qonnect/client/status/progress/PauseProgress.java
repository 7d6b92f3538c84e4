package io.qonnect.client.status.progress;

import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.progress.OperationProgress.Outcome;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.AuthorNameSanitizer;
import io.qonnect.planner.status.ClusterNameList;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/** Says how far an order to pause an application, or to end its pause, has come. */
public final class PauseProgress {
    private static final String NOT_DECIDED_HELP = "Either no lead decides now, which doctor shows, or the lead is of"
            + " an earlier release, which ignores this order: upgrade the leads, and send the order again.";

    private PauseProgress() {}

    /** Returns a pause in words, such as {@code paused by ada since 2026-01-02T03:04:05Z}. */
    public static String describe(Pause pause) {
        return "paused" + AuthorNameSanitizer.by(AuthorNameSanitizer.of(pause.author())) + " since "
                + pause.since().truncatedTo(ChronoUnit.SECONDS);
    }

    /**
     * Returns the progress of an order. The order is done when the agents have confirmed the decision, because until
     * then they would still revert a repair.
     *
     * @param paused whether the order is to pause the application
     */
    public static OperationProgress of(FederationView view, AppKey application, boolean paused) {
        String name = DisplayFormatter.app(application);
        Decision decision = view.decisionState().decision(application).orElse(null);
        if (decision == null || decision.deleted()) {
            return OperationProgress.of(Outcome.Refused, List.of(name + " was deleted meanwhile."));
        }
        Pause pause = decision.pause();
        if ((pause != null) != paused) {
            return new OperationProgress(
                    Outcome.Waiting, List.of("waiting for the lead to take the order"), NOT_DECIDED_HELP);
        }
        List<String> unconfirmed = ComponentStatus.of(view, application).stream()
                .flatMap(component -> unconfirmed(view, component))
                .map(clusters -> "waiting for the agent of " + clusters + " to confirm")
                .distinct()
                .toList();
        return unconfirmed.isEmpty()
                ? OperationProgress.of(
                        Outcome.Done, List.of(name + " is " + (pause == null ? "not paused" : describe(pause))))
                : OperationProgress.of(Outcome.Waiting, unconfirmed);
    }

    /** Returns the clusters whose agents have yet to confirm. Sites are named together, and those that are offline not at all. */
    private static Stream<String> unconfirmed(FederationView view, ComponentStatus component) {
        List<String> clusters = component.copies().stream()
                .filter(copy -> copy.state() == CopyState.Serving && copy.seen() == null)
                .map(ComponentStatus.CopyStatus::cluster)
                .filter(cluster -> !component.hasSites() || !view.isOffline(cluster))
                .toList();
        return component.hasSites() && !clusters.isEmpty()
                ? Stream.of(ClusterNameList.of(clusters))
                : clusters.stream();
    }
}
