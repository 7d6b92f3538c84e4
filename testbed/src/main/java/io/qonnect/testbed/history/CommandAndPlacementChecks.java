package io.qonnect.testbed.history;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.history.EffectiveDecisionLog.Entry;
import io.qonnect.testbed.history.IndexedHistory.CopyKey;
import io.qonnect.testbed.history.IndexedHistory.CopyVersion;
import io.qonnect.testbed.history.Violation.Impact;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks {@link CheckedGuarantee#C5}. The topics {@code placements} and {@code commands.<cluster>} are derived from the
 * topic {@code decisions}, so each of their records must match a decision that took effect.
 */
final class CommandAndPlacementChecks {
    private final IndexedHistory history;
    private final ViolationCollector violations;

    private CommandAndPlacementChecks(IndexedHistory history, ViolationCollector violations) {
        this.history = history;
        this.violations = violations;
    }

    static void check(IndexedHistory history, ViolationCollector violations) {
        CommandAndPlacementChecks checks = new CommandAndPlacementChecks(history, violations);
        if (history.has(Topics.PLACEMENTS)) {
            checks.placements();
        }
        for (String topic : history.topics()) {
            Topics.clusterOfCommands(topic).ifPresent(cluster -> checks.commands(cluster, history.records(topic)));
        }
    }

    private boolean hasEnd() {
        return history.history().end() != null;
    }

    private void placements() {
        Map<String, @Nullable Placement> tails = new TreeMap<>();
        for (RecordedKafkaRecord record : history.records(Topics.PLACEMENTS)) {
            Placement placement = IndexedHistory.read(record, Placement.class).orElse(null);
            tails.put(String.valueOf(record.key()), placement);
            if (placement != null) {
                violations.count("placements", 1);
                placement(record, placement);
            }
        }
        if (hasEnd()) {
            history.log().last().forEach((application, decision) -> lastPlacements(application, decision, tails));
        }
    }

    private void placement(RecordedKafkaRecord record, Placement placement) {
        ComponentKey component = placement.component();
        Entry entry = history.log().effective(placement.stamp());
        if (entry == null || !component.application().equals(entry.decision().application())) {
            violations.add(
                    CheckedGuarantee.C5,
                    Impact.StaleEffect,
                    component,
                    "a placement is of decision " + placement.stamp().text() + ", which is not effective",
                    record.place());
            return;
        }
        Decision d = entry.decision();
        String right = describe(d, component);
        String description = describe(placement);
        if (!description.equals(right)) {
            violations.add(
                    CheckedGuarantee.C5,
                    Impact.Other,
                    component,
                    "a placement is not what its decision says",
                    record.place(),
                    entry.record().place(),
                    description,
                    right);
        }
    }

    /**
     * Formats where and in which state a decision puts a component, for comparison with {@link #describe(Placement)}.
     */
    private static String describe(Decision decision, ComponentKey component) {
        List<String> copies = decision.copies().stream()
                .filter(c -> c.component().equals(component.component()))
                .map(c -> List.of(c.cluster(), c.state(), c.stamp(), c.generation(), c.replicas())
                        .toString())
                .toList();
        boolean pending =
                decision.pending().stream().anyMatch(p -> p.component().equals(component.component()));
        return copies + ", generation " + decision.generation() + ", pending " + pending;
    }

    /** Formats a record of the {@code placements} topic. The text equals that of its decision if the two agree. */
    private static String describe(Placement placement) {
        List<String> copies = placement.copies().stream()
                .map(c -> List.of(c.cluster(), c.state(), c.stamp(), c.generation(), c.replicas())
                        .toString())
                .toList();
        return copies + ", generation " + placement.generation() + ", pending " + (placement.pending() != null);
    }

    private void lastPlacements(AppKey application, Decision decision, Map<String, @Nullable Placement> tails) {
        Set<String> components = new HashSet<>();
        decision.copies().forEach(c -> components.add(c.component()));
        decision.pending().forEach(p -> components.add(p.component()));
        for (String name : components) {
            ComponentKey component = application.component(name);
            Placement tail = tails.get(component.toString());
            if (tail == null || !describe(tail).equals(describe(decision, component))) {
                violations.add(
                        CheckedGuarantee.C5,
                        Impact.Other,
                        component,
                        "its last placement does not say what its last decision says, "
                                + decision.stamp().text(),
                        tail == null ? "none" : tail.stamp().text());
            }
        }
        if (decision.isLast()) {
            tails.forEach((key, tail) -> {
                if (tail != null && tail.component().application().equals(application)) {
                    violations.add(
                            CheckedGuarantee.C5, Impact.Other, key, "nothing is left of it, and it has a placement");
                }
            });
        }
    }

    private void commands(String cluster, List<RecordedKafkaRecord> records) {
        Map<String, @Nullable Command> tails = new TreeMap<>();
        Map<String, String> contents = new HashMap<>();
        Map<ComponentKey, Stamp> highest = new HashMap<>();
        for (RecordedKafkaRecord record : records) {
            Command command = IndexedHistory.read(record, Command.class).orElse(null);
            tails.put(String.valueOf(record.key()), command);
            if (command == null) {
                continue;
            }
            violations.count("commands", 1);
            Stamp stamp = command.stamp();
            Stamp before = highest.getOrDefault(command.component(), stamp);
            if (stamp.isBelow(before)) {
                violations.count("commands overtaken in the log", 1);
            }
            highest.put(command.component(), stamp.isAbove(before) ? stamp : before);
            command(cluster, record, command);
            String other = contents.putIfAbsent(command.component() + " " + stamp.text(), record.hash());
            if (other != null && !other.equals(record.hash())) {
                violations.add(
                        CheckedGuarantee.C5,
                        Impact.Other,
                        new CopyKey(cluster, command.component()),
                        "two commands of stamp " + stamp.text() + " differ",
                        record.place());
            }
        }
        if (hasEnd()) {
            lastCommands(cluster, tails);
        }
    }

    private void command(String cluster, RecordedKafkaRecord record, Command command) {
        CopyKey place = new CopyKey(cluster, command.component());
        CopyVersion known = history.copy(place, command.stamp());
        if (known == null) {
            violations.add(
                    CheckedGuarantee.C5,
                    Impact.StaleEffect,
                    place,
                    "a command has stamp " + command.stamp().text() + ", which no effective decision gave this copy",
                    record.place());
            return;
        }
        Copy copy = known.copy();
        Command.Action right = copy.state().runs() ? Command.Action.Run : Command.Action.Stop;
        if (command.action() != right
                || command.generation() != copy.generation()
                || (right == Command.Action.Run && command.replicas() != copy.replicas())) {
            violations.add(
                    CheckedGuarantee.C5,
                    Impact.Other,
                    place,
                    "a command is not what its decision says",
                    record.place(),
                    known.first().record().place(),
                    command.action() + ", must be " + right,
                    command.generation() + ", must be " + copy.generation(),
                    command.replicas() + ", must be " + copy.replicas());
        }
    }

    private void lastCommands(String cluster, Map<String, @Nullable Command> tails) {
        Set<String> right = new HashSet<>();
        history.log()
                .last()
                .forEach((application, decision) -> decision.copies().stream()
                        .filter(c -> c.cluster().equals(cluster))
                        .forEach(copy -> {
                            ComponentKey component = application.component(copy.component());
                            right.add(component.toString());
                            Command tail = tails.get(component.toString());
                            if (tail == null || !tail.stamp().equals(copy.stamp())) {
                                violations.add(
                                        CheckedGuarantee.C5,
                                        Impact.Other,
                                        new CopyKey(cluster, component),
                                        "its last command is not that of its copy's stamp "
                                                + copy.stamp().text(),
                                        tail == null ? "none" : tail.stamp().text());
                            }
                        }));
        tails.forEach((key, tail) -> {
            if (tail != null && !right.contains(key)) {
                violations.add(
                        CheckedGuarantee.C5,
                        Impact.Other,
                        key + " in " + cluster,
                        "a command is left of a copy that is forgotten",
                        tail.stamp().text());
            }
        });
    }
}
