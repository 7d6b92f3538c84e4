package io.qonnect.kb.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.topic.TopicFinding.Severity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicCheckTest {
    @Test
    void knowsTheClustersByTheirTopics() {
        assertThat(Topics.clustersOf(List.of(
                        Topics.commands("b"),
                        Topics.reports("a"),
                        Topics.commands("a"),
                        Topics.SPECS,
                        "reports",
                        "qonnect.commands.edge-.v1")))
                .containsExactly("a", "b");
    }

    @Test
    void usesTimestampsOfBroker() {
        List<TopicSpec> all = new ArrayList<>(Topics.shared());
        all.addAll(Topics.ofCluster("fog-1"));
        assertThat(all)
                .allSatisfy(
                        topic -> assertThat(topic.config()).containsEntry("message.timestamp.type", "LogAppendTime"));
    }

    private final TopicSpec spec = Topics.shared().stream()
            .filter(s -> s.name().equals(Topics.APPLICATIONS))
            .findFirst()
            .orElseThrow();

    @Test
    void findsNothingInATopicAsItMustBe() {
        assertThat(TopicCheck.topic(spec, new ObservedTopic(12, 3, config("min.insync.replicas", "2")), 3))
                .isEmpty();
    }

    @Test
    void namesSettingWithActualAndRequiredValue() {
        Map<String, String> config = config("cleanup.policy", "delete");
        config.put("max.message.bytes", "1048588");
        config.put("min.insync.replicas", "1");
        config.put("unclean.leader.election.enable", "true");
        List<TopicFinding> findings = TopicCheck.topic(spec, new ObservedTopic(6, 3, config), 3);
        assertThat(findings)
                .extracting(TopicFinding::sentence)
                .containsExactly(
                        "topic qonnect.applications.v1: partitions is 6; it must be 12.",
                        "topic qonnect.applications.v1: min.insync.replicas is 1; it must be 2.",
                        "topic qonnect.applications.v1: cleanup.policy is delete; it must be compact.",
                        "topic qonnect.applications.v1: max.message.bytes is 1048588; it must be 4194304.",
                        "topic qonnect.applications.v1: unclean.leader.election.enable is true; it must be false.");
        assertThat(findings).extracting(TopicFinding::severity).containsOnly(Severity.Problem);
    }

    /**
     * Wrong compaction settings must cause only a warning, because hosted Kafka services impose their own on every
     * topic.
     */
    @Test
    void onlyWarnsOfCompactionSettings() {
        assertThat(TopicCheck.topic(spec, new ObservedTopic(12, 1, config("max.compaction.lag.ms", "604800000")), 1))
                .extracting(TopicFinding::severity)
                .containsOnly(Severity.Warning)
                .hasSize(2);
    }

    @Test
    void looksAtPartitionsThoughSettingsAreNotShown() {
        assertThat(TopicCheck.topic(spec, new ObservedTopic(6, 3, null), 3))
                .extracting(TopicFinding::sentence)
                .containsExactly("topic qonnect.applications.v1: partitions is 6; it must be 12.");
    }

    @Test
    void warnsOfASingleReplica() {
        assertThat(TopicCheck.topic(spec, new ObservedTopic(12, 1, config("x", "y")), 1))
                .containsExactly(new TopicFinding(
                        Severity.Warning,
                        "topic qonnect.applications.v1",
                        "replication.factor",
                        "1",
                        "3 (with 1, a lost disk is lost data)"));
    }

    @Test
    void warnsOfFewerReplicasThanTheBrokersAllow() {
        ObservedTopic two = new ObservedTopic(12, 2, config("x", "y"));
        assertThat(TopicCheck.topic(spec, two, 2)).isEmpty();
        assertThat(TopicCheck.topic(spec, two, 3))
                .extracting(TopicFinding::severity, TopicFinding::sentence)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(
                                Severity.Warning,
                                "topic qonnect.applications.v1: replication.factor is 2; it must be 3 (with 2, a lost disk may be lost data)."));
    }

    @Test
    void reportsAMissingTopic() {
        assertThat(TopicCheck.topic(spec, null, 3).get(0).sentence())
                .isEqualTo("topic qonnect.applications.v1: existence is false; it must be true.");
    }

    @Test
    void refusesBrokersThatCreateTopicsByThemselves() {
        assertThat(TopicCheck.broker("1", Map.of("auto.create.topics.enable", "false")))
                .isEmpty();
        assertThat(TopicCheck.broker("1", Map.of("auto.create.topics.enable", "true"))
                        .get(0)
                        .sentence())
                .isEqualTo("broker 1: auto.create.topics.enable is true; it must be false.");
    }

    private Map<String, String> config(String setting, String value) {
        Map<String, String> config = new HashMap<>(spec.config());
        config.put(setting, value);
        return config;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"min.insync.replicas", "unclean.leader.election.enable", "max.message.bytes", "cleanup.policy"})
    void aHiddenSettingIsNoFinding(String hidden) {
        TopicSpec spec = Topics.ofCluster("edge").get(0);
        Map<String, String> shown = new HashMap<>(spec.config());
        shown.put("min.insync.replicas", "2");
        shown.remove(hidden);
        assertThat(TopicCheck.topic(spec, new ObservedTopic(1, 3, shown), 3)).isEmpty();
        assertThat(TopicCheck.broker("1", Map.of())).isEmpty();
    }
}
