package io.qonnect.agent.kubernetes.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.observe.ReplicaSetView;
import io.qonnect.agent.observe.WorkloadView;
import io.qonnect.agent.operators.OperatorManagedKind;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.demand.PodRequestCalculator;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts Kubernetes objects to views with only the data that the agent needs. */
public final class KubeObjectViewMapper {
    private static final String STAMP = OwnershipLabeler.STAMP;

    /** Reason of a Deployment whose ReplicaSet was refused. The controller tries again. */
    private static final String REPLICA_SET_REFUSED = "ReplicaSetCreateError";

    private KubeObjectViewMapper() {}

    public static PodView pod(JsonNode pod) {
        JsonNode labels = pod.path("metadata").path("labels");
        String phase = pod.path("status").path("phase").asText();
        String revision = labels.path("pod-template-generation")
                .asText(labels.path("controller-revision-hash")
                        .asText(labels.path("pod-template-hash").asText()));
        ObjectOwner owner = OwnershipLabeler.ownerOf(pod);
        OperatorManagedKind operated =
                owner.component().isEmpty() ? OperatorManagedKinds.ofPod(pod).orElse(null) : null;
        if (operated != null) {
            owner = ObjectOwner.ofOperated(
                    owner.namespace(), labels.path(operated.podLabel()).asText());
            revision = operated.revisionOf(pod);
        }
        boolean foreign = owner.component().isEmpty();
        return new PodView(
                owner,
                name(pod),
                pod.path("spec").path("nodeName").asText(),
                controller(pod),
                revision,
                PodRequestCalculator.of(pod),
                phase.equals("Succeeded") || phase.equals("Failed"),
                pod.path("metadata").has("deletionTimestamp"),
                hasCondition(pod, "Ready", "True"),
                foreign ? null : PodIssueDetector.of(pod),
                foreign ? List.of() : PodStabilityReader.of(pod),
                foreign ? null : PodStabilityReader.end(pod),
                claims(pod),
                PodSummaryReader.of(pod),
                PodRequestCalculator.extended(pod.path("spec")),
                pod.at("/spec/priority").asInt(),
                ExportedServiceMapper.identity(pod).isPresent());
    }

    private static List<String> claims(JsonNode pod) {
        List<String> claims = new ArrayList<>();
        for (JsonNode volume : pod.path("spec").path("volumes")) {
            String name = volume.path("persistentVolumeClaim").path("claimName").asText();
            if (volume.has("ephemeral")) {
                name = name(pod) + "-" + volume.path("name").asText();
            }
            if (!name.isEmpty()) {
                claims.add(name);
            }
        }
        return List.copyOf(claims);
    }

    public static ReplicaSetView replicaSet(JsonNode set) {
        return new ReplicaSetView(
                set.path("metadata").path("namespace").asText(),
                name(set),
                controller(set),
                set.path("metadata")
                        .path("annotations")
                        .path("deployment.kubernetes.io/revision")
                        .asText());
    }

    /** Returns the view of a workload. The kind is a parameter, since items of a list do not contain it. */
    public static WorkloadView workload(JsonNode object, String apiVersion, String kind) {
        ObjectRef ref = new ObjectRef(
                apiVersion, kind, object.path("metadata").path("namespace").asText(), name(object));
        RolloutStatus pods = RolloutStatus.of(object, kind);
        boolean job = kind.equals("Job");
        long generation = object.path("metadata").path("generation").asLong();
        boolean observed =
                job || object.path("status").path("observedGeneration").asLong() >= generation;
        return new WorkloadView(
                ref,
                OwnershipLabeler.ownerOf(object),
                object.path("metadata").path("annotations").path(STAMP).asText(),
                object.path("metadata").has("deletionTimestamp"),
                observed,
                pods.wanted(),
                pods.total(),
                pods.updated(),
                pods.ready(),
                pods.available(),
                job && hasCondition(object, "Complete", "True"),
                revision(object, kind),
                kind.equals("StatefulSet") && isHeldByOldPods(object.path("spec")),
                object.path("metadata").has("deletionTimestamp")
                        ? BlockingFinalizerDetector.blockingIssue(object, ref)
                        : failure(object, ref),
                RolloutStatus.stage(object, kind));
    }

    private static String revision(JsonNode object, String kind) {
        JsonNode annotations = object.path("metadata").path("annotations");
        return switch (kind) {
            case "Deployment" ->
                annotations.path("deployment.kubernetes.io/revision").asText();
            case "DaemonSet" ->
                annotations.path("deprecated.daemonset.template.generation").asText();
            default -> object.path("status").path("updateRevision").asText();
        };
    }

    /**
     * Returns whether an unready old pod would block the rollout of this StatefulSet. Returns false if a partition is
     * set, as pods below the partition are meant to keep the old revision.
     */
    private static boolean isHeldByOldPods(JsonNode spec) {
        JsonNode strategy = spec.path("updateStrategy");
        return !spec.path("podManagementPolicy").asText().equals("Parallel")
                && !strategy.path("type").asText().equals("Recreate")
                && strategy.path("rollingUpdate").path("partition").asInt() == 0;
    }

    /**
     * Returns the problem that a workload's conditions show; null = none. The problem is either a failed rollout or
     * Job, or a refusal to create pods, for example by a quota. A paused Deployment is always reported as paused.
     */
    private static @Nullable HealthIssue failure(JsonNode object, ObjectRef ref) {
        if (ref.kind().equals("Deployment")
                && object.path("spec").path("paused").asBoolean()) {
            return HealthIssue.pausing(
                    "DeploymentPaused",
                    ref.text() + " is paused: its newest revision is rolled out once spec.paused is false or left out");
        }
        HealthIssue lasting = null;
        HealthIssue refused = null;
        for (JsonNode condition : object.path("status").path("conditions")) {
            String is = condition.path("type").asText() + "="
                    + condition.path("status").asText();
            boolean setRefused = condition.path("reason").asText().equals(REPLICA_SET_REFUSED);
            if (is.equals("ReplicaFailure=True") || (is.equals("Progressing=False") && setRefused)) {
                refused = issueFromCondition(object, condition, false);
            } else if (is.equals("Progressing=False") || is.equals("Failed=True")) {
                lasting = issueFromCondition(object, condition, true);
            }
        }
        return lasting == null || refused == null
                ? HealthIssue.worse(lasting, refused)
                : HealthIssue.lasting(refused.reason(), refused.message() + "; " + lasting.message());
    }

    private static HealthIssue issueFromCondition(JsonNode object, JsonNode condition, boolean lasting) {
        return new HealthIssue(
                condition.path("reason").asText("Failed"),
                name(object) + ": " + condition.path("message").asText(),
                lasting,
                false);
    }

    private static String name(JsonNode object) {
        return object.path("metadata").path("name").asText();
    }

    private static String controller(JsonNode object) {
        for (JsonNode owner : object.path("metadata").path("ownerReferences")) {
            if (owner.path("controller").asBoolean()) {
                return owner.path("name").asText();
            }
        }
        return "";
    }

    private static boolean hasCondition(JsonNode object, String type, String status) {
        for (JsonNode condition : object.path("status").path("conditions")) {
            if (condition.path("type").asText().equals(type)) {
                return condition.path("status").asText().equals(status);
            }
        }
        return false;
    }
}
