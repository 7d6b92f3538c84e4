package io.qonnect.client.store;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.event.RolloutEventMessage;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.VersionTopicKeys;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Remembers how the roll-outs of each application's newest versions ended, as far as the decision log reaches back. */
public final class RolloutResultIndex {
    /** How a roll-out ended. A later constant overrules an earlier one, since {@code resume} can complete a failed roll-out. */
    public enum Result {
        /** The roll-out was halted or rolled back. */
        Failed,
        /** The version became the baseline, perhaps without waves. */
        Completed,
        /** The version passed all its waves. */
        Proved
    }

    private static final BinaryOperator<Result> STRONGER = BinaryOperator.maxBy(Comparator.naturalOrder());

    /** The results by generation. The inner maps are never changed, so copies of the index share them. */
    private final Map<AppKey, NavigableMap<Long, Result>> results = new HashMap<>();

    void accept(Decision decision) {
        AppKey application = decision.application();
        Rollout rollout = decision.rollout();
        if (application == null || rollout == null) {
            return;
        }
        Optional.ofNullable(rollout.baseline()).ifPresent(baseline -> put(application, baseline, Result.Completed));
        if (rollout.isStalled()) {
            put(application, rollout.generation(), Result.Failed);
        } else if (rollout.state() == Rollout.State.Complete && rollout.wave() > 0) {
            put(application, rollout.generation(), Result.Proved);
        }
    }

    private void put(AppKey application, long generation, Result result) {
        NavigableMap<Long, Result> known = known(application);
        known.merge(generation, result, STRONGER);
        if (known.size() > VersionTopicKeys.COUNT) {
            known.pollFirstEntry();
        }
        results.put(application, known);
    }

    private NavigableMap<Long, Result> known(AppKey application) {
        return new TreeMap<>(results.getOrDefault(application, new TreeMap<>()));
    }

    /** Returns the results by generation, with those that only events tell, because the lead has trimmed its log. */
    Map<Long, Result> of(AppKey application, List<Event> events) {
        NavigableMap<Long, Result> known = known(application);
        String name = application.toString();
        for (Event event : events) {
            if (name.equals(event.application())) {
                resultOf(event)
                        .ifPresent(result -> RolloutEventMessage.generationIn(event.message())
                                .ifPresent(generation -> known.merge(generation, result, STRONGER)));
            }
        }
        return known;
    }

    private static Optional<Result> resultOf(Event event) {
        return switch (event.reason()) {
            case EventReasons.ROLLED_BACK, EventReasons.ROLLOUT_HALTED -> Optional.of(Result.Failed);
            case EventReasons.ROLLOUT_COMPLETED -> Optional.of(Result.Proved);
            default -> Optional.empty();
        };
    }

    RolloutResultIndex copy(Visibility reader) {
        RolloutResultIndex copy = new RolloutResultIndex();
        MapCopier.replace(copy.results, results, (application, any) -> reader.shows(application));
        return copy;
    }
}
