package io.qonnect.testbed.command.demo.sensors;

import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kafka.Broker;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Counts the sensors example's high-temperature measurements and the alerts raised for them, to detect lost and
 * duplicate events. Also creates the example's Kafka topics.
 */
final class SensorEventCounter implements AutoCloseable {
    private static final String READINGS = "sensors.readings";
    private static final String HOT = "sensors.hot";
    private static final String ALERTS = "sensors.alerts";
    private static final String MOVES = "sensors.moves";

    /** Lowest temperature, in degrees Celsius, that passes the example's filter. */
    private static final int HOT_FROM = 30;

    private final Set<String> hot = new HashSet<>();
    private final Map<String, Integer> alerts = new HashMap<>();
    private final List<String> moves = new ArrayList<>();
    private final TopicFollower follower;
    private final RecordSender sender;

    SensorEventCounter(Broker broker) throws InterruptedException {
        try (Admin admin = broker.admin()) {
            admin.createTopics(Stream.of(READINGS, HOT, ALERTS, MOVES)
                            .map(name -> new NewTopic(name, 2, (short) 1))
                            .toList())
                    .all()
                    .get();
        } catch (ExecutionException refused) {
            throw new TestbedException("Kafka does not create the topics of the sensors", refused);
        }
        follower = new TopicFollower(broker.access(), Set.of(READINGS, ALERTS, MOVES)::contains, this::accept);
        sender = new RecordSender(broker.access());
    }

    private void accept(TopicRecord record) {
        String text = new String(Objects.requireNonNull(record.value()), StandardCharsets.UTF_8);
        String[] fields = text.split(";", -1);
        if (record.topic().equals(MOVES)) {
            moves.add(text);
        } else if (record.topic().equals(ALERTS)) {
            alerts.merge(fields[0], 1, Integer::sum);
        } else if (Integer.parseInt(fields[1]) >= HOT_FROM) {
            hot.add(fields[0]);
        }
    }

    /**
     * Returns a condition that becomes true when an alert has arrived for every high temperature measured before this
     * call. Later measurements are ignored, because the sensor keeps producing them.
     */
    BooleanSupplier allAlertsArrived() {
        follower.readToEnd();
        Set<String> awaited = Set.copyOf(hot);
        return () -> {
            follower.readToEnd();
            return alerts.keySet().containsAll(awaited);
        };
    }

    SensorEventCounts count() {
        follower.readToEnd();
        return new SensorEventCounts(
                hot.size(),
                (int) hot.stream().filter(alerts::containsKey).count(),
                alerts.values().stream().mapToInt(times -> times - 1).sum());
    }

    /**
     * Whether a message in the topic {@code sensors.moves} contains the text. A Camel K Pipe of the example writes
     * there when a component moves to another cluster.
     */
    boolean hasMove(String text) {
        follower.readToEnd();
        return moves.stream().anyMatch(move -> move.contains(text));
    }

    void sendHotReading(String id) {
        sender.send(READINGS, "reading", id, (id + ";" + HOT_FROM).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        follower.close();
        sender.close();
    }
}
