package io.qonnect.routes.process;

import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadInput;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The queue from the Kafka, etcd and Camel adapters to the main loop. The items of each adapter stay in order. Thread
 * safe.
 */
public final class Mailbox {
    /**
     * Maximum number of queued record batches. At this limit, readers block and the remaining records stay in Kafka.
     */
    private static final int MAX_BATCHES = 64;

    private final LinkedBlockingQueue<Batch> queue = new LinkedBlockingQueue<>();
    private final Semaphore freeSlots = new Semaphore(MAX_BATCHES);

    private record Batch(List<LeadLoopMessage> items, boolean counted) {}

    /** Adds records; blocks while too many batches are queued. */
    public void putRecords(List<LeadLoopMessage> items) throws InterruptedException {
        if (!items.isEmpty()) {
            freeSlots.acquire();
            queue.add(new Batch(List.copyOf(items), true));
        }
    }

    /** Adds an item without blocking. */
    public void post(LeadLoopMessage item) {
        queue.add(new Batch(List.of(item), false));
    }

    /** Adds an input for the decision logic with the present time, without blocking. */
    public void postInput(LeadInput input) {
        post(new LeadLoopMessage.CoreInput(InputArrival.untraced(System.nanoTime(), Instant.now()), input));
    }

    /** Returns the next items; null = none arrived within {@code waitNanos}. */
    @Nullable
    List<LeadLoopMessage> take(long waitNanos) throws InterruptedException {
        Batch batch = waitNanos <= 0 ? queue.poll() : queue.poll(waitNanos, TimeUnit.NANOSECONDS);
        if (batch == null) {
            return null;
        }
        if (batch.counted) {
            freeSlots.release();
        }
        return batch.items;
    }
}
