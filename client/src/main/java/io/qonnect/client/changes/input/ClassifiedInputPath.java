package io.qonnect.client.changes.input;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.PaperFormatConverter;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.name.DnsLabel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An input of {@code publish}, classified by its path.
 *
 * @param form the type of input
 * @param path a file for a single file or a chart archive, and a folder for all other forms
 */
public record ClassifiedInputPath(InputType form, Path path) {
    /** Name of the application document in a folder. */
    public static final String DOCUMENT = "application.yaml";

    private static final String CHART = "Chart.yaml";
    private static final Set<String> KUSTOMIZATIONS =
            Set.of("kustomization.yaml", "kustomization.yml", "Kustomization");

    /** Matches the {@code apiVersion} line that identifies an application even if its YAML is broken. */
    private static final Pattern OUR_VERSION = Pattern.compile("(?m)^apiVersion:\\h*[\"']?qonnect\\.io/");

    /** The type of input. */
    public enum InputType {
        /** A file with an application or with manifests. */
        File,
        /** A folder that has only manifests. */
        Folder,
        /** A folder with several applications. */
        Applications,
        /** A Helm chart, as a folder or an archive. */
        Chart,
        Kustomization
    }

    /** Classifies a path. Folders are searched; a file is not opened, since it may be a pipe. */
    public static ClassifiedInputPath of(Path inputPath) {
        String name = name(inputPath);
        if (Files.isDirectory(inputPath)) {
            return ofFolder(inputPath);
        }
        if (name.equals(CHART) || KUSTOMIZATIONS.contains(name)) {
            Path folder = inputPath.getParent() == null ? Path.of(".") : inputPath.getParent();
            return new ClassifiedInputPath(name.equals(CHART) ? InputType.Chart : InputType.Kustomization, folder);
        }
        return new ClassifiedInputPath(name.endsWith(".tgz") ? InputType.Chart : InputType.File, inputPath);
    }

    private static ClassifiedInputPath ofFolder(Path folder) {
        Path document = folder.resolve(DOCUMENT);
        if (Files.exists(document)) {
            return new ClassifiedInputPath(InputType.File, document);
        }
        if (Files.exists(folder.resolve(CHART))) {
            return new ClassifiedInputPath(InputType.Chart, folder);
        }
        if (KUSTOMIZATIONS.stream().map(folder::resolve).anyMatch(Files::exists)) {
            return new ClassifiedInputPath(InputType.Kustomization, folder);
        }
        List<Path> applications = applications(folder);
        return switch (applications.size()) {
            case 0 -> new ClassifiedInputPath(InputType.Folder, folder);
            case 1 -> new ClassifiedInputPath(InputType.File, applications.get(0));
            default -> new ClassifiedInputPath(InputType.Applications, folder);
        };
    }

    /**
     * Returns the default name of an application that is built from this source; empty when the path contains no valid
     * name. A Kustomization in {@code shop/base} is named {@code shop}, and one in {@code shop/overlays/prod} is named
     * {@code shop-prod}.
     */
    public Optional<String> name() {
        Path at = path.toAbsolutePath().normalize();
        String own = name(at).replaceFirst("(-v?\\d+\\.[^/]*)?\\.tgz$|\\.(ya?ml|json)$", "");
        Path above = at.resolveSibling("");
        if (form == InputType.Kustomization && own.equals("base")) {
            own = name(above);
        } else if (form == InputType.Kustomization && name(above).equals("overlays")) {
            own = name(above.resolveSibling("")) + "-" + own;
        }
        return Optional.of(own).filter(DnsLabel::is);
    }

    private static String name(Path path) {
        return path.getFileName() == null ? "" : path.getFileName().toString();
    }

    /** Whether another program, helm or kubectl, renders the manifests. */
    public boolean isRendered() {
        return form == InputType.Chart || form == InputType.Kustomization;
    }

    /** Whether the folder has manifests. */
    public boolean hasManifests() {
        return !files(path).isEmpty();
    }

    /** Returns the files in a folder that are applications, sorted by name. */
    public static List<Path> applications(Path folder) {
        return files(folder).stream().filter(file -> isApplication(bytes(file))).toList();
    }

    /** Returns the YAML and JSON files in a folder, sorted by name. Hidden files are left out. */
    public static List<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("(?i)[^.].*\\.(ya?ml|json)"))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            return List.of(); // the error is reported when the folder's document is read
        }
    }

    /** Whether a text is an application, valid or not. */
    static boolean isApplication(byte[] text) {
        return StrictDocumentParser.inspect(text)
                .document()
                .map(document -> PaperFormatConverter.is(document) || isOurs(document))
                .orElseGet(() -> OUR_VERSION
                        .matcher(new String(text, StandardCharsets.UTF_8))
                        .find());
    }

    private static boolean isOurs(LocatedValue document) {
        String version = document.value().path("apiVersion").asText();
        return document.value().path("kind").asText().equals(ApplicationReader.KIND)
                && (version.isEmpty() || version.startsWith("qonnect.io/"));
    }

    static boolean isKustomization(byte[] text) {
        return StrictDocumentParser.inspect(text)
                .document()
                .filter(document -> document.value().path("apiVersion").asText().startsWith("kustomize.config.k8s.io/"))
                .isPresent();
    }

    /** Whether a readable file has no Kubernetes object in it, such as a values file. */
    static boolean hasNoObject(Path file) {
        return StrictDocumentParser.readFile(bytes(file))
                .value()
                .filter(documents -> documents.stream()
                        .map(LocatedValue::value)
                        .noneMatch(object -> object.has("kind") || object.has("apiVersion")))
                .isPresent();
    }

    private static byte[] bytes(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(StrictDocumentParser.LIMIT + 1);
        } catch (IOException unreadable) {
            return new byte[0]; // the error is reported when the file is published
        }
    }
}
