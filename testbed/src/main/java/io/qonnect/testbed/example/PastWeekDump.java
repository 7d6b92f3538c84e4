package io.qonnect.testbed.example;

import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;

/**
 * Prints the topics of an example as lines of JSON, in the form of the recordings that the console's development server
 * reads. The arguments are the example's name and a time such as {@code 2026-05-11T13:20:00Z}.
 */
public final class PastWeekDump {
    private PastWeekDump() {}

    public static void main(String[] args) {
        for (TopicRecord record : PastWeek.before(ExampleWorld.named(args[0]), Instant.parse(args[1]))
                .records()) {
            System.out.println(Json.mapper()
                    .createObjectNode()
                    .put("topic", record.topic())
                    .put("partition", record.partition())
                    .put("offset", record.offset())
                    .put("ts", record.timestamp())
                    .put("key", record.key())
                    .put("payload", new String(Objects.requireNonNull(record.value()), StandardCharsets.UTF_8)));
        }
    }
}
