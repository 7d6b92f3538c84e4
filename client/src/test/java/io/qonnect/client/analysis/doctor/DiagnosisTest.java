package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.ok;
import static io.qonnect.client.analysis.doctor.ExpectedFinding.problem;
import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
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
                .satisfiesExactly(
                        ok(Area.kafka, "kafka:9092"),
                        ok(Area.log),
                        ok(Area.etcd, "3.6.16", "http://etcd-1", "1.0 MiB"),
                        ok(Area.lead, "lead-1", "1.0 s"),
                        ok(Area.scoring, "1 application"),
                        ok(Area.clusters, "9 of 9"),
                        ok(Area.applications, "1"));
        assertThat(fixture.diagnosis().healthy()).isTrue();
    }

    @Test
    void skipsChecksThatNeedKafkaWhenItIsSilent() {
        fixture.kafkaIsSilent("nothing listens there");
        assertThat(fixture.diagnosis().findings())
                .extracting(Finding::area)
                .containsExactly(Finding.Area.kafka, Finding.Area.etcd);
        assertThat(fixture.complaints())
                .satisfiesExactly(problem(Area.kafka, RunbookEntry.NO_BROKER, "kafka:9092", "nothing listens there"));
    }

    @Test
    void distinguishesRefusalFromSilence() {
        fixture.kafkaRefuses("Kafka refuses the credentials");
        assertThat(fixture.complaints())
                .satisfiesExactly(problem(Area.kafka, RunbookEntry.NOT_LET_IN, "kafka:9092", "credentials"));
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
                .satisfiesExactly(
                        problem(
                                Area.kafka,
                                RunbookEntry.KAFKA_SET_UP,
                                "cleanup.policy",
                                "delete",
                                "compact",
                                "topic a"),
                        problem(Area.kafka, RunbookEntry.KAFKA_SET_UP, "topic e"),
                        warning(
                                Area.kafka,
                                RunbookEntry.KAFKA_SET_UP,
                                "replication.factor",
                                "1",
                                "4 places",
                                "3",
                                "topic c",
                                "1 more"));
    }

    @Test
    void advisesRestartForBrokerSettings() {
        TopicCheck.broker("1", Map.of("auto.create.topics.enable", "true")).forEach(fixture::topicIs);
        assertThat(advice())
                .containsExactly("Set it in the configuration of the brokers, and restart them one after the other.");
    }

    @Test
    void advisesMoreBrokersForTooFewReplicas() {
        fixture.partsWereStartedByOthers();
        fixture.topicIs(new TopicFinding(Severity.Warning, "topic a", "replication.factor", "1", "3"));
        assertThat(advice()).singleElement().asString().contains("Take backups", "three brokers");
    }

    @Test
    void advisesAdoptionWhenAgentsObeyAnEarlierInstallation() {
        fixture.report(new Stamp(5, 9), CopyCondition.Available, null);
        assertThat(advice()).singleElement().asString().contains("If Kafka and etcd are both new", "adopt-etcd s ");
    }

    @Test
    void findsLogThatLostItsEnd() {
        fixture.report(new Stamp(7, 9), CopyCondition.Available, null);
        assertThat(fixture.complaints())
                .satisfiesExactly(problem(
                        Area.log, RunbookEntry.LOG_BEHIND, "5.1", "fog-cost", "bookinfo/bookinfo/details", "7.9"));
    }

    @Test
    void findsTwoInstallationsOnOneKafka() {
        fixture.barrier(9, "another");
        assertThat(fixture.complaints()).satisfiesExactly(problem(Area.log, RunbookEntry.EPOCH_FLOOR));
    }

    @Test
    void reportsFailedTrimmingUntilItWorks() {
        fixture.event("LogTrimFailed", null, "the log of decisions was not trimmed: no right");
        assertThat(fixture.complaints()).satisfiesExactly(warning(Area.log, RunbookEntry.LOG_TRIM_FAILED, "no right"));
        fixture.event("LogTrimmed", null, "the log of decisions was trimmed and begins at 4");
        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void reportsDeletedRecordsUntilTheLogIsTrimmed() {
        fixture.event("LogCut", null, "it begins at 4");
        assertThat(fixture.complaints()).satisfiesExactly(problem(Area.log, RunbookEntry.LOG_CUT));
        fixture.event("LogTrimmed", null, "the log of decisions was trimmed and begins at 9");
        assertThat(fixture.complaints()).isEmpty();
    }

    @Test
    void findsFullEtcd() {
        fixture.etcdIs(Fixture.member(List.of("NOSPACE"), 0, new DiagnosisInput.LeaseHolder("lead-1", Fixture.EPOCH)));
        assertThat(fixture.complaints()).satisfiesExactly(problem(Area.etcd, RunbookEntry.NOSPACE, "http://etcd-1"));
    }

    @Test
    void warnsWhenOneOfSeveralEtcdMembersIsSilent() {
        DiagnosisInput.Etcd well =
                Fixture.member(List.of(), 0, new DiagnosisInput.LeaseHolder("lead-1", Fixture.EPOCH));
        fixture.etcdIs(well, DiagnosisInput.Etcd.unreachable("http://etcd-2", "Connection refused"));
        assertThat(fixture.complaints())
                .satisfiesExactly(warning(Area.etcd, RunbookEntry.TERM_ENDED, "http://etcd-2", "Connection refused"));
        fixture.etcdIs(DiagnosisInput.Etcd.unreachable("http://etcd-2", "Connection refused"));
        assertThat(fixture.complaints())
                .satisfiesExactly(problem(Area.etcd, RunbookEntry.TERM_ENDED, "http://etcd-2", "Connection refused"));
    }

    @Test
    void findsEtcdWithTooLowEpochs() {
        fixture.etcdIs(new DiagnosisInput.Etcd("http://etcd-1", null, "3.6.16", 3, 1, 0, List.of(), 0, null, Map.of()));
        assertThat(fixture.complaints())
                .satisfiesExactly(
                        problem(Area.lead, RunbookEntry.TERM_ENDED, "http://etcd-1"),
                        problem(Area.etcd, RunbookEntry.EPOCH_FLOOR, "4", "5"));
        fixture.etcdIs(new DiagnosisInput.Etcd("http://etcd-1", null, "3.6.16", 3, 1, 0, List.of(), 5, null, Map.of()));
        assertThat(fixture.complaints()).hasSize(1);
    }

    /** Some versions of etcd with authentication report their status only to root. */
    @Test
    void acceptsEtcdThatHidesItsSize() {
        fixture.etcdIs(new DiagnosisInput.Etcd("http://etcd-1", null, "", 40, 0, 0, List.of(), 0, null, Map.of()));
        assertThat(fixture.complaints()).extracting(Finding::area).doesNotContain(Area.etcd);
    }

    @Test
    void warnsAboutLeaseWithoutTerm() {
        fixture.etcdIs(Fixture.member(List.of(), 0, new DiagnosisInput.LeaseHolder("lead-2", 8)));
        assertThat(fixture.complaints()).satisfiesExactly(warning(Area.lead, RunbookEntry.TERM_ENDED, "lead-2"));
    }

    @Test
    void reportsBlockedLeadUntilOneLeads() {
        fixture.event("epoch-floor", null, "lead-2 does not lead: its epoch is 3");
        assertThat(fixture.complaints()).satisfiesExactly(problem(Area.lead, RunbookEntry.EPOCH_FLOOR, "lead-2", "3"));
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
                .satisfiesExactly(warning(Area.lead, RunbookEntry.TERM_ENDED, "4 times", "10 min"));
        fixture.secondsLater(3600);
        assertThat(fixture.complaints()).noneSatisfy(warning(Area.lead, RunbookEntry.TERM_ENDED));
    }

    @Test
    void findsInboxThatLostItsEnd() {
        fixture.inboxEndsAt(3);
        assertThat(fixture.complaints())
                .satisfiesExactly(
                        problem(Area.scoring, RunbookEntry.INBOX_BEHIND, Topics.SPECS, "offset 3", "generation 3"));
    }

    @Test
    void findsUnscoredWish() {
        fixture.wish(4);
        assertThat(fixture.complaints())
                .satisfiesExactly(problem(Area.scoring, RunbookEntry.NOTHING_SCORED, "bookinfo"));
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
                .satisfiesExactly(
                        problem(
                                Area.scoring,
                                RunbookEntry.NOTHING_SCORED,
                                "No instance",
                                "2 changes",
                                Topics.SCORE_GROUP,
                                "60.0 s"),
                        problem(Area.scoring, RunbookEntry.NOTHING_SCORED, "No instance", Topics.ASSESS_GROUP));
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
                .anySatisfy(problem(Area.scoring, RunbookEntry.NOTHING_SCORED, "behind", Topics.ASSESS_GROUP));
    }

    @Test
    void warnsWhenGroupsCannotBeInspected() {
        fixture.groupsAre(
                new DiagnosisInput.Group(Topics.SCORE_GROUP, "Not authorized to access group", List.of(), 0, 0, null));
        assertThat(fixture.complaints())
                .satisfiesExactly(
                        warning(Area.scoring, RunbookEntry.NOTHING_SCORED, Topics.SCORE_GROUP, "Not authorized"));
        assertThat(advice()).singleElement().asString().contains("`./qonnect acls operator`");
    }

    @Test
    void suggestsLogsCommandOnlyForOwnProcesses() {
        fixture.wish(4);
        assertThat(advice()).singleElement().asString().contains("`./qonnect logs streams-1`");
        fixture.partsWereStartedByOthers();
        assertThat(advice()).singleElement().asString().contains("streams-1").doesNotContain("./qonnect logs");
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
                .satisfiesExactly(
                        warning(Area.scoring, RunbookEntry.RECORD_UNREADABLE, "1 message"),
                        warning(Area.scoring, RunbookEntry.SPEC_REFUSED));
    }

    /**
     * A cluster's agent is started only after the cluster has joined. Until its first report, the cluster must get a
     * warning instead of being reported as lost.
     */
    @Test
    void clusterWithoutFirstReportIsNotLost() {
        fixture.put(Topics.CLUSTERS, "new", ClusterRegistration.open("new", Tier.fog, null, null, Map.of(), Map.of()));
        fixture.event("ClusterLost", "new", "new was never heard and counts as Lost");
        assertThat(fixture.complaints()).satisfiesExactly(warning(Area.clusters, RunbookEntry.NOT_READY, "new"));
    }

    @Test
    void reportsLostClusterAndMassFailureUntilOver() {
        fixture.event("ClusterLost", "fog-cost", "fog-cost was silent for 6 s");
        fixture.event("MassFailure", null, "5 of 9 clusters stopped responding at once");
        assertThat(fixture.complaints())
                .satisfiesExactly(
                        problem(Area.clusters, RunbookEntry.MASS_FAILURE),
                        problem(Area.clusters, RunbookEntry.CLUSTER_LOST, "fog-cost", "1 component"));
        fixture.event("LeaderChanged", null, "lead-2 leads");
        fixture.event("MassFailure", null, "6 of 9 clusters stopped responding at once");
        assertThat(fixture.complaints()).anySatisfy(problem(Area.clusters, RunbookEntry.MASS_FAILURE, "6 of 9"));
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
                .anySatisfy(
                        problem(Area.clusters, RunbookEntry.CLUSTER_SUSPECTED, "fog-cost", "61.0 s", "1 component"));
    }
}
