package io.qonnect.admission.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs coverage-guided fuzzing of every decoder.
 * {@code -Dqonnect.fuzz.seconds=N} sets the time per decoder, and one decoder runs per core. Starts from the stored
 * corpus, and writes new inputs and a log per decoder to {@code target/fuzz}.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class FuzzTest {
    private static final String SECONDS = System.getProperty("qonnect.fuzz.seconds", "5");

    private static final Pattern EXECUTED = Pattern.compile("stat::number_of_executed_units: *([0-9]+)");

    @ParameterizedTest
    @EnumSource(Decoder.class)
    void findsNoCrash(Decoder decoder) throws IOException, InterruptedException {
        Path work = Files.createDirectories(Path.of("target", "fuzz", decoder.name()));
        Path found = Files.createDirectories(work.resolve("corpus"));
        Path log = work.resolve("log");

        Process fuzzer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "com.code_intelligence.jazzer.Jazzer",
                        "--target_class=" + FuzzTarget.class.getName(),
                        "--target_args=" + decoder,
                        "--instrumentation_includes=" + instrumented(decoder),
                        "--reproducer_path=" + work,
                        "-max_total_time=" + SECONDS,
                        "-max_len=16384",
                        "-timeout=60",
                        "-rss_limit_mb=2048",
                        "-print_final_stats=1",
                        "-dict=" + Path.of("src", "test", "resources", "fuzz", "words.dict"),
                        "-artifact_prefix=" + work + "/",
                        found.toString(),
                        Corpus.folder(decoder).toString(),
                        Corpus.examples(decoder).toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        int code = fuzzer.waitFor();
        System.out.println(figures(decoder, Files.readString(log), work));
        assertThat(code).as("see " + log).isZero();
    }

    /** Returns a summary of one fuzzing run: the numbers of executions, crashes and new corpus inputs. */
    private static String figures(Decoder decoder, String log, Path work) throws IOException {
        Matcher executed = EXECUTED.matcher(log);
        long crashes;
        try (Stream<Path> files = Files.list(work)) {
            crashes = files.filter(f -> f.getFileName().toString().startsWith("crash-"))
                    .count();
        }
        try (Stream<Path> files = Files.list(work.resolve("corpus"))) {
            return "fuzzed " + decoder + ": " + (executed.find() ? executed.group(1) : "no") + " executions, " + crashes
                    + " crashes, " + files.count() + " inputs added to the corpus";
        }
    }

    /**
     * Returns the packages to instrument. Jackson's data binding is left out: instrumented, it handles only 40 records
     * a second, and Jackson's own fuzzing covers it.
     */
    private static String instrumented(Decoder decoder) {
        String json = decoder == Decoder.record ? "core.json" : "core";
        return "io.qonnect.**:org.snakeyaml.**:com.fasterxml.jackson." + json + ".**";
    }
}
