package io.qonnect.connections.kafka.topics;

import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.CreateTopicsResult.TopicMetadataAndConfig;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.ListTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.internals.KafkaFutureImpl;

/** A fake of the calls that {@link TopicAdmin} needs to create topics. */
final class FakeKafka {
    /** The topics as they were requested. */
    final Map<String, NewTopic> topics = new TreeMap<>();

    /** Settings of each broker. */
    final Map<String, String> settings = new HashMap<>();

    /** Settings that the brokers refuse. */
    final Set<String> forbidden;

    /** Topics whose partitions have no leader. */
    final Set<String> leaderless;

    private final List<Node> brokers;

    FakeKafka(int brokers, Set<String> forbidden, Set<String> leaderless) {
        this.brokers = IntStream.range(0, brokers)
                .mapToObj(id -> new Node(id, "kafka-" + id, 9092))
                .toList();
        this.forbidden = forbidden;
        this.leaderless = leaderless;
    }

    Admin admin() {
        return (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, asked) ->
                        answer(method.getName(), asked == null ? List.of() : (Collection<?>) asked[0]));
    }

    private Object answer(String question, Collection<?> about) throws ReflectiveOperationException {
        KafkaFuture<Object> untold = new KafkaFutureImpl<>();
        return switch (question) {
            case "listTopics" -> make(ListTopicsResult.class, KafkaFuture.completedFuture(Map.copyOf(topics)));
            case "describeCluster" ->
                make(DescribeClusterResult.class, KafkaFuture.completedFuture(brokers), untold, untold, untold);
            case "describeConfigs" -> new DescribeConfigsResult(each(about, ConfigResource.class, this::settings)) {};
            case "describeTopics" -> new DescribeTopicsResult(null, each(about, String.class, this::describe)) {};
            case "createTopics" ->
                new CreateTopicsResult(each(about, NewTopic.class, this::create).entrySet().stream()
                        .collect(Collectors.toMap(made -> made.getKey().name(), Map.Entry::getValue))) {};
            default -> throw new UnsupportedOperationException(question);
        };
    }

    private KafkaFuture<Config> settings(ConfigResource of) {
        NewTopic topic = topics.get(of.name());
        if (of.type() == ConfigResource.Type.TOPIC && topic != null) {
            return KafkaFuture.completedFuture(new Config(
                    topic.configs().entrySet().stream().map(this::own).toList()));
        }
        return KafkaFuture.completedFuture(new Config(settings.entrySet().stream()
                .map(setting -> new ConfigEntry(setting.getKey(), setting.getValue()))
                .toList()));
    }

    /** Returns the config entry for a topic-level setting, with the brokers' default as a synonym. */
    private ConfigEntry own(Map.Entry<String, String> setting) {
        return new ConfigEntry(
                setting.getKey(),
                setting.getValue(),
                ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG,
                false,
                false,
                List.of(
                        synonym(setting.getKey(), setting.getValue(), ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG),
                        synonym(
                                setting.getKey(),
                                settings.getOrDefault(setting.getKey(), "1"),
                                ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG)),
                ConfigEntry.ConfigType.STRING,
                null);
    }

    private static ConfigEntry.ConfigSynonym synonym(String name, String value, ConfigEntry.ConfigSource source) {
        try {
            return (ConfigEntry.ConfigSynonym) make(ConfigEntry.ConfigSynonym.class, name, value, source);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private KafkaFuture<TopicDescription> describe(String name) {
        Node leader = leaderless.contains(name) ? Node.noNode() : brokers.get(0);
        return KafkaFuture.completedFuture(
                new TopicDescription(name, false, List.of(new TopicPartitionInfo(0, leader, brokers, brokers))));
    }

    private KafkaFuture<TopicMetadataAndConfig> create(NewTopic topic) {
        KafkaFutureImpl<TopicMetadataAndConfig> made = new KafkaFutureImpl<>();
        if (topic.replicationFactor() > brokers.size()) {
            made.completeExceptionally(
                    new InvalidReplicationFactorException("only " + brokers.size() + " broker(s) are registered."));
        } else if (topic.configs().keySet().stream().anyMatch(forbidden::contains)) {
            made.completeExceptionally(new PolicyViolationException("not here"));
        } else {
            topics.put(topic.name(), topic);
            made.complete(new TopicMetadataAndConfig(Uuid.ZERO_UUID, 1, 1, new Config(List.of())));
        }
        return made;
    }

    private static <K, V> Map<K, V> each(Collection<?> asked, Class<K> type, Function<K, V> answer) {
        return asked.stream().map(type::cast).collect(Collectors.toMap(key -> key, answer));
    }

    /** Creates a result object, whose constructor Kafka does not export. */
    private static Object make(Class<?> result, Object... parts) throws ReflectiveOperationException {
        Constructor<?> constructor = result.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(parts);
    }
}
