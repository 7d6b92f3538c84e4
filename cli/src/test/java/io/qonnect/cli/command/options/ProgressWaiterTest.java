package io.qonnect.cli.command.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.status.progress.OperationProgress.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressWaiterTest {
    @Test
    void printsOnlyNewSentences() {
        assertThat(ProgressWaiter.newSentences(List.of("a moves", "b moves"), List.of("a is Available", "b moves")))
                .containsExactly("a is Available");
    }

    /**
     * An accepted wish must not get the exit code that means "nothing was changed". A user who believed that would
     * publish another wish or give up the cluster.
     */
    @Test
    void acceptedWishesGetTheExitCodeForUnknown() {
        assertThat(ProgressWaiter.exitCode(Outcome.Done)).isEqualTo(ExitCode.OK);
        assertThat(ProgressWaiter.exitCode(Outcome.Pending)).isEqualTo(ExitCode.UNKNOWN);
        assertThat(ProgressWaiter.exitCode(Outcome.LeftAlone)).isEqualTo(ExitCode.UNKNOWN);
        assertThat(ProgressWaiter.exitCode(Outcome.OpenOnLostCluster)).isEqualTo(ExitCode.UNKNOWN);
        assertThat(ProgressWaiter.exitCode(Outcome.DataLeft)).isEqualTo(ExitCode.UNKNOWN);
    }
}
