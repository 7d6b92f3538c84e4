package io.qonnect.kb.topic;

import io.qonnect.kb.topic.TopicFinding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares the actual configuration of topics and brokers with the definitions in {@link Topics}. A setting that a hosted Kafka hides is unknown, and no finding. */
public final class TopicCheck {
    /** The setting of a finding that says that the user lacks the optional permission to read a broker's settings. */
    public static final String BROKER_PERMISSION = "DescribeConfigs on the cluster";

    /**
     * Prefix of {@link TopicFinding#where} for a wrong broker setting, as in {@code broker 1}. Unlike a topic setting,
     * a broker setting may need a restart to change.
     */
    public static final String BROKER = "broker ";

    /** Settings that only save disk space and start-up time. Everything works without them. */
    public static final Set<String> COMPACTION = Set.of("segment.ms", "min.compaction.lag.ms", "max.compaction.lag.ms");

    /**
     * Settings that prevent the loss of acknowledged records. Hosted Kafka services that reject them usually have safe
     * defaults.
     */
    public static final Set<String> SAFETY = Set.of("min.insync.replicas", "unclean.leader.election.enable");

    /** Setting name used in the finding about too few replicas. */
    public static final String REPLICATION_FACTOR = "replication.factor";

    private TopicCheck() {}

    /**
     * Returns the wrong settings of a topic.
     *
     * @param observed null = the topic does not exist
     * @param replicas replication factor that the topic would get if it were created now
     */
    public static List<TopicFinding> topic(TopicSpec spec, @Nullable ObservedTopic observed, int replicas) {
        String where = "topic " + spec.name();
        if (observed == null) {
            Severity severity = Topics.isOptional(spec.name()) ? Severity.Warning : Severity.Problem;
            return List.of(new TopicFinding(severity, where, "existence", "false", "true"));
        }
        List<TopicFinding> findings = new ArrayList<>();
        if (observed.partitions() != spec.partitions()) {
            findings.add(new TopicFinding(
                    Severity.Problem,
                    where,
                    "partitions",
                    Integer.toString(observed.partitions()),
                    Integer.toString(spec.partitions())));
        }
        if (observed.replication() < Math.max(2, replicas)) {
            findings.add(new TopicFinding(
                    Severity.Warning,
                    where,
                    REPLICATION_FACTOR,
                    Integer.toString(observed.replication()),
                    observed.replication() < 2
                            ? "3 (with 1, a lost disk is lost data)"
                            : "3 (with 2, a lost disk may be lost data)"));
        }
        Map<String, String> config = observed.config();
        if (config != null) {
            findings.addAll(settings(spec, config, observed.replication()));
        }
        return findings;
    }

    private static List<TopicFinding> settings(TopicSpec spec, Map<String, String> config, int replication) {
        String where = "topic " + spec.name();
        List<TopicFinding> findings = new ArrayList<>();
        String insync = config.getOrDefault("min.insync.replicas", "");
        if (replication > 2 && insync.equals("1")) {
            findings.add(new TopicFinding(Severity.Problem, where, "min.insync.replicas", insync, "2"));
        }
        spec.config().forEach((setting, wanted) -> {
            String found = config.getOrDefault(setting, wanted);
            if (!found.equals(wanted)) {
                Severity severity = COMPACTION.contains(setting) ? Severity.Warning : Severity.Problem;
                findings.add(new TopicFinding(severity, where, setting, found, wanted));
            }
        });
        return findings;
    }

    /** Returns the wrong settings of a broker. */
    public static List<TopicFinding> broker(String id, Map<String, String> config) {
        String auto = config.getOrDefault("auto.create.topics.enable", "false");
        return auto.equals("false")
                ? List.of()
                : List.of(new TopicFinding(Severity.Problem, BROKER + id, "auto.create.topics.enable", auto, "false"));
    }
}
