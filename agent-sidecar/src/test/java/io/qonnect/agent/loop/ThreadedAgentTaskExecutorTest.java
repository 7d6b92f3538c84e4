package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ThreadedAgentTaskExecutorTest {
    private static final AppKey SHOP = AppKey.parse("shop");

    private final BlockingQueue<Throwable> told = new LinkedBlockingQueue<>();

    /**
     * The system may refuse to create another thread. If that error were lost, the agent would send heartbeats but do
     * nothing for the application.
     */
    @Test
    void passesErrorsToTheHandler() throws InterruptedException {
        Error worst = new OutOfMemoryError("unable to create native thread");
        for (Consumer<ThreadedAgentTaskExecutor> begin : List.<Consumer<ThreadedAgentTaskExecutor>>of(
                threads -> threads.work(SHOP, () -> fail(worst)),
                threads -> threads.runInLoop(() -> fail(worst)),
                threads -> threads.later(1, () -> fail(worst)))) {
            try (ThreadedAgentTaskExecutor threads = new ThreadedAgentTaskExecutor(1, told::add)) {
                begin.accept(threads);
                assertThat(told.poll(10, TimeUnit.SECONDS)).isSameAs(worst);
            }
        }
    }

    @Test
    void runsTheNextTaskAfterAFailure() throws InterruptedException {
        try (ThreadedAgentTaskExecutor threads = new ThreadedAgentTaskExecutor(1, told::add)) {
            CountDownLatch next = new CountDownLatch(1);
            threads.work(SHOP, () -> {
                throw new IllegalStateException("a bug");
            });
            threads.work(SHOP, next::countDown);
            assertThat(next.await(10, TimeUnit.SECONDS)).isTrue();
            assertThat(told).isEmpty();
        }
    }

    /** A caller that stayed blocked after the close would keep the whole state of the loop in memory. */
    @Test
    void releasesWaitingCallersOnClose() throws InterruptedException {
        ThreadedAgentTaskExecutor threads = new ThreadedAgentTaskExecutor(1, told::add);
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch asks = new CountDownLatch(1);
        CountDownLatch over = new CountDownLatch(1);
        threads.runInLoop(() -> awaitQuietly(busy));
        Thread asking = new Thread(() -> {
            asks.countDown();
            try {
                threads.read(() -> 1);
            } catch (CancellationException | RejectedExecutionException end) {
                over.countDown();
            }
        });
        asking.start();
        asks.await();

        threads.close();

        assertThat(over.await(10, TimeUnit.SECONDS)).isTrue();
        busy.countDown();
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void fail(Error error) {
        throw error;
    }
}
