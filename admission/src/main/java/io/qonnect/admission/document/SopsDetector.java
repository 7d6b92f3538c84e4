package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detects documents that SOPS encrypted. Nothing in QONNECT decrypts them, so pods would get the ciphertext as their password. */
public final class SopsDetector {

    private static final String PREFIX = "ENC[AES256_GCM,data:";

    /**
     * The first 18 bytes of the SOPS prefix in base64. An encrypted value begins like this after a Helm chart has
     * encoded it into a Secret's {@code data}.
     */
    private static final String ENCODED_PREFIX =
            Base64.getEncoder().encodeToString(PREFIX.substring(0, 18).getBytes(StandardCharsets.US_ASCII));

    /**
     * Matches the API versions of custom resources, such as a SopsSecret, which an operator decrypts in the cluster.
     */
    private static final Pattern OF_OPERATOR = Pattern.compile("(?!qonnect\\.io/)[^/]*\\.[^/]*(?<!\\.k8s\\.io)/v\\w+");

    private SopsDetector() {}

    /** Returns a problem if the document has SOPS metadata, or is a Secret with an encrypted value. */
    public static Optional<Problem> problem(LocatedValue document) {
        JsonNode value = document.value();
        boolean encrypted = value.path("sops").has("mac")
                ? !OF_OPERATOR.matcher(value.path("apiVersion").asText()).matches()
                : value.path("kind").asText().equals("Secret") && hasCiphertext(value);
        return encrypted
                ? Optional.of(document.problem(
                        ErrorCodes.ENCRYPTED,
                        "is encrypted by SOPS",
                        "QONNECT does not decrypt, so the cluster would get the ciphertext",
                        "Publish what `sops --decrypt FILE` prints, or keep the values out of Kafka with an"
                                + " ExternalSecret: docs/reference/credentials.md"))
                : Optional.empty();
    }

    private static boolean hasCiphertext(JsonNode secret) {
        return Stream.of("data", "stringData")
                .flatMap(field -> secret.path(field).properties().stream())
                .map(entry -> entry.getValue().asText())
                .anyMatch(text -> text.startsWith(PREFIX) || text.startsWith(ENCODED_PREFIX));
    }
}
