package io.qonnect.connections.kafka.topics;

import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.kb.topic.ApplicationTopicPartitionCount;
import io.qonnect.kb.topic.ObservedTopic;
import io.qonnect.kb.topic.TopicCheck;
import io.qonnect.kb.topic.TopicFinding;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Creates missing topics and checks existing ones. The caller owns the client. */
public final class TopicAdmin {
    private static final int MAX_REPLICAS = 3;
    private static final String OFFSETS_REPLICAS = "offsets.topic.replication.factor";
    private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();

    /**
     * Timeout for reading broker settings. The timeout is short so as not to delay start-up, because the settings are
     * used only for warnings and defaults.
     */
    private static final Duration BROKERS_TIMEOUT = Duration.ofSeconds(10);

    /** Kafka's default for the shortest session timeout. */
    private static final Duration MIN_SESSION_TIMEOUT = Duration.ofSeconds(6);

    private final Admin admin;
    private final Duration timeout;

    /**
     * Creates a topic administrator on the given client.
     *
     * @param timeout timeout of each call to Kafka, and of the wait for new topics to become usable
     */
    public TopicAdmin(Admin admin, Duration timeout) {
        this.admin = admin;
        this.timeout = timeout;
    }

    /**
     * Creates the missing topics, and returns when each of their partitions has a leader. Does not wait for existing
     * topics, because their partitions may lack a leader for a long time. Safe to call from several processes at the
     * same time.
     *
     * @return why {@link Topics#isOptional optional} topics could not be created; {@link #check} finds them missing
     * @throws IllegalStateException when Kafka refuses another topic, or does not answer in time
     */
    public List<String> ensure(Collection<TopicSpec> specs) {
        Set<String> existing = names();
        Map<Boolean, List<TopicSpec>> byOptional =
                specs.stream().collect(Collectors.partitioningBy(spec -> Topics.isOptional(spec.name())));
        ensure(byOptional.getOrDefault(false, List.of()), existing);
        List<String> failures = new ArrayList<>();
        for (TopicSpec optional : byOptional.getOrDefault(true, List.of())) {
            try {
                ensure(List.of(optional), existing);
            } catch (IllegalStateException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        return failures;
    }

    private void ensure(List<TopicSpec> specs, Set<String> existing) {
        List<TopicSpec> missing =
                specs.stream().filter(s -> !existing.contains(s.name())).toList();
        if (!missing.isEmpty()) {
            short replication = replicationOfNew();
            Set<String> keyed = new HashSet<>(existing);
            keyed.retainAll(ApplicationTopicPartitionCount.TOPICS);
            new TopicCreator(admin, timeout)
                    .create(withPartitionsInUse(missing, describe(keyed)).stream()
                            .map(s -> newTopic(s, replication))
                            .toList());
        }
        awaitKnown(specs.stream().map(TopicSpec::name).collect(Collectors.toSet()), existing);
    }

    /**
     * Returns the replication factor for new topics: the larger of the broker count and
     * {@code offsets.topic.replication.factor}, but at most three. The setting accounts for brokers that are still
     * starting. Kafka then refuses the topic until they are up, instead of creating it with too few replicas.
     */
    private short replicationOfNew() {
        List<String> ids = brokers().stream().map(Node::idString).toList();
        int replicas = ids.size();
        if (replicas < MAX_REPLICAS) {
            DescribedConfigs brokers = settings(ConfigResource.Type.BROKER, ids, brokerConfigTimeout());
            for (Map<String, String> broker : brokers.shown().values()) {
                replicas = Math.max(replicas, Integer.parseInt(broker.getOrDefault(OFFSETS_REPLICAS, "1")));
            }
        }
        return (short) Math.min(MAX_REPLICAS, replicas);
    }

    /** The names of all topics. */
    public Set<String> names() {
        return get(admin.listTopics().names());
    }

    /**
     * Returns the number of partitions of the topics that exist.
     *
     * @throws IllegalStateException when Kafka refuses or does not answer in time
     */
    public Map<String, Integer> partitions(Set<String> names) {
        return partitions(describe(names));
    }

    private static Map<String, Integer> partitions(Map<String, TopicDescription> topics) {
        Map<String, Integer> partitions = new TreeMap<>();
        topics.forEach((name, topic) -> partitions.put(name, topic.partitions().size()));
        return partitions;
    }

    /**
     * Returns the definitions, adjusted so that the topics partitioned by application get the partition count that most
     * of them already have in Kafka.
     */
    private static Collection<TopicSpec> withPartitionsInUse(
            Collection<TopicSpec> specs, Map<String, TopicDescription> existing) {
        Optional<Integer> inUse = ApplicationTopicPartitionCount.inUse(partitions(existing));
        return inUse.isPresent() ? ApplicationTopicPartitionCount.applyTo(specs, inUse.get()) : specs;
    }

    /**
     * Returns the replication factor of an existing topic, to be used for related topics. The number of brokers would
     * be a less reliable basis, because Kafka does not list brokers that are starting or briefly unreachable.
     */
    public int replication(String topic) {
        TopicDescription described = describe(Set.of(topic)).get(topic);
        if (described == null) {
            throw new IllegalStateException("topic " + topic + " does not exist");
        }
        return described.partitions().get(0).replicas().size();
    }

    /**
     * Returns the settings of a topic that override the broker's defaults. A hosted Kafka may reject some settings, and
     * these are known to be accepted. Returns an empty map if Kafka does not describe the topic's settings.
     *
     * @throws IllegalStateException if the thread is interrupted
     */
    public Map<String, String> configOverrides(String topic) {
        List<ConfigResource> configResources = List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic));
        DescribeConfigsOptions options = new DescribeConfigsOptions().includeSynonyms(true);
        return DescribedConfigs.of(
                        admin.describeConfigs(configResources, options).values(), timeout, TopicAdmin::isOverride)
                .shown()
                .getOrDefault(topic, Map.of());
    }

