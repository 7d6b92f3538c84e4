package io.qonnect.admission.change;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses a version that passes a workload, a Service or a claim from or to a spread component. Such an object is handed over in the one cluster where it is, and a spread component has it in several.
 */
final class SpreadHandoverCheck {
    private SpreadHandoverCheck() {}

    /** Returns a problem for each pair of components between which such objects would pass. */
    static List<Problem> problems(ApplicationSpec before, ApplicationSpec after) {
        Set<String> spread = Stream.concat(before.components().stream(), after.components().stream())
                .filter(component -> component.spread() != null)
                .map(ComponentSpec::name)
                .collect(Collectors.toSet());
        if (spread.isEmpty()) {
            return List.of();
        }
        Map<String, Set<String>> had = listers(before);
        Map<List<String>, Problem> problems = new LinkedHashMap<>();
        listers(after).forEach((object, listers) -> {
            // an object may be listed once in each of several tiers
            Set<String> earlier = had.getOrDefault(object, Set.of());
            for (String giver : without(earlier, listers)) {
                for (String taker : without(listers, earlier)) {
                    if (spread.contains(giver) || spread.contains(taker)) {
                        problems.computeIfAbsent(List.of(giver, taker), pair -> problem(object, giver, taker, before));
                    }
                }
            }
        });
        return List.copyOf(problems.values());
    }

    /** Returns why a component cannot take an object of another application, as a remedy; empty = spread is not in the way. */
    static Optional<String> whyNotTaken(String object, ComponentSpec taker, ApplicationSpec holder) {
        if ((taker.spread() == null && !holder.hasSpread())
                || !boundObjects(taker).contains(object)) {
            return Optional.empty();
        }
        Optional<ComponentSpec> giver = holder.components().stream()
                .filter(component -> component.spread() != null
                        && ObjectIds.listedBy(component).contains(object))
                .findFirst();
        return giver.map(
                        spread -> "Its component " + spread.name()
                                + " has spread, and hands nothing over: remove spread there, take the object over without spread, and add spread afterwards; or rename the object")
                .or(() -> Optional.ofNullable(taker.spread())
                        .map(any ->
                                "A component with spread takes nothing over: take the object over without spread, and add spread to "
                                        + taker.name() + " in the next version; or rename the object"));
    }

    private static Problem problem(String object, String giver, String taker, ApplicationSpec before) {
        List<String> spreadNow = Stream.of(giver, taker)
                .filter(name -> before.component(name)
                        .filter(component -> component.spread() != null)
                        .isPresent())
                .toList();
        String steps = spreadNow.isEmpty()
                ? "Publish this version without the new spread and wait until it serves, then add spread"
                : "Take three versions, and wait until each serves: remove spread from "
                        + String.join(" and ", spreadNow) + ", pass the object on, and add spread again";
        return Problem.atPath(
                ErrorCodes.CANNOT_BE_SPREAD,
                "component " + taker,
                "would get " + ObjectIds.kind(object) + " " + SafeText.plain(ObjectIds.name(object)) + " from " + giver,
                "no workload, Service or PVC passes from or to a component that has spread in this version or in the one in force",
                steps + ". Or leave the object in " + giver
                        + (ObjectIds.isClaim(object) ? "" : ", or rename it, which replaces it"));
    }

    /** Returns the components that list each object, claims first, since a remedy must not cost their data. */
    private static Map<String, Set<String>> listers(ApplicationSpec spec) {
        Map<String, Set<String>> listers = new TreeMap<>(
                Comparator.comparing((String id) -> !ObjectIds.isClaim(id)).thenComparing(Comparator.naturalOrder()));
        for (ComponentSpec component : spec.components()) {
            boundObjects(component)
                    .forEach(object -> listers.computeIfAbsent(object, none -> new TreeSet<>())
                            .add(component.name()));
        }
        return listers;
    }

    /** Returns the objects that keep their identity in a hand-over: all but those that are shared, and Ingresses and routes with what they need. */
    private static Set<String> boundObjects(ComponentSpec component) {
        Set<String> objects = new TreeSet<>(ObjectIds.listedBy(component));
        objects.removeIf(id -> !ObjectIds.needsHandover(id));
        EntrySplitter.entryPointObjects(component.manifests()).stream()
                .map(ObjectIds::of)
                .filter(id -> !ObjectIds.kind(id).equals("Service"))
                .forEach(objects::remove);
        return objects;
    }

    private static List<String> without(Set<String> names, Set<String> others) {
        return names.stream().filter(name -> !others.contains(name)).toList();
    }
}
