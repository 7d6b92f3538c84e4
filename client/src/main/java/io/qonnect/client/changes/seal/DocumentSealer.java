package io.qonnect.client.changes.seal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.kubernetes.ManifestValueConverter;
import io.qonnect.admission.manifest.SealedValueCheck;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SecretSealer;
import java.util.List;
import java.util.Optional;

/** Seals the Secrets of an application's document before a writer sends it. */
public final class DocumentSealer {
    /** The annotation in which kubectl repeats a whole object, with the values of the Secrets in it. */
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private DocumentSealer() {}

    /**
     * Returns a document in which every value of a Secret is sealed, also in objects that the reader leaves out. A document
     * without clear values is itself returned.
     *
     * @param document one that the reader accepts
     * @param namespace the namespace of its application
     */
    public static ReadResult<byte[]> seal(byte[] document, String namespace, PublicSealingKey key) {
        Optional<JsonNode> clear = withClearValues(document);
        if (clear.isEmpty()) {
            return ReadResult.ok(document);
        }
        Optional<Problem> tooMany = tooMany(List.of(clear.get()));
        if (tooMany.isPresent()) {
            return ReadResult.refused(List.of(tooMany.get()));
        }
        JsonNode tree = clear.get().deepCopy();
        seal(tree, namespace, key);
        byte[] sealed = Json.bytes(tree);
        return sealed.length <= StrictDocumentParser.LIMIT
                ? ReadResult.ok(sealed)
                : ReadResult.refused(List.of(tooLarge(sealed.length)));
    }

    public static boolean hasClearValues(byte[] document) {
        return withClearValues(document).isPresent();
    }

    /** Parses a document as the reader does, which decides what an unquoted word such as {@code yes} means. */
    private static Optional<JsonNode> withClearValues(byte[] document) {
        return StrictDocumentParser.inspect(document)
                .document()
                .filter(parsed -> SecretSealer.hasClearValues(parsed.value()))
                .map(parsed -> ManifestValueConverter.inApplication(parsed).value());
    }

    /**
     * Seals a tree in place, and removes the copies of its values that kubectl has left in annotations.
     *
     * @throws RequestFailed if the key cannot be used
     */
    static void seal(JsonNode tree, String namespace, PublicSealingKey key) {
        removeCopies(tree);
        try {
            SecretSealer.seal(tree, namespace, key);
        } catch (SealException unusable) {
            throw RequestFailed.refused("The public key " + unusable.getMessage() + ". Nothing was sealed.");
        }
    }

    /** Returns whether a node has a Secret at any depth. */
    private static boolean removeCopies(JsonNode node) {
        boolean hasSecret = node.path("kind").asText().equals("Secret");
        for (JsonNode child : node) {
            hasSecret |= removeCopies(child);
        }
        if (hasSecret && node.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove(LAST_APPLIED);
        }
        return hasSecret;
    }

    /** Counts the clear values before any is sealed, because each takes about a millisecond. */
    static Optional<Problem> tooMany(List<JsonNode> trees) {
        int count = trees.stream()
                .flatMap(tree -> SecretSealer.secrets(tree).stream())
                .mapToInt(secret -> SecretSealer.clearKeys(secret).size())
                .sum();
        return count > SealedValueCheck.MAX_VALUES ? Optional.of(SealedValueCheck.tooMany(count)) : Optional.empty();
    }

    static Problem tooLarge(int bytes) {
        return Problem.ofDocument(
                ErrorCodes.TOO_LARGE,
                "is " + bytes + " bytes long once its Secrets are sealed",
                "at most " + StrictDocumentParser.LIMIT + " bytes are taken, and sealing makes a value a third longer",
                "Make it smaller");
    }
}
