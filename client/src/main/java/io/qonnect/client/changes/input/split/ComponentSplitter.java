package io.qonnect.client.changes.input.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Puts rendered objects into the components that the user has written, and adds the components that are missing. */
public final class ComponentSplitter {
    private final ValueChecks checks;
    private final LocatedValue spec;
    private final List<LocatedValue> written;

    public ComponentSplitter(ValueChecks checks, LocatedValue spec) {
        this.checks = checks;
        this.spec = spec;
        written = spec.field("components").map(checks::items).orElse(List.of()).stream()
                .filter(checks::isObject)
                .toList();
    }

    /** Returns the spec with all objects under {@code manifests}, and without {@code select}. */
    public LocatedValue distribute(List<LocatedValue> objects, String application, boolean split) {
        List<JsonNode> applied = objects.stream()
                .map(LocatedValue::value)
                .filter(ToolMarks::isApplied)
                .toList();
        ObjectSelector selector = new ObjectSelector(checks, applied);
        written.forEach(
                component -> component.field("select").ifPresent(field -> selector.select(name(component), field)));
        String rest = split ? application : restOf(application);
        Map<String, String> assigned = new ObjectAssigner(
                        applied, selector.selected(), spec.value().has("hooks"))
                .assign(split, rest, replicated());
        // the reader names the objects that are never applied, and leaves them out of whichever component has them
        String first = assigned.values().stream().sorted().findFirst().orElse(rest);
        Map<String, List<LocatedValue>> byComponent = objects.stream()
                .collect(Collectors.groupingBy(
                        object -> assigned.getOrDefault(ObjectIds.of(object.value()), first),
                        TreeMap::new,
                        Collectors.toList()));

        List<LocatedValue> components = new ArrayList<>(written);
        byComponent.keySet().stream()
                .filter(name -> written.stream().map(ComponentSplitter::name).noneMatch(name::equals))
                .forEach(name -> components.add(
                        spec.withValue(Json.mapper().createObjectNode().put("name", name))));
        return spec.with(
                "components",
                spec.list(components.stream()
                        .map(component -> fill(component, byComponent))
                        .toList()));
    }

    /** Returns the component for what nobody selects: the first that names no objects, or else the one with the application's name. */
    private String restOf(String application) {
        return written.stream()
                .filter(ComponentSplitter::namesNoObjects)
                .map(ComponentSplitter::name)
                .findFirst()
                .orElse(application);
    }

    private Set<String> replicated() {
        return written.stream()
                .filter(component -> component.value().at("/spread/clusters").asInt() > 1)
                .map(ComponentSplitter::name)
                .collect(Collectors.toSet());
    }

    private LocatedValue fill(LocatedValue component, Map<String, List<LocatedValue>> byComponent) {
        List<LocatedValue> manifests = new ArrayList<>(byComponent.getOrDefault(name(component), List.of()));
        if (manifests.isEmpty() && namesNoObjects(component)) {
            checks.add(component.problem(
                    ErrorCodes.VALUE,
                    "gets no object",
                    "the source makes the components " + String.join(", ", byComponent.keySet()),
                    "Give it one of these names, or name its workloads under select"));
        }
        component.field("manifests").map(checks::items).ifPresent(manifests::addAll);
        return component.without("select").with("manifests", component.list(manifests));
    }

    private static boolean namesNoObjects(LocatedValue component) {
        return component.field("select").isEmpty()
                && component.field("manifests").isEmpty();
    }

    private static String name(LocatedValue component) {
        return component.value().path("name").asText();
    }
}