    private static boolean isOverride(ConfigEntry setting) {
        return setting.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                && setting.synonyms().stream()
                        .filter(other -> other.source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                        .findFirst()
                        .filter(other -> Objects.equals(other.value(), setting.value()))
                        .isEmpty();
    }

    /**
     * Returns all differences of topics and brokers from their required settings. Settings that Kafka does not return
     * yield a warning.
     *
     * @throws IllegalStateException when Kafka does not say which brokers and topics there are
     */
    public List<TopicFinding> check(Collection<TopicSpec> specs) {
        List<String> ids = brokers().stream().map(Node::idString).toList();
        DescribedConfigs brokers = settings(ConfigResource.Type.BROKER, ids, brokerConfigTimeout());
        List<TopicFinding> findings = new ArrayList<>(brokers.hidden());
        brokers.shown().forEach((id, settings) -> findings.addAll(TopicCheck.broker(id, settings)));
        findings.addAll(checkTopics(specs));
        return findings;
    }

    /**
     * Returns the differences between the topics and their definitions. Unlike {@link #check}, does not check the
     * settings of the brokers.
     */
    public List<TopicFinding> checkTopics(Collection<TopicSpec> specs) {
        Map<String, TopicDescription> described =
                describe(specs.stream().map(TopicSpec::name).collect(Collectors.toSet()));
        DescribedConfigs topics = settings(ConfigResource.Type.TOPIC, described.keySet(), timeout);
        int replicas = Math.min(MAX_REPLICAS, brokers().size());
        List<TopicFinding> findings = new ArrayList<>(topics.hidden());
        for (TopicSpec spec : withPartitionsInUse(specs, described)) {
            TopicDescription topic = described.get(spec.name());
            ObservedTopic observed =
                    topic == null ? null : observed(topic, topics.shown().get(spec.name()));
            findings.addAll(TopicCheck.topic(spec, observed, replicas));
        }
        return findings;
    }

    /**
     * Returns the shortest session timeout that every broker accepts; a consumer with a shorter one is rejected.
     * Brokers that do not return the setting are assumed to have Kafka's default.
     *
     * @throws IllegalStateException when Kafka does not say which brokers there are
     */
    public Duration shortestSession() {
        List<String> ids = brokers().stream().map(Node::idString).toList();
        Map<String, Map<String, String>> shown =
                settings(ConfigResource.Type.BROKER, ids, brokerConfigTimeout()).shown();
        return ids.stream()
                .map(id -> shown.getOrDefault(id, Map.of()).get("group.min.session.timeout.ms"))
                .map(millis -> millis == null ? MIN_SESSION_TIMEOUT : Duration.ofMillis(Long.parseLong(millis)))
                .reduce(Duration.ZERO, (a, b) -> a.compareTo(b) > 0 ? a : b);
    }

    private Duration brokerConfigTimeout() {
        return timeout.compareTo(BROKERS_TIMEOUT) < 0 ? timeout : BROKERS_TIMEOUT;
    }

    private DescribedConfigs settings(ConfigResource.Type type, Collection<String> names, Duration within) {
        List<ConfigResource> resources =
                names.stream().map(name -> new ConfigResource(type, name)).toList();
        return DescribedConfigs.of(admin.describeConfigs(resources).values(), within);
    }

    private static ObservedTopic observed(TopicDescription topic, @Nullable Map<String, String> settings) {
        int replication = topic.partitions().stream()
                .mapToInt(p -> p.replicas().size())
                .min()
                .orElse(0);
        return new ObservedTopic(topic.partitions().size(), replication, settings);
    }

    private static NewTopic newTopic(TopicSpec spec, short replication) {
        Map<String, String> config = new TreeMap<>(spec.config());
        config.put("min.insync.replicas", replication < MAX_REPLICAS ? "1" : "2");
        return new NewTopic(spec.name(), spec.partitions(), replication).configs(config);
    }

    /** Waits until all topics are known, as brokers learn of new topics with a delay. */
    private void awaitKnown(Set<String> names, Set<String> existing) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Set<String> waiting = new HashSet<>(names);
        while (true) {
            describe(waiting).forEach((name, topic) -> {
                if (existing.contains(name)
                        || topic.partitions().stream()
                                .allMatch(p -> p.leader() != null && !p.leader().isEmpty())) {
                    waiting.remove(name);
                }
            });
            if (waiting.isEmpty()) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("topics without a leader after " + timeout + ": " + waiting);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Describes the topics that exist. */
    private Map<String, TopicDescription> describe(Set<String> names) {
        Map<String, TopicDescription> described = new TreeMap<>();
        admin.describeTopics(Set.copyOf(names)).topicNameValues().forEach((name, future) -> {
            try {
                described.put(name, future.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
            } catch (ExecutionException e) {
                boolean hidden = e.getCause() instanceof TopicAuthorizationException && Topics.isOptional(name);
                if (!hidden && !(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw new IllegalStateException(
                            "Kafka does not describe topic " + name + ": " + AuthFailureExplainer.explain(e), e);
                }
            } catch (TimeoutException e) {
                throw timedOut(timeout, e);
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        });
        return described;
    }

    /** Returns the brokers, waiting until there is at least one. A cluster that lists no broker is still starting. */
    private Collection<Node> brokers() {
        long deadline = System.nanoTime() + timeout.toNanos();
        Collection<Node> brokers = get(admin.describeCluster().nodes());
        while (brokers.isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("Kafka names no broker for " + timeout);
            }
            LockSupport.parkNanos(POLL_NANOS);
            brokers = get(admin.describeCluster().nodes());
        }
        return brokers;
    }

    private <T> T get(KafkaFuture<T> future) {
        try {
            return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("A request to Kafka failed: " + AuthFailureExplainer.explain(e), e);
        } catch (TimeoutException e) {
            throw timedOut(timeout, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    static IllegalStateException timedOut(Duration timeout, TimeoutException e) {
        return new IllegalStateException("Kafka did not answer within " + timeout, e);
    }

    static IllegalStateException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted while waiting for Kafka", e);
    }
}
