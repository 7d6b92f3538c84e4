package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * A component: a group of an application's Kubernetes objects that are placed in a cluster, and moved, together.
 *
 * @param name unique in the application; a DNS label
 * @param tiers the tiers in which the component may run, in order of preference: all clusters of an earlier tier come
 *     before those of a later tier; empty = any
 * @param replicas the replicas of each workload, or their sum if the workloads differ ({@link #hasOwnReplicas}); at
 *     least 0
 * @param request what one replica requests, summed over its containers as the Kubernetes scheduler does. The sum covers
 *     all workloads and all pods of a Job
 * @param largestPod maximum request of a single pod, for each resource; null = equal to {@code request}
 * @param requestOnce the share of {@code request} that is not multiplied by {@code replicas}, such as the request of a
 *     Job beside a Deployment. It equals {@code request} if the workloads have different replica counts; null = none
 * @param affinity the clusters in which the component may run
 * @param connectivity the components that this component calls
 * @param manifests the Kubernetes objects, ready to apply: without status, and in the application's namespace
 * @param startDeadlineSeconds how long the component may take to become Available in a cluster; at least 1; null = not
 *     specified
 * @param adopt whether existing objects of the same names, created by others, are taken over
 * @param shared objects that this component uses but other components list, see {@link SharedObjectFinder}
 * @param foreignServices the Services of other applications that the component calls
 * @param addresses the addresses outside the application that the component should be close to
 * @param entry set if the component only holds the Ingresses, routes or load balancers through which users reach the
 *     application; null = an ordinary component
 * @param serviceLevel limits on the latency and error rate that the component's users see; null = none
 * @param ignoreDifferences the fields that QONNECT sets once and then leaves to others
 * @param movedTo the cluster to which somebody moved the component by hand; null = none. It ranks before all other
 *     clusters as long as it can take the component, and allows nothing that the other fields forbid
 * @param spread in how many clusters the component runs; null = in one. {@code replicas} counts for each cluster
 * @param data how the data in the component's claims moves with it; null = claims keep the component in their cluster
 * @param overrides patches by cluster label, see {@link ClusterOverrides}
 * @param namespaceLabels the labels that the application wants on its namespace, see {@link SidecarInjection}
 * @param orderedHooks whether the hooks of the application run in their stages, and not as ordinary objects
 * @param run the deadline of the component's Jobs; null = they start at once
 */
@Value.Builder
@RecordStyle
public record ComponentSpec(
        String name,
        List<Tier> tiers,
        int replicas,
        Resources request,
        @Nullable Resources largestPod,
        @Nullable Resources requestOnce,
        ClusterAffinity affinity,
        List<Dependency> connectivity,
        List<JsonNode> manifests,
        @Nullable Integer startDeadlineSeconds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean adopt,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> shared,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<CrossAppServiceRef> foreignServices,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ExternalEndpoint> addresses,
        @Nullable EntrySpec entry,
        @Nullable ServiceLevel serviceLevel,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<IgnoredFields> ignoreDifferences,
        @Nullable String movedTo,
        @Nullable Spread spread,
        @Nullable DataSpec data,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ClusterOverride> overrides,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> namespaceLabels,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean orderedHooks,
        @Nullable RunSpec run)
        implements WithComponentSpec {
    public ComponentSpec {
        namespaceLabels = namespaceLabels == null
                ? Map.of()
                : Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(namespaceLabels)));
        tiers = List.copyOf(tiers);
        overrides = overrides == null ? List.of() : List.copyOf(overrides);
        affinity = affinity == null ? ClusterAffinity.ANY : affinity;
        connectivity = connectivity == null ? List.of() : List.copyOf(connectivity);
        manifests = List.copyOf(manifests);
        shared = shared == null ? List.of() : List.copyOf(shared);
        foreignServices = foreignServices == null ? List.of() : List.copyOf(foreignServices);
        addresses = addresses == null ? List.of() : List.copyOf(addresses);
        ignoreDifferences = ignoreDifferences == null ? List.of() : List.copyOf(ignoreDifferences);
    }

    /** Returns a builder for a component without objects that may run anywhere. */
    public static ComponentSpecBuilder builder(String name, int replicas, Resources request) {
        return new ComponentSpecBuilder()
                .name(name)
                .replicas(replicas)
                .request(request)
                .tiers(List.of())
                .affinity(ClusterAffinity.ANY)
                .connectivity(List.of())
                .manifests(List.of())
                .adopt(false)
                .orderedHooks(false)
                .shared(List.of())
                .foreignServices(List.of())
                .addresses(List.of())
                .ignoreDifferences(List.of())
                .overrides(List.of())
                .namespaceLabels(Map.of());
    }

    /** Returns a copy with another start deadline; null = none. */
    public ComponentSpec withStartDeadline(@Nullable Integer seconds) {
        return withStartDeadlineSeconds(seconds);
    }

    /**
     * Returns the resources that must be free on a single node, so that the largest pod fits. The rest of the request
     * may be spread over the cluster.
     */
    public Resources onOneNode() {
        Resources pod = largestPod == null ? request : largestPod;
        if (replicas == 0) {
            // with zero replicas, only the pods that do not scale with the replicas run
            return requestOnce == null ? Resources.ZERO : pod.minWith(requestOnce);
        }
        return pod;
    }

    /**
     * Whether the component's workloads have different replica counts, such as 2 and 3. No single count can then be
     * multiplied, so {@code request} and {@code requestOnce} both hold the total of all pods.
     */
    public boolean hasOwnReplicas() {
        return request.equals(requestOnce);
    }

    /** Returns the request of one additional replica. */
    public Resources perReplica() {
        return requestOnce == null ? request : request.minus(requestOnce);
    }

    /** Returns the resources that all pods request together: those of all replicas, plus those of Jobs and CronJobs. */
    public Resources totalRequest() {
        Resources all = perReplica().times(replicas);
        return requestOnce == null ? all : all.plus(requestOnce);
    }

    /** Whether a better score may move the component together with its data. */
    public boolean movesDataForGain() {
        return data != null && data.moveFor() == DataSpec.MoveFor.Gain;
    }

    /** Whether the component runs in every cluster that its tiers and affinity allow. */
    public boolean runsAtAllSites() {
        return spread != null && spread.isAll();
    }

    /** Whether the component runs in one cluster at a time, apart from moves. */
    public boolean runsInOneCluster() {
        return spread == null || spread.clusters() == 1;
    }

    /** Returns the Jobs that run as ordered hooks. */
    public List<JsonNode> hookJobs() {
        return orderedHooks ? manifests.stream().filter(Hooks::isJob).toList() : List.of();
    }
}
