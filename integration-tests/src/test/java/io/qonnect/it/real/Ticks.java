package io.qonnect.it.real;

import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.testbed.federation.Federation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;

/** Reads the ticks of a timer from the topic {@code NAME.out}. A tick is the time in milliseconds and the name of its pod. */
final class Ticks implements AutoCloseable {
    private final SortedSet<String> ticks = new TreeSet<>();
    private final TopicFollower follower;

    Ticks(Federation federation, String name) throws ExecutionException, InterruptedException {
        NumberedEvents.createTopics(federation, name);
        follower = new TopicFollower(
                federation.broker().access(),
                (name + ".out")::equals,
                record -> ticks.add(new String(Objects.requireNonNull(record.value()), StandardCharsets.UTF_8)));
    }

    /** Returns the pods in the order in which they ticked. A pod occurs twice only if another one ticked meanwhile. */
    List<String> turns() {
        follower.readToEnd();
        List<String> turns = new ArrayList<>();
        for (String tick : ticks) {
            String pod = tick.substring(tick.indexOf(' ') + 1);
            if (turns.isEmpty() || !turns.getLast().equals(pod)) {
                turns.add(pod);
            }
        }
        return turns;
    }

    int count() {
        return ticks.size();
    }

    @Override
    public void close() {
        follower.close();
    }
}
