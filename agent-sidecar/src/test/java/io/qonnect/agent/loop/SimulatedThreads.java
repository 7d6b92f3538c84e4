package io.qonnect.agent.loop;

import io.qonnect.kb.name.AppKey;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Supplier;

/**
 * Implements {@link AgentTaskExecutor} on the calling thread: tasks run at once, and delayed tasks run when a test advances the
 * time.
 */
final class SimulatedThreads implements AgentTaskExecutor {
    private final PriorityQueue<Due> due =
            new PriorityQueue<>(Comparator.comparingLong(Due::at).thenComparingLong(Due::number));
    private long now;
    private long number;
    private boolean inLoop = true;

    private record Due(long at, long number, Runnable task) {}

    @Override
    public void runInLoop(Runnable task) {
        runAs(true, task);
    }

    @Override
    public void later(long millis, Runnable task) {
        due.add(new Due(now + millis, number++, task));
    }

    @Override
    public void work(AppKey application, Runnable task) {
        runAs(false, task);
    }

    @Override
    public <T> T read(Supplier<T> question) {
        List<T> answer = new ArrayList<>();
        runInLoop(() -> answer.add(question.get()));
        return answer.get(0);
    }

    @Override
    public boolean isInLoop() {
        return inLoop;
    }

    /** Runs a task in the role of the event loop or of a worker, so that every test notices access from the wrong thread. */
    private void runAs(boolean loop, Runnable task) {
        boolean before = inLoop;
        inLoop = loop;
        try {
            task.run();
        } finally {
            inLoop = before;
        }
    }

    /** Returns a clock that shows the simulated time. */
    Clock clock() {
        return new Clock() {
            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }

            @Override
            public Instant instant() {
                return Instant.ofEpochMilli(now);
            }
        };
    }

    /** Returns whether no task is due within the next hour, which means that only daily tasks remain. */
    boolean idle() {
        return due.stream().noneMatch(next -> next.at() <= now + 3_600_000);
    }

    void pass(long millis) {
        long end = now + millis;
        while (!due.isEmpty() && due.peek().at() <= end) {
            Due next = due.remove();
            now = next.at();
            next.task().run();
        }
        now = end;
    }
}
