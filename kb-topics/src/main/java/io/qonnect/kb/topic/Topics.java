package io.qonnect.kb.topic;

import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.reading.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The topic catalogue, which defines each topic once. Names are {@code qonnect.<what>.v1}; docs/concepts/architecture.md has a
 * table of the topics.
 */
public final class Topics {
    public static final String SPECS = "qonnect.specs.v1";
    public static final String APPLICATIONS = "qonnect.applications.v1";
    public static final String CLUSTERS = "qonnect.clusters.v1";
    public static final String CLUSTER_PROFILES = "qonnect.cluster-profiles.v1";
    public static final String SCORE_SHEETS = "qonnect.score-sheets.v1";
    public static final String DECISIONS = "qonnect.decisions.v1";
    public static final String PLACEMENTS = "qonnect.placements.v1";
    public static final String RESCORE = "qonnect.rescore.v1";
    public static final String EVENTS = "qonnect.events.v1";

    /** One-time requests of operators to the lead. */
    public static final String ORDERS = "qonnect.orders.v1";

    public static final String READINGS = "qonnect.readings.v1";

    /** Latencies and error rates of components, validated and downsampled for the lead. */
    public static final String SERVICE_LEVELS = "qonnect.service-levels.v1";

    public static final String HISTORY = "qonnect.history.v1";

    /** The last accepted versions of each application; see {@link VersionTopicKeys}. */
    public static final String VERSIONS = "qonnect.versions.v1";

    /** For each application with spread components, the last wish that was rolled out completely. */
    public static final String BASELINES = "qonnect.baselines.v1";

    /** The public key for which Secrets are sealed. The topic is empty in a federation that has never sealed. */
    public static final String KEYS = "qonnect.keys.v1";

    /** The steps by which an agent trades the token of an invitation for its settings. */
    public static final String INVITATIONS = "qonnect.invitations.v1";

    /**
     * The names of the Secrets that each cluster was sent. The name begins like that of a command topic, so that the Kafka
     * permissions which any release gave the lead let it write here. No cluster has this topic, since its name has a dot.
     */
    public static final String SENT_SECRETS = "qonnect.commands.secrets.sent.v1";

    /** The limits of namespaces, after validation. */
    public static final String TENANTS = "qonnect.tenants.v1";

    /**
     * Consumer group of the Kafka Streams application that aggregates each cluster's reports and metrics into the topic
     * {@code cluster-profiles}. Also the prefix of that application's internal topics.
     */
    public static final String ASSESS_GROUP = "qonnect-assess";

    /**
     * Consumer group of the Kafka Streams stages that validate applications and score clusters, and the prefix of their
     * own topics.
     */
    public static final String SCORE_GROUP = "qonnect-score";

    /** Matches the report topic of every cluster, and nothing else; anchored. */
    public static final Pattern REPORTS =
            Pattern.compile("qonnect\\.reports\\.([a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?)\\.v1");

    /** Matches the command topic of every cluster, and nothing else; anchored. */
    public static final Pattern COMMANDS =
            Pattern.compile("qonnect\\.commands\\.([a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?)\\.v1");

    private static final String DEAD_LETTERS = ".dlt";

    private static final int MIB = 1024 * 1024;

    public static final String REPORTS_PREFIX = "qonnect.reports.";
    public static final String COMMANDS_PREFIX = "qonnect.commands.";

    private Topics() {}

    public static String reports(String cluster) {
        return REPORTS_PREFIX + DnsLabel.require("cluster", cluster) + ".v1";
    }

    public static String commands(String cluster) {
        return COMMANDS_PREFIX + DnsLabel.require("cluster", cluster) + ".v1";
    }

    /** Whether processes start without this topic. Each such topic serves one feature, as {@link #BASELINES} serves {@code rollout}. */
    public static boolean isOptional(String topic) {
        return topic.equals(BASELINES) || topic.equals(KEYS) || topic.equals(INVITATIONS) || topic.equals(SENT_SECRETS);
    }

    /** Returns the dead-letter topic of a topic. */
    public static String deadLetters(String topic) {
        return topic + DEAD_LETTERS;
    }

