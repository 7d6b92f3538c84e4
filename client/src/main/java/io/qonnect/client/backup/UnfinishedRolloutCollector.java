package io.qonnect.client.backup;

import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.InterruptedRollout;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects the records of the topic {@code baselines}, and finds the roll-outs that a backup must keep. */
public final class UnfinishedRolloutCollector {
    private final Map<String, byte[]> baselines = new HashMap<>();

    /**
     * The unfinished roll-outs of a federation.
     *
     * @param warnings one sentence for each roll-out whose baseline is not stored
     */
    public record Result(Map<AppKey, UnfinishedRollout> rollouts, List<Warning> warnings) {}

    /** Whether any application gets new versions in waves. If none does, a backup needs neither baselines nor decisions. */
    public static boolean isNeeded(FederationView view) {
        return view.wishes().values().stream().anyMatch(UnfinishedRolloutCollector::hasWaves);
    }

    private static boolean hasWaves(Wish wish) {
        return wish.wanted().map(ApplicationSpec::rollout).isPresent();
    }

    public void accept(TopicRecord record) {
        baselines.compute(String.valueOf(record.key()), (key, earlier) -> record.value());
    }

    /**
     * Returns the roll-outs that have not reached all copies.
     *
     * @param view has the wishes and tenants
     */
    public Result find(FederationView view, DecisionLogReducer decisions) {
        Map<AppKey, UnfinishedRollout> rollouts = new TreeMap<>();
        List<Warning> warnings = new ArrayList<>();
        for (Wish wish : view.wishes().values()) {
            AppKey key = wish.application();
            Decision decision = decisions.decision(key).orElse(null);
            Optional<Wish> stored = Optional.ofNullable(baselines.get(key.toString()))
                    .flatMap(value -> Json.tryRead(value, Wish.class))
                    .filter(baseline -> !baseline.deleted());
            Optional<Rollout> rollout = Optional.ofNullable(decision).map(Decision::rollout);
            // without a decision, as right after a restore, the stored baseline is the one that the lead will take
            Optional<Long> generation =
                    decision == null ? stored.map(Wish::generation) : rollout.map(Rollout::baseline);
            if (hasWaves(wish) && generation.isPresent() && generation.get() < wish.generation()) {
                stored.filter(baseline -> baseline.generation() == generation.get())
                        .ifPresentOrElse(
                                baseline -> rollouts.put(key, of(view, wish, baseline, rollout)),
                                () -> warnings.add(
                                        WarningCode.BASELINE_MISSING.of(DisplayFormatter.app(key), Topics.BASELINES)));
            }
        }
        return new Result(rollouts, warnings);
    }

    private static UnfinishedRollout of(FederationView view, Wish newest, Wish baseline, Optional<Rollout> rollout) {
        InterruptedRollout progress = rollout.filter(decided -> decided.generation() == newest.generation())
                .map(UnfinishedRolloutCollector::progressOf)
                .or(() -> Optional.ofNullable(baseline.interrupted()).filter(any -> rollout.isEmpty()))
                .orElse(new InterruptedRollout(InterruptedRollout.State.Progressing, 1, null, Map.of()));
        return new UnfinishedRollout(
                ApplicationExporter.document(newest.application(), StoredSpecReader.written(view, baseline)),
                baseline.wanted().orElseThrow().callsNeedingConsent(),
                newest.generation(),
                progress);
    }

    private static InterruptedRollout progressOf(Rollout rollout) {
        InterruptedRollout.State state = switch (rollout.state()) {
            case Progressing, Complete -> InterruptedRollout.State.Progressing;
            case RolledBack -> InterruptedRollout.State.RolledBack;
            case Halted, UNKNOWN -> InterruptedRollout.State.Halted;
        };
        return new InterruptedRollout(state, rollout.wave(), rollout.isStalled() ? rollout.message() : null, Map.of());
    }
}
