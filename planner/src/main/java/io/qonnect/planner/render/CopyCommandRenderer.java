package io.qonnect.planner.render;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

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
                ? new Command(stop.component(), stop.stamp(), stop.generation(), Command.Action.Release, 0, List.of())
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
        List<JsonNode> manifests = new ArrayList<>();
        if (!component.shared().isEmpty()) {
            spec.components().stream()
                    .flatMap(other -> other.manifests().stream())
                    .filter(manifest -> component.shared().contains(ObjectIds.of(manifest)))
                    .forEach(manifests::add);
        }
        int shared = manifests.size();
        manifests.addAll(component.manifests());
        Command whole = render.apply(component.withManifests(manifests));
        List<JsonNode> all = whole.objects();
        return whole.withObjects(all.subList(shared, all.size()), all.subList(0, shared), objects.held());
    }
}
