package io.qonnect.client.changes.seal;

import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.YamlSpan;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.ClassifiedInputPath;
import io.qonnect.client.changes.input.InputProblemFormatter;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.seal.PublicSealingKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files that {@code qonnect seal} is given, with the files of their folders and those that their applications name. */
public final class SecretsFileSet {
    /** The name that stands for standard input. */
    public static final Path STANDARD_INPUT = Path.of("-");

    /** A file that was read. */
    public record Member(Path path, SecretsFile content) {
        public String name() {
            return nameOf(path);
        }
    }

    private final @Nullable String namespace;
    private final InputStream standardInput;

    /** The namespace of each file that an application names, by the file's real path. */
    private final Map<Path, String> namespaces = new HashMap<>();

    private final Map<Path, Member> members = new LinkedHashMap<>();
    private final Map<Path, List<Problem>> problems = new LinkedHashMap<>();

    private SecretsFileSet(@Nullable String namespace, InputStream standardInput) {
        this.namespace = namespace;
        this.standardInput = standardInput;
    }

    /**
     * Reads files and folders. As with kubectl, the subfolders of a folder are left out.
     *
     * @param namespace null = the one that each document, or its application, states
     * @throws RequestFailed Refused with the problems of all files
     */
    public static List<Member> read(List<Path> paths, @Nullable String namespace, InputStream standardInput) {
        SecretsFileSet set = new SecretsFileSet(namespace, standardInput);
        for (Path path : paths) {
            if (!Files.isDirectory(path)) {
                set.add(path);
            } else if (ClassifiedInputPath.of(path).form() == ClassifiedInputPath.InputType.Chart) {
                throw RequestFailed.refused(
                        path + " is a Helm chart, whose templates cannot be sealed. Seal what `helm template`"
                                + " prints, or publish the chart: publish seals by itself.");
            } else if (ClassifiedInputPath.files(path).isEmpty()) {
                throw RequestFailed.refused(
                        path + " has no YAML or JSON file, or cannot be read. Subfolders are left out: name them.");
            } else {
                ClassifiedInputPath.files(path).forEach(set::add);
            }
        }
        if (!set.problems.isEmpty()) {
            throw refusal(set.problems.values().stream().flatMap(List::stream).toList());
        }
        return List.copyOf(set.members.values());
    }

    private void add(Path file) {
        Path id = identity(file);
        if (!members.containsKey(id) && !problems.containsKey(id)) {
            load(file, namespace)
                    .ifPresent(content -> content.manifestFiles()
                            .forEach(entry -> addManifestFile(file, entry.getKey(), entry.getValue())));
        }
    }

    /** Reads a file that an application names. A file that was read before, as part of a folder, is read again. */
    private void addManifestFile(Path application, String name, String own) {
        Path folder = Objects.requireNonNullElse(application.getParent(), Path.of(""));
        Optional<Path> file = resolve(folder, name);
        if (file.isEmpty()) {
            problems.put(
                    identity(application),
                    List.of(new Problem(
                            ErrorCodes.NO_FILE,
                            "manifestFiles",
                            0,
                            0,
                            "names " + SafeText.quoted(name),
                            "it must be a file beside the application or below it",
                            "Correct the name",
                            nameOf(application))));
            return;
        }
        Path id = identity(file.get());
        String earlier = namespaces.put(id, own);
        problems.remove(id);
        boolean hasValues = load(file.get(), own)
                .filter(content -> !content.clearValues().isEmpty())
                .isPresent();
        if (hasValues && earlier != null && !earlier.equals(own)) {
            throw RequestFailed.refused(
                    nameOf(file.get()) + " has Secrets of applications in the namespaces " + earlier + " and " + own
                            + ". A sealed value opens in one namespace only, so give each application its own file.");
        }
    }

    private static Optional<Path> resolve(Path folder, String name) {
        try {
            Path file = folder.resolve(name).normalize();
            return Optional.of(file)
                    .filter(any -> file.toAbsolutePath()
                            .normalize()
                            .startsWith(folder.toAbsolutePath().normalize()));
        } catch (InvalidPathException noName) {
            return Optional.empty();
        }
    }

    private Optional<SecretsFile> load(Path file, @Nullable String own) {
        Path id = identity(file);
        ReadResult<SecretsFile> read;
        try (InputStream in = file.equals(STANDARD_INPUT) ? standardInput : Files.newInputStream(file)) {
            read = SecretsFile.read(in.readNBytes(StrictDocumentParser.LIMIT + 1), own);
        } catch (IOException e) {
            read = ReadResult.refused(List.of(InputProblemFormatter.unreadable(file, e)));
        }
        if (read.isOk()) {
            members.put(id, new Member(file, read.orElseThrow()));
        } else {
            problems.put(
                    id,
                    read.problems().stream()
                            .map(problem -> problem.withFile(nameOf(file)))
                            .toList());
        }
        return read.value();
    }

    /** Returns the same path for all names of a file. */
    private static Path identity(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException missing) {
            return file; // reading the file reports the problem
        }
    }

    private static String nameOf(Path file) {
        return file.equals(STANDARD_INPUT) ? "standard input" : file.toString();
    }

    /** Returns the sealed text of a file, or fails with its problem. */
    public static String seal(Member file, PublicSealingKey key) {
        ReadResult<String> sealed = file.content().seal(key);
        return sealed.value()
                .orElseThrow(() -> refusal(sealed.problems().stream()
                        .map(problem -> problem.withFile(file.name()))
                        .toList()));
    }

    private static RequestFailed refusal(List<Problem> problems) {
        return RequestFailed.refused(Stream.concat(
                        problems.stream().map(Problem::sentence),
                        Stream.of("Nothing was sealed. Error code: "
                                + problems.get(0).code()))
                .toList());
    }

    /** Replaces the content of a file in one step, so that a crash cannot lose its values. Its permissions and links to it stay. */
    public static void write(Member file, String text) throws IOException {
        Path real = file.path().toRealPath();
        Path next = Files.createTempFile(Objects.requireNonNull(real.getParent()), ".sealed", ".tmp");
        try {
            Files.writeString(next, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            if (Files.getFileStore(real).supportsFileAttributeView("posix")) {
                Files.setPosixFilePermissions(next, Files.getPosixFilePermissions(real));
            }
            if (!YamlSpan.decode(Files.readAllBytes(real)).equals(file.content().text())) {
                throw RequestFailed.notAccepted(
                        file.name() + " was changed while this command ran, and is not sealed. Run the command again.");
            }
            Files.move(next, real, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
