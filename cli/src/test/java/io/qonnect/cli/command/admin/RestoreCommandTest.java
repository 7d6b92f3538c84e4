package io.qonnect.cli.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RestoreCommandTest {
    @Test
    void clustersThatAreRegisteredAlreadyDoNotLookLikeFailures() {
        assertThat(RestoreCommand.registrations(0, 3)).isEqualTo("Every cluster of the backup is registered already.");
        assertThat(RestoreCommand.registrations(1, 3)).endsWith("the federation has the rest already.");
        assertThat(RestoreCommand.registrations(3, 3)).isEqualTo("3 of 3 clusters registered.");
    }
}
