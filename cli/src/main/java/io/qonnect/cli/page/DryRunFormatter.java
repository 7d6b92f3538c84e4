package io.qonnect.cli.page;

import io.qonnect.admission.change.ObjectDeletion;
import io.qonnect.cli.render.Table;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.AppExplanation.ComponentExplanation;
import io.qonnect.client.view.DryRunResult;
import io.qonnect.client.view.DryRunResult.Place;
import io.qonnect.kb.name.AppKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the result of a dry run as text. */
public final class DryRunFormatter {

    private DryRunFormatter() {}

    public static String text(DryRunResult result) {
        List<Place> places = result.places();
        Table table = new Table(List.of("COMPONENT", "NOW", "THEN"));
        places.forEach(p -> table.row(List.of(
                p.component(), Objects.requireNonNullElse(p.now(), "-"), Objects.requireNonNullElse(p.then(), "-"))));
        StringBuilder why = new StringBuilder();
        for (ComponentExplanation component : result.explanation().components()) {
            component
                    .why()
                    .forEach(sentence ->
                            why.append(DisplayFormatter.plain(sentence)).append('\n'));
            if (places.contains(new Place(component.component(), null, null))) {
                rejections(component)
                        .forEach(miss -> why.append("  ").append(miss).append('\n'));
            }
        }
        String lost = Stream.concat(
                        result.deletions().stream().map(ObjectDeletion::sentence), result.endedCalls().stream())
                .map(sentence -> DisplayFormatter.plain(sentence) + "\n")
                .collect(Collectors.joining());
        return summary(result.application(), places) + "\n\n" + table.text() + "\n" + why
                + (lost.isEmpty() ? "" : "\n" + lost);
    }

    /** Returns why each cluster is rejected. A dry run says that itself, because {@code explain} covers only published wishes. */
    private static List<String> rejections(ComponentExplanation component) {
        return Optional.ofNullable(component.scores())
                .map(RejectionGroupFormatter::lines)
                .orElse(List.of());
    }

    /** Returns a summary that counts separately the components that would move, start, end, or find no cluster. */
    private static String summary(AppKey application, List<Place> places) {
        Map<String, Integer> changes = new LinkedHashMap<>();
        List.of("move", "start", "end", "find no place").forEach(change -> changes.put(change, 0));
        places.forEach(p -> change(p).ifPresent(change -> changes.merge(change, 1, Integer::sum)));
        changes.values().removeIf(count -> count == 0);
        String all = "Of " + places.size() + " components of " + DisplayFormatter.app(application) + ", ";
        return changes.isEmpty()
                ? all + "none would move."
                : changes.entrySet().stream()
                        .map(change -> change.getValue() + " would " + change.getKey())
                        .collect(Collectors.joining(", ", all, "."));
    }

    private static Optional<String> change(Place place) {
        if (place.now() == null) {
            return Optional.of(place.then() == null ? "find no place" : "start");
        }
        if (place.then() == null) {
            return Optional.of("end");
        }
        return place.now().equals(place.then()) ? Optional.empty() : Optional.of("move");
    }
}
