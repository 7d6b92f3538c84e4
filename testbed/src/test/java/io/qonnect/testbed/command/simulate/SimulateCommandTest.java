package io.qonnect.testbed.command.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulateCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... args) {
        return Main.run(new PrintWriter(out), new PrintWriter(err), args);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --seeds 5..1             | "5..1" is no range of seeds; write FROM..TO, as 1..300, or one number
            --seeds random:0         | "random:0" is no range of seeds
            --seeds x                | "x" is no range of seeds
            --seeds 1 --replay 7     | --replay runs one seed alone; leave out --seeds.
            --replay -1              | --replay is -1; a seed is 0 or above.
            --threads 0              | --threads is 0; it must be from 1 to 256.
            --scenario load --mutants | --scenario load takes no --mutants, --report or --size.
                    --size huge               | expected one of [small, large]
            --report /no/such/file   | --report is "/no/such/file"; it must be a file in a folder that can be written.
            """)
    void explainsInvalidOptions(String options, String expected) {
        List<String> args = new ArrayList<>(List.of("simulate"));
        args.addAll(List.of(options.split(" ")));
        assertThat(run(args.toArray(String[]::new))).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains(expected);
    }

    @Test
    void startsRandomRangesAtOtherSeeds() {
        SeedRange first = new SeedRange.Converter().convert("random:300");

        assertThat(first.count()).isEqualTo(300);
        assertThat(new SeedRange.Converter().convert("random:300")).isNotEqualTo(first);
        assertThat(new SeedRange.Converter().convert(first.toString())).isEqualTo(first);
    }
}
