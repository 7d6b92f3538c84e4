package io.qonnect.testbed.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.rights.AgentRbacManifests;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.history.IndexedHistory.CopyKey;
import io.qonnect.testbed.history.IndexedHistory.CopyVersion;
import io.qonnect.testbed.history.Violation.Impact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the agents' Kubernetes API writes against {@link CheckedGuarantee#C6}. An agent may act only on a placement
 * decision that took effect. It must never go back to an older decision for the same component.
 */
final class AgentWriteChecks {
    private static final String STAMP = "/metadata/annotations/qonnect.io~1stamp";
    private static final String APPLICATION = "/metadata/labels/qonnect.io~1application";
    private static final String COMPONENT = "/metadata/labels/qonnect.io~1component";
    private static final String FENCED = "/metadata/annotations/qonnect.io~1fenced";

    private static final String COMPONENT_PREFIX = "component.";
    private static final String INVENTORY = "/metadata/labels/qonnect.io~1inventory";

    private final String cluster;
    private final IndexedHistory history;
    private final ViolationCollector violations;
    private final Map<ComponentKey, List<RecordedCommand>> commands = new HashMap<>();

    /**
     * The last write of each Kubernetes object, keyed by {@code resource/namespace/name}. Used to check that a later
     * deletion comes from a newer decision.
     */
    private final Map<String, LastWrite> written = new HashMap<>();

    private final Map<ComponentKey, Stamp> highestAppliedStamps = new HashMap<>();
    private final Map<ComponentKey, Stamp> inventoryStamps = new HashMap<>();
    private final Set<String> createdNamespaces = new HashSet<>();

    /** A command and the Kafka record that carried it. */
    private record RecordedCommand(RecordedKafkaRecord record, Command command) {}

    private record LastWrite(ComponentKey owner, Stamp stamp, boolean there) {}

    private AgentWriteChecks(String cluster, IndexedHistory history, ViolationCollector violations) {
        this.cluster = cluster;
        this.history = history;
        this.violations = violations;
        for (RecordedKafkaRecord record : history.records(Topics.commands(cluster))) {
            IndexedHistory.read(record, Command.class)
                    .ifPresent(c -> commands.computeIfAbsent(c.component(), k -> new ArrayList<>())
                            .add(new RecordedCommand(record, c)));
        }
    }

    static void check(IndexedHistory history, ViolationCollector violations) {
        Map<String, AgentWriteChecks> byCluster = new HashMap<>();
        for (ApiWrite write : history.history().writes()) {
            violations.count(write.isDelete() ? "deletes" : "writes", write.accepted() ? 1 : 0);
            violations.count("writes refused", write.accepted() ? 0 : 1);
            if (write.accepted()) {
                byCluster
                        .computeIfAbsent(write.cluster(), c -> new AgentWriteChecks(c, history, violations))
                        .take(write);
            }
        }
    }

    private void take(ApiWrite write) {
        if (write.resource().equals("namespaces")) {
            namespace(write);
        } else if (write.isDelete()) {
            checkDeletion(write);
        } else if (isInventory(write)) {
            inventory(write.body());
        } else if (write.body().has("spec")
                && write.body().at(FENCED).isTextual()
                && write.body().at(STAMP).isMissingNode()) {
            violations.count("workloads stopped by watchdogs", 1);
        } else if (!isAgentState(write)) {
            checkWrite(write);
        }
    }

    /** Whether the agent wrote its own state, such as its key, which no decision causes. */
    private static boolean isAgentState(ApiWrite write) {
        return write.namespace().equals(AgentRbacManifests.NAMESPACE) && owner(write) == null;
    }

    static boolean isInventory(ApiWrite write) {
        return write.body().at(INVENTORY).asText().equals("true");
    }

    /**
     * Whether the written inventory marks all its components as removed. The inventory is the ConfigMap in which an
     * agent records what it has applied for an application.
     */
    static boolean allComponentsGone(ApiWrite inventory) {
        return inventory.body().path("data").properties().stream()
                .filter(field -> field.getKey().startsWith(COMPONENT_PREFIX))
                .allMatch(field ->
                        HistoryTextHelpers.json(field.getValue().asText()).hasNonNull("goneSince"));
    }

    private void inventory(JsonNode body) {
        String application = body.at("/data/application").asText();
        body.path("data").properties().forEach(field -> {
            if (field.getKey().startsWith(COMPONENT_PREFIX)) {
                ComponentKey key =
                        AppKey.parse(application).component(field.getKey().substring(COMPONENT_PREFIX.length()));
                JsonNode stamp =
                        HistoryTextHelpers.json(field.getValue().asText()).path("stamp");
                inventoryStamps.put(
                        key,
                        new Stamp(
                                stamp.path("epoch").asLong(), stamp.path("seq").asLong()));
            }
        });
    }

