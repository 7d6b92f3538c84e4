package io.qonnect.kb.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.qonnect.kb.problem.SafeText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes and decodes the project's own records as JSON: fields in order of declaration, null fields omitted, times in
 * ISO 8601. Unknown fields are ignored, and unknown enum values become UNKNOWN. Input from outside is read by the
 * strict reader instead.
 */
public final class Json {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
            .build();

    static {
        MAPPER.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(64)
                        .maxDocumentLength(16L * 1024 * 1024)
                        .build());
    }

    private static final int MAX_REASON_LENGTH = 200;

    private Json() {}

    /** Returns the shared mapper, which callers must not reconfigure. */
    public static ObjectMapper mapper() {
        return MAPPER;
    }

    /** Encodes a record. A failure is a bug. */
    public static byte[] bytes(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(
                    "cannot encode a " + value.getClass().getSimpleName(), e);
        }
    }

    /** Encodes a record as {@link #bytes} does, but returns the JSON as a string. */
    public static String text(Object value) {
        return new String(bytes(value), StandardCharsets.UTF_8);
    }

    /**
     * Decodes a record.
     *
     * @throws UnreadableRecordException when the bytes are not a valid record of that type
     */
    public static <T> T read(byte[] bytes, Class<T> type) throws UnreadableRecordException {
        try {
            T value = MAPPER.readValue(bytes, type);
            if (value == null) {
                throw new UnreadableRecordException("a " + type.getSimpleName() + " is null", null);
            }
            Optional<String> missing = RequiredFieldCheck.missing(value);
            if (missing.isPresent()) {
                throw new UnreadableRecordException(
                        "not a " + type.getSimpleName() + ": " + missing.get() + " is missing", null);
            }
            return value;
        } catch (IOException | IllegalArgumentException e) {
            throw new UnreadableRecordException("not a " + type.getSimpleName() + ": " + firstLine(e), e);
        }
    }

    /**
     * Like {@link #read}, but returns empty for an invalid record. Meant for readers that only count invalid records.
     */
    public static <T> Optional<T> tryRead(byte[] bytes, Class<T> type) {
        try {
            return Optional.of(read(bytes, type));
        } catch (UnreadableRecordException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns up to {@code count} leading fields of a JSON object as text, without parsing the rest. Stops at the first
     * field that is an object or array. Returns an empty map if it meets malformed JSON.
     */
    public static Map<String, String> leadingFields(byte[] bytes, int count) {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser in = MAPPER.createParser(bytes)) {
            in.nextToken();
            while (fields.size() < count
                    && in.nextToken() == JsonToken.FIELD_NAME
                    && in.nextToken().isScalarValue()) {
                fields.put(in.currentName(), in.getText());
            }
            return fields;
        } catch (IOException malformed) {
            return Map.of();
        }
    }

    private static String firstLine(Exception e) {
        String message = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        String line = message.lines().findFirst().orElse("");
        return SafeText.plain(line, MAX_REASON_LENGTH);
    }
}
