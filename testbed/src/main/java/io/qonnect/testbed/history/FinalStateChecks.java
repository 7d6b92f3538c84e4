package io.qonnect.testbed.history;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.history.History.End;
import io.qonnect.testbed.history.IndexedHistory.CopyKey;
import io.qonnect.testbed.history.Violation.Impact;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the end of a recorded test run. The clusters must run the latest version of each application and nothing else
 * ({@link CheckedGuarantee#C8}). Once they do, QONNECT must stop making changes ({@link CheckedGuarantee#C9}).
 */
final class FinalStateChecks {
    private final IndexedHistory history;
    private final ViolationCollector violations;

    private FinalStateChecks(IndexedHistory history, ViolationCollector violations) {
        this.history = history;
        this.violations = violations;
    }

    static void check(IndexedHistory history, ViolationCollector violations) {
        End end = history.history().end();
        if (end != null) {
            FinalStateChecks checks = new FinalStateChecks(history, violations);
            checks.checkLastWishes();
            checks.checkFinalObjects();
            checks.checkQuietPeriod(end);
        }
    }

    private void checkLastWishes() {
        history.lastWishes().forEach((application, wish) -> {
            Decision decision = history.log().last().get(application);
            violations.count(wish.deleted() ? "applications deleted at the end" : "applications wanted at the end", 1);
            if (wish.deleted()) {
                if (decision != null && !decision.isLast()) {
                    add(Impact.Other, application, "it is deleted, and something of it is left", place(decision));
                }
            } else if (decision == null || decision.generation() != wish.generation()) {
                add(
                        Impact.SpecLost,
                        application,
                        "the last decision is not about its last wish, generation " + wish.generation(),
                        place(decision));
            } else {
                wish.wanted().ifPresent(s -> s.components().forEach(c -> component(application, c, wish, decision)));
            }
        });
    }

    private void component(AppKey application, ComponentSpec component, Wish wish, Decision decision) {
        List<Copy> copies = decision.copies().stream()
                .filter(c -> c.component().equals(component.name()))
                .toList();
        boolean pending =
                decision.pending().stream().anyMatch(p -> p.component().equals(component.name()));
        boolean serves = copies.size() == 1
                && copies.get(0).state() == CopyState.Serving
                && copies.get(0).generation() == wish.generation();
        violations.count(pending ? "components pending at the end" : "components wanted at the end", 1);
        if (!serves && !pending) {
            add(
                    Impact.Other,
                    application.component(component.name()),
                    "it is wanted, and not one copy of the last wish serves",
                    place(decision),
                    copies);
        }
    }

    private static String place(@Nullable Decision decision) {
        return decision == null ? "no decision" : decision.stamp().text();
    }

    /** Checks that the member clusters have exactly the objects of the last decisions. */
    private void checkFinalObjects() {
        Map<CopyKey, Copy> right = new HashMap<>();
        history.log()
                .last()
                .forEach((application, decision) -> decision.copies().stream()
                        .filter(c -> c.state().runs())
                        .forEach(c -> right.put(new CopyKey(c.cluster(), application.component(c.component())), c)));
        Set<CopyKey> found = new HashSet<>();
        for (RemainingManagedObject object : history.history().objects()) {
            violations.count("objects at the end", 1);
            CopyKey place = new CopyKey(
                    object.cluster(),
                    new AppKey(object.namespace(), object.application()).component(object.component()));
            Copy copy = right.get(place);
            found.add(place);
            if (copy == null || !copy.stamp().text().equals(object.stamp())) {
                add(
                        Impact.Other,
                        place,
                        copy == null
                                ? "an object is there of a copy that is not to run"
                                : "an object is not of its copy's stamp "
                                        + copy.stamp().text(),
                        object);
            }
        }
        right.forEach((place, copy) -> {
            if (!found.contains(place)) {
                add(
                        Impact.Other,
                        place,
                        "nothing is there of a copy that is to run",
                        copy.stamp().text());
            }
        });
    }

    private void checkQuietPeriod(End end) {
        for (ApiWrite write : history.history().writes()) {
            if (within(write.at(), end) && !cleansUp(write)) {
                violations.add(
                        CheckedGuarantee.C9,
                        Impact.Other,
                        write.object(),
                        "an agent wrote although nothing was left to do",
                        write);
            }
        }
        for (EffectiveDecisionLog.Entry entry : history.log().entries()) {
            boolean decides = entry.decision().kind().isChange();
            if (decides && within(entry.record().time(), end)) {
                violations.add(
                        CheckedGuarantee.C9,
                        Impact.Other,
                        String.valueOf(entry.decision().application()),
                        "a lead decided although nothing was left to do",
                        entry.record().place(),
                        String.valueOf(entry.decision().trigger()));
            }
        }
    }

    /**
     * Whether a write only cleans up after deleted or moved applications. Agents delay this cleanup: they keep a
     * namespace for a while, because an application may return to that namespace.
     */
    private boolean cleansUp(ApiWrite write) {
        if (write.resource().equals("namespaces")) {
            return write.isDelete()
                    && history.log().last().entrySet().stream()
                            .filter(last -> last.getKey().namespace().equals(write.name()))
                            .flatMap(last -> last.getValue().copies().stream())
                            .noneMatch(c -> c.cluster().equals(write.cluster())
                                    && c.state().runs());
        }
        return AgentWriteChecks.isInventory(write) && AgentWriteChecks.allComponentsGone(write);
    }

    private static boolean within(Instant at, End end) {
        return at.isAfter(end.quietFrom()) && at.isBefore(end.until());
    }

    private void add(Impact impact, Object subject, String sentence, Object... what) {
        violations.add(CheckedGuarantee.C8, impact, subject, sentence, what);
    }
}
