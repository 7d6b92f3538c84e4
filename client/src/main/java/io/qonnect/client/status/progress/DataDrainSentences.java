package io.qonnect.client.status.progress;

import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.PendingComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Words the drain of a cluster for the components whose data moves with them. */
final class DataDrainSentences {
    private DataDrainSentences() {}

    /**
     * Returns what a copy in the drained cluster does, as a clause; empty = the same as a copy without data.
     *
     * @param ready whether the cluster can carry out commands
     */
    static Optional<String> ofCopy(
            FederationView view,
            Copy copy,
            ComponentDataStatus data,
            Optional<PendingComponent> pending,
            boolean ready) {
        if (data.moves()) {
            return Optional.of(data.describeProgress(view));
        }
        if (!data.home().equals(copy.cluster())) {
            return copy.state().runs()
                    ? Optional.empty()
                    : Optional.of(
                            "cleans up after a move with data" + (ready ? "" : ", as soon as the cluster is ready"));
        }
        return Optional.of(pending.map(why ->
                        "stays with its data (" + data.describeCost() + "): " + DisplayFormatter.plain(why.message()))
                .orElseGet(data::describeWait));
    }

    /** Returns the progress of each move from a cluster. A move lasts until its component serves again. */
    static List<String> movesFrom(FederationView view, String cluster) {
        return lines(
                view,
                data -> Stream.ofNullable(data.move())
                        .filter(move -> move.source().equals(cluster))
                        .map(any -> data.describeProgress(view)));
    }

    static List<String> oldClaims(FederationView view, String cluster) {
        return lines(
                view,
                data -> data.oldClaims().stream()
                        .filter(old -> old.cluster().equals(cluster))
                        .map(ComponentDataStatus.OldClaims::describe));
    }

    private static List<String> lines(FederationView view, Function<ComponentDataStatus, Stream<String>> clauses) {
        List<String> lines = new ArrayList<>();
        view.decisionState().decisions().forEach((application, decision) -> {
            for (String name : decision.data().keySet()) {
                ComponentDataStatus.of(view, application.component(name)).stream()
                        .flatMap(clauses)
                        .forEach(clause -> lines.add(DisplayFormatter.app(application) + " " + name + " " + clause));
            }
        });
        return lines;
    }
}
