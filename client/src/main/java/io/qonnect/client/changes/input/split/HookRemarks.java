package io.qonnect.client.changes.input.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.List;

/** Names the hooks that do not leave their pods free to move. */
public final class HookRemarks {
    private HookRemarks() {}

    public static List<String> of(List<JsonNode> objects) {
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
        return remarks;
    }
}
