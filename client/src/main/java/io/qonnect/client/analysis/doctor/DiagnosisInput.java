package io.qonnect.client.analysis.doctor;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.status.sources.ReceivedReading;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.topic.TopicFinding;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a federation at one time, as input of the checks.
 *
 * @param commands formats the commands that are suggested
 * @param started whether {@code up} started the federation on one machine, where {@code logs} can show the logs of its
 *     processes
 * @param at time of the inspection, by the clock of this machine
 * @param kafka the state of brokers and topics
 * @param etcd the state of each member of etcd; empty = no endpoint is known, and etcd is not checked
 * @param view the content of the topics; empty when Kafka does not answer
 * @param cited the newest decision that an agent's report or the {@code placements} topic refers to; if the
 *     {@code decisions} topic ends before this decision, it has lost records
 * @param readings the last record of each series of the topic {@code readings}
 */
public record DiagnosisInput(
        SuggestedCommandFormatter commands,
        boolean started,
        Instant at,
        Kafka kafka,
        List<Etcd> etcd,
        FederationView view,
        FederationView.ReferencedStamp cited,
        List<ReceivedReading> readings) {
    public DiagnosisInput {
        etcd = List.copyOf(etcd);
        readings = List.copyOf(readings);
    }

    /** Returns a phrase that tells the user where to read the log of a process. */
    String logLocation(String process) {
        return started ? "`" + commands.of("logs " + process) + "`" : "the log of " + process + ", where it runs";
    }

    /**
     * The state of Kafka.
     *
     * @param bootstrap the bootstrap servers
     * @param fault why Kafka does not answer; null = Kafka answers
     * @param refused whether the fault is that Kafka refuses this client
     * @param topics number of QONNECT's topics
     * @param findings the topic and broker settings that differ from what QONNECT requires
     * @param specsEnd end offset of the {@code specs} topic; -1 = not known
     * @param decisions offsets of the decision log; null = the log does not exist
     * @param groups consumer groups of the Streams applications; empty = the groups were not inspected
     */
    public record Kafka(
            String bootstrap,
            @Nullable String fault,
            boolean refused,
            int topics,
            List<TopicFinding> findings,
            long specsEnd,
            @Nullable OffsetRange decisions,
            List<Group> groups) {
        public Kafka {
            findings = List.copyOf(findings);
            groups = List.copyOf(groups);
        }
    }

    /**
     * The consumer group of a Streams application.
     *
     * @param id such as {@code qonnect-score}
     * @param fault why the group could not be inspected; null = the inspection succeeded
     * @param members instance ids of the active members; an empty string for a member without an instance id
     * @param wishes number of records in the {@code specs} topic that are neither accepted nor refused yet
     * @param records number of all records that the group has not consumed yet
     * @param since time at which the oldest unconsumed record was written, by the broker's clock; null = there is no
     *     such record
     */
    public record Group(
            String id,
            @Nullable String fault,
            List<String> members,
            long wishes,
            long records,
            @Nullable Instant since) {
        public Group {
            members = List.copyOf(members);
        }
    }

    /**
     * The offsets of a partition.
     *
     * @param begin offset of the first record
     * @param end offset after the last record
     */
    public record OffsetRange(long begin, long end) {}

    /**
     * The state of a member of etcd.
     *
     * @param endpoint the member's endpoint
     * @param fault why the member does not answer; null = the member answers, and the fields below are valid
     * @param version version, such as {@code 3.6.16}; empty when the member hides its version, size and alarms from
     *     this user
     * @param revision present revision of the store; the next key is created at the following revision
     * @param usedBytes size of the database
     * @param quotaBytes maximum size of the database; 0 = not known
     * @param alarms active alarms as etcd names them: {@code NOSPACE}, {@code CORRUPT}
     * @param base number that is added to revisions to get epochs; 0 = not set
     * @param lead the leader that holds the lease; null = none
     * @param standbys versions of the standby replicas, by name
     */
    public record Etcd(
            String endpoint,
            @Nullable String fault,
            String version,
            long revision,
            long usedBytes,
            long quotaBytes,
            List<String> alarms,
            long base,
            @Nullable LeaseHolder lead,
            Map<String, String> standbys) {
        public Etcd {
            alarms = List.copyOf(alarms);
            standbys = Map.copyOf(standbys);
        }

        /** The epoch of the present leader; 0 = nobody holds the lease. */
        public long epoch() {
            return lead == null ? 0 : base + lead.revision();
        }

        /** Returns the state of a member that does not answer. */
        public static Etcd unreachable(String endpoint, String fault) {
            return new Etcd(endpoint, fault, "", 0, 0, 0, List.of(), 0, null, Map.of());
        }
    }

    /**
     * The leader that holds the lease.
     *
     * @param name name of the leader
     * @param revision etcd revision at which the leader got the lease; the epoch of its term is the base epoch plus
     *     this revision
     */
    public record LeaseHolder(String name, long revision) {}
}
