package io.qonnect.testbed.command.federation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class FederationFlagsTest {
    @Test
    void repeatsTheNumbersOfServersAndStreamsInstances() {
        FederationFlags flags = CommandLine.populateCommand(new FederationFlags(), "--servers=3", "--streams=4");

        assertThat(flags.text()).isEqualTo("--members 9 --leads 3 --profile fast --streams 4 --servers 3");
    }
}
