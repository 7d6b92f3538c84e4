package io.qonnect.agent.reconcile.command;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ObjectAction;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the newest deletions and similar actions of each component for its reports, from which the lead writes events.
 * Thread safe.
 */
public final class ActionLog {
    private static final Logger LOG = LoggerFactory.getLogger(ActionLog.class);

    /** Number of actions that a report carries at most. */
    static final int MAX_ACTIONS = 100;

    /** Time after which the lead is assumed to have read an action. */
    private static final Duration READ_AFTER = Duration.ofMinutes(10);

    private final Clock clock;
    private final Map<ComponentKey, List<ObjectAction>> actions = new HashMap<>();

    public ActionLog(Clock clock) {
        this.clock = clock;
    }

    /** Records that an object was deleted. {@code cause} completes the sentence "... was deleted, because". */
    public void recordDeletion(ComponentKey component, ObjectRef ref, String cause) {
        record(component, ObjectAction.Kind.Deleted, ref, "was deleted, because " + cause);
    }

    /** Records an action. {@code text} continues a sentence that begins with the object's name. */
    public synchronized void record(ComponentKey component, ObjectAction.Kind kind, ObjectRef ref, String text) {
        LOG.info("{} {} component={}", ref.text(), text, component);
        List<ObjectAction> list = actions.computeIfAbsent(component, none -> new ArrayList<>());
        list.add(new ObjectAction(
                kind, ref.id(), clock.instant().truncatedTo(ChronoUnit.MILLIS), ref.text() + " " + text));
        if (list.size() > MAX_ACTIONS) {
            list.remove(0);
        }
    }

    /** Returns the actions of a component, oldest first. */
    public synchronized List<ObjectAction> of(ComponentKey component) {
        return List.copyOf(actions.getOrDefault(component, List.of()));
    }

    /** Drops the actions that the lead has long since read. Called when a new command arrives, or a claim expires. */
    public synchronized void dropOld(ComponentKey component) {
        Instant limit = clock.instant().minus(READ_AFTER);
        actions.computeIfPresent(component, (key, list) -> {
            list.removeIf(action -> action.at().isBefore(limit));
            return list.isEmpty() ? null : list;
        });
    }

    /** Drops the actions of a sent report that says Gone. The lead does not keep such a report, and would take repeated actions for new ones. */
    public synchronized void dropIfGone(ComponentReport sent) {
        List<ObjectAction> list = actions.get(sent.component());
        if (list != null && sent.condition() == CopyCondition.Gone) {
            list.removeAll(sent.actions());
        }
    }

    public synchronized void forget(ComponentKey component) {
        actions.remove(component);
    }
}
