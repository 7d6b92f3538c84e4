package io.qonnect.client.view;

import io.qonnect.planner.status.SlotState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the troubles of a spread component in a few sentences, however many slots have them. */
public final class SlotSentences {
    /** The number of clusters that a sentence names before it counts the others. */
    private static final int NAMED = 3;

    private SlotSentences() {}

    /** Returns a list such as {@code shop-1, shop-2, shop-3 and 12 more}. */
    public static String names(List<String> clusters) {
        int named = clusters.size() <= NAMED + 1 ? clusters.size() : NAMED;
        return String.join(", ", clusters.subList(0, named))
                + (named == clusters.size() ? "" : " and " + (clusters.size() - named) + " more");
    }

    /** Returns the slots in one state. */
    public static List<SlotStatus> in(SlotState state, List<SlotStatus> slots) {
        return slots.stream().filter(slot -> slot.state() == state).toList();
    }

    /** Returns the clusters of some slots, as {@link #names} lists them. */
    public static String clustersOf(List<SlotStatus> slots) {
        return names(slots.stream()
                .flatMap(slot -> Stream.ofNullable(slot.cluster()))
                .toList());
    }

    /** Returns a clause such as {@code fails in shop-1, shop-2: CrashLoopBackOff}; empty = no slot fails. */
    public static Optional<String> failing(List<SlotStatus> slots) {
        List<SlotStatus> failing = in(SlotState.Failing, slots);
        return failing.stream()
                .findFirst()
                .map(first -> "fails in " + clustersOf(failing)
                        + (failing.stream().allMatch(other -> Objects.equals(other.reason(), first.reason()))
                                ? ": "
                                : "; in " + first.cluster() + ": ")
                        + first.reason());
    }

    /** Returns a clause such as {@code serves in 2 of 3 clusters: no cluster fits: ...}, for a numbered component. */
    public static String missing(SpreadStatus spread, List<SlotStatus> slots) {
        return "serves in " + spread.describe()
                + slots.stream()
                        .filter(slot -> slot.state() == SlotState.Pending || slot.state() == SlotState.Offline)
                        .findFirst()
                        .map(slot -> "; " + slot.reason())
                        .orElse("");
    }

    /** Returns the present problems of a spread component. Sites that are offline or cordoned are none. */
    static List<String> issues(ComponentStatus component, SpreadStatus spread) {
        List<String> clauses = new ArrayList<>();
        failing(component.slots()).ifPresent(clauses::add);
        if (component.state() != AppState.Pending && !spread.sites() && spread.pending() + spread.offline() > 0) {
            clauses.add(missing(spread, component.slots()));
        }
        Set<String> serving = in(SlotState.Serving, component.slots()).stream()
                .flatMap(slot -> Stream.of(slot.cluster(), slot.movingTo()))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        List<ComponentStatus.CopyStatus> troubled = component.copies().stream()
                .filter(copy -> copy.blockedByFinalizer()
                        || (serving.contains(copy.cluster()) && !copy.issue().isEmpty()))
                .toList();
        if (!troubled.isEmpty()) {
            clauses.add("in "
                    + names(troubled.stream()
                            .map(ComponentStatus.CopyStatus::cluster)
                            .toList()) + ": " + troubled.get(0).issue());
        }
        return clauses.stream()
                .map(clause -> component.component() + " " + clause)
                .toList();
    }
}
