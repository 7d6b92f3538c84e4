package io.qonnect.client.changes.input;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.document.AmbiguousScalarDetector;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.changes.input.helm.Chart;
import io.qonnect.client.changes.input.kustomize.KustomizationRenderer;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.client.changes.input.rendering.RenderedManifests;
import io.qonnect.kb.application.manifest.SecretValueRedactor;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Manifests for one application by file name, with the remarks and problems from reading them. */
public final class ManifestBundle {
    private final Map<String, List<LocatedValue>> files = new LinkedHashMap<>();
    final SizeLimitedFileReader sizes = new SizeLimitedFileReader();
    final List<String> remarks = new ArrayList<>();
    final List<GeneratedValue> generated = new ArrayList<>();
    final List<Problem> problems = new ArrayList<>();
    final List<JsonNode> definitions = new ArrayList<>();

    @Nullable
    SourceObjects assembled;

    /**
     * Adds a source. Charts and Kustomizations are rendered first.
     *
     * @param release namespace and name of the release that a chart is rendered as
     * @param charts returns the chart at a path, with its values and its target
     */
    public void add(ClassifiedInputPath source, AppKey release, Function<Path, Chart> charts) {
        switch (source.form()) {
            case Chart -> add(charts.apply(source.path()).render(release));
            case Kustomization -> add(KustomizationRenderer.render(source.path()));
            case Folder, Applications -> addFiles(ClassifiedInputPath.files(source.path()));
            case File -> add(source.path());
        }
    }

    void add(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            add(in, file.toString());
        } catch (IOException e) {
            problems.add(InputProblemFormatter.unreadable(file, e));
        }
    }

    /** Adds the content of a stream. */
    public void add(InputStream in, String name) throws IOException {
        add(name, sizes.read(in, name));
    }

    /** Adds those files of a folder that are manifests. */
    void addFiles(List<Path> ofFolder) {
        for (Path file : ofFolder) {
            if (ClassifiedInputPath.hasNoObject(file)) {
                remarks.add(file + " is left out, as it has neither a kind nor an apiVersion.");
            } else {
                add(file);
            }
        }
    }

    void add(RenderedManifests rendering) {
        definitions.addAll(rendering.definitions());
        remarks.addAll(rendering.remarks());
        // each chart numbers its groups from 0
        int firstGroup = generated.size();
        rendering
                .generated()
                .forEach(value -> generated.add(
                        new GeneratedValue(value.place(), value.form(), firstGroup + value.group(), value.lines())));
        rendering.files().forEach((name, text) -> add(name, text.getBytes(StandardCharsets.UTF_8)));
    }

    private void add(String name, byte[] text) {
        if (ClassifiedInputPath.isApplication(text)) {
            problems.add(InputProblemFormatter.ofApplication(name));
        } else if (ClassifiedInputPath.isKustomization(text)) {
            problems.add(InputProblemFormatter.ofKustomization(name));
        } else {
            ReadResult<List<LocatedValue>> documents = StrictDocumentParser.readFile(text);
            documents.problems().forEach(problem -> problems.add(problem.withFile(name)));
            files.put(
                    name,
                    documents.value().orElse(List.of()).stream()
                            .flatMap(ManifestObjects::flat)
                            .map(object -> object.withFile(name))
                            .toList());
            remarks.addAll(AmbiguousScalarDetector.warnings(text, name));
        }
    }

    /** Returns the values of the Secrets among the manifests that can be read. */
    public SecretValueRedactor secrets() {
        return SecretValueRedactor.of(
                objects().stream().map(LocatedValue::value).toList());
    }

    List<LocatedValue> objects() {
        return files.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the objects of the application that was made of these manifests, even if it was refused; empty = none was assembled. */
    public Optional<SourceObjects> assembled() {
        return Optional.ofNullable(assembled);
    }
}
