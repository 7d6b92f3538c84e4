package io.qonnect.client.changes.input.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Names the hooks that run otherwise than with Helm, or do not leave their pods free to move. */
public final class HookRemarks {
    private HookRemarks() {}

    public static List<String> of(ApplicationSpec spec) {
        if (!spec.ordersHooks()) {
            return List.of();
        }
        List<JsonNode> objects = spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .toList();
        ObjectRelations relations = new ObjectRelations(objects);
        List<String> remarks = new ArrayList<>();
        for (JsonNode job : objects.stream().filter(Hooks::isJob).toList()) {
            String hook = "The hook Job " + SafeText.plain(ObjectRelations.name(job));
            if (objects.stream().anyMatch(workload -> Hooks.isAwaitedBy(job, workload))) {
                remarks.add(hook + " runs again in each move, because pods wait for that Job before they start.");
            }
            if (relations.mayCreateSecrets(job)) {
                remarks.add(
                        hook
                                + " may create Secrets, and those do not move. Give their content as values, or keep their readers in one cluster with clusterAffinity.");
            }
        }
        Arrays.stream(HookStage.values())
                .map(stage -> runners(spec, stage))
                .filter(names -> names.size() > 1)
                .distinct()
                .forEach(
                        names -> remarks.add(
                                "The hooks of the components " + String.join(", ", names)
                                        + " do not wait for each other. If their order matters, select them and their PVCs in one component."));
        if (spec.components().stream().anyMatch(ComponentSpec::adopt)
                && Stream.of(HookStage.PreInstall, HookStage.PostInstall)
                        .anyMatch(stage -> !runners(spec, stage).isEmpty())) {
            remarks.add(
                    "An adoption runs no hook of the installation, not even in an empty cluster or a new site. Remove adopt once the release is taken over.");
        }
        return remarks;
    }

    private static List<String> runners(ApplicationSpec spec, HookStage stage) {
        return spec.components().stream()
                .filter(component -> component.hookJobs().stream().anyMatch(stage::has))
                .map(ComponentSpec::name)
                .toList();
    }
}
