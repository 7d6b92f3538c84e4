package io.qonnect.planner.copies.input;

import io.qonnect.kb.report.Heartbeat;

/**
 * The last heartbeat of a cluster, and the period after it in which the cluster is known to have been silent. Times are
 * monotonic nanoseconds of this process.
 *
 * @param last the newest heartbeat
 * @param since when this process received the heartbeat; the agent sent it earlier
 * @param until time up to which all reports were read without finding a newer heartbeat; equals {@code since} until a
 *     later time is confirmed
 */
public record HeartbeatGap(Heartbeat last, long since, long until) {}
