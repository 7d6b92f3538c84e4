package io.qonnect.streams.score.kafka;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.history.UsageEstimator;
import io.qonnect.streams.kafka.StreamEffectExecutor;
import io.qonnect.streams.score.ScoreTask;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link UsageEstimator} in the task of the Score stage. The estimator has its own {@link StreamEffectExecutor},
 * so that a failure of the estimator does not stop scoring.
 */
final class UsageEstimatorRunner {
    private final ProcessorContext<byte[], byte[]> context;
    private final StreamEffectExecutor runner;
    private final UsageEstimator estimator;

    /**
     * Effects of starting the estimator. They are deferred, because a processor cannot forward records during
     * {@code init}.
     */
    private List<StreamEffect> waiting;

    /**
     * Restores and starts the estimator.
     *
     * @param score the scoring state, which must already be restored
     */
    UsageEstimatorRunner(ProcessorContext<byte[], byte[]> context, String source, ScoreTask score) {
        this.context = context;
        // Each StreamEffectExecutor generates its own CloudEvents ids. A distinct source keeps (source, id) unique.
        this.runner = new StreamEffectExecutor(context, ScoreTopology.HISTORY, source + "-history");
        Instant now = Instant.ofEpochMilli(context.currentSystemTimeMs());
        this.estimator = new UsageEstimator(score.core(), now);
        runner.restoreAll(estimator::restore);
        this.waiting = estimator.start(now);
        context.schedule(UsageEstimator.SAMPLE_INTERVAL, PunctuationType.WALL_CLOCK_TIME, at -> run(estimator::sample));
    }

    /**
     * Passes a change of an application's spec or placements to {@link UsageEstimator#changed}, and executes the
     * resulting effects.
     */
    void changed(AppKey application, @Nullable Placement placement) {
        run(now -> estimator.changed(application, placement, now));
    }

    private void run(Function<Instant, List<StreamEffect>> step) {
        runner.run(waiting, null);
        waiting = List.of();
        runner.runTimed(() -> step.apply(Instant.ofEpochMilli(context.currentSystemTimeMs())));
    }
}
