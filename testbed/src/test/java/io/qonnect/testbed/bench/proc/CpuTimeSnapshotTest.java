package io.qonnect.testbed.bench.proc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class CpuTimeSnapshotTest {
    private final CpuTimeSnapshot before = new CpuTimeSnapshot(
            0, Map.of("lead-1", 1.0, "agent-a", 2.0, "broker", 3.0, "etcd", 4.0, "a-apiserver", 5.0), 7);
    private final CpuTimeSnapshot after = new CpuTimeSnapshot(
            2_000_000_000L, Map.of("lead-1", 1.5, "agent-a", 2.25, "broker", 4.0, "a-apiserver", 25.0), 7.5);

    @Test
    void sumsByOwner() {
        assertThat(after.since(before))
                .isEqualTo(Map.of(
                        ProcessCategory.qonnect,
                        0.75,
                        ProcessCategory.kafka,
                        1.0,
                        ProcessCategory.etcd,
                        0.0,
                        ProcessCategory.members,
                        20.0,
                        ProcessCategory.bench,
                        0.5));
    }

    @Test
    void listsEndedParts() {
        assertThat(after.ended(before)).containsExactly("etcd");
    }

    @Test
    void computesShareOfOneCore() {
        assertThat(after.share("lead-1", before)).isEqualTo(0.25);
        assertThat(after.share("etcd", before)).isNaN();
    }

    @Test
    void dividesForReport() {
        assertThat(after.since(before, 0.5)).containsEntry("qonnect", 1.5).containsEntry("members", 40.0);
    }
}
