package io.qonnect.admission.seal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.manifest.SealedValueCheck;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Envelope;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SecretSealer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a document as if its sealed values were written in clear, so that every check sees what a pod will get. */
public final class DocumentOpener {
    private final ProblemCollector problems = new ProblemCollector();
    private final String namespace;
    private final Keyring keys;
    private final Map<String, Envelope> opened = new HashMap<>();

    public DocumentOpener(String namespace, Keyring keys) {
        this.namespace = namespace;
        this.keys = keys;
    }

    /**
     * Returns the application with clear values, or the problems of values that do not open or are not valid.
     *
     * @param document a document that {@link ApplicationReader} accepts, which bounds the number of its values
     */
    public ReadResult<Application> read(LocatedValue document) {
        JsonNode clear = document.value().deepCopy();
        open(document, clear);
        if (!problems.isEmpty()) {
            return ReadResult.refused(problems.list());
        }
        // anybody can seal anything, and the parser has seen only the ciphertext
        List<Problem> unfit = StrictDocumentParser.read(Json.bytes(SecretSealer.secrets(clear)))
                .problems();
        if (!unfit.isEmpty()) {
            return ReadResult.refused(List.of(Problem.ofDocument(
                    unfit.get(0).code(),
                    "has a sealed value with content that no document may have",
                    "the limits of a document also hold for what is sealed",
                    "Seal the value with `qonnect seal`")));
        }
        return ApplicationReader.read(new DocumentParseResult(document.withSameStructure(clear), List.of()));
    }

    /** Seals the application that {@link #read} has returned, with the writer's own ciphertext where that holds exactly its values. */
    public ReadResult<Application> sealAgain(Application clear) {
        return VersionSealer.seal(clear, keys, opened);
    }

    private void open(LocatedValue at, JsonNode copy) {
        if (SealedValueCheck.isSecret(at)) {
            for (String key : SecretSealer.sealedKeys(copy)) {
                try {
                    Map.Entry<String, Envelope> value = SecretSealer.open((ObjectNode) copy, key, namespace, keys);
                    opened.put(value.getKey(), value.getValue());
                } catch (SealException e) {
                    problems.add(SealedValueCheck.refusal(
                            at.field("data").flatMap(data -> data.field(key)).orElse(at), e));
                }
            }
            return;
        }
        at.fields().forEach(field -> open(field, copy.path(field.key())));
        List<LocatedValue> items = at.items();
        for (int i = 0; i < items.size(); i++) {
            open(items.get(i), copy.path(i));
        }
    }
}
