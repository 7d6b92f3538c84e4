package io.qonnect.planner.copies.draft;

import io.qonnect.kb.decision.TrialMove;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The moves that test whether a component that missed its service level does better elsewhere, and the requests for
 * such moves in this planning step.
 */
public final class TrialLog {
    private final Map<String, TrialMove> trials;
    private final Map<String, ServiceLevelMoveRequest> requests = new TreeMap<>();
    private final Consumer<String> onStep;

    /**
     * Starts with the trials of the last decision.
     *
     * @param onStep receives the sentence of each new step of a trial
     */
    TrialLog(Map<String, TrialMove> recorded, Consumer<String> onStep) {
        this.trials = new TreeMap<>(recorded);
        this.onStep = onStep;
    }

    public @Nullable TrialMove of(String component) {
        return trials.get(component);
    }

    public Map<String, TrialMove> all() {
        return Collections.unmodifiableMap(trials);
    }

    public void clear() {
        trials.clear();
    }

    /** Keeps a trial of the last decision, which is no cause for a new decision. */
    public void carryOver(String component, TrialMove trial) {
        trials.put(component, trial);
    }

    /** Records a trial. If the trial has changed, its last step becomes a cause of the decision. */
    public void record(String component, TrialMove trial) {
        TrialMove before = trials.put(component, trial);
        if (!trial.equals(before)) {
            onStep.accept(trial.steps().getLast());
        }
    }

    public void requestMove(String component, ServiceLevelMoveRequest request) {
        requests.put(component, request);
    }

    public void withdrawRequest(String component) {
        requests.remove(component);
    }

    public @Nullable ServiceLevelMoveRequest request(String component) {
        return requests.get(component);
    }

    public boolean hasRequest(String component) {
        return requests.containsKey(component);
    }

    public Map<String, ServiceLevelMoveRequest> requests() {
        return Collections.unmodifiableMap(requests);
    }
}
