package io.qonnect.testbed.simulation.central;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.LeadOutputRecord;
import io.qonnect.planner.output.LinkInputForwarder;
import io.qonnect.planner.output.LinkReconciler;
import io.qonnect.planner.output.NetworkingOutputRecord;
import io.qonnect.planner.output.OutputReconciler;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.cluster.SimCrossClusterLinks;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a lead replica's records to the command topics and the {@code placements} topic. The production
 * {@link OutputReconciler} chooses the records. This class adds delays, errors and duplicates.
 */
final class SimLeadOutputSender {
    private static final String COMMANDS = "commands.";
    private static final int BATCH = 40;

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final String name;
    private OutputReconciler reconciler = new OutputReconciler();

    private LinkReconciler links = new LinkReconciler();

    /**
     * The {@link Stamp} of the last command read back from Kafka, by cluster and component. Used to check that the
     * replica never sends an older command.
     */
    private final Map<String, Stamp> tails = new HashMap<>();

    private boolean sending;

    SimLeadOutputSender(SimEnvironment world, String name) {
        this.world = world;
        this.engine = world.engine;
        this.name = name;
    }

    /** Drops all state, because the replica was killed. */
    void forget() {
        reconciler = new OutputReconciler();
        links = new LinkReconciler();
        tails.clear();
        sending = false;
    }

    void wish(Wish wish) {
        reconciler.onWish(wish);
    }

    void baseline(AppKey app, @Nullable Wish baseline) {
        reconciler.onBaseline(app, baseline);
    }

    /** Writes to the topic {@code baselines}, with the same errors and delays as a command has. */
    void write(LeadEffect.WriteBaseline write) {
        if (!world.injects("carry", Fault.CarryFailed)) {
            send(SimKafkaTopics.BASELINES, write.application().toString(), write.baseline());
        }
    }

    void input(LeadInput input) {
        if (world.linked) {
            LinkInputForwarder.forward(input, links);
        }
    }

    void decision(Decision effective) {
        if (world.linked) {
            links.onDecision(effective);
        }
        reconciler.onDecision(effective, null);
    }

    /**
     * Passes a record of a command topic or the {@code placements} topic to the reconcilers, so that they know what is
     * already written. Returns false, and does nothing, for any other topic.
     */
    boolean tail(String topic, String key, @Nullable Object value) {
        if (topic.startsWith(COMMANDS) && SimCrossClusterLinks.isKey(key)) {
            links.onTail(topic.substring(COMMANDS.length()), key, (byte[]) value);
            return true;
        }
        if (topic.startsWith(COMMANDS)) {
            String cluster = topic.substring(COMMANDS.length());
            byte[] command = (byte[]) value;
            Stamp stamp =
                    command == null ? Stamp.NONE : world.log.command(command).stamp();
            tails.put(cluster + "/" + key, stamp);
            reconciler.onCommandTail(cluster, ComponentKey.parse(key), command);
            return true;
        }
        if (topic.equals(SimKafkaTopics.PLACEMENTS)) {
            reconciler.onPlacementTail(ComponentKey.parse(key), (byte[]) value);
            return true;
        }
        return false;
    }

    /**
     * Sends the next batch of records that the output topics lack.
     *
     * @param maySend whether the replica may act as the leader now; if not, it only works out which records are due
     */
    void sendPending(
            boolean maySend,
            BiConsumer<ComponentOutputRecord, Stamp> checkSend,
            Consumer<NetworkingOutputRecord> checkLinks) {
        if (!maySend) {
            if (sending) {
                reconciler.reset();
                links.reset();
            }
            sending = false;
            reconciler.checkDirty(BATCH);
            return;
        }
        sending = true;
        for (NetworkingOutputRecord link : links.next(BATCH)) {
            if (world.injects("links", Fault.CarryFailed)) {
                links.onSendFailed(link);
            } else {
                world.count("links sent");
                checkLinks.accept(link);
                engine.trace(() -> name + " sends " + (link.value() == null ? "the end of " : "") + link.recordKey()
                        + " to " + link.cluster());
                send(link);
            }
        }
        for (ComponentOutputRecord outgoing : reconciler.next(BATCH)) {
            if (world.injects("carry", Fault.CarryFailed)) {
                reconciler.onSendFailed(outgoing);
            } else {
                checkSend.accept(outgoing, tails.getOrDefault(outgoing.cluster() + "/" + outgoing.key(), Stamp.NONE));
                send(outgoing);
                if (world.injects("carry", Fault.CarryTwice)) {
                    send(outgoing);
                }
            }
        }
    }

    private void send(LeadOutputRecord outgoing) {
        String cluster = outgoing.cluster();
        send(
                cluster == null ? SimKafkaTopics.PLACEMENTS : SimKafkaTopics.commands(cluster),
                outgoing.recordKey(),
                outgoing.value());
    }

    private void send(String topic, String key, @Nullable Object value) {
        long delay = engine.span("carry", 1, 10);
        if (world.injects("carry", Fault.CarryLate)) {
            delay += engine.span("carry", 500, 5_000);
        }

        engine.after(delay, name + " sends " + topic, () -> world.log.append(topic, key, value));
    }
}
