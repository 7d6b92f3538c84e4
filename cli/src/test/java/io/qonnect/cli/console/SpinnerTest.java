package io.qonnect.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SpinnerTest {
    private final StringWriter out = new StringWriter();

    @Test
    void printsPlainLinesWithoutTerminal() {
        try (Spinner spinner = Spinner.start(new PrintWriter(out), false, "starting")) {
            spinner.update("half");
            spinner.update("half, more", "more");
            spinner.update("more", "");
            spinner.printLine("done");
        }
        assertThat(out.toString().lines()).containsExactly("half", "more", "done");
    }

    @Test
    void drawsNothingForShortOperations() {
        try (Spinner spinner = Spinner.start(new PrintWriter(out), true, "starting")) {
            spinner.update("half");
        }
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void turnsAndStaysOnOneLine() {
        assertThat(Spinner.frame(0, "placing")).isEqualTo("\r\u001b[K\u001b[?7l| placing\u001b[?7h");
        assertThat(Spinner.frame(Duration.ofMillis(100).toNanos(), "placing"))
                .isEqualTo("\r\u001b[K\u001b[?7l/ placing\u001b[?7h");
        assertThat(Spinner.frame(0, "x".repeat(200)))
                .startsWith("\r\u001b[K\u001b[?7l| x")
                .hasSize("\r\u001b[K\u001b[?7l\u001b[?7h".length() + 100)
                .endsWith("...\u001b[?7h");
    }
}
