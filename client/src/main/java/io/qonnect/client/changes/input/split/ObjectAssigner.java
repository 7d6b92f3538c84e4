package io.qonnect.client.changes.input.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.Hooks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Gives a component to every object that no selector names. Workloads that are tied stay together, and other objects follow what they serve. */
final class ObjectAssigner {
    private static final int MAX_NAME_LENGTH = 63;

    private final List<JsonNode> objects;
    private final ObjectRelations relations;
    private final Map<String, String> componentByObject;
    private final Predicate<JsonNode> isHook;

    /** Creates an assigner. {@code selected} has the components that the user has chosen, by {@link ObjectIds id}. */
    ObjectAssigner(List<JsonNode> objects, Map<String, String> selected, boolean orderedHooks) {
        this.objects = objects;
        relations = new ObjectRelations(objects);
        componentByObject = new HashMap<>(selected);
        isHook = object -> orderedHooks && Hooks.isJob(object);
    }

    /**
     * Returns the component of each object, by id.
     *
     * @param split whether each group of workloads becomes a component
     * @param rest the component for everything else
     * @param replicated the components that run in a number of clusters, and so can have no hook
     */
    Map<String, String> assign(boolean split, String rest, Set<String> replicated) {
        if (!split && componentByObject.isEmpty() && replicated.isEmpty()) {
            // finding relations takes quadratic time, and one component needs none
            objects.forEach(object -> put(object, rest));
            return componentByObject;
        }
        List<List<JsonNode>> groups = groups();
        for (List<JsonNode> group : groups) {
            group.stream()
                    .flatMap(member -> componentOf(member).stream())
                    .findFirst()
                    .or(() -> group.stream()
                            .filter(this::isWorkload)
                            .min(Comparator.comparing(ObjectRelations::isBatch).thenComparing(ObjectRelations::name))
                            .map(first -> split ? componentName(ObjectRelations.name(first)) : rest))
                    .ifPresent(component -> group.forEach(member -> put(member, component)));
        }
        assignHooks(groups, rest, replicated);
        follow();
        for (JsonNode object : unassigned()) {
            if (componentOf(object).isEmpty()) {
                put(
                        object,
                        !split && componentByObject.containsValue(rest)
                                ? rest
                                : mostAlike(object, Set.of()).orElse(rest));
                follow();
            }
        }
        return componentByObject;
    }

    private boolean isWorkload(JsonNode object) {
        return ObjectRelations.runsPods(object) && !isHook.test(object);
    }

    /** Returns the groups of objects that must be in one cluster. */
    private List<List<JsonNode>> groups() {
        List<List<JsonNode>> groups = new ArrayList<>();
        for (JsonNode object : objects) {
            List<JsonNode> joined = new ArrayList<>(relations.tiedTo(object));
            joined.add(object);
            List<List<JsonNode>> met = groups.stream()
                    .filter(group -> !Collections.disjoint(group, joined))
                    .toList();
            groups.removeAll(met);
            groups.add(Stream.concat(met.stream().flatMap(List::stream), joined.stream())
                    .distinct()
                    .toList());
        }
        return groups;
    }

    /** Puts the hooks into one component, because only hooks of one component keep their order within a stage. */
    private void assignHooks(List<List<JsonNode>> groups, String rest, Set<String> replicated) {
        List<JsonNode> hooks = objects.stream().filter(isHook).toList();
        if (!hooks.isEmpty()) {
            String component = hooks.stream()
                    .flatMap(hook -> componentOf(hook).stream())
                    .findFirst()
                    .or(() -> mostAlike(hooks.get(0), replicated))
                    .orElse(replicated.contains(rest) ? "hooks" : rest);
            for (List<JsonNode> group : groups) {
                if (group.stream().anyMatch(isHook)) {
                    group.forEach(member -> put(member, component));
                }
            }
        }
    }

    /** Lets objects follow those that have a component, and further objects follow these. */
    private void follow() {
        int before;
        do {
            before = componentByObject.size();
            for (JsonNode object : unassigned()) {
                objects.stream()
                        .filter(other -> componentOf(other).isPresent() && relations.serves(object, other))
                        .max(ObjectRelations.likenessTo(object))
                        .flatMap(this::componentOf)
                        .ifPresent(component -> put(object, component));
            }
        } while (componentByObject.size() > before);
    }

    private Optional<String> mostAlike(JsonNode object, Set<String> excluded) {
        return objects.stream()
                .filter(workload -> isWorkload(workload)
                        && componentOf(workload).filter(excluded::contains).isEmpty())
                .max(Comparator.comparing((JsonNode workload) -> !ObjectRelations.isBatch(workload))
                        .thenComparing(ObjectRelations.likenessTo(object)))
                .flatMap(this::componentOf);
    }

    private List<JsonNode> unassigned() {
        return objects.stream().filter(object -> componentOf(object).isEmpty()).toList();
    }

    private Optional<String> componentOf(JsonNode object) {
        return Optional.ofNullable(componentByObject.get(ObjectIds.of(object)));
    }

    private void put(JsonNode object, String component) {
        componentByObject.putIfAbsent(ObjectIds.of(object), component);
    }

    private static String componentName(String workload) {
        return workload.substring(0, Math.min(MAX_NAME_LENGTH, workload.length()))
                .replace('.', '-')
                .replaceFirst("-+$", "");
    }
}
