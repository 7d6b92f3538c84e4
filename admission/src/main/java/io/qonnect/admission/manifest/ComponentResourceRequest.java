package io.qonnect.admission.manifest;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.demand.PodRequestCalculator;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.cluster.Resources;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The total resource request of the objects of a component.
 *
 * @param replica the request of one replica, plus all pods of Jobs, CronJobs and integrations. If the workloads have
 *     different replica counts, this is the request of all pods
 * @param largestPod for each resource, the largest request of one pod; null = equal to {@code replica}
 * @param once the part of {@code replica} that does not grow with the component's replicas; null = none
 */
public record ComponentResourceRequest(
        Resources replica,
        @Nullable Resources largestPod,
        @Nullable Resources once) {
    /** Upper limit for the pods counted per object. */
    private static final int MAX_PODS = 1000;

    /**
     * Adds up the resource requests of a component's objects. The workloads must already have their final
     * {@code spec.replicas}. The function {@code pod} returns the request of a single pod of an object.
     */
    public static ComponentResourceRequest of(List<Manifest> objects, Function<Manifest, Resources> pod) {
        Resources all = Resources.ZERO;
        Resources largest = Resources.ZERO;
        Resources once = Resources.ZERO;
        boolean own = haveOwnReplicas(objects);
        for (Manifest object : objects) {
            Resources one = pod.apply(object);
            boolean countsOwnPods =
                    object.kind().countsItsOwnPods() || (own && object.kind().hasReplicas());
            int pods = countsOwnPods ? pods(object) : 1;
            for (int i = 0; i < pods; i++) {
                all = PodRequestCalculator.sum(all, one);
                largest = largest.maxWith(one);
                once = countsOwnPods ? PodRequestCalculator.sum(once, one) : once;
            }
        }
        boolean replicated = objects.stream().anyMatch(o -> o.kind().hasReplicas());
        return new ComponentResourceRequest(
                all, largest.equals(all) ? null : largest, replicated && !once.equals(Resources.ZERO) ? once : null);
    }

    /** Whether workloads among these objects have different replicas. */
    public static boolean haveOwnReplicas(List<Manifest> objects) {
        return objects.stream()
                        .filter(o -> o.kind().hasReplicas())
                        .map(Manifest::replicas)
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns the number of pods that run at a time. For a Job this is its parallelism, limited by the completions. */
    private static int pods(Manifest object) {
        if (object.kind().hasReplicas()) {
            return object.replicas();
        }
        Optional<LocatedValue> spec = object.at().field("spec");
        if (object.kind().isIntegration()) {
            return Math.min(Math.max(number(spec, "replicas", 1), 0), MAX_PODS);
        }
        Optional<LocatedValue> job = object.kind() == ManifestKind.Job
                ? spec
                : spec.flatMap(s -> s.field("jobTemplate")).flatMap(t -> t.field("spec"));
        int parallel = number(job, "parallelism", 1);
        int pods = Math.min(parallel, number(job, "completions", parallel));
        return Math.min(Math.max(pods, 0), MAX_PODS);
    }

    private static int number(Optional<LocatedValue> spec, String field, int otherwise) {
        return spec.flatMap(s -> s.field(field))
                .map(n -> n.value().asInt(otherwise))
                .orElse(otherwise);
    }
}
