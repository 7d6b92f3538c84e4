package io.qonnect.it.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.images.DataImages;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Set;
import java.util.stream.Collectors;

/** SQLite behind an HTTP server, in a Deployment that does not run as root. */
final class SqliteDatabase implements Database {
    static final int USER = 1000;

    @Override
    public String manifests() {
        return """
                - %s
                - apiVersion: apps/v1
                  kind: Deployment
                  metadata: {name: db}
                  spec:
                    strategy: {type: Recreate}
                    selector: {matchLabels: {app: db}}
                    template:
                      metadata: {labels: {app: db}}
                      spec:
                        securityContext: {runAsUser: %d, runAsGroup: %<d}
                        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                        containers:
                        - name: db
                          image: %s
                          volumeMounts: [{name: data, mountPath: /data}]
                          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
                """.formatted(BusyboxApplication.claim("data"), USER, DataImages.NOTES);
    }

    @Override
    public int writesPerSecond() {
        return 10;
    }

    @Override
    public void grow(String address, int megabytes) throws IOException {
        request(address, "grow?" + megabytes);
    }

    @Override
    public Writer connect(String address) {
        return id -> request(address, "write?" + id);
    }

    @Override
    public Set<Long> rows(String address) throws IOException {
        return request(address, "rows").lines().map(Long::valueOf).collect(Collectors.toSet());
    }

    @Override
    public void assertSound(String address) throws IOException {
        assertThat(request(address, "check")).isEqualTo("ok");
    }

    private static String request(String address, String path) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create("http://" + address + ":8080/cgi-bin/notes/" + path)
                        .toURL()
                        .openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(1000);
        connection.setReadTimeout(path.startsWith("write") ? 5_000 : 60_000);
        try (InputStream body = connection.getInputStream()) {
            byte[] bytes = body.readAllBytes();
            // a server that stops may cut an answer short, which must not count as an acknowledgement or as lost rows
            if (connection.getResponseCode() != 200 || bytes.length != connection.getContentLength()) {
                throw new IOException("the answer to " + path + " is incomplete");
            }
            return new String(bytes, UTF_8);
        } finally {
            connection.disconnect();
        }
    }
}
