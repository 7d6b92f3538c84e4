package io.qonnect.streams.kafka;

import java.time.Duration;
import org.apache.kafka.streams.processor.Cancellable;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.jspecify.annotations.Nullable;

/** Runs an action once, right after a task has started. Processors cannot forward records during {@code init}. */
public final class StartupPunctuator {
    private @Nullable Cancellable punctuation;

    private StartupPunctuator() {}

    public static void scheduleOnce(ProcessorContext<byte[], byte[]> context, Runnable action) {
        StartupPunctuator once = new StartupPunctuator();
        once.punctuation = context.schedule(Duration.ofMillis(1), PunctuationType.WALL_CLOCK_TIME, at -> {
            Cancellable running = once.punctuation;
            if (running != null) {
                running.cancel();
            }
            action.run();
        });
    }
}
