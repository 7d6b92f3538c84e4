package io.qonnect.agent.link;

/** The results of the last probes of one provider. Time passes in ticks of one second. Not thread safe. */
final class ProbeHistory {
    private static final int MISSES = 2;

    private int misses;
    private boolean hasAnswered;
    private boolean unprobeable;
    private boolean running;

    /** The tick at which the last probe began; -1 = none has. */
    private long startedAt = -1;

    /** The tick of the first probe in the present run of answers. */
    private long answersSince;

    private long goodSeconds;

    /** Begins a probe if one is due, and returns whether it did. A first miss is checked again in the next second. */
    boolean startIfDue(long tick, int intervalSeconds) {
        int interval = misses > 0 && !isDown() ? 1 : intervalSeconds;
        if (running || (startedAt >= 0 && tick - startedAt < interval)) {
            return false;
        }
        running = true;
        startedAt = tick;
        return true;
    }

    void record(RunnerUpSwitch.Outcome outcome) {
        if (!running) {
            // the probe began for a history that was dropped meanwhile
            return;
        }
        running = false;
        if (!answers()) {
            answersSince = startedAt;
        }
        goodSeconds = startedAt - answersSince;
        unprobeable = outcome == RunnerUpSwitch.Outcome.NO_ADDRESS;
        hasAnswered = !unprobeable && (hasAnswered || outcome == RunnerUpSwitch.Outcome.ANSWERED);
        misses = outcome == RunnerUpSwitch.Outcome.MISSED ? Math.min(MISSES, misses + 1) : 0;
    }

    boolean answers() {
        return hasAnswered && misses == 0;
    }

    boolean hasAnsweredFor(int seconds) {
        return answers() && goodSeconds >= seconds;
    }

    boolean hasMissed() {
        return misses > 0;
    }

    /** Whether the provider has missed two probes, or its very first one, as when an agent restarts during an outage. */
    boolean isDown() {
        return misses >= (hasAnswered ? MISSES : 1);
    }

    boolean isUnprobeable() {
        return unprobeable;
    }
}
