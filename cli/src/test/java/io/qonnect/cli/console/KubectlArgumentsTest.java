package io.qonnect.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KubectlArgumentsTest {
    @ParameterizedTest
    @ValueSource(strings = {"move shop a", "rollback shop", "set qos shop cost=1", "set placement shop --tier any"})
    void completesABareDryRun(String command) {
        assertThat(KubectlArguments.normalize((command + " --dry-run").split(" ")))
                .endsWith("--dry-run=server");
    }
}
