package io.qonnect.testbed.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartProgressTest {
    @ParameterizedTest(name = "{0} % of a core: given up after {1} s")
    @CsvSource({"0, 121", "1, 121", "5, 1201", "100, 1201"})
    void waitsWhileTheProcessWorks(int percentOfACore, int seconds) {
        StartProgress progress = new StartProgress(Duration.ofMinutes(2));
        Duration waited = Duration.ZERO;
        while (!progress.isStuck(waited)) {
            waited = waited.plusSeconds(1);
            progress.observe(waited, waited.multipliedBy(percentOfACore).dividedBy(100));
        }

        assertThat(waited).hasSeconds(seconds);
    }
}
