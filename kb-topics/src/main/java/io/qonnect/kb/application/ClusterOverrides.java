package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Chooses and applies the overrides of an application. A choice is kept among the cluster values of a copy: {@code overrides.web} is the number of the
 * override of {@code web} that matches, from 1, or 0 for none.
 */
public final class ClusterOverrides {
    public static final String PREFIX = "overrides.";

    private ClusterOverrides() {}

    /** Returns the components whose overrides patch objects that go with a component: its own, those that it shares, or those of an entry. */
    public static List<ComponentSpec> concerning(ApplicationSpec spec, ComponentSpec component) {
        return spec.components().stream()
                .filter(owner -> owner.overrides().stream()
                        .anyMatch(override -> !override.limitedTo(spec.sharedManifests(component))
                                        .patches()
                                        .isEmpty()
                                || (owner.name().equals(ownerOf(component))
                                        && !override.limitedTo(component.manifests())
                                                .patches()
                                                .isEmpty())))
                .toList();
    }

    /** Returns the choice for a cluster with some declared labels. The first match counts. */
    public static Map<String, String> choose(List<ComponentSpec> owners, Map<String, String> labels) {
        Map<String, String> choice = new TreeMap<>();
        for (ComponentSpec owner : owners) {
            int index = IntStream.range(0, owner.overrides().size())
                    .filter(i -> owner.overrides().get(i).matches(labels))
                    .findFirst()
                    .orElse(-1);
            choice.put(PREFIX + owner.name(), Integer.toString(index + 1));
        }
        return choice;
    }

    /** Returns the application with the chosen patches in its manifests. */
    public static ApplicationSpec apply(ApplicationSpec spec, Map<String, String> choice) {
        return choice.isEmpty()
                ? spec
                : spec.withComponents(spec.components().stream()
                        .map(component -> {
                            List<ClusterOverride> all = of(spec, component);
                            return IntStream.range(0, all.size())
                                    .filter(i ->
                                            Integer.toString(i + 1).equals(choice.get(PREFIX + ownerOf(component))))
                                    .mapToObj(all::get)
                                    .map(chosen -> component.withManifests(component.manifests().stream()
                                            .map(chosen::applyTo)
                                            .toList()))
                                    .findFirst()
                                    .orElse(component);
                        })
                        .toList());
    }

    /** Returns the overrides for a component's objects. Those of an entry are written in the component that it was split from. */
    public static List<ClusterOverride> of(ApplicationSpec spec, ComponentSpec component) {
        return spec.component(ownerOf(component)).orElse(component).overrides();
    }

    /** Returns what a hash of an object must cover: the object, with the overrides up to the last that patches it. An object without patches is returned as it is. */
    public static JsonNode withPatches(List<ClusterOverride> overrides, JsonNode object) {
        List<ClusterOverride> own = new ArrayList<>();
        overrides.forEach(override -> own.add(override.limitedTo(List.of(object))));
        while (!own.isEmpty() && own.getLast().patches().isEmpty()) {
            own.removeLast();
        }
        return own.isEmpty()
                ? object
                : object.<ObjectNode>deepCopy().set("overrides", Json.mapper().valueToTree(own));
    }

    private static String ownerOf(ComponentSpec component) {
        return Optional.ofNullable(component.entry()).map(EntrySpec::of).orElse(component.name());
    }
}
