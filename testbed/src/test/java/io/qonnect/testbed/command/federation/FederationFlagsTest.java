package io.qonnect.testbed.command.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.testbed.example.ExampleWorld;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class FederationFlagsTest {
    @Test
    void repeatsTheNumbersOfServersAndStreamsInstances() {
        FederationFlags flags = CommandLine.populateCommand(new FederationFlags(), "--servers=3", "--streams=4");

        assertThat(flags.text()).isEqualTo("--members 9 --leads 3 --profile fast --streams 4 --servers 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--clusters=kube", "--clusters=real", "--members=3"})
    void refusesOtherClustersForAnExample(String flag) {
        FederationFlags flags = CommandLine.populateCommand(new FederationFlags(), flag);

        assertThatThrownBy(() -> flags.useExample(ExampleWorld.named("regions")))
                .hasMessageContaining("its own 9 simulated clusters");
    }
}
