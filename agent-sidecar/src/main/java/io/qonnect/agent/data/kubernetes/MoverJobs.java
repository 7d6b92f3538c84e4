package io.qonnect.agent.data.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.data.ClaimLayout;
import io.qonnect.agent.data.JobProgress;
import io.qonnect.agent.data.MoverJob;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.application.DataObjects;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Starts and stops the Jobs that work on one component's data. */
final class MoverJobs {
    private final MemberClusterApi api;
    private final Command command;
    private final ComponentKey component;
    private final String namespace;
    private final ClaimLayout layout;
    private final String image;
    private final Clock clock;
    private final StoreAccess store;

    MoverJobs(MemberClusterApi api, Command command, String image, Clock clock) {
        this.api = api;
        this.command = command;
        this.component = command.component();
        this.namespace = component.application().namespace();
        this.layout = new ClaimLayout(command);
        this.image = image;
        this.clock = clock;
        this.store = new StoreAccess(api, component, layout.objects());
    }

    /** See {@link DataCluster#run}. */
    List<JobProgress> run(List<MoverJob> jobs) throws ApiFailure {
        Map<String, JsonNode> live = keepOnly(
                jobs.stream().map(job -> MoverLabels.jobName(component, job)).collect(Collectors.toSet()));
        List<JsonNode> pods = list("v1", "Pod");
        boolean othersRun = pods.stream()
                .anyMatch(pod -> !hasEnded(pod) && live.values().stream().noneMatch(job -> isOwnedBy(pod, job)));
        List<JobProgress> states = new ArrayList<>();
        for (MoverJob job : jobs) {
            JsonNode existing = live.get(MoverLabels.jobName(component, job));
            if (existing == null && !othersRun) {
                api.apply(render(job), true);
            }
            states.add(
                    existing == null
                            ? new JobProgress.Running(null)
                            : new MoverJobInspector(api, existing, clock.instant())
                                    .inspect(pods.stream()
                                            .filter(pod -> isOwnedBy(pod, existing))
                                            .findFirst()
                                            .orElse(null)));
        }
        return states;
    }

    /** See {@link DataCluster#stopJobs}. */
    boolean stop() throws ApiFailure {
        keepOnly(Set.of());
        return list("v1", "Pod").stream().allMatch(MoverJobs::hasEnded);
    }

    void closeStore() throws ApiFailure {
        store.close();
    }

    /** Deletes all Jobs but the named ones, and returns those of them that exist. */
    private Map<String, JsonNode> keepOnly(Set<String> names) throws ApiFailure {
        Map<String, JsonNode> kept = new HashMap<>();
        for (JsonNode job : list("batch/v1", "Job")) {
            ObjectNode typed = ((ObjectNode) job).put("apiVersion", "batch/v1").put("kind", "Job");
            ObjectRef ref = ObjectRef.of(typed);
            if (names.contains(ref.name())) {
                kept.put(ref.name(), typed);
            } else if (!KubeObjects.isBeingDeleted(typed)) {
                // the Job's controller is writing its status just now, so a precondition on the version would often
                // fail
                ObjectNode anyVersion = typed.deepCopy();
                anyVersion.withObject("/metadata").putNull("resourceVersion");
                api.delete(ref, anyVersion);
            }
        }
        return kept;
    }

    private List<JsonNode> list(String apiVersion, String kind) throws ApiFailure {
        return api.list(apiVersion, kind, namespace, MoverLabels.MOVER + "=" + MoverLabels.mover(component));
    }

    private static boolean isOwnedBy(JsonNode pod, JsonNode job) {
        return pod.at("/metadata/ownerReferences")
                .findValuesAsText("uid")
                .contains(job.at("/metadata/uid").asText());
    }

    static boolean hasEnded(JsonNode pod) {
        return Set.of("Succeeded", "Failed").contains(pod.at("/status/phase").asText());
    }

    private ObjectNode render(MoverJob job) throws ApiFailure {
        MoverJobRenderer renderer = new MoverJobRenderer(component, image, job);
        if (job.action() != MoverJob.Action.Restore) {
            renderer.tolerateLike(layout.workloads());
        }
        if (job.action().usesStore()) {
            renderer.useStore(store.secret(Objects.requireNonNull(
                    Objects.requireNonNull(command.data()).store())));
        }
        JsonNode workload = job.group().workload();
        if (job.pullsImages() && workload != null) {
            List<String> secrets = new ArrayList<>();
            for (String secret : DataObjects.pullSecrets(layout.objects())) {
                secrets.add(store.secret(secret));
            }
            renderer.pullImages(workload, secrets);
        }
        if (command.action() == Command.Action.Run && !job.group().claims().isEmpty()) {
            api.list("v1", "Pod", namespace, OwnershipLabeler.selector(component)).stream()
                    .filter(pod -> !hasEnded(pod)
                            && !Collections.disjoint(
                                    ClaimMountFinder.of(pod), job.group().claims()))
                    .map(pod -> pod.at("/spec/nodeName").asText())
                    .filter(node -> !node.isEmpty())
                    .findFirst()
                    .ifPresent(renderer::runOn);
        }
        NamespaceLimits.read(api, namespace).applyTo(renderer.manifest());
        return renderer.manifest();
    }
}
