package io.qonnect.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandardOutputTest {
    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @ValueSource(strings = {"version", "--help", "completion"})
    void failsWhenOutputCannotBeWritten(String command) {
        assertThat(run("No space left on device", command)).isEqualTo(ExitCode.UNKNOWN);
        assertThat(err.toString())
                .isEqualTo("Standard output cannot be written: No space left on device. The output is incomplete,"
                        + " and changes may have been made.\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"version", "--help", "completion"})
    void endsSilentlyWhenTheReaderIsGone(String command) {
        assertThat(run("Broken pipe", command)).isEqualTo(ExitCode.UNREAD);
        assertThat(err.toString()).isEmpty();
    }

    private int run(String fault, String command) {
        OutputStream broken = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException(fault);
            }
        };
        PrintWriter out = new PrintWriter(new OutputStreamWriter(new StandardOutput(broken), StandardCharsets.UTF_8));
        return command.equals("completion")
                ? Main.run(out, new PrintWriter(err), command, "bash")
                : Main.run(out, new PrintWriter(err), command);
    }
}
