package io.qonnect.cli.page;

import io.qonnect.admission.change.ObjectDeletion;
import io.qonnect.cli.render.Table;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunResult.Place;
import io.qonnect.client.changes.dryrun.SiteChanges;
import io.qonnect.client.changes.dryrun.WavePlan;
import io.qonnect.client.status.explain.AppExplanation.ComponentExplanation;
import io.qonnect.client.text.DisplayFormatter;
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

    private static final String NO_PLACE = "find no place";
    private static final String OTHER_SITES = "change sites";

    private DryRunFormatter() {}

    public static String text(DryRunResult result) {
        List<Place> places = result.places();
        Table table = new Table(List.of("COMPONENT", "NOW", "THEN"));
        places.forEach(p -> table.row(row(p)));
        StringBuilder why = new StringBuilder();
        for (ComponentExplanation component : result.explanation().components()) {
            component
                    .why()
                    .forEach(sentence ->
                            why.append(DisplayFormatter.plain(sentence)).append('\n'));
            why.append(PlacementExplanationFormatter.slots(component));
            List<Place> own = places.stream()
                    .filter(place -> place.component().equals(component.component()))
                    .toList();
            own.stream()
                    .flatMap(place -> Stream.ofNullable(place.sites()))
                    .flatMap(sites -> sites.exceptions().stream())
                    .forEach(group -> why.append("  ").append(group.text()).append('\n'));
            if (own.stream().anyMatch(place -> change(place).equals(Optional.of(NO_PLACE)))) {
                rejections(component)
                        .forEach(miss -> why.append("  ").append(miss).append('\n'));
            }
        }
        String effects = Stream.of(
                        result.waves().stream().map(WavePlan::text),
                        result.deletions().stream().map(ObjectDeletion::sentence),
                        result.endedCalls().stream())
                .flatMap(sentences -> sentences)
                .map(sentence -> DisplayFormatter.plain(sentence) + "\n")
                .collect(Collectors.joining());
        return summary(result.application(), places) + "\n\n" + table.text() + "\n" + why
                + (effects.isEmpty() ? "" : "\n" + effects);
    }

    private static List<String> row(Place place) {
        SiteChanges sites = place.sites();
        if (sites != null) {
            return List.of(place.component(), count(sites.before()), count(sites.after()));
        }
        return List.of(
                place.component() + (place.slot() == null ? "" : " (slot " + place.slot() + ")"),
                Objects.requireNonNullElse(place.now(), "-"),
                Objects.requireNonNullElse(place.then(), "-"));
    }

    private static String count(int sites) {
        return sites == 0 ? "-" : DisplayFormatter.count(sites, "site");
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
        List.of("move", "start", "end", OTHER_SITES, NO_PLACE).forEach(change -> changes.put(change, 0));
        places.forEach(p -> change(p).ifPresent(change -> changes.merge(change, 1, Integer::sum)));
        changes.values().removeIf(count -> count == 0);
        long components = places.stream().map(Place::component).distinct().count();
        String slots = places.size() > components ? places.size() + " places for " : "";
        String all = "Of " + slots + DisplayFormatter.count(components, "component") + " of "
                + DisplayFormatter.app(application) + ", ";
        return changes.isEmpty()
                ? all + "none would move."
                : changes.entrySet().stream()
                        .map(change -> change.getValue() + " would " + change.getKey())
                        .collect(Collectors.joining(", ", all, "."));
    }

    private static Optional<String> change(Place place) {
        SiteChanges sites = place.sites();
        if (sites != null) {
            return change(sites);
        }
        if (place.now() == null) {
            return Optional.of(place.then() == null ? NO_PLACE : "start");
        }
        if (place.then() == null) {
            return Optional.of("end");
        }
        return place.now().equals(place.then()) ? Optional.empty() : Optional.of("move");
    }

    private static Optional<String> change(SiteChanges sites) {
        if (sites.before() == 0) {
            return Optional.of(sites.after() == 0 ? NO_PLACE : "start");
        }
        if (sites.after() == 0) {
            return Optional.of("end");
        }
        boolean same = sites.clusters(SiteChanges.Kind.Starts).isEmpty()
                && sites.clusters(SiteChanges.Kind.Stops).isEmpty();
        return same ? Optional.empty() : Optional.of(OTHER_SITES);
    }
}
