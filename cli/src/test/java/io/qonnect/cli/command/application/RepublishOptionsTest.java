package io.qonnect.cli.command.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RepublishOptionsTest {
    @Test
    void dryRunHoldsOnlyForTheCommandLineThatAsksForIt() {
        RollbackCommand command = new RollbackCommand();
        CommandLine parser = new CommandLine(command);

        parser.parseArgs("shop", "--dry-run=server", "-o", "json", "--take-over");
        assertThat(command.options.isDryRun()).isTrue();
        assertThat(command.options.takeOver.headers().takeOver()).isTrue();

        parser.parseArgs("shop", "-o", "json");
        assertThat(command.options.isDryRun()).isFalse();
        assertThatThrownBy(command.options::check).hasMessageContaining("give both");
        assertThatThrownBy(() -> parser.parseArgs("shop", "--dry-run=client")).hasMessageContaining("server");
    }
}
