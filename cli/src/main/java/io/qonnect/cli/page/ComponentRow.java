package io.qonnect.cli.page;

import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.ComponentStatus.CopyStatus;
import io.qonnect.client.status.component.SlotSentences;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.client.status.component.SpreadStatus;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.planner.status.SlotState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A line of a component in a table. A copy has one, and so has a slot that finds no cluster. All sites share one.
 *
 * @param problem the present problem; {@code -} = none
 * @param why the problem, or else why the copy is where it is
 */
record ComponentRow(
        String cluster, String copy, String ready, String generation, String stamp, String problem, String why) {
    private static final String NONE = "-";

    static List<ComponentRow> of(ComponentStatus component) {
        SpreadStatus spread = component.spread();
        String pending = component.pending() == null ? NONE : DisplayFormatter.plain(component.pending());
        if (spread != null && spread.sites()) {
            return List.of(ofSites(component, spread, pending));
        }
        List<ComponentRow> rows = new ArrayList<>();
        component.abridged(Optional.empty()).copies().forEach(copy -> rows.add(of(component, copy, pending)));
        if (spread != null && component.pending() == null) {
            for (SlotStatus slot : SlotSentences.inState(SlotState.Pending, component.slots())) {
                String why = "serves in " + spread.describe() + "; " + slot.reason();
                rows.add(new ComponentRow(NONE, slot.state().name(), NONE, NONE, NONE, why, why));
            }
        }
        String why = component.state() == AppState.Scheduled ? String.valueOf(component.why()) : pending;
        return rows.isEmpty() ? List.of(new ComponentRow(NONE, NONE, NONE, NONE, NONE, pending, why)) : rows;
    }

    private static ComponentRow ofSites(ComponentStatus component, SpreadStatus spread, String pending) {
        List<String> issues = SlotSentences.issues(component, spread);
        String problem = issues.isEmpty() ? pending : String.join("; ", issues);
        String versions = spread.versions().stream()
                .map(version ->
                        version.generation() + (spread.versions().size() == 1 ? "" : " (" + version.copies() + ")"))
                .collect(Collectors.joining(", "));
        return new ComponentRow(
                "All", spread.text(), NONE, versions.isEmpty() ? NONE : versions, NONE, problem, problem);
    }

    private static ComponentRow of(ComponentStatus component, CopyStatus copy, String pending) {
        ComponentDataStatus data = component.data();
        boolean atHome = data != null && data.home().equals(copy.cluster());
        // the line of the home tells of a move, and of one that has failed
        String news = data == null || !atHome
                ? null
                : data.moves() ? data.summary() : component.pending() == null ? data.failure() : null;
        List<String> undone =
                copy.undoneWork().stream().map(ObjectNote::message).toList();
        String problems = Stream.concat(
                        Stream.concat(Stream.ofNullable(news), Stream.of(copy.issue())), undone.stream())
                .filter(text -> !text.isEmpty())
                .map(DisplayFormatter::plain)
                .collect(Collectors.joining("; "));
        String why = Stream.of(
                        Stream.of(news == null ? reason(component, copy) : news),
                        Stream.ofNullable(component.pending()),
                        undone.stream())
                .flatMap(texts -> texts)
                .map(DisplayFormatter::plain)
                .collect(Collectors.joining(" "));
        return new ComponentRow(
                copy.cluster(),
                copy.label(),
                copy.pods(),
                Long.toString(copy.generation()),
                copy.stamp(),
                problems.isEmpty() ? pending : problems,
                why);
    }

    /** Returns why a copy is where it is, if all is well with it; else what it does or lacks. */
    private static String reason(ComponentStatus component, CopyStatus copy) {
        if (component.spread() != null) {
            return component.slots().stream()
                    .filter(slot ->
                            copy.cluster().equals(slot.cluster()) && slot.movingTo() == null && copy.message() == null)
                    .flatMap(slot -> Stream.ofNullable(slot.reason()))
                    .findFirst()
                    .orElse(copy.reason());
        }
        String why = component.why();
        boolean placed = component.copies().size() == 1
                ? copy.state() == CopyState.Serving
                : copy.state() == CopyState.Preparing;
        return why != null && placed && copy.message() == null && component.pending() == null ? why : copy.reason();
    }
}
