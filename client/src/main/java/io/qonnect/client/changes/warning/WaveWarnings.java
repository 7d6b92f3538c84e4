package io.qonnect.client.changes.warning;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.SpreadObjects;
import io.qonnect.kb.application.manifest.ConfigReferenceFinder;
import io.qonnect.kb.decision.Rollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says what the waves of a version would undo, and which of its changes they cannot try. */
public final class WaveWarnings {
    private WaveWarnings() {}

    /**
     * Compares a version with the one in force.
     *
     * @param rollout the roll-out of the version in force. While that is unfinished, a rollback goes further back, so all Secrets are named
     */
    public static List<Warning> of(ApplicationSpec before, ApplicationSpec after, @Nullable Rollout rollout) {
        RolloutSpec waves = after.rollout();
        if (waves == null) {
            return List.of();
        }
        List<Warning> warnings = new ArrayList<>();
        boolean isBaseline = rollout == null || rollout.state() == Rollout.State.Complete;
        List<String> secrets = SpreadObjects.secretNames(
                isBaseline ? SpreadObjects.replaced(before, after) : SpreadObjects.of(before, after));
        if (!secrets.isEmpty() && waves.onFailure() == RolloutSpec.OnFailure.Rollback) {
            warnings.add(WarningCode.SECRETS_GO_BACK.of(secrets));
        }
        Set<String> changed =
                SpreadObjects.replaced(before, after).map(ObjectIds::of).collect(Collectors.toSet());
        Set<String> read = SpreadObjects.of(after)
                .filter(object -> object.at("/spec/template").isObject()
                        && !startsNoPod(object)
                        && !object.path("kind").asText().equals("Job"))
                .flatMap(workload -> ConfigReferenceFinder.of(workload.at("/spec/template")).stream())
                .collect(Collectors.toSet());
        List<String> untried = SpreadObjects.of(after)
                .filter(object -> startsNoPod(object)
                        || (object.path("kind").asText().equals("ConfigMap") && !read.contains(ObjectIds.of(object))))
                .map(ObjectIds::of)
                .filter(changed::contains)
                .distinct()
                .toList();
        if (!untried.isEmpty()) {
            warnings.add(WarningCode.CHANGE_NOT_TRIED.of(untried));
        }
        return warnings;
    }

    /** Whether an object has pods, and a change of the object starts none. */
    private static boolean startsNoPod(JsonNode object) {
        JsonNode spec = object.path("spec");
        return object.path("kind").asText().equals("CronJob")
                || spec.at("/updateStrategy/type").asText().equals("OnDelete")
                || spec.at("/updateStrategy/rollingUpdate/partition").asInt()
                        >= spec.path("replicas").asInt(1);
    }
}
