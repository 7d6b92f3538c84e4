package io.qonnect.planner.render;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.IgnoredFields;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.application.SpreadObjects;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.ConfigReferenceFinder;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Renders the command of a copy, including the objects that its component shares with other components. */
public final class CopyCommandRenderer {
    private CopyCommandRenderer() {}

    /**
     * Returns the command that removes a component from a cluster. The action is normally Stop. It is Release, which
     * leaves the objects running, if the application was deleted with its objects orphaned.
     */
    public static Command retire(AppKey application, Copy copy, CopyObjects objects) {
        Command stop = CommandRenderer.stop(application, copy);
        return objects.orphaned()
                ? Command.builder(stop.component(), stop.stamp(), stop.generation(), Command.Action.Release)
                        .build()
                : stop;
    }

    /**
     * Returns the command that runs a copy.
     *
     * @param render renders a component. The component's manifests then include the shared objects, so that pods roll
     *     out when a shared object changes, as they do for the component's own objects
     */
    public static Command run(
            ApplicationSpec spec,
            ComponentSpec component,
            CopyObjects objects,
            Function<ComponentSpec, Command> render) {
        List<JsonNode> manifests = new ArrayList<>(spec.sharedManifests(component));
        int shared = manifests.size();
        component.manifests().stream()
                .filter(manifest -> belongsHere(spec, component, manifest))
                .forEach(manifests::add);
        Command whole =
                render.apply(component.withManifests(manifests).withIgnoreDifferences(ignoredFields(spec, component)));
        List<JsonNode> all = whole.objects();
        return whole.withObjects(all.subList(shared, all.size()), all.subList(0, shared), objects.held())
                .withRestartOn(spec.rollout() == null ? List.of() : mountedBySpread(spec, all));
    }

    /**
     * Whether an object is applied with the component that lists it. An autoscaler of another component's workload goes only there. A hook for a deletion or a failure, which a wish of an earlier release may have, goes nowhere.
     */
    private static boolean belongsHere(ApplicationSpec spec, ComponentSpec component, JsonNode manifest) {
        String id = ObjectIds.of(manifest);
        boolean scalesAnother = ObjectScope.isAutoscaler(id)
                && !ObjectScope.appliesTo(manifest, component)
                && spec.components().stream().anyMatch(other -> other.shared().contains(id));
        return !scalesAnother
                && ToolMarks.lifecycleMark(manifest)
                        .filter(mark -> mark.effect() == ToolMarks.Effect.OtherHook)
                        .isEmpty();
    }

    /** Returns the ignored fields of a component, and those that other components name for the objects that it shares. */
    private static List<IgnoredFields> ignoredFields(ApplicationSpec spec, ComponentSpec component) {
        List<IgnoredFields> all = new ArrayList<>(component.ignoreDifferences());
        for (ComponentSpec other : spec.components()) {
            for (IgnoredFields fields : other.ignoreDifferences()) {
                other.manifests().stream()
                        .filter(manifest ->
                                fields.matches(manifest) && component.shared().contains(ObjectIds.of(manifest)))
                        .forEach(manifest -> all.add(new IgnoredFields(
                                fields.kind(),
                                manifest.at("/metadata/name").asText(),
                                fields.jsonPointers(),
                                fields.onMove())));
            }
        }
        return all;
    }

    /** Adds what concerns objects outside the wish to a command: those that it takes over, and those that it skips. */
    public static Command withOutsideObjects(Command command, Wish wish, CopyObjects objects) {
        Map<String, String> takeOver = new TreeMap<>(wish.transfersOrNone().from());
        takeOver.keySet().retainAll(objects.listed());
        return withSkippedObjects(command.withTakeOver(takeOver), wish);
    }

    /** Tells a command to leave alone the objects that a mark of Argo CD or Flux skips. */
    public static Command withSkippedObjects(Command command, Wish wish) {
        return command.withSkipped(
                wish.wanted().map(ApplicationSpec::skippedObjects).orElse(List.of()));
    }

    /** Notes in a command whose addresses it has. Only a spread component has several copies among which a restore must choose. */
    public static Command withProviders(Command command, ApplicationSpec spec, Copy copy) {
        Map<String, String> providers = new TreeMap<>();
        if (spec.hasSpread()) {
            copy.bindings().stream()
                    .filter(binding -> !binding.cluster().isEmpty())
                    .forEach(binding -> providers.put(binding.provider(), binding.cluster()));
        }
        return command.withProviders(providers);
    }

    /** Returns the objects that spread components mount. Every component that shares such an object names it, since any of them may write it first. */
    private static List<String> mountedBySpread(ApplicationSpec spec, List<JsonNode> objects) {
        Set<String> mounted = SpreadObjects.of(spec)
                .flatMap(object -> ConfigReferenceFinder.mounted(object.at("/spec/template")).stream())
                .collect(Collectors.toSet());
        return objects.stream().map(ObjectIds::of).filter(mounted::contains).toList();
    }
}
