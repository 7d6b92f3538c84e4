package io.qonnect.client.keys.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.connections.PemLoader;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Reaches the Secrets of a pod's namespace with the token of the pod's service account. The images have no kubectl. */
public final class ServiceAccountSecretClient implements SecretClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int NOT_FOUND = 404;

    private final Path folder;
    private final String secrets;
    private final HttpClient http;

    /**
     * Creates a client.
     *
     * @param folder has the files {@code token}, {@code ca.crt} and {@code namespace}, as Kubernetes mounts them
     * @param environment has the address of the API server, as Kubernetes gives it to every pod
     */
    public ServiceAccountSecretClient(Path folder, Map<String, String> environment) {
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        if (host.isBlank()) {
            throw RequestFailed.usage(
                    "--service-account works only in a pod, which has KUBERNETES_SERVICE_HOST. Leave it out to use kubectl.");
        }
        this.folder = folder;
        this.secrets = "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443") + "/api/v1/namespaces/" + read("namespace")
                + "/secrets";
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .sslContext(tls())
                .build();
    }

    private SSLContext tls() {
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(
                    null,
                    PemLoader.trust(read("ca.crt").getBytes(StandardCharsets.UTF_8))
                            .getTrustManagers(),
                    null);
            return tls;
        } catch (IOException | GeneralSecurityException unusable) {
            throw RequestFailed.refused(folder.resolve("ca.crt") + " has no certificate in the format PEM.");
        }
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file)).strip();
        } catch (IOException unreadable) {
            throw RequestFailed.refused(folder.resolve(file)
                    + " cannot be read. --service-account must name a folder with token, ca.crt and namespace.");
        }
    }

    @Override
    public Optional<ObjectNode> get(String name) {
        HttpResponse<byte[]> response = send("GET", "/" + name, new byte[0]);
        return response.statusCode() == NOT_FOUND ? Optional.empty() : Optional.of(accepted(response));
    }

    @Override
    public void create(ObjectNode secret) {
        accepted(send("POST", "", Json.bytes(secret)));
    }

    @Override
    public void replace(ObjectNode secret) {
        accepted(send("PUT", "/" + secret.at("/metadata/name").asText(), Json.bytes(secret)));
    }

    private HttpResponse<byte[]> send(String method, String path, byte[] body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(secrets + path))
                .timeout(TIMEOUT)
                // the kubelet renews the token
                .header("Authorization", "Bearer " + read("token"))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException unanswered) {
            throw RequestFailed.unknown(
                    "The API server did not answer " + method + " " + request.uri() + ": " + unanswered + ".");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw RequestFailed.unknown("Stopped while the API server was asked.");
        }
    }

    /** Returns the object of a response. Of a refusal only the status is passed on, because a webhook's message may quote the Secret. */
    private static ObjectNode accepted(HttpResponse<byte[]> response) {
        return Json.tryRead(response.body(), ObjectNode.class)
                .filter(object -> response.statusCode() / 100 == 2)
                .orElseThrow(() -> RequestFailed.notAccepted(
                        "The API server answered " + response.request().method() + " " + response.uri()
                                + " with status " + response.statusCode()
                                + ". Check that the service account may create Secrets and get this one,"
                                + " and that no quota or admission policy refuses it."));
    }
}
