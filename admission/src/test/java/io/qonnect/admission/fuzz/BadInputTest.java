package io.qonnect.admission.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.qonnect.admission.fixture.BadInput;
import io.qonnect.admission.fixture.BadInputs;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that each bad input is refused with its code, in little memory. */
class BadInputTest {
    /**
     * Limit for the total bytes allocated, including garbage. A separate test checks that the live data fits into a
     * heap of 64 MB.
     */
    private static final long MOST_BYTES = 192L * 1024 * 1024;

    static List<BadInput> inputs() {
        return BadInputs.all();
    }

    /** The timeout stops a reader whose time grows with the square of its input, which would take minutes. */
    @Timeout(30)
    @ParameterizedTest(name = "{0}")
    @MethodSource("inputs")
    void isAnsweredWithItsCode(BadInput input) {
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long allocated = thread.getCurrentThreadAllocatedBytes();
        List<Problem> problems = input.problems();
        allocated = thread.getCurrentThreadAllocatedBytes() - allocated;
        assertThat(problems.isEmpty() ? BadInput.TAKEN : problems.get(0).code())
                .as(() -> problems.stream().map(Problem::sentence).toList().toString())
                .isEqualTo(input.code());
        assertThat(allocated).as("bytes allocated").isLessThanOrEqualTo(MOST_BYTES);
        assertThat(problems)
                .hasSizeLessThanOrEqualTo(ProblemCollector.MAX_PROBLEMS)
                .allSatisfy(p -> {
                    assertThat(p.code()).matches("[A-Z][A-Z_0-9]+");
                    assertThat(p.sentence())
                            .endsWith(".")
                            .hasSizeLessThan(2_000)
                            .doesNotContain("java.", "Exception")
                            .doesNotContainPattern("\\p{Cntrl}");
                });
    }

    @Test
    void needsNoMoreThanAHeapOf64Megabytes() throws IOException, InterruptedException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Process process = new ProcessBuilder(
                        java.toString(),
                        "-Xmx64m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SmallHeapMain.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).isEqualToIgnoringNewLines("read " + BadInputs.all().size());
    }
}
