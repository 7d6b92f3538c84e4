package io.qonnect.client.changes.seal;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.PaperFormatConverter;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.SopsDetector;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.YamlSpan;
import io.qonnect.admission.manifest.ManifestReader;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SecretSealer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A file of applications or manifests as people keep it in Git, whose Secrets can be sealed without a federation. */
public final class SecretsFile {
    private final String text;
    private final List<LocatedValue> documents;
    private final @Nullable String namespace;

    private SecretsFile(String text, List<LocatedValue> documents, @Nullable String namespace) {
        this.text = text;
        this.documents = documents;
        this.namespace = namespace;
    }

    /**
     * Reads a file, and checks its Secrets, since nobody but Intake can check a sealed value.
     *
     * @param namespace the namespace in which the file is published; null = the one that each document states
     */
    public static ReadResult<SecretsFile> read(byte[] bytes, @Nullable String namespace) {
        ReadResult<List<LocatedValue>> parsed = StrictDocumentParser.readFile(bytes);
        if (!parsed.isOk() && parsed.problems().get(0).code().equals(ErrorCodes.EMPTY)) {
            return ReadResult.ok(new SecretsFile(YamlSpan.decode(bytes), List.of(), namespace));
        }
        return parsed.then(documents -> new SecretsFile(YamlSpan.decode(bytes), documents, namespace).checked());
    }

    private ReadResult<SecretsFile> checked() {
        ProblemCollector problems = new ProblemCollector();
        for (LocatedValue document : documents) {
            SopsDetector.problem(document)
                    .or(() -> namespaceProblem(document))
                    .ifPresentOrElse(
                            problems::add,
                            () -> new SealableSecretCheck(namespaceOf(document), problems).check(document));
        }
        DocumentSealer.tooMany(documents.stream().map(LocatedValue::value).toList())
                .ifPresent(problems::add);
        return problems.isEmpty() ? ReadResult.ok(this) : ReadResult.refused(problems.list());
    }

    private Optional<Problem> namespaceProblem(LocatedValue document) {
        if (!SecretSealer.hasClearValues(document.value())) {
            return Optional.empty();
        }
        Optional<String> own = namespaceOf(document);
        if (own.isEmpty()) {
            return Optional.of(document.problem(
                    ErrorCodes.MISSING,
                    "has no valid namespace",
                    "a value opens only in the namespace for which it was sealed",
                    "Give the namespace of its application with -n"));
        }
        return document.field("metadata")
                .flatMap(metadata -> metadata.field("namespace"))
                .filter(stated ->
                        isApplication(document) && !stated.value().asText().equals(own.get()))
                .map(stated ->
                        stated.wrong(ErrorCodes.FOREIGN_NAMESPACE, "-n names " + own.get(), "Change one of the two"));
    }

    /** Returns the namespace as {@code publish} finds it. Manifests go to that of their application, whatever they state. */
    private Optional<String> namespaceOf(LocatedValue document) {
        if (namespace != null) {
            return Optional.of(namespace);
        }
        if (isApplication(document)) {
            return document.field("metadata")
                    .flatMap(metadata -> metadata.field("namespace").or(() -> metadata.field("name")))
                    .map(name -> name.value().asText())
                    .filter(DnsLabel::is);
        }
        List<String> stated = ManifestReader.flatten(document)
                .filter(object -> !SecretSealer.secrets(object.value()).isEmpty())
                .map(object -> isApplication(object)
                        ? namespaceOf(object).orElse("")
                        : object.value().at("/metadata/namespace").asText())
                .distinct()
                .toList();
        return stated.size() == 1 ? Optional.of(stated.get(0)).filter(DnsLabel::is) : Optional.empty();
    }

    static boolean isApplication(LocatedValue document) {
        return PaperFormatConverter.is(document)
                || (document.value().path("kind").asText().equals(ApplicationReader.KIND)
                        && document.value().path("apiVersion").asText().startsWith("qonnect.io/"));
    }

