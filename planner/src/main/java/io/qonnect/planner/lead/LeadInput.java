package io.qonnect.planner.lead;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import org.jspecify.annotations.Nullable;

/**
 * An input of {@link LeadCore}. Every replica, leader or not, receives all records from the start of each topic, in
 * offset order per partition. Inputs are never revoked.
 */
public sealed interface LeadInput {
    /** A record of {@code applications}. */
    record WishRead(int partition, Wish wish) implements LeadInput {}

    /** A record of {@code clusters}. A null registration is a tombstone: the cluster was removed. */
    record RegistrationRead(String cluster, @Nullable ClusterRegistration registration) implements LeadInput {}

    /** An invalid record of {@code clusters}. The previous registration stays in force. */
    record RegistrationRefused(String cluster) implements LeadInput {}

    /** A record of {@code cluster-profiles}. Every partition holds all profiles, so one is enough. */
    record ProfileRead(ClusterProfile profile) implements LeadInput {}

    /** A record of {@code service-levels}. Only records that are written while this process runs are read. */
    record ServiceLevelRead(ServiceReading reading) implements LeadInput {}

    /** A record of {@code score-sheets}. */
    record SheetRead(ScoreSheet sheet) implements LeadInput {}

    /**
     * A record of {@code reports.<cluster>}.
     *
     * @param old whether the record existed before this process started to read; such a record does not prove that the
     *     cluster is alive now
     */
    record ReportRead(String cluster, Report report, boolean old) implements LeadInput {
        /** A report written after this process started. */
        public ReportRead(String cluster, Report report) {
            this(cluster, report, false);
        }
    }

    /**
     * A tombstone in {@code reports.<cluster>}: the copy has been gone for so long that its report is no longer needed.
     */
    record ReportForgotten(String cluster, ComponentKey component) implements LeadInput {}

    /** A tombstone in {@code reports.<cluster>}: the cluster has no cross-cluster links of the application any more. */
    record LinksForgotten(String cluster, AppKey application) implements LeadInput {}

    /**
     * A record of {@code decisions}, including those of this replica.
     *
     * @param bytes uncompressed size; 0 = unknown
     */
    record DecisionRead(long offset, Decision decision, int bytes) implements LeadInput {
        public DecisionRead(long offset, Decision decision) {
            this(offset, decision, 0);
        }
    }

    /** A record of {@code decisions} that could not be decoded. */
    record DecisionUnreadable(long offset) implements LeadInput {}

    /**
     * This replica won the campaign and holds the leader key. {@link LeadCore} appends the term's first record
     * (barrier) or ends the term.
     */
    record TermGranted(long epoch, String termId) implements LeadInput {}

    /**
     * The lease was renewed. This replica may act until {@code mayActUntilNanos}, a time that {@code LeaseGuard}
     * computes.
     */
    record LeaseRenewed(long mayActUntilNanos) implements LeadInput {}

    /** The lease expired, or another replica holds the leader key. */
    record LeaseLost(String why) implements LeadInput {}

    /** The broker acknowledged a record of this leadership term. */
    record AppendAcked(Stamp stamp, long offset) implements LeadInput {}

    /** An append failed or its outcome is unknown. The leadership term ends. */
    record AppendFailed(Stamp stamp, String why) implements LeadInput {}

    /**
     * End offset of {@code decisions}, as answered by the partition leader. Polled during a term.
     *
     * @param foldedWhenAsked offset up to which this replica had read the log when the request was sent
     */
    record LogEnd(long endOffset, long foldedWhenAsked) implements LeadInput {}

    /** Start offset of {@code decisions}. Also the answer to {@link LeadEffect.Trim}. */
    record LogStart(long offset) implements LeadInput {}

    /** The log could not be trimmed. */
    record TrimFailed(String why) implements LeadInput {}

    /**
     * {@code clusters} and {@code cluster-profiles} were delivered up to their end offsets. The end offsets were
     * requested after this term's first record was acknowledged.
     */
    record SharedCaughtUp() implements LeadInput {}

    /**
     * One partition of {@code applications} and {@code score-sheets} was delivered up to its end offsets. The end
     * offsets were requested after this term's first record was acknowledged.
     */
    record PartitionCaughtUp(int partition) implements LeadInput {}

    /**
     * The reports of one cluster were delivered up to their end offsets. The end offsets were requested after this
     * term's first record was acknowledged.
     */
    record ReportsCaughtUp(String cluster) implements LeadInput {}

    /**
     * The answer to {@link LeadEffect.ReadReports}: all reports that existed at the time {@code askedNanos} were delivered.
     */
    record ReportsReadTo(String cluster, long askedNanos) implements LeadInput {}

    /**
     * An operator ran {@code qonnect resume}. Without an application, the command allows failovers again after a mass
     * failure. With an application, the command retries the components that failed repeatedly, and clears the record of
     * missed service levels.
     *
     * @param seen stamp of the decision that the operator saw; null exactly when application is null
     * @param author who ran the command, for the event; null = unknown
     */
    record ResumeRequested(
            @Nullable AppKey application,
            @Nullable Stamp seen,
            @Nullable String author) implements LeadInput {
        public ResumeRequested(@Nullable AppKey application, @Nullable Stamp seen) {
            this(application, seen, null);
        }
    }

    /**
     * All available inputs were delivered, and {@link LeadCore} may decide. This input is sent after each batch of
     * inputs, and also at the time that {@link LeadEffect.WakeAt} requested.
     */
    record EndOfBatch() implements LeadInput {}
}
