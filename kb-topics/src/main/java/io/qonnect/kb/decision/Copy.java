package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.BuiltImage;
import io.qonnect.kb.report.ReportPosition;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The deployment of one component in one cluster, as the leader decided it. A component has at most one copy in each
 * cluster. While it moves, it has one in the old cluster and one in the new.
 *
 * @param component name of the component
 * @param cluster name of the cluster
 * @param state state of the copy
 * @param stamp identifies the decision that last changed this copy's command, for example by starting or stopping it,
 *     or by changing its generation, replicas or bindings
 * @param generation the wish that the copy's command is rendered from
 * @param replicas replicas in this cluster
 * @param request the total request of all replicas
 * @param bindings endpoints of the components that the copy calls, ordered by component name
 * @param wasAvailable whether the copy was Available before its command last changed. If so, the move of a component
 *     that it calls waits until this copy is Available again
 * @param reason why the copy is in this state, in one sentence
 * @param graceSeconds how long the pods may take to end after the watchdog stops them; null = the copy is not known to
 *     be exclusive (limited to one cluster at a time), so only the agent stops it
 * @param lastReport the cluster's newest report when the command last changed; null = the component may run in two
 *     clusters
 * @param permanent true = retired because the component was removed; false = the component moved away and may come back
 * @param previousSize the copy's size before its command last changed, which applies until the cluster has received the
 *     new command; null = unchanged
 * @param claims whether the copy has claims whose data ties it to its cluster
 * @param stray whether the copy was found running although its component no longer exists. Such a copy is only stopped,
 *     and its data is kept
 * @param schedules what the copy does with its CronJobs; null = the CronJobs run as their manifests specify
 * @param unannounced whether external-dns must ignore this copy of an entry, because another copy holds the DNS name
 * @param images images that other copies had built when the lead decided on this copy
 * @param usedClaims names of the claims that the copy uses without listing them; sorted
 * @param paused whether the agent is told not to revert changes by others
 * @param jobs hash of the Jobs in the copy's generation; null = it has none, or an earlier release decided the copy
 * @param scaled what the pods that really run request together, if an autoscaler has changed their number; null = the
 *     pods of the manifests run
 * @param slotId see {@link Slot#id()}. A copy may change its slot without a new command
 * @param clusterValues the values of the {@code ${cluster.*}} placeholders in its manifests, by name, and the overrides that were chosen for it
 * @param dnsTargets for an entry in several clusters, the addresses that external-dns is to publish, separated by commas,
 *     by object such as {@code Ingress/web}
 * @param data what the agent does with the component's data; null = nothing. The destination of a move is a Retired copy
 *     with a task, because a lead of an earlier release would start a copy in any other state
 * @param nodeLabels the labels of its nodes by which a site matches; null = there are none
 * @param claimIds the ids that the cluster has reported for the copy's claims, by name
 * @param lostClaims the claims that were replaced without the agent's knowledge, as in a cluster that was set up anew; sorted
 * @param hooks the hooks that the copy runs or waits for, or those that its site has run; null = none
 */
@Value.Builder
@RecordStyle
public record Copy(
        String component,
        String cluster,
        CopyState state,
        Stamp stamp,
        long generation,
        int replicas,
        Resources request,
        List<ProviderBinding> bindings,
        boolean wasAvailable,
        String reason,
        @Nullable Integer graceSeconds,
        @JsonProperty("heard") @Nullable ReportPosition lastReport,

        @JsonProperty("forGood") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean permanent,

        @JsonProperty("had") @Nullable ComponentSize previousSize,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean claims,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean stray,
        @Nullable CronJobHandover schedules,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unannounced,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BuiltImage> images,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> usedClaims,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean paused,
        @Nullable String jobs,
        @Nullable Resources scaled,
        @JsonProperty("slot") @Nullable String slotId,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> clusterValues,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> dnsTargets,
        @Nullable DataTask data,
        @Nullable NodeLabelMatch nodeLabels,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> claimIds,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> lostClaims,
        @Nullable HookRun hooks) {

    public Copy {
        claimIds = claimIds == null || claimIds.isEmpty()
                ? Map.of()
                : Collections.unmodifiableMap(new TreeMap<>(claimIds));
        lostClaims = lostClaims == null ? List.of() : List.copyOf(lostClaims);
        bindings = bindings == null ? List.of() : List.copyOf(bindings);
        images = images == null ? List.of() : List.copyOf(images);
        usedClaims = usedClaims == null ? List.of() : List.copyOf(usedClaims);
        request = request == null ? Resources.ZERO : request;
        clusterValues = clusterValues == null || clusterValues.isEmpty()
                ? Map.of()
                : Collections.unmodifiableMap(new TreeMap<>(clusterValues));
        dnsTargets = dnsTargets == null || dnsTargets.isEmpty()
                ? Map.of()
                : Collections.unmodifiableMap(new TreeMap<>(dnsTargets));
    }

    /** Returns a builder in which all other fields are empty, 0 or false. */
    public static CopyBuilder builder(String component, String cluster, CopyState state, Stamp stamp) {
        return new CopyBuilder()
                .component(component)
                .cluster(cluster)
                .state(state)
                .stamp(stamp)
                .generation(0)
                .replicas(0)
                .request(Resources.ZERO)
                .bindings(List.of())
                .wasAvailable(false)
                .reason("")
                .permanent(false)
                .claims(false)
                .stray(false)
                .unannounced(false)
                .images(List.of())
                .usedClaims(List.of())
                .paused(false)
                .clusterValues(Map.of())
                .dnsTargets(Map.of())
                .claimIds(Map.of())
                .lostClaims(List.of());
    }

    /** Returns the replica count and total resource request of the copy. */
    public ComponentSize size() {
        return new ComponentSize(replicas, request);
    }

    /**
     * Returns the names of the component's CronJobs that must stay suspended in this cluster, so that no run starts
     * twice during a move.
     */
    public List<String> suspended() {
        return schedules == null ? List.of() : schedules.suspended();
    }

    /** Returns the names of the CronJobs that stay suspended because somebody suspended them in an earlier copy. */
    public List<String> suspendedByHand() {
        return schedules == null ? List.of() : schedules.byHand();
    }

    /** Returns the slot that the copy fills. */
    public Slot slot() {
        return new Slot(component, slotId);
    }

    /** Whether a move with data has stopped the copy, and may still return to it. */
    @JsonIgnore
    public boolean isStoppedSource() {
        return data != null && data.kind() == DataTask.Kind.Save;
    }

    /** Returns the labels of the selector that the nodes of the copy's site no longer share, each as {@code key=value}. */
    public List<String> lostLabels() {
        return nodeLabels == null ? List.of() : nodeLabels.lost();
    }
}
