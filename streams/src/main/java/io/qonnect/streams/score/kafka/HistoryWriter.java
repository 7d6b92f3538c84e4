package io.qonnect.streams.score.kafka;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.streams.core.Effect;
import io.qonnect.streams.history.Accountant;
import io.qonnect.streams.kafka.EffectRunner;
import io.qonnect.streams.score.ScoreCore;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.jspecify.annotations.Nullable;

/** Runs an {@link Accountant} in the task of Score. It has its own runner, so that its failures do not stop scoring. */
final class HistoryWriter {
    private final ProcessorContext<byte[], byte[]> context;
    private final EffectRunner runner;
    private final Accountant accountant;

    /** Effects of the start, which wait because a processor cannot forward records during {@code init}. */
    private List<Effect> waiting;

    /** @param score is restored already */
    HistoryWriter(ProcessorContext<byte[], byte[]> context, String source, ScoreCore score) {
        this.context = context;
        // a source of its own, because each runner numbers its records
        this.runner = new EffectRunner(context, ScoreTopology.HISTORY, source + "-history");
        Instant now = Instant.ofEpochMilli(context.currentSystemTimeMs());
        this.accountant = new Accountant(score, now);
        runner.restoreAll(accountant::restore);
        this.waiting = accountant.start(now);
        context.schedule(Accountant.SAMPLE_INTERVAL, PunctuationType.WALL_CLOCK_TIME, at -> run(accountant::sample));
    }

    /** See {@link Accountant#changed}. */
    void changed(AppKey application, @Nullable Placement placement) {
        run(now -> accountant.changed(application, placement, now));
    }

    private void run(Function<Instant, List<Effect>> step) {
        runner.run(waiting, null);
        waiting = List.of();
        runner.runTimed(() -> step.apply(Instant.ofEpochMilli(context.currentSystemTimeMs())));
    }
}