    /** The cluster of a report topic; empty for any other topic. */
    public static Optional<String> clusterOfReports(String topic) {
        var matcher = REPORTS.matcher(topic);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** The cluster of a command topic; empty for any other topic. */
    public static Optional<String> clusterOfCommands(String topic) {
        var matcher = COMMANDS.matcher(topic);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Returns the sorted names of the clusters that have a report or command topic among the given topics. */
    public static Set<String> clustersOf(Collection<String> topics) {
        Set<String> clusters = new TreeSet<>();
        for (String topic : topics) {
            clusterOfReports(topic).or(() -> clusterOfCommands(topic)).ifPresent(clusters::add);
        }
        return clusters;
    }

    /** Returns {@link #shared()}, with the given partition count for the topics that are partitioned by application. */
    public static List<TopicSpec> shared(int applicationPartitions) {
        return ApplicationTopicPartitionCount.applyTo(shared(), applicationPartitions);
    }

    /** Topics that exist once per installation, in order of creation. */
    public static List<TopicSpec> shared() {
        List<TopicSpec> all = new ArrayList<>();
        all.add(new TopicSpec(
                SPECS,
                "the application, or anything",
                "Application (YAML or JSON), or null to delete",
                "anyone",
                1,
                withRetention(Duration.ofDays(14), MIB)));
        all.add(new TopicSpec(
                APPLICATIONS,
                "<ns>/<name>",
                "Wish",
                "Intake",
                ApplicationTopicPartitionCount.DEFAULT,
                compacted(4 * MIB)));
        all.add(new TopicSpec(CLUSTERS, "cluster", "ClusterRegistration", "operators' tools", 1, compacted(MIB)));
        all.add(new TopicSpec(
                CLUSTER_PROFILES,
                "cluster",
                "ClusterProfile",
                "Assess",
                ApplicationTopicPartitionCount.DEFAULT,
                compacted(MIB)));
        all.add(new TopicSpec(
                SCORE_SHEETS,
                "<ns>/<name>",
                "ScoreSheet",
                "Score",
                ApplicationTopicPartitionCount.DEFAULT,
                compacted(4 * MIB)));
        all.add(new TopicSpec(
                DECISIONS, "<ns>/<name>, or empty for a barrier", "Decision", "lead", 1, retainedForever(4 * MIB)));
        all.add(new TopicSpec(
                PLACEMENTS,
                "<ns>/<name>/<component>, partitioned by application",
                "Placement",
                "Camel routes",
                ApplicationTopicPartitionCount.DEFAULT,
                compacted(MIB)));
        all.add(new TopicSpec(
                RESCORE,
                "<ns>/<name>",
                "Rescore",
                "lead",
                ApplicationTopicPartitionCount.DEFAULT,
                withRetention(Duration.ofHours(1), MIB)));
        all.add(new TopicSpec(
                EVENTS,
                "<ns>/<name>, cluster or empty",
                "Event",
                "lead, routes, Streams",
                1,
                withRetention(Duration.ofDays(7), MIB)));
        all.add(new TopicSpec(
                ORDERS,
                "<ns>/<name>, or empty",
                "Order",
                "operators' tools",
                1,
                withRetention(Duration.ofHours(1), MIB)));
        all.add(new TopicSpec(READINGS, "anything", "Reading (JSON)", "anyone", 1, readings()));
        all.add(new TopicSpec(
                SERVICE_LEVELS,
                "<ns>/<name>/<component>",
                "ServiceReading",
                "Assess",
                1,
                withRetention(Duration.ofHours(1), MIB)));
        all.add(new TopicSpec(
                HISTORY, "anything", "moves and totals", "Score", 1, withRetention(Duration.ofDays(35), MIB)));
        all.add(new TopicSpec(VERSIONS, "<ns>/<name>/<slot>", "Wish", "Intake", 1, compacted(4 * MIB)));
        all.add(new TopicSpec(TENANTS, "<ns>", "Tenant", "Intake", 1, compacted(MIB)));
        all.add(new TopicSpec(BASELINES, "<ns>/<name>", "Wish", "lead", 1, compacted(4 * MIB)));
        all.add(new TopicSpec(KEYS, "federation", "SealingStatus", "Intake", 1, compacted(MIB)));
        all.add(new TopicSpec(
                INVITATIONS, "cluster", "InvitationRecord", "operators' tools, gateway, lead", 1, invitations()));
        all.add(new TopicSpec(
                SENT_SECRETS, "<cluster>/<ns>/<name>/<object>, or coverage", "SentSecret", "lead", 1, compacted(MIB)));
        all.add(deadLetterSpec(SPECS));
        all.add(deadLetterSpec(CLUSTERS));
        return all;
    }

    /** Topics that a member cluster adds, in order of creation. */
    public static List<TopicSpec> ofCluster(String cluster) {
        return List.of(
                new TopicSpec(
                        commands(cluster), "<ns>/<name>/<component>", "Command", "Camel routes", 1, compacted(4 * MIB)),
                new TopicSpec(
                        reports(cluster),
                        "heartbeat, component/.. or node/..",
                        "Report",
                        "the agent of " + cluster,
                        1,
                        compacted(MIB)),
                deadLetterSpec(reports(cluster)));
    }

    /** Returns the definition of a topic; empty = it is not a topic of QONNECT. */
    public static Optional<TopicSpec> spec(String name) {
        List<TopicSpec> all = new ArrayList<>(shared());
        String source = name.endsWith(DEAD_LETTERS) ? name.substring(0, name.length() - DEAD_LETTERS.length()) : name;
        clustersOf(List.of(source)).forEach(cluster -> all.addAll(ofCluster(cluster)));
        return all.stream().filter(topic -> topic.name().equals(name)).findFirst();
    }

    private static TopicSpec deadLetterSpec(String topic) {
        return new TopicSpec(
                deadLetters(topic),
                "as in " + topic,
                "DeadLetter",
                "the reader of " + topic,
                1,
                withRetention(Duration.ofDays(14), 4 * MIB));
    }

    /**
     * Returns the settings of a compacted topic. Old values are removed after half an hour at most; by default, Kafka
     * compacts a quiet topic only once a week.
     */
    public static Map<String, String> compacted(int maxBytes) {
        return config(
                maxBytes,
                Map.of(
                        "cleanup.policy", "compact",
                        "segment.ms", millis(Duration.ofMinutes(10)),
                        "min.compaction.lag.ms", millis(Duration.ofMinutes(20)),
                        "max.compaction.lag.ms", millis(Duration.ofMinutes(30))));
    }

    private static Map<String, String> withRetention(Duration retention, int maxBytes) {
        return config(maxBytes, Map.of("cleanup.policy", "delete", "retention.ms", millis(retention)));
    }

    /**
     * Returns the settings of the topic {@code readings}, to which anybody may publish metric values. Its size is
     * capped against floods. Deleting processed records is safe, because the consumer keeps their values in its own
     * state.
     */
    private static Map<String, String> readings() {
        Map<String, String> config = withRetention(Duration.ofDays(8), Reading.MAX_BYTES);
        config.put("retention.bytes", Integer.toString(1024 * MIB));
        return config;
    }

    /**
     * Returns the settings of the topic {@code invitations}. Kafka deletes the sealed password of an invitation soon
     * after its hour, whether or not a process of QONNECT runs. Older records go first, so no claim goes before its offer.
     */
    private static Map<String, String> invitations() {
        Map<String, String> config = withRetention(Duration.ofHours(1), MIB);
        config.put("segment.ms", millis(Duration.ofMinutes(10)));
        return config;
    }

    /** Returns the settings of a topic whose records never expire. QONNECT's leader deletes obsolete records itself. */
    private static Map<String, String> retainedForever(int maxBytes) {
        return config(maxBytes, Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1"));
    }

    private static Map<String, String> config(int maxBytes, Map<String, String> more) {
        Map<String, String> config = new TreeMap<>(more);
        config.put("max.message.bytes", Integer.toString(maxBytes));
        // use the broker's timestamps: with producer timestamps, a broker would reject records dated an hour ahead, and
        // delete records with old dates too early
        config.put("message.timestamp.type", "LogAppendTime");
        config.put("unclean.leader.election.enable", "false");
        return config;
    }

    private static String millis(Duration duration) {
        return Long.toString(duration.toMillis());
    }
}