    /** Returns the places of the values that are not sealed, each as {@code namespace/Secret/key}. */
    public List<String> clearValues() {
        return documents.stream()
                .flatMap(document -> SecretSealer.secrets(document.value()).stream()
                        .flatMap(secret -> SecretSealer.clearKeys(secret).stream()
                                .map(key -> SafeText.plain(namespaceOf(document).orElseThrow() + "/"
                                        + secret.at("/metadata/name").asText() + "/" + key))))
                .toList();
    }

    /** Whether the file is a Kustomization that makes Secrets of clear literals or files, which cannot be sealed. */
    public boolean generatesSecrets() {
        return documents.stream().anyMatch(document -> document.value().has("secretGenerator"));
    }

    /** Returns the files that applications name under {@code manifestFiles}, each with the namespace of its application. */
    public List<Map.Entry<String, String>> manifestFiles() {
        List<Map.Entry<String, String>> files = new ArrayList<>();
        for (LocatedValue document : documents) {
            namespaceOf(document)
                    .filter(any -> isApplication(document))
                    .ifPresent(own -> document.value()
                            .at("/spec/components")
                            .forEach(component -> component
                                    .path("manifestFiles")
                                    .forEach(name -> files.add(Map.entry(name.asText(), own)))));
        }
        return files;
    }

    public String text() {
        return text;
    }

    /** Returns the text with its clear values sealed. Values that are sealed already stay as they are. */
    public ReadResult<String> seal(PublicSealingKey key) {
        List<JsonNode> sealed = new ArrayList<>();
        for (LocatedValue document : documents) {
            JsonNode copy = document.value().deepCopy();
            if (SecretSealer.hasClearValues(copy)) {
                DocumentSealer.seal(copy, namespaceOf(document).orElseThrow(), key);
            }
            sealed.add(copy);
        }
        String result = isJson() ? asJson(sealed) : asYaml(sealed);
        byte[] bytes = result.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > StrictDocumentParser.LIMIT) {
            return ReadResult.refused(List.of(DocumentSealer.tooLarge(bytes.length)));
        }
        boolean isAsWanted = StrictDocumentParser.readFile(bytes)
                .value()
                .map(reread -> reread.stream()
                        .map(document -> withoutEmptyValues(document.value()))
                        .toList())
                .equals(Optional.of(
                        sealed.stream().map(SecretsFile::withoutEmptyValues).toList()));
        return isAsWanted
                ? ReadResult.ok(result)
                : ReadResult.refused(List.of(Problem.ofDocument(
                        ErrorCodes.YAML_ALIAS,
                        "shares values of a Secret with other places, through an anchor or a merge key",
                        "a sealed value belongs to one key of one Secret",
                        "Write the values out in each Secret, and remove their anchors")));
    }

    private boolean isJson() {
        try (MappingIterator<JsonNode> values = Json.mapper()
                .readerFor(JsonNode.class)
                .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readValues(text)) {
            return !values.readAll().isEmpty();
        } catch (IOException yaml) {
            return false;
        }
    }

    /** Writes JSON anew, as it has no comments. A document that took one line takes one again, for tools such as kcat. */
    private String asJson(List<JsonNode> sealed) {
        boolean compact = text.strip().lines().count() <= sealed.size();
        return sealed.stream()
                .map(document -> compact ? Json.text(document) + "\n" : DisplayFormatter.json(document))
                .collect(Collectors.joining());
    }

    private String asYaml(List<JsonNode> sealed) {
        YamlTextEditor editor = new YamlTextEditor(text);
        Iterator<YamlSpan> spans = YamlSpan.documents(text).iterator();
        for (int i = 0; i < documents.size(); i++) {
            if (sealed.get(i).isContainerNode()) {
                editor.edit(documents.get(i).value(), sealed.get(i), spans.next());
            }
        }
        return editor.result();
    }

    /** Returns a copy without the keys that have no value. The reader drops those, so their section does not matter. */
    private static JsonNode withoutEmptyValues(JsonNode document) {
        JsonNode copy = document.deepCopy();
        for (ObjectNode secret : SecretSealer.secrets(copy)) {
            for (String section : List.of("data", "stringData")) {
                if (secret.path(section) instanceof ObjectNode values
                        && values.removeNulls().isEmpty()) {
                    secret.remove(section);
                }
            }
        }
        return copy;
    }
}
