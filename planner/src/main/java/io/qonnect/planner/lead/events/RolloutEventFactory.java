package io.qonnect.planner.lead.events;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.event.RolloutEventMessage;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.status.RolloutCount;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the event for a step of a roll-out. A version that goes to all copies at once has none. */
final class RolloutEventFactory {
    private RolloutEventFactory() {}

    static Optional<Event> between(
            DecisionEventFactory events,
            AppKey key,
            @Nullable Decision old,
            Decision next,
            Function<Copy, @Nullable ComponentReport> reports) {
        Rollout before = old == null ? null : old.rollout();
        Rollout now = next.rollout();
        if (now == null
                || now.wave() == 0
                || (before != null
                        && before.generation() == now.generation()
                        && before.state() == now.state()
                        && before.wave() == now.wave())) {
            return Optional.empty();
        }
        String version = RolloutEventMessage.head(now.generation(), now.components());
        String wave = "wave " + now.wave() + " of " + now.waves();
        String why = now.message() == null ? "" : ": " + now.message();
        RolloutCount count = RolloutCount.of(next, now, reports);
        String ofAll = " of " + count.copies() + " copies" + count.leavingClause();
        String reason = switch (now.state()) {
            case Progressing -> EventReasons.WAVE_STARTED;
            case Complete -> EventReasons.ROLLOUT_COMPLETED;
            case Halted, UNKNOWN -> EventReasons.ROLLOUT_HALTED;
            case RolledBack -> EventReasons.ROLLED_BACK;
        };
        String text = version
                + switch (now.state()) {
                    case Progressing -> " is in " + wave + ", and goes to " + count.commanded() + ofAll + why;
                    case Complete ->
                        " is rolled out to " + count.updated() + ofAll + count.behindClause() + count.troubleClause();
                    case Halted, UNKNOWN -> " is halted in " + wave + ", at " + count.updated() + ofAll + why;
                    case RolledBack ->
                        " failed in " + wave + ", and is rolled back to generation " + now.baseline() + why;
                };
        return Optional.of(events.event(
                next.at(), now.isStalled() ? Severity.Warning : Severity.Normal, reason, key, null, null, text));
    }
}
