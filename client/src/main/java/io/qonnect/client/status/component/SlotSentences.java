package io.qonnect.client.status.component;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.planner.status.ClusterNameList;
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

    private SlotSentences() {}

    /** Returns the slots in one state. */
    public static List<SlotStatus> inState(SlotState state, List<SlotStatus> slots) {
        return slots.stream().filter(slot -> slot.state() == state).toList();
    }

    /** Returns the clusters of some slots, as {@link ClusterNameList} lists them. */
    public static String clustersOf(List<SlotStatus> slots) {
        return ClusterNameList.of(slots.stream()
                .flatMap(slot -> Stream.ofNullable(slot.cluster()))
                .toList());
    }

    /** Returns a clause such as {@code fails in shop-1, shop-2: CrashLoopBackOff}; empty = no slot fails. */
    public static Optional<String> failing(List<SlotStatus> slots) {
        List<SlotStatus> failing = inState(SlotState.Failing, slots);
        return failing.stream()
                .findFirst()
                .map(first -> "fails in " + clustersOf(failing)
                        + (failing.stream().allMatch(other -> Objects.equals(other.reason(), first.reason()))
                                ? ": "
                                : "; in " + first.cluster() + ": ")
                        + first.reason());
    }

    /** Returns a clause such as {@code serves in 2 of 3 clusters; no cluster fits: ...}. For sites it only counts. */
    public static String serving(SpreadStatus spread, List<SlotStatus> slots) {
        if (spread.wanted() == 0 && spread.leaving() > 0) {
            return "is being removed from " + DisplayFormatter.count(spread.leaving(), "cluster");
        }
        return "serves in " + spread.describe()
                + slots.stream()
                        .filter(slot -> !spread.sites()
                                && (slot.state() == SlotState.Pending || slot.state() == SlotState.Offline))
                        .findFirst()
                        .map(slot -> "; " + slot.reason())
                        .orElse("");
    }

    /** Returns the present problems of a spread component. Sites that are offline or cordoned are none. */
    public static List<String> issues(ComponentStatus component, SpreadStatus spread) {
        List<String> clauses = new ArrayList<>();
        failing(component.slots()).ifPresent(clauses::add);
        if (component.state() != AppState.Pending && !spread.sites() && spread.pending() + spread.offline() > 0) {
            clauses.add(serving(spread, component.slots()));
        }
        Set<String> serving = inState(SlotState.Serving, component.slots()).stream()
                .flatMap(slot -> Stream.of(slot.cluster(), slot.movingTo()))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        List<ComponentStatus.CopyStatus> troubled = component.copies().stream()
                .filter(copy -> copy.blockedByFinalizer()
                        || copy.awaitsForget()
                        || (serving.contains(copy.cluster()) && !copy.issue().isEmpty()))
                .toList();
        if (!troubled.isEmpty()) {
            clauses.add("in "
                    + ClusterNameList.of(troubled.stream()
                            .map(ComponentStatus.CopyStatus::cluster)
                            .toList()) + ": " + troubled.get(0).issue());
        }
        return clauses.stream()
                .map(clause -> component.component() + " " + clause)
                .toList();
    }
}
