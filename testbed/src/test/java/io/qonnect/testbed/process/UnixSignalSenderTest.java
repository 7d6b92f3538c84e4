package io.qonnect.testbed.process;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.testbed.TestbedException;
import org.junit.jupiter.api.Test;

class UnixSignalSenderTest {
    /** The null signal, for which the kernel only checks that the receiver exists. */
    private static final String HARMLESS = "0";

    @Test
    void refusesIdsThatNameManyProcesses() {
        for (long pid : new long[] {0, -1}) {
            assertThatThrownBy(() -> UnixSignalSender.send(HARMLESS, pid))
                    .isInstanceOf(TestbedException.class)
                    .hasMessageContaining("does not run");
        }
    }
}
