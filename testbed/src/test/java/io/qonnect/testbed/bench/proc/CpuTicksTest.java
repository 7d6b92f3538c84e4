package io.qonnect.testbed.bench.proc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CpuTicksTest {
    @Test
    void parsesLineOfAllCores() {
        // Input columns: user nice system idle iowait irq softirq steal guest guest_nice. Guest time is already
        // included in user time.
        assertThat(CpuTicks.parse("cpu  100 20 30 800 40 1 2 7 50 0")).isEqualTo(new CpuTicks(160, 1000));
    }

    @Test
    void computesShareInUse() {
        assertThat(new CpuTicks(150, 1200).shareSince(new CpuTicks(100, 1000))).isEqualTo(0.25);
        assertThat(new CpuTicks(100, 1000).shareSince(new CpuTicks(100, 1000))).isZero();
    }
}
