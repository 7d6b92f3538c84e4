package io.qonnect.gateway.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The OpenAPI file of the gateway. Routes and their parameters are taken from it, so that the file and the server cannot
 * disagree about them.
 */
public final class ApiDescription {
    /** The path under which all operations lie. */
    public static final String ROOT = "/api/v1";

    private static final String FILE = "/openapi.yaml";
    private static final Set<String> METHODS = Set.of("get", "post", "put", "delete");

    private final String text;
    private final JsonNode document;

    /**
     * An operation of the API.
     *
     * @param method in upper case
     * @param path below {@link #ROOT}, with its parameters in braces
     * @param query the names of the parameters of its query
     */
    public record Operation(String id, String method, String path, Set<String> query) {}

    public ApiDescription() {
        try (InputStream in = Objects.requireNonNull(ApiDescription.class.getResourceAsStream(FILE), FILE)) {
            byte[] bytes = in.readAllBytes();
            text = new String(bytes, StandardCharsets.UTF_8);
            document = StrictDocumentParser.read(bytes).orElseThrow().value();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String text() {
        return text;
    }

    public JsonNode document() {
        return document.deepCopy();
    }

    public List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        document.path("paths")
                .forEachEntry((path, item) -> item.forEachEntry((method, operation) -> {
                    if (METHODS.contains(method)) {
                        operations.add(new Operation(
                                operation.path("operationId").asText(),
                                method.toUpperCase(Locale.ROOT),
                                path,
                                query(operation)));
                    }
                }));
        return operations;
    }

    private Set<String> query(JsonNode operation) {
        return operation
                .path("parameters")
                .valueStream()
                .map(one ->
                        one.has("$ref") ? document.at(one.path("$ref").asText().substring(1)) : one)
                .filter(one -> one.path("in").asText().equals("query"))
                .map(one -> one.path("name").asText())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
