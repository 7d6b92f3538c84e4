package io.qonnect.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.RecordedGateway;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AdviceUpdaterTest {
    private static final Duration STEP_CPU = Duration.ofSeconds(2);

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    private final GatewayModels models = gateway.models();
    private long cpuNanos;
    private boolean inStep;

    @AutoClose
    private final AdviceUpdater updater = new AdviceUpdater(models, gateway::now, this::readCpu);

    /** Lets each step that does any work take {@link #STEP_CPU}. */
    private long readCpu() {
        if (inStep) {
            cpuNanos += STEP_CPU.toNanos();
            gateway.pass(STEP_CPU);
        }
        inStep = !inStep;
        return cpuNanos;
    }

    @Test
    void usesNoMoreThanItsShareOfACoreAndStillAnswersEveryQuestion() {
        Instant start = gateway.now();
        do {
            models.present().caughtUp(gateway.now());
            gateway.pass(updater.step());
            assertThat((double) cpuNanos)
                    .isLessThanOrEqualTo(AdviceUpdater.BURST.toNanos()
                            + AdviceUpdater.CPU_SHARE
                                    * Duration.between(start, gateway.now()).toNanos()
                            + 1);
        } while (models.advisor().hasWork());

        assertThat(Duration.ofNanos(cpuNanos)).isGreaterThan(AdviceUpdater.BURST.multipliedBy(2));
        assertThat(models.advisor().report(any -> true).notExamined()).isEmpty();
    }

    @Test
    void computesNothingFromStaleRecords() {
        gateway.pass(Duration.ofMinutes(1));

        assertThat(updater.step()).isPositive();
        assertThat(cpuNanos).isZero();
        assertThat(gateway.as("admin")
                        .get("/advice")
                        .is(200)
                        .json()
                        .at("/remarks/0")
                        .asText())
                .isEqualTo("Nothing has been examined yet.");
    }

    @Test
    void goesOnAfterAnError() {
        AtomicBoolean fails = new AtomicBoolean(true);
        models.present().caughtUp(gateway.now());
        try (AdviceUpdater failing = new AdviceUpdater(models, gateway::now, () -> {
            if (fails.getAndSet(false)) {
                throw new StackOverflowError("planted");
            }
            return 0;
        })) {
            assertThat(failing.stepAndLogFailure()).isEqualTo(AdviceUpdater.REST_AFTER_FAILURE);
            assertThat(failing.stepAndLogFailure()).isZero();
            assertThat(models.advisor().hasWork()).isTrue();
        }
    }
}