    private void checkWrite(ApiWrite write) {
        ComponentKey owner = owner(write);
        String text = write.body().at(STAMP).asText();
        if (owner == null || text.isEmpty()) {
            add(Impact.Other, write, "an agent wrote an object that does not say whose it is, or of which stamp");
            return;
        }
        Stamp stamp = Stamp.parse(text);
        CopyVersion known = history.copy(new CopyKey(cluster, owner), stamp);
        if (known == null) {
            add(
                    Impact.StaleEffect,
                    write,
                    "an agent acted on " + text + ", which no effective decision gave this copy");
        } else if (!known.copy().state().runs()) {
            add(Impact.StaleEffect, write, "an agent applied at " + text + ", which is to stop");
        }
        Stamp highest = highestAppliedStamps.getOrDefault(owner, stamp);
        if (stamp.isBelow(highest)) {
            add(Impact.StaleEffect, write, "an agent acted on " + text + " after " + highest.text());
        }
        highestAppliedStamps.put(owner, stamp.isAbove(highest) ? stamp : highest);
        Stamp inventory = inventoryStamps.get(owner);
        if (inventory == null || inventory.isBelow(stamp)) {
            add(Impact.Other, write, "an object was touched before its stamp " + text + " was in the inventory");
        }
        written.put(write.object(), new LastWrite(owner, stamp, true));
    }

    private static @Nullable ComponentKey owner(ApiWrite write) {
        String application = write.body().at(APPLICATION).asText();
        String component = write.body().at(COMPONENT).asText();
        return application.isEmpty() || component.isEmpty() || write.namespace().isEmpty()
                ? null
                : new AppKey(write.namespace(), application).component(component);
    }

    private void checkDeletion(ApiWrite write) {
        LastWrite before = written.get(write.object());
        if (before == null) {
            add(Impact.WrongDelete, write, "an agent deleted an object that it never wrote");
            return;
        }
        JsonNode conditions = write.body().path("preconditions");
        if (!conditions.has("uid") || !conditions.has("resourceVersion")) {
            add(Impact.Other, write, "a deletion does not say which object, and which version of it");
        }
        RecordedCommand cause = cause(before, write);
        if (cause == null) {
            add(
                    Impact.WrongDelete,
                    write,
                    "an object of " + before.owner() + " was deleted that has no cause above its stamp "
                            + before.stamp().text());
            return;
        }
        written.put(write.object(), new LastWrite(before.owner(), before.stamp(), false));
        Stamp highest = highestAppliedStamps.getOrDefault(
                before.owner(), cause.command().stamp());
        highestAppliedStamps.put(
                before.owner(),
                cause.command().stamp().isAbove(highest) ? cause.command().stamp() : highest);
    }

    /**
     * Returns the last command that justifies the deletion of an object, or null if there is none. Such a command meets
     * all of these conditions:
     *
     * <ul>
     *   <li>It reached Kafka no later than the deletion.
     *   <li>It stops the component, or no longer lists the object.
     *   <li>Its decision took effect, and is newer than the decision that last wrote the object.
     *   <li>The agent has not yet acted on a newer decision for the component.
     * </ul>
     */
    private @Nullable RecordedCommand cause(LastWrite before, ApiWrite write) {
        Stamp highest = highestAppliedStamps.getOrDefault(before.owner(), Stamp.NONE);
        return commands.getOrDefault(before.owner(), List.of()).stream()
                .filter(g -> g.record().at() <= write.at().toEpochMilli())
                .filter(g -> g.command().stamp().isAbove(before.stamp())
                        && !g.command().stamp().isBelow(highest))
                .filter(g -> history.copy(
                                new CopyKey(cluster, before.owner()),
                                g.command().stamp())
                        != null)
                .filter(g -> g.command().action() == Command.Action.Stop || !lists(g.command(), write))
                .reduce((first, second) -> second)
                .orElse(null);
    }

    private static boolean lists(Command command, ApiWrite write) {
        return command.objects().stream()
                .anyMatch(
                        o -> HistoryTextHelpers.plural(o.path("kind").asText()).equals(write.resource())
                                && o.at("/metadata/name").asText().equals(write.name()));
    }

    private void namespace(ApiWrite write) {
        String name = write.name().isEmpty() ? write.body().at("/metadata/name").asText() : write.name();
        if (!write.isDelete()) {
            createdNamespaces.add(name);
            return;
        }
        boolean created = createdNamespaces.remove(name);
        List<String> left = written.entrySet().stream()
                .filter(e -> e.getValue().there()
                        && e.getValue().owner().application().namespace().equals(name))
                .map(Map.Entry::getKey)
                .toList();
        if (!created || !left.isEmpty()) {
            add(
                    Impact.WrongDelete,
                    write,
                    created
                            ? "a namespace was deleted in which something of ours is left: " + left
                            : "an agent deleted a namespace that it did not make");
        }
    }

    private void add(Impact impact, ApiWrite write, String sentence) {
        violations.add(
                CheckedGuarantee.C6,
                impact,
                write.object() + " in " + cluster,
                sentence,
                write.verb(),
                write.at(),
                "code " + write.code());
    }
}
