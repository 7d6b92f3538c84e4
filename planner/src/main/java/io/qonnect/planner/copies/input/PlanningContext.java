package io.qonnect.planner.copies.input;

import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.ReportPosition;
import io.qonnect.planner.capacity.FreeCapacity;
import io.qonnect.planner.connectivity.ReportedLinks;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.joint.RoundTripTime;
import io.qonnect.planner.liveness.ClusterState;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.planner.selection.LeaveReason;
import io.qonnect.planner.start.Booking;
import io.qonnect.qos.filter.ClusterAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Facts about clusters and copies when an application is planned. */
public interface PlanningContext {
    /** Returns the monotonic time of the planning step. */
    long nanos();

    /** Returns why the cluster accepts no new copies, apart from capacity; null = it accepts them. */
    @Nullable
    ExclusionReason closed(String cluster);

    /** Returns the capacity of the cluster for a component. */
    FreeCapacity free(String cluster, ComponentKey component);

    ClusterState state(String cluster);

    /** Returns the monotonic time at which the cluster entered its state. */
    long stateSince(String cluster);

    /**
     * Returns why the cluster counts as unhealthy although its agent sends heartbeats; null = it is healthy, or the
     * agent is silent.
     */
    @Nullable
    String unhealthyReason(String cluster);

    /**
     * Returns the cluster's last heartbeat, and how long the cluster is known to have been silent since; null = no
     * heartbeat was ever read.
     */
    @Nullable
    HeartbeatGap silence(String cluster);

    /** Returns why all copies have to leave the cluster; empty = they may stay. */
    Optional<LeaveReason> leaving(String cluster);

    /** Whether the application may start a move now, given the limit on simultaneous moves to a cluster. */
    boolean mayMove(AppKey application, MoveQueueKey permit);

    /**
     * Returns the kinds that the cluster's agent was asked to apply and that its API server does not serve; null =
     * unknown.
     */
    @Nullable
    List<String> missingKinds(String cluster);

    /** Returns the kinds, operators and Kamelets of the cluster; null = its agent reports none. */
    @Nullable
    ServedApi servedApi(String cluster);

    /** Whether any registered cluster reports that this operator works there. */
    boolean hasOperatorAnywhere(String operator);

    /**
     * Whether the cluster's reports topic has been read up to where it ended when this process became the lead. Until
     * then, the last known report of a copy may be outdated.
     */
    boolean isCaughtUp(String cluster);

    /** Returns the monotonic time from which a component may get a second slot. Until then, a standby lead of an earlier release may not know yet that it must not lead. */
    default long siblingsAllowedFrom() {
        return Long.MIN_VALUE;
    }

    /** Returns the tier and the labels of a cluster; empty = it is not registered. */
    Optional<ClusterAttributes> attributes(String cluster);

    /** Returns the monotonic time at which the tier or the labels of a cluster last changed. */
    long attributesSince(String cluster);

    /** Returns the names of the registered clusters, sorted. */
    Set<String> registered();

    /** Whether this process has the private key of the federation that has this id. */
    boolean hasKey(String keyId);

    /** Returns the monotonic time at which this process or the cluster's agent last got a key; Long.MIN_VALUE = never. */
    long keysSince(String cluster);

    /** Whether the cluster was removed for good. */
    boolean forgotten(String cluster);

    /** Whether the cluster is revoked. It then counts as Lost, and none of its reports is known. */
    boolean revoked(String cluster);

    /** Returns how other clusters reach services of this one. */
    ClusterNetwork network(String cluster);

    /** Returns where a cluster reports that it sends the calls to each Service of an application. */
    default List<ServiceRoute> routes(String cluster, AppKey application) {
        return links().routes(cluster, application);
    }

    /** Returns the agents' reports on the objects that route calls between clusters. */
    ReportedLinks links();

    /** Whether the cluster is drained without waiting for its running Jobs. */
    boolean forced(String cluster);

    /** Returns the round-trip time between two different clusters; null = unknown. */
    @Nullable
    RoundTripTime distance(String one, String other);

    /** Returns the deleted claims that agents retain, by cluster. Clusters without retention are absent. */
    Map<String, List<ExpiringClaim>> expiringClaims();

    /** Returns the last report of a copy; null = none yet. */
    @Nullable
    ObservedCopy observed(String cluster, ComponentKey component);

    /** Returns how many copies the cluster is starting or stopping now. */
    int busy(String cluster);

    /** Returns the position of the newest report read from the cluster; null = none. */
    @Nullable
    ReportPosition lastReportPosition(String cluster);

    /** Returns the highest report sequence read from the cluster; -1 = none. */
    long sequence(String cluster);

    /** Whether the cluster is the source of another application's move with data. */
    boolean sendsDataOfOthers(String cluster, AppKey application);

    /** Returns the classes of each cluster that has reported. */
    Stream<ClusterClasses> clusterClasses();

    /** Returns the monotonic time from which components may move to a cluster for a gain. Repeated losses of the cluster delay it. */
    long steadyFrom(String cluster);

    /** Returns the room that the runs of other applications are expected to take. */
    Stream<Booking> bookingsOfOthers(AppKey application);
}
