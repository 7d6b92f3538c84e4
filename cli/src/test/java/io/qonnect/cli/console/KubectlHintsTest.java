package io.qonnect.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that familiar kubectl commands produce a hint at the matching QONNECT command. */
class KubectlHintsTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String line) {
        return Main.run(new PrintWriter(out), new PrintWriter(err), line.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "create -f app.yaml, apply -f FILE",
        "status, get apps",
        "get deployments, get components",
        "top nodes, top clusters",
        "rollout restart app/shop, apply -f FILE",
        "wait app/shop --for=condition=Ready, rollout status APP",
        "delete apps -l team=a, get apps -l SELECTOR -o name",
        "get nodes, get clusters",
        "delete cluster fog-1, remove NAME",
        "delete -f app.yaml, delete app NAME",
        "drain fog-1 --ignore-daemonsets --delete-emptydir-data, drain NAME --wait",
        "drain fog-1 --grace-period=5, drain NAME --wait",
    })
    void suggestsTheMatchingCommand(String tried, String here) {
        assertThat(run(tried)).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString())
                .contains("\nThe command here is: ./qonnect " + here + "\n")
                .doesNotContain("Did you mean");
        assertThat(Main.commandLine("./qonnect").parseArgs(here.split(" ")).errors())
                .isEmpty();
    }

    @Test
    void showsHelpForHelpCommand() {
        assertThat(run("help")).isZero();
        assertThat(out.toString()).startsWith("Usage: qonnect ");
        assertThat(run("help publish")).isZero();
        assertThat(out.toString()).contains("Usage: qonnect publish ");
        assertThat(run("help nothing")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("'nothing'").endsWith("See: ./qonnect --help\n");
    }

    @Test
    void acceptsApplyForPublish() {
        assertThat(run("apply -f ../examples/bookinfo --dry-run=client -o name"))
                .isZero();
        assertThat(out.toString()).isEqualTo("application/bookinfo/bookinfo\n");
    }

    @Test
    void refusesUrlAsFile() {
        assertThat(run("apply -f https://example.org/app.yaml")).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString())
                .contains(
                        "https://example.org/app.yaml: the document is on the web; it must be a readable file. Fetch it"
                                + " first: curl -fsSLO https://example.org/app.yaml.");
    }
}
