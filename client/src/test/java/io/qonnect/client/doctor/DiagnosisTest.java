package io.qonnect.client.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.topic.TopicCheck;
import io.qonnect.kb.topic.TopicFinding;
import io.qonnect.kb.topic.TopicFinding.Severity;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiagnosisTest {
    private final Fixture fixture = Fixture.healthy();

    @Test
    void describesHealthyFederation() {
        assertThat(fixture.diagnosis().findings())
                .allMatch(finding -> finding.level() == Finding.Level.ok)
                .extracting(finding -> finding.area() + ": " + finding.found())
                .containsExactly(
                        "kafka: Kafka answers at kafka:9092.",
                        "log: No decision is missing.",
                        "etcd: etcd 3.6.16 at http://etcd-1, 1.0 MiB.",
                        "lead: lead-1 leads; it took over 1.0 s ago.",
                        "scoring: 1 application, each scored at its newest version.",
                        "clusters: Ready: 9 of 9 clusters.",
                        "applications: Components that serve: 1; nothing is down or stuck.");
        assertThat(fixture.diagnosis().healthy()).isTrue();
    }

    @Test
    void skipsChecksThatNeedKafkaWhenItIsSilent() {
        fixture.kafkaIsSilent("nothing listens there");
        assertThat(fixture.diagnosis().findings())
                .extracting(Finding::area)
                .containsExactly(Finding.Area.kafka, Finding.Area.etcd);
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem kafka: No broker answers at kafka:9092: nothing listens there. [No broker answers]");
    }

    @Test
    void distinguishesRefusalFromSilence() {
        fixture.kafkaRefuses("Kafka refuses the credentials");
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem kafka: Kafka at kafka:9092 does not let the command line in: Kafka refuses the"
                                + " credentials. [Kafka does not let a client in]");
    }

    @Test
    void asksForNoReplicasOnOneMachine() {
        fixture.topicIs(new TopicFinding(Severity.Warning, "topic a", "replication.factor", "1", "3"));

        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void doesNotAskForTheOptionalPermissionOnTheCluster() {
        fixture.topicIs(
                new TopicFinding(Severity.Warning, "broker 1", TopicCheck.BROKER_PERMISSION, "not allowed", "allowed"));

        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void groupsTopicsWithTheSameProblem() {
        fixture.partsWereStartedByOthers();
        for (String topic : List.of("a", "b", "c", "d")) {
            fixture.topicIs(new TopicFinding(Severity.Warning, "topic " + topic, "replication.factor", "1", "3"));
        }
        fixture.topicIs(new TopicFinding(Severity.Problem, "topic a", "cleanup.policy", "delete", "compact"));
        fixture.topicIs(new TopicFinding(Severity.Problem, "topic e", "existence", "false", "true"));
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem kafka: Kafka's setting `cleanup.policy` is delete in 1 place; it must be compact. [Kafka is not set up as it must be]",
                        "problem kafka: Kafka lacks a part of QONNECT's data. [Kafka is not set up as it must be]",
                        "warning kafka: Kafka's setting `replication.factor` is 1 in 4 places; it must be 3. [Kafka is not set up as it must be]");
        assertThat(fixture.details())
                .containsExactly(
                        "It is so in topic a.",
                        "Missing: topic e.",
                        "It is so in topic a, topic b, topic c and 1 more.");
    }

    @Test
    void advisesRestartForBrokerSettings() {
        TopicCheck.broker("1", Map.of()).forEach(fixture::topicIs);
        assertThat(advice())
                .containsExactly("Set it in the configuration of the brokers, and restart them one after the other.");
    }

    @Test
    void findsLogThatLostItsEnd() {
        fixture.report(new Stamp(7, 9), CopyCondition.Available, null);
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem log: The newest decisions are missing from Kafka, so a lead that starts may place applications a second time. [LogBehind]");
        assertThat(fixture.details())
                .containsExactly(
                        "The log of decisions ends at 5.1, but the agent of fog-cost for bookinfo/bookinfo/details cites 7.9: the log lost its end, or was replaced.");
    }

    @Test
    void findsTwoInstallationsOnOneKafka() {
        fixture.barrier(9, "another");
        assertThat(fixture.complaints())
                .containsExactly("problem log: Two installations of QONNECT write to one Kafka. [epoch-floor]");
    }

    @Test
    void reportsFailedTrimmingUntilItWorks() {
        fixture.event("LogTrimFailed", null, "the log of decisions was not trimmed: no right");
        assertThat(fixture.complaints())
                .containsExactly(
                        "warning log: Old decisions cannot be deleted, so they fill Kafka's disks. [LogTrimFailed]");
        assertThat(fixture.details()).containsExactly("the log of decisions was not trimmed: no right.");
        fixture.event("LogTrimmed", null, "the log of decisions was trimmed and begins at 4");
        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void reportsDeletedRecordsUntilTheLogIsTrimmed() {
        fixture.event("LogCut", null, "it begins at 4");
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem log: Kafka has deleted decisions that are still needed; the lead writes them again. [LogCut]");
        fixture.event("LogTrimmed", null, "the log of decisions was trimmed and begins at 9");
        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void findsFullEtcd() {
        fixture.etcdIs(Fixture.member(List.of("NOSPACE"), 0, new DiagnosisInput.LeaseHolder("lead-1", Fixture.EPOCH)));
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem etcd: etcd at http://etcd-1 is full, so no other lead can take over. [NOSPACE]");
    }

    @Test
    void warnsWhenOneOfSeveralEtcdMembersIsSilent() {
        DiagnosisInput.Etcd well =
                Fixture.member(List.of(), 0, new DiagnosisInput.LeaseHolder("lead-1", Fixture.EPOCH));
        fixture.etcdIs(well, DiagnosisInput.Etcd.unreachable("http://etcd-2", "Connection refused"));
        assertThat(fixture.complaints())
                .containsExactly(
                        "warning etcd: etcd at http://etcd-2 does not answer: Connection refused. [TermEnded]");
        fixture.etcdIs(DiagnosisInput.Etcd.unreachable("http://etcd-2", "Connection refused"));
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem etcd: etcd at http://etcd-2 does not answer: Connection refused. [TermEnded]");
    }

    @Test
    void findsEtcdWithTooLowEpochs() {
        fixture.etcdIs(new DiagnosisInput.Etcd("http://etcd-1", null, "3.6.16", 3, 1, 0, List.of(), 0, null, Map.of()));
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem lead: QONNECT makes no decisions. No lead is at work, the process that chooses clusters. Applications keep running where they are. [TermEnded]",
                        "problem etcd: etcd is new, or was restored to an older state, so no lead may decide. [epoch-floor]");
        assertThat(fixture.details())
                .containsExactly(
                        "No lead holds the lease in etcd at http://etcd-1.",
                        "etcd numbers terms too low: the next epoch is 4, and the log of decisions has 5 already.");
        fixture.etcdIs(new DiagnosisInput.Etcd("http://etcd-1", null, "3.6.16", 3, 1, 0, List.of(), 5, null, Map.of()));
        assertThat(fixture.complaints()).hasSize(1);
    }

    /** Some versions of etcd with authentication report their status only to root. */
    @Test
    void acceptsEtcdThatHidesItsSize() {
        fixture.etcdIs(new DiagnosisInput.Etcd("http://etcd-1", null, "", 40, 0, 0, List.of(), 0, null, Map.of()));
        assertThat(fixture.complaints()).noneMatch(complaint -> complaint.contains(" etcd: "));
    }

    @Test
    void warnsAboutLeaseWithoutTerm() {
        fixture.etcdIs(Fixture.member(List.of(), 0, new DiagnosisInput.LeaseHolder("lead-2", 8)));
        assertThat(fixture.complaints())
                .containsExactly("warning lead: lead-2 is elected, and has not begun to decide. [TermEnded]");
    }

    @Test
    void reportsBlockedLeadUntilOneLeads() {
        fixture.event("epoch-floor", null, "lead-2 does not lead: its epoch is 3");
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem lead: A lead is elected, but must not decide: etcd and Kafka do not belong together. [epoch-floor]");
        assertThat(fixture.details()).containsExactly("lead-2 does not lead: its epoch is 3.");
        fixture.event("LeaderChanged", null, "lead-2 leads, epoch 6");
        assertThat(fixture.complaints()).isEmpty();
    }

    /**
     * An old {@code epoch-floor} event must not cause a finding. The barred lead may have been stopped since, and no
     * event records such a stop.
     */
    @Test
    void ignoresOldEventOfBlockedLead() {
        fixture.event(Fixture.AT.minusSeconds(90), "epoch-floor", null, "lead-2 does not lead: its epoch is 3");
        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void warnsAboutFrequentTerms() {
        for (long epoch = 6; epoch < 9; epoch++) {
            fixture.barrier(epoch, "s");
        }
        fixture.etcdIs(Fixture.member(List.of(), 0, new DiagnosisInput.LeaseHolder("lead-1", 8)));
        assertThat(fixture.complaints())
                .containsExactly(
                        "warning lead: QONNECT chose its lead 4 times within 10 min, and decided nothing during each change. [TermEnded]");
        fixture.secondsLater(3600);
        assertThat(fixture.complaints()).noneMatch(c -> c.contains("chose its lead"));
    }

    @Test
    void findsInboxThatLostItsEnd() {
        fixture.inboxEndsAt(3);
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem scoring: Changes of known applications are ignored, because Kafka has lost earlier ones. [InboxBehind]");
        assertThat(fixture.details())
                .containsExactly(
                        "qonnect.specs.v1 ends at offset 3, but generation 3 was accepted from it: it was made anew, or lost its end.");
    }

    @Test
    void findsUnscoredWish() {
        fixture.wish(4);
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem scoring: The newest version of bookinfo cannot be placed yet, because no cluster is scored for it. [Nothing is scored]");
    }

    /**
     * {@code doctor} must report missing Streams instances even if all known wishes are scored, because a new wish
     * would not be scored.
     */
    @Test
    void findsMissingStreamsInstances() {
        fixture.groupsAre(
                new DiagnosisInput.Group(Topics.SCORE_GROUP, null, List.of(), 2, 9, Fixture.AT.minusSeconds(59)),
                new DiagnosisInput.Group(Topics.ASSESS_GROUP, null, List.of(), 0, 0, null));
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem scoring: No instance of Streams takes in changes of applications. Neither accepted nor refused: 2 changes. [Nothing is scored]",
                        "problem scoring: No instance of Streams follows the reports of clusters. [Nothing is scored]");
        assertThat(fixture.details())
                .containsExactly(
                        "Consumer group qonnect-score: the oldest record that waits is of 2026-01-02T03:03:06Z, 60.0 s ago.",
                        "Consumer group qonnect-assess: nothing waits yet.");
        assertThat(fixture.diagnosis().findings())
                .noneMatch(f -> f.area() == Finding.Area.scoring && f.level() == Finding.Level.ok);
    }

    @Test
    void findsHangingStreamsInstance() {
        fixture.groupsAre(new DiagnosisInput.Group(
                Topics.ASSESS_GROUP, null, List.of("member"), 0, 40, Fixture.AT.minusSeconds(20)));
        assertThat(fixture.complaints()).isEmpty();
        fixture.secondsLater(60);
        assertThat(fixture.complaints())
                .contains(
                        "problem scoring: Streams is behind: it no longer follows the reports of clusters. [Nothing is scored]");
    }

    @Test
    void warnsWhenGroupsCannotBeInspected() {
        fixture.groupsAre(
                new DiagnosisInput.Group(Topics.SCORE_GROUP, "Not authorized to access group", List.of(), 0, 0, null));
        assertThat(fixture.complaints())
                .containsExactly(
                        "warning scoring: Cannot check whether Streams takes in changes of applications. [Nothing is scored]");
        assertThat(fixture.details())
                .containsExactly(
                        "Kafka's answer about the consumer group qonnect-score: Not authorized to access group.");
        assertThat(advice()).containsExactly("Give this user the rights that `./qonnect acls operator` prints.");
    }

    @Test
    void suggestsLogsCommandOnlyForOwnProcesses() {
        fixture.wish(4);
        assertThat(advice()).singleElement().asString().endsWith(" what it says: `./qonnect logs streams-1`.");
        fixture.partsWereStartedByOthers();
        assertThat(advice()).singleElement().asString().endsWith(" what it says: the log of streams-1, where it runs.");
    }

    private List<String> advice() {
        return fixture.diagnosis().findings().stream()
                .filter(f -> f.level() != Finding.Level.ok)
                .map(Finding::action)
                .toList();
    }

    @Test
    void warnsAboutRefusedAndUnreadableRecords() {
        fixture.put(
                Topics.deadLetters(Topics.SPECS),
                "x",
                TestRecords.deadLetter(
                        Topics.SPECS, 0, 12, "UNKNOWN_FIELD", List.of("no"), "k\u0007", 3, "00", "AAAA"));
        fixture.put(Topics.SCORE_SHEETS, "x", "not a sheet");
        assertThat(fixture.complaints())
                .containsExactly(
                        "warning scoring: This version cannot read 1 message of other parts of QONNECT. [RecordUnreadable]",
                        "warning scoring: A change that names no application was refused: no [SpecRefused]");
    }

    /**
     * A cluster's agent is started only after the cluster has joined. Until its first report, the cluster must get a
     * warning instead of being reported as lost.
     */
    @Test
    void clusterWithoutFirstReportIsNotLost() {
        fixture.put(Topics.CLUSTERS, "new", ClusterRegistration.open("new", Tier.fog, null, null, Map.of(), Map.of()));
        fixture.event("ClusterLost", "new", "new was never heard and counts as Lost");
        assertThat(fixture.complaints())
                .containsExactly("warning clusters: new has joined, but has never reported. [NotReady]");
    }

    @Test
    void reportsLostClusterAndMassFailureUntilOver() {
        fixture.event("ClusterLost", "fog-cost", "fog-cost was silent for 6 s");
        fixture.event("MassFailure", null, "5 of 9 clusters fell silent at once");
        assertThat(fixture.complaints())
                .containsExactly(
                        "problem clusters: Nothing fails over, because too many clusters fell silent at once. [MassFailure]",
                        "problem clusters: fog-cost is lost. It has 1 component. [ClusterLost]");
        fixture.event("LeaderChanged", null, "lead-2 leads");
        fixture.event("MassFailure", null, "5 of 9 clusters are silent at once");
        assertThat(fixture.details()).anyMatch(f -> f.contains("5 of 9 clusters are silent at once"));
        fixture.event("MassFailureOver", null, "over");
        fixture.event("ClusterReturned", "fog-cost", "it is back");
        assertThat(fixture.complaints()).isEmpty();
    }

    /** The cluster returned while there was no lead, so there is no event about its return. */
    @Test
    void clusterThatReportsAgainIsNotLost() {
        fixture.event(Fixture.AT.minusSeconds(40), "ClusterLost", "fog-cost", "fog-cost was silent for 6 s");
        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void findsClustersWithoutRecentReports() {
        fixture.secondsLater(60);
        assertThat(fixture.complaints())
                .hasSize(9)
                .contains(
                        "problem clusters: fog-cost was last heard 61.0 s ago. It has 1 component. [ClusterSuspected]");
    }
}
