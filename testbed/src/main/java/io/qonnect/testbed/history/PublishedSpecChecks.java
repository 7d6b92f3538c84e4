package io.qonnect.testbed.history;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.history.PublisherOperation.Outcome;
import io.qonnect.testbed.history.Violation.Impact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that published application specs are neither lost nor reordered. Each acknowledged spec must be in the
 * {@code specs} topic exactly once. Each changed spec must be accepted or sent to the dead-letter topic. Decisions must
 * never return to an older version. See C1, C2, C3 and C11 in {@link CheckedGuarantee}.
 */
final class PublishedSpecChecks {
    private final IndexedHistory history;
    private final ViolationCollector violations;
    private final List<RecordedKafkaRecord> inbox;

    private PublishedSpecChecks(IndexedHistory history, ViolationCollector violations) {
        this.history = history;
        this.violations = violations;
        this.inbox = history.records(Topics.SPECS);
    }

    static void check(IndexedHistory history, ViolationCollector violations) {
        PublishedSpecChecks checks = new PublishedSpecChecks(history, violations);
        checks.acknowledged();
        checks.checkRealTimeOrder();
        checks.generations();
        checks.checkAcceptedOrDeadLettered();
    }

    private void acknowledged() {
        Map<String, List<RecordedKafkaRecord>> byId = new HashMap<>();
        for (RecordedKafkaRecord record : inbox) {
            if (record.id() != null) {
                byId.computeIfAbsent(record.id(), i -> new ArrayList<>()).add(record);
            }
        }
        for (PublisherOperation op : history.history().operations()) {
            violations.count("operations", 1);
            violations.count("operations " + op.outcome(), 1);
            acknowledged(op, byId.getOrDefault(op.id(), List.of()));
        }
    }

    private void acknowledged(PublisherOperation op, List<RecordedKafkaRecord> found) {
        List<String> where = found.stream().map(RecordedKafkaRecord::place).toList();
        if (found.size() > 1) {
            violations.add(
                    CheckedGuarantee.C1,
                    Impact.Other,
                    op.application(),
                    "one operation is in the inbox twice",
                    op,
                    where);
        }
        if (op.outcome() == Outcome.Refused && !found.isEmpty()) {
            violations.add(
                    CheckedGuarantee.C1,
                    Impact.Other,
                    op.application(),
                    "a refused operation is in the inbox",
                    op,
                    where);
        }
        if (op.outcome() != Outcome.Acknowledged) {
            return;
        }
        boolean exists = found.stream()
                .anyMatch(r -> r.offset() == op.offset()
                        && op.hash().equals(r.hash())
                        && op.application().equals(r.key()));
        if (!exists) {
            violations.add(
                    CheckedGuarantee.C1,
                    Impact.SpecLost,
                    op.application(),
                    "an acknowledged operation is not in the inbox as it was sent",
                    op,
                    where);
        }
    }

    /**
     * Checks that the log keeps the real-time order of each application's acknowledged operations. An operation must
     * have a higher offset than every operation that was acknowledged before it was sent.
     */
    private void checkRealTimeOrder() {
        Map<String, List<PublisherOperation>> byKey = new HashMap<>();
        history.history().operations().stream()
                .filter(o -> o.outcome() == Outcome.Acknowledged)
                .forEach(o -> byKey.computeIfAbsent(o.application(), k -> new ArrayList<>())
                        .add(o));
        byKey.values().forEach(this::checkRealTimeOrder);
    }

    private void checkRealTimeOrder(List<PublisherOperation> ofOneKey) {
        List<PublisherOperation> bySending = ofOneKey.stream()
                .sorted(Comparator.comparing(PublisherOperation::sent))
                .toList();
        List<PublisherOperation> byReturn = ofOneKey.stream()
                .sorted(Comparator.comparing(PublishedSpecChecks::returned))
                .toList();
        long highest = -1;
        int next = 0;
        for (PublisherOperation op : bySending) {
            for (; next < byReturn.size() && returned(byReturn.get(next)).isBefore(op.sent()); next++) {
                highest = Math.max(highest, byReturn.get(next).offset());
            }
            if (op.offset() <= highest) {
                violations.add(
                        CheckedGuarantee.C2,
                        Impact.Other,
                        op.application(),
                        "it was sent after another was acknowledged, and comes before it",
                        op,
                        "offset of the other: " + highest);
            }
        }
    }

    private static Instant returned(PublisherOperation op) {
        return op.returned() == null ? Instant.MAX : op.returned();
    }

    /**
     * Checks that each decision refers to an accepted version (generation) of its application, and that no decision
     * goes back to an older version.
     */
    private void generations() {
        Map<AppKey, Long> highest = new HashMap<>();
        for (EffectiveDecisionLog.Entry entry : history.log().effective()) {
            Decision d = entry.decision();
            AppKey application = d.application();
            if (application == null) {
                continue;
            }
            long before = highest.merge(application, d.generation(), Math::max);
            if (d.generation() < before) {
                violations.add(
                        CheckedGuarantee.C3,
                        Impact.StaleEffect,
                        application,
                        "a decision is about generation " + d.generation() + " after one about " + before,
                        entry.record().place());
            }
            boolean known = history.wishes(application).containsKey(d.generation());
            if (history.has(Topics.APPLICATIONS) && !known) {
                violations.add(
                        CheckedGuarantee.C3,
                        Impact.Other,
                        application,
                        "a decision is about generation " + d.generation() + ", which was never accepted",
                        entry.record().place());
            }
        }
    }

    private void checkAcceptedOrDeadLettered() {
        if (!history.has(Topics.APPLICATIONS)) {
            return;
        }
        Set<Long> dead = new HashSet<>();
        for (RecordedKafkaRecord record : history.records(Topics.deadLetters(Topics.SPECS))) {
            IndexedHistory.read(record, DeadLetter.class).ifPresent(d -> dead.add(d.offset()));
        }
        violations.count("dead letters", dead.size());
        Set<Long> accepted = new HashSet<>();
        for (RecordedKafkaRecord record : history.records(Topics.APPLICATIONS)) {
            IndexedHistory.read(record, Wish.class).ifPresent(w -> accepted.add(w.generation()));
        }
        Map<String, String> present = new HashMap<>();
        for (RecordedKafkaRecord record : inbox) {
            String key = String.valueOf(record.key());
            boolean unchanged = record.hash().equals(present.getOrDefault(key, ""));
            if (accepted.contains(record.offset())) {
                present.put(key, record.hash());
            } else if (!dead.contains(record.offset()) && !unchanged) {
                violations.add(
                        CheckedGuarantee.C11,
                        Impact.SpecLost,
                        key,
                        "a spec was neither accepted nor made a dead letter",
                        record.place());
            }
        }
    }
}
