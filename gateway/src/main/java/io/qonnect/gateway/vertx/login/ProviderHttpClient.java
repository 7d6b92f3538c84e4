package io.qonnect.gateway.vertx.login;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.kb.record.Json;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.util.Map;

/** Sends requests to an OpenID provider, and reads its JSON replies. */
final class ProviderHttpClient {
    private static final int MAX_REPLY_BYTES = 1024 * 1024;

    /**
     * A reply of the provider.
     *
     * @param body a missing node if the body is no JSON object
     */
    record Reply(int status, JsonNode body) {
        /** Returns the body of a successful reply, and throws for any other. */
        JsonNode expectJson() {
            if (status != 200 || !body.isObject()) {
                throw new IllegalStateException(
                        "it answers with status " + status + (body.isObject() ? "" : " and no JSON object"));
            }
            return body;
        }
    }

    private final HttpClient client;

    ProviderHttpClient(HttpClient client) {
        this.client = client;
    }

    Future<Reply> get(String url, Map<String, String> headers) {
        return send(HttpMethod.GET, url, headers, Buffer.buffer());
    }

    Future<Reply> post(String url, Map<String, String> headers, Map<String, String> form) {
        return send(HttpMethod.POST, url, headers, Buffer.buffer(FormEncoding.encode(form)));
    }

    private Future<Reply> send(HttpMethod method, String url, Map<String, String> headers, Buffer form) {
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setAbsoluteURI(url)
                .putHeader("Accept", "application/json")
                .putHeader("User-Agent", "qonnect-gateway");
        headers.forEach(options::putHeader);
        if (form.length() > 0) {
            options.putHeader("Content-Type", "application/x-www-form-urlencoded");
        }
        return client.request(options)
                .compose(request ->
                        (form.length() > 0 ? request.send(form) : request.send()).compose(ProviderHttpClient::read));
    }

    private static Future<Reply> read(HttpClientResponse response) {
        Promise<Reply> reply = Promise.promise();
        Buffer body = Buffer.buffer();
        response.handler(chunk -> {
                    if (body.length() + chunk.length() <= MAX_REPLY_BYTES) {
                        body.appendBuffer(chunk);
                    } else if (reply.tryFail("its reply has more than " + MAX_REPLY_BYTES + " bytes")) {
                        response.request().reset();
                    }
                })
                .exceptionHandler(reply::tryFail)
                .endHandler(end -> reply.tryComplete(new Reply(response.statusCode(), json(body))));
        return reply.future();
    }

    private static JsonNode json(Buffer body) {
        try {
            JsonNode json = Json.mapper().readTree(body.toString());
            return json.isObject() ? json : MissingNode.getInstance();
        } catch (JsonProcessingException pageOfAProxy) {
            return MissingNode.getInstance();
        }
    }
}
