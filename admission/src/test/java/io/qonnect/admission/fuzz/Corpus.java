package io.qonnect.admission.fuzz;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The fuzzing corpus in the repository: inputs that cover different code paths, plus every input that ever caused a
 * crash.
 */
final class Corpus {
    private static final Path FOLDER = Path.of("src", "test", "resources", "fuzz");
    private static final Path GOLDEN = Path.of("..", "kb-topics", "src", "test", "resources", "golden");
    private static final Path APPLICATIONS = Path.of("src", "test", "resources", "application");

    private Corpus() {}

    static Path folder(Decoder decoder) {
        return FOLDER.resolve(decoder.name());
    }

    /** Returns the folder with valid inputs for a decoder. */
    static Path examples(Decoder decoder) {
        return decoder == Decoder.record ? GOLDEN : APPLICATIONS;
    }

    /** Returns the starting points of mutations: the stored corpus and valid examples. */
    static List<byte[]> of(Decoder decoder) {
        return Stream.concat(files(folder(decoder)).stream(), files(examples(decoder)).stream())
                .map(Corpus::bytes)
                .toList();
    }

    static List<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
