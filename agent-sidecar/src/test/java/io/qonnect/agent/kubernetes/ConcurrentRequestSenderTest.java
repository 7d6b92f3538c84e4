package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.agent.reconcile.api.ApiFailure;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConcurrentRequestSenderTest {

    @Test
    void hasAllRequestsUnderWayAtOnce() throws ApiFailure {
        Phaser allArrived = new Phaser(3);
        List<ConcurrentRequestSender.Request<String>> requests = List.of("a", "b", "c").stream()
                .<ConcurrentRequestSender.Request<String>>map(name -> () -> {
                    allArrived.arriveAndAwaitAdvance();
                    return name;
                })
                .toList();

        assertThat(ConcurrentRequestSender.sendAll(requests, task -> new Thread(task).start()))
                .containsExactly("a", "b", "c");
    }

    @Test
    void throwsTheFirstFailureOnlyAfterAllRequestsHaveEnded() {
        ApiFailure first = new ApiFailure(422, "Invalid", "first");
        Thread caller = Thread.currentThread();
        AtomicBoolean ended = new AtomicBoolean();
        AtomicBoolean isFirst = new AtomicBoolean(true);
        Executor secondInBackground = task -> {
            if (isFirst.getAndSet(false)) {
                task.run();
            } else {
                new Thread(task).start();
            }
        };
        List<ConcurrentRequestSender.Request<Boolean>> requests = List.of(
                () -> {
                    throw first;
                },
                () -> {
                    while (caller.isAlive() && caller.getState() != Thread.State.WAITING) {
                        Thread.onSpinWait();
                    }
                    return ended.getAndSet(true);
                },
                () -> {
                    throw new ApiFailure(403, "Forbidden", "last");
                });

        assertThatThrownBy(() -> ConcurrentRequestSender.sendAll(requests, secondInBackground))
                .isSameAs(first);
        assertThat(ended).isTrue();
    }
}
