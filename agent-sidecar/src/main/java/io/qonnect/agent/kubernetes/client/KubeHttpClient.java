package io.qonnect.agent.kubernetes.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.Pair;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.application.manifest.SecretValueRedactor;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import okhttp3.Call;
import okhttp3.OkHttpClient;
import okhttp3.Response;
import okhttp3.ResponseBody;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the member cluster's API server and returns the responses as JSON trees. The client's model classes
 * are not used, because they would reject fields that newer servers add.
 */
public final class KubeHttpClient {
    /** Namespace in which the agent keeps its own state, such as its inventories. */
    public static final String AGENT_NAMESPACE = "qonnect-system";

    private static final String PAGE_SIZE = "100";

    /**
     * JSON parser for the API server's responses. The length of a response is unlimited, as a watch is a single
     * response that lasts for minutes. All other parser limits are the same as for Kafka records.
     */
    private static final ObjectMapper RESPONSE_MAPPER = Json.mapper().copy();

    static {
        RESPONSE_MAPPER
                .getFactory()
                .setStreamReadConstraints(RESPONSE_MAPPER
                        .getFactory()
                        .streamReadConstraints()
                        .rebuild()
                        .maxDocumentLength(-1)
                        .build());
    }

    /** Reader for a JSON value that may be followed by further values in the same stream. */
    private static final ObjectReader PARTS =
            RESPONSE_MAPPER.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final ApiClient api;

    /**
     * Creates a client for one API server.
     *
     * @param server address of the server, without a trailing slash
     */
    public KubeHttpClient(String server, OkHttpClient client) {
        this.api = new ModelFreeApiClient(client).setBasePath(server);
    }

    public OkHttpClient client() {
        return api.getHttpClient();
    }

    /** Returns a client that uses the same connections but waits longer for an answer. */
    public KubeHttpClient withTimeout(Duration longest) {
        return new KubeHttpClient(
                api.getBasePath(), client().newBuilder().readTimeout(longest).build());
    }

    public JsonNode get(String path, QueryParameter... query) throws ApiFailure {
        return send("GET", path, null, "application/json", query);
    }

    /** Reads an object; empty = the server answers 404. */
    public Optional<JsonNode> find(String path) throws ApiFailure {
        try {
            return Optional.of(get(path));
        } catch (ApiFailure failure) {
            if (failure.isNotFound()) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /** Deletes an object if it meets the preconditions. An object that is already gone is no failure. */
    public void deleteIf(String path, ObjectNode preconditions, String propagation) throws ApiFailure {
        ObjectNode options = Json.mapper().createObjectNode();
        options.put("apiVersion", "v1").put("kind", "DeleteOptions").put("propagationPolicy", propagation);
        options.set("preconditions", preconditions);
        try {
            send("DELETE", path, options, "application/json");
        } catch (ApiFailure failure) {
            if (!failure.isNotFound()) {
                throw failure;
            }
        }
    }

    /** Sends a GET request and returns the response body as plain text. */
    public String text(String path) throws ApiFailure {
        try (Response response = call("GET", path, null, "application/json").execute()) {
            ResponseBody answer = response.body();
            byte[] bytes = answer == null ? new byte[0] : answer.bytes();
            if (!response.isSuccessful()) {
                throw ApiFailureMapper.refused(response, bytes);
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException unanswered) {
            throw ApiFailureMapper.unanswered(unanswered);
        }
    }

    /**
     * Reads one page of a list. Objects are parsed one by one, so that only one is in memory at a time.
     *
     * @param next value of {@code continue} from the previous page; empty = the first page
     * @return the metadata of the page
     */
    public JsonNode page(String path, String next, Consumer<JsonNode> items) throws ApiFailure {
        QueryParameter[] query = Stream.of(new QueryParameter("limit", PAGE_SIZE), new QueryParameter("continue", next))
                .filter(parameter -> !parameter.value().isEmpty())
                .toArray(QueryParameter[]::new);
        try (Response response =
                call("GET", path, null, "application/json", query).execute()) {
            ResponseBody answer = response.body();
            if (!response.isSuccessful() || answer == null) {
                throw ApiFailureMapper.refused(response, answer == null ? new byte[0] : answer.bytes());
            }
            try (JsonParser parser = parser(answer.byteStream())) {
                return page(parser, items);
            }
        } catch (IOException unanswered) {
            throw ApiFailureMapper.unanswered(unanswered);
        }
    }

    private static JsonNode page(JsonParser parser, Consumer<JsonNode> items) throws IOException {
        JsonNode metadata = MissingNode.getInstance();
        parser.nextToken();
        for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
            JsonToken value = parser.nextToken();
            if (field.equals("items") && value == JsonToken.START_ARRAY) {
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.accept(value(parser));
                }
            } else if (field.equals("metadata")) {
                metadata = value(parser);
            } else {
                parser.skipChildren();
            }
        }
        return metadata;
    }

    /** Returns a parser that reads an answer token by token. */
    public static JsonParser parser(InputStream answer) throws IOException {
        return RESPONSE_MAPPER.createParser(answer);
    }

    /**
     * Reads the JSON value whose first token the parser has just read. Further values may follow in the same stream.
     */
    public static JsonNode value(JsonParser parser) throws IOException {
        return PARTS.readTree(parser);
    }

    /**
     * Returns whether the server is alive, according to {@code /livez}. Requests to this path are not queued, so even
     * an overloaded server answers them. A server that forbids the path, or does not know it, is alive as well.
     */
    public boolean isAlive(Duration atMost) {
        Call call = withTimeout(atMost).call("GET", "/livez", null, "application/json");
        try (Response response = call.execute()) {
            return response.isSuccessful() || response.code() == 403 || response.code() == 404;
        } catch (IOException silent) {
            return false;
        }
    }

    /** Sends one request and returns the answer's body. */
    public JsonNode send(
            String method, String path, @Nullable JsonNode body, String contentType, QueryParameter... query)
            throws ApiFailure {
        try (Response response = call(method, path, body, contentType, query).execute()) {
            ResponseBody answer = response.body();
            byte[] bytes = answer == null ? new byte[0] : answer.bytes();
            if (!response.isSuccessful()) {
                throw ApiFailureMapper.refused(
                        response, bytes, SecretValueRedactor.of(body == null ? List.of() : List.of(body)));
            }
            return bytes.length == 0 ? Json.mapper().createObjectNode() : RESPONSE_MAPPER.readTree(bytes);
        } catch (IOException unanswered) {
            throw ApiFailureMapper.unanswered(unanswered);
        }
    }

    /** Creates a request without sending it. */
    public Call call(String method, String path, @Nullable JsonNode body, String contentType, QueryParameter... query) {
        List<Pair> parameters =
                Stream.of(query).map(one -> new Pair(one.name(), one.value())).toList();
        Map<String, String> headers = body == null
                ? Map.of("Accept", "application/json")
                : Map.of("Accept", "application/json", "Content-Type", contentType);
        byte[] bytes = body == null ? null : YamlSafeJsonEncoder.bytes(body);
        try {
            return api.buildCall(
                    api.getBasePath(),
                    path,
                    method,
                    parameters,
                    List.of(),
                    bytes,
                    headers,
                    Map.of(),
                    Map.of(),
                    new String[0],
                    null);
        } catch (ApiException unbuildable) {
            throw new IllegalArgumentException("the request " + method + " " + path + " cannot be built", unbuildable);
        }
    }
}
