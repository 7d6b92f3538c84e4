package io.qonnect.client.status.component;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.status.ReportedCopy;
import io.qonnect.qos.explain.RejectionSummary;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what a component without a serving copy waits for. */
public final class WaitExplainer {
    private WaitExplainer() {}

    /** Returns the cluster in which a copy of the component starts; empty = none does. */
    public static Optional<String> startingIn(Decision decision, String component) {
        return decision.copiesOf(component).stream()
                .filter(copy -> copy.state() == CopyState.Preparing)
                .map(Copy::cluster)
                .findFirst();
    }

    /** Returns a clause without a full stop, such as {@code no cluster fits: 1 cluster is cordoned}. */
    public static String whyNotServing(FederationView view, Decision decision, ComponentKey key) {
        PendingComponent pending = decision.pending(key.component());
        if (pending != null) {
            return whyPending(pending);
        }
        Optional<String> starting = startingIn(decision, key.component());
        if (starting.isPresent()) {
            String cluster = starting.get();
            ReportedCopy copy = new ReportedCopy(
                    Objects.requireNonNull(decision.copy(key.component(), cluster)),
                    view.report(cluster, key).orElse(null));
            Optional<String> message = Optional.ofNullable(copy.report()).flatMap(WaitExplainer::agentMessage);
            return (copy.isStalled() ? "it fails to start in " : "it starts in ")
                    + cluster
                    + message.map(text -> ": " + text).orElse("");
        }
        boolean exclusive = Optional.ofNullable(view.wishes().get(key.application()))
                .flatMap(Wish::wanted)
                .filter(ApplicationSpec::isExclusive)
                .isPresent();
        return exclusive && !decision.copiesOf(key.component()).isEmpty()
                ? "it must never run twice, so it starts once its old pods have surely ended"
                : "no cluster is chosen yet";
    }

    static Optional<String> agentMessage(ComponentReport report) {
        return Stream.of(report.message(), report.reason())
                .filter(text -> text != null && !text.isBlank())
                .findFirst()
                .map(DisplayFormatter::clause);
    }

    /** Returns why a slot has no cluster, as a clause without a full stop. */
    static String whyPending(PendingComponent pending) {
        String why = DisplayFormatter.plain(RejectionSummary.whyPending(pending));
        return RejectionSummary.countsClusters(pending) ? "no cluster fits: " + why : why;
    }
}
