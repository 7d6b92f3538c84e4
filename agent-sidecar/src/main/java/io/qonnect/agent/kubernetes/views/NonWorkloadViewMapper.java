package io.qonnect.agent.kubernetes.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.health.HealthRule;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.HealthRules;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.observe.CronJobView;
import io.qonnect.agent.observe.IngressAddressReader;
import io.qonnect.agent.observe.ObjectView;
import io.qonnect.agent.observe.ObjectView.Health;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.fields.CronJobSuspension;

/** Derives the state of an object that is not a workload, by the rule for its kind. */
public final class NonWorkloadViewMapper {
    private NonWorkloadViewMapper() {}

    public static ObjectView view(JsonNode object, String apiVersion, String kind) {
        JsonNode metadata = object.path("metadata");
        ObjectRef ref = new ObjectRef(
                apiVersion,
                kind,
                metadata.path("namespace").asText(),
                metadata.path("name").asText());
        boolean deleting = metadata.has("deletionTimestamp");
        HealthRule rule = HealthRules.of(ref);
        Health health = deleting || !isObserved(object) ? Health.InProgress : rule.health(object);
        return new ObjectView(
                ref,
                OwnershipLabeler.ownerOf(object),
                metadata.path("annotations").path(OwnershipLabeler.STAMP).asText(),
                deleting,
                health,
                OperatorManagedKinds.of(ref)
                        .map(operated -> operated.pods(object, ref))
                        .orElse(null),
                deleting
                        ? BlockingFinalizerDetector.blockingIssue(object, ref)
                        : health == Health.Current ? null : rule.healthIssue(object, ref, health == Health.Failed),
                IngressAddressReader.of(object, kind),
                IngressAddressReader.awaitsAddress(object, kind),
                ObjectView.isCronJob(ref) ? cronJob(object) : null);
    }

    private static CronJobView cronJob(JsonNode object) {
        JsonNode lastRun = object.at("/status/lastScheduleTime");
        return new CronJobView(
                object.at("/spec/suspend").asBoolean(),
                ContainerExitDescriber.time(object.at("/metadata/creationTimestamp")),
                lastRun.isTextual() ? ContainerExitDescriber.time(lastRun) : null,
                object.at("/status/active").findValuesAsText("name"),
                CronJobSuspension.isSuspendedByHand(object));
    }

    /**
     * Returns whether the object's status reflects its newest {@code metadata.generation}. An older status is ignored,
     * as the newer spec may fix the problem that this status reports.
     */
    private static boolean isObserved(JsonNode object) {
        long generation = object.path("metadata").path("generation").asLong();
        return object.path("status").path("observedGeneration").asLong(generation) >= generation;
    }
}
