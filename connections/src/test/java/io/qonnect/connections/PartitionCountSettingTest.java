package io.qonnect.connections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartitionCountSettingTest {

    @Test
    void refusesASettingOutOfRange() {
        List<String> problems = new ArrayList<>();

        PartitionCountSetting.read(new EnvironmentReader(Map.of("QONNECT_PARTITIONS", "0"), problems));

        assertThat(problems).containsExactly("QONNECT_PARTITIONS is \"0\"; it must be a whole number from 1 to 256.");
    }
}
