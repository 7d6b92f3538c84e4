package io.qonnect.planner.lead;

import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.report.Report;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The kinds, operators and Kamelets that the present agent of a cluster has reported. */
final class ClusterApiCapabilities {
    /**
     * Number of heartbeats from a new agent process after which the previous agent's API report is dropped. Agents
     * report the API at startup, but agents of older versions do not. Without this limit, the previous agent's report
     * would then stay in force forever.
     */
    private static final int MAX_FOREIGN_HEARTBEATS = 30;

    private @Nullable ServedApi api;
    private String incarnation = "";
    private int foreignHeartbeats;

    /** Applies a report that contains a heartbeat. Returns whether the known API of the cluster has changed. */
    boolean follow(Report report) {
        ServedApi before = api;
        if (report.api() != null) {
            api = report.api();
            incarnation = report.incarnation();
            foreignHeartbeats = 0;
        } else if (api != null
                && !report.incarnation().equals(incarnation)
                && ++foreignHeartbeats >= MAX_FOREIGN_HEARTBEATS) {
            api = null;
        }
        return !Objects.equals(before, api);
    }

    @Nullable
    ServedApi api() {
        return api;
    }
}
