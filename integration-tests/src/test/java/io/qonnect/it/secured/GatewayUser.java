package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.Gateway;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A user of gateways and of their OpenID provider, who keeps the cookies of 127.0.0.1 as a browser does. */
final class GatewayUser {
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, String> cookies = new TreeMap<>();
    private final Map<String, String> headers = new TreeMap<>(Map.of("X-Qonnect-Request", "1"));

    static GatewayUser withToken(String token) {
        GatewayUser user = new GatewayUser();
        user.headers.put("Authorization", "Bearer " + token);
        return user;
    }

    GatewayUser copy() {
        GatewayUser copy = new GatewayUser();
        copy.cookies.putAll(cookies);
        return copy;
    }

    HttpResponse<String> get(String url) {
        return send("GET", url, "text/plain", "");
    }

    HttpResponse<String> send(String method, String url, String type, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .timeout(Duration.ofMinutes(1))
                .header("Content-Type", type)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        if (!cookies.isEmpty()) {
            request.header(
                    "Cookie", cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ")));
        }
        HttpResponse<String> reply = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        for (String header : reply.headers().allValues("Set-Cookie")) {
            HttpCookie cookie = HttpCookie.parse(header).get(0);
            cookies.compute(cookie.getName(), (name, old) -> cookie.getMaxAge() == 0 ? null : cookie.getValue());
        }
        return reply;
    }

    static String url(Gateway gateway, String path) {
        return "http://127.0.0.1:" + gateway.port() + path;
    }

    static JsonNode json(HttpResponse<String> reply) {
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
        try {
            return Json.mapper().readTree(reply.body());
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    JsonNode read(Gateway gateway, String path) {
        return json(get(url(gateway, "/api/v1" + path)));
    }

    int status(Gateway gateway, String method, String path) {
        return send(method, url(gateway, "/api/v1" + path), "application/json", "")
                .statusCode();
    }

    /** Publishes the example hello in a namespace, and returns the status of the reply. */
    int publish(Gateway gateway, String namespace) {
        String spec = Folders.read(Path.of("../examples/hello.yaml"))
                .replace("{name: hello}", "{name: hello, namespace: " + namespace + "}");
        return send("POST", url(gateway, "/api/v1/applications"), "application/yaml", spec)
                .statusCode();
    }
}
