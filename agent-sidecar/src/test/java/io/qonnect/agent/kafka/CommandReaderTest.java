package io.qonnect.agent.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.link.ClusterLinkListener;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.Command.Action;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class CommandReaderTest {
    private static final ComponentKey FRONT = AppKey.parse("shop").component("front");

    private final TopicPartition partition = new TopicPartition(Topics.commands("edge-1"), 0);
    private final MockConsumer<String, byte[]> consumer = new MockConsumer<>("earliest");
    private final List<String> given = new ArrayList<>();
    private final CommandReader reader = new CommandReader(
            consumer,
            null,
            "edge-1",
            command -> given.add(command.action() + " " + command.stamp().seq()),
            new ClusterLinkListener() {
                @Override
                public void links(Links links) {
                    given.add("links " + links.stamp().seq());
                }

                @Override
                public void peers(ProbePeers peers) {
                    given.add("peers " + peers.peers().size());
                }
            },
            (namespace, policy) ->
                    given.add("quota " + namespace + " " + (policy == null ? "none" : policy.rolloutPercent())),
            this::mayGive,
            () -> given.add("caught up"),
            new CommandTracer());
    private long end;

    /**
     * Number of times that the test will still refuse the takeover. The reader passes on no commands while the takeover
     * is refused.
     */
    private int refusals;

    private boolean mayGive() {
        if (refusals > 0) {
            given.add("not yet");
        }
        return refusals-- <= 0;
    }

    private void append(Action action, long seq) {
        Command command =
                Command.builder(FRONT, new Stamp(1, seq), 1, action).replicas(1).build();
        consumer.addRecord(new ConsumerRecord<>(partition.topic(), 0, end++, FRONT.toString(), Json.bytes(command)));
        consumer.updateEndOffsets(Map.of(partition, end));
    }

    /** Runs the reader; each poll returns one record. */
    private void read() {
        read(0);
    }

    private void read(long endAtStart) {
        consumer.updateBeginningOffsets(Map.of(partition, 0L));
        consumer.updateEndOffsets(Map.of(partition, endAtStart));
        consumer.setMaxPollRecords(1);
        reader.run();
    }

    @Test
    void passesOnOnlyTheNewestOfWaitingCommands() {
        consumer.schedulePollTask(() -> {
            append(Action.Run, 1);
            append(Action.Stop, 2);
            append(Action.Run, 3);
        });
        consumer.schedulePollTask(() -> {});
        consumer.schedulePollTask(() -> {});
        consumer.schedulePollTask(reader::close);
        read();

        assertThat(given).containsExactly("caught up", "Run 3");
    }

    /** The reader must pass on no commands before the takeover, because another agent is active until then. */
    @Test
    void passesOnNothingBeforeTheTakeover() {
        refusals = 1;
        consumer.schedulePollTask(() -> append(Action.Run, 1));
        consumer.schedulePollTask(reader::close);
        read(1);

        assertThat(given).containsExactly("not yet", "Run 1", "caught up");
    }

    /**
     * The reader must not auto-create its topic. `qonnect join` creates the topic with the right settings, whereas a
     * broker would create a topic for each misspelt name.
     */
    @Test
    void createsNoTopic() {
        assertThat(CommandReader.settings()).containsEntry("allow.auto.create.topics", "false");
    }

    @Test
    void passesOnStaleCommandsLast() {
        consumer.schedulePollTask(() -> {
            append(Action.Stop, 2);
            append(Action.Run, 1);
        });
        consumer.schedulePollTask(() -> {});
        consumer.schedulePollTask(reader::close);
        read();

        assertThat(given).containsExactly("caught up", "Stop 2", "Run 1");
    }

    /**
     * The reader must survive an exception of the Kafka client, such as a timeout after a dropped connection. If the
     * reader ended, heartbeats would continue while no command is executed.
     */
    @Test
    void continuesAfterAnExceptionOfTheClient() {
        consumer.schedulePollTask(() -> consumer.setPollException(new TimeoutException("no position within 60000ms")));
        consumer.schedulePollTask(() -> append(Action.Run, 1));
        consumer.schedulePollTask(reader::close);
        read();

        assertThat(given).containsExactly("caught up", "Run 1");
    }

    @Test
    void keepsCommandsReadBeforeAnException() {
        consumer.schedulePollTask(() -> {
            append(Action.Run, 1);
            append(Action.Run, 2);
        });
        consumer.schedulePollTask(() -> consumer.setPollException(new TimeoutException("no position within 60000ms")));
        consumer.schedulePollTask(() -> {});
        consumer.schedulePollTask(reader::close);
        read();

        assertThat(given).containsExactly("caught up", "Run 2");
    }

    @Test
    void passesOnQuotaPoliciesBeforeCommands() {
        consumer.schedulePollTask(() -> {
            append(Action.Run, 1);
            consumer.addRecord(new ConsumerRecord<>(
                    partition.topic(), 0, 1, "quota:shop", Json.bytes(new QuotaPolicy("shop", 25, null, null, null))));
            consumer.addRecord(new ConsumerRecord<>(partition.topic(), 0, 2, "quota:lab", null));
        });
        consumer.schedulePollTask(() -> {});
        consumer.schedulePollTask(() -> {});
        consumer.schedulePollTask(reader::close);
        read(3);
        assertThat(given).containsExactly("quota lab none", "quota shop 25", "Run 1", "caught up");
    }

    /** An agent of an earlier release reads a policy as a command, and must drop that record as unreadable. */
    @Test
    void quotaPolicyIsNoCommand() {
        assertThat(Json.tryRead(Json.bytes(new QuotaPolicy("shop", 25, null, null, null)), Command.class))
                .isEmpty();
    }
}
