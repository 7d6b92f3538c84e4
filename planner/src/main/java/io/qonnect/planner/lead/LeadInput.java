package io.qonnect.planner.lead;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An input of {@link LeadCore}. Every replica, leader or not, receives all records from the start of each topic, in
 * offset order per partition. Inputs are never revoked.
 */
public sealed interface LeadInput {
    /** An accepted version of an application, or its deletion, read from the {@code applications} topic. */
    record WishRead(int partition, Wish wish) implements LeadInput {}

    /** The last wish of an application that was rolled out completely, read from the {@code baselines} topic; null = there is none. */
    record BaselineRead(AppKey application, @Nullable Wish baseline) implements LeadInput {}

    /** The ids of the federation's private keys that this process has. A lead that is never told, as in a dry run, assumes that it has all. */
    record KeysRead(Set<String> keyIds) implements LeadInput {}

    /** A cluster's registration, read from the {@code clusters} topic; null = the cluster was removed. */
    record RegistrationRead(String cluster, @Nullable ClusterRegistration registration) implements LeadInput {}

    /** An invalid record in the {@code clusters} topic. The previous registration stays in force. */
    record RegistrationRefused(String cluster) implements LeadInput {}

    /**
     * A cluster's declared and measured properties, read from the {@code cluster-profiles} topic. Every partition holds
     * all clusters, so reading one partition is enough.
     */
    record ProfileRead(ClusterProfile profile) implements LeadInput {}

    /**
     * A measurement of a component, such as its response time, read from the {@code service-levels} topic. Only records
     * that are written while this process runs are read.
     */
    record ServiceLevelRead(ServiceReading reading) implements LeadInput {}

    /** The ranking of clusters for each component of an application, read from the {@code score-sheets} topic. */
    record SheetRead(ScoreSheet sheet) implements LeadInput {}

    /**
     * A record of {@code reports.<cluster>}.
     *
     * @param old whether the record existed before this process started to read; such a record does not prove that the
     *     cluster is alive now
     * @param appendedAt the record's time, by the broker's clock; null = not known
     */
    record ReportRead(
            String cluster,
            Report report,
            boolean old,
            @Nullable Instant appendedAt) implements LeadInput {

        /** A report written after this process started. */
        public static ReportRead fresh(String cluster, Report report) {
            return new ReportRead(cluster, report, false, null);
        }
    }

    /**
     * A tombstone in {@code reports.<cluster>}: the copy has been gone for so long that its report is no longer needed.
     */
    record ReportForgotten(String cluster, ComponentKey component) implements LeadInput {}

    /**
     * A tombstone in {@code reports.<cluster>}: the cluster no longer routes cross-cluster calls for the application.
     */
    record LinksForgotten(String cluster, AppKey application) implements LeadInput {}

    /**
     * A record of {@code decisions}, including those of this replica.
     *
     * @param bytes uncompressed size; 0 = unknown
     * @param ofEarlierRelease whether a lead of a release without {@code spread} wrote the record
     */
    record DecisionRead(long offset, Decision decision, int bytes, boolean ofEarlierRelease) implements LeadInput {

        public static DecisionRead of(long offset, Decision decision) {
            return new DecisionRead(offset, decision, 0, false);
        }
    }

    /** A record in the {@code decisions} topic that could not be decoded. */
    record DecisionUnreadable(long offset) implements LeadInput {}

    /**
     * This replica won the leader election in etcd. {@link LeadCore} responds by appending a record with the new epoch
     * to the decision log, which fences earlier leaders. If it cannot lead, it ends the term instead.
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

    /** The start offset of the {@code decisions} topic. Also the answer to {@link LeadEffect.Trim}. */
    record LogStart(long offset) implements LeadInput {}

    /** The log could not be trimmed. */
    record TrimFailed(String why) implements LeadInput {}

    /**
     * The new leader has read the topics {@code clusters}, {@code cluster-profiles} and {@code baselines} to their end, which it must do
     * before deciding. The end offsets were fetched after its first record in the decision log was acknowledged.
     */
    record SharedCaughtUp() implements LeadInput {}

    /**
     * The new leader has read one partition of the topics {@code applications} and {@code score-sheets} to its end, and
     * may plan that partition's applications. The end offsets were fetched as for {@link SharedCaughtUp}.
     */
    record PartitionCaughtUp(int partition) implements LeadInput {}

    /**
     * The new leader has read a cluster's report topic to its end, which it must do before placing components there.
     * The end offsets were fetched as for {@link SharedCaughtUp}.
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
     * @param seen identifies the application's decision that the operator saw; the request is ignored if there is a
     *     newer one. Null exactly when {@code application} is null
     * @param author who ran the command, for the event; null = unknown
     */
    record ResumeRequested(
            @Nullable AppKey application,
            @Nullable Stamp seen,
            @Nullable String author) implements LeadInput {}

    /**
     * An operator ran {@code qonnect pause} or {@code qonnect unpause}.
     *
     * @param seen identifies the application's decision that the operator saw
     * @param pause the pause to begin; null = end the pause
     */
    record PauseRequested(
            AppKey application, Stamp seen, @Nullable Pause pause) implements LeadInput {}

    /**
     * All available inputs were delivered, and {@link LeadCore} may decide. This input is sent after each batch of
     * inputs, and also at the time that {@link LeadEffect.WakeAt} requested.
     */
    record EndOfBatch() implements LeadInput {}

    /** An operator ran {@code qonnect rollout skip} or {@code promote}. */
    record RolloutSteered(
            AppKey application,
            OperatorOrder order,
            @Nullable String author) implements LeadInput {}
}
