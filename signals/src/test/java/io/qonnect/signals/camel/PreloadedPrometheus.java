package io.qonnect.signals.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

/** A real Prometheus server on the loopback interface, with samples of the last five minutes that promtool writes. */
final class PreloadedPrometheus {
    private final Path folder;
    private final String address;
    private final Process process;

    /**
     * Starts the server.
     *
     * @param series one series per line: name, first value, and increase per 15 seconds
     * @param more single samples, one per line: name, value, and Unix time
     */
    PreloadedPrometheus(Path folder, String series, String more) throws Exception {
        this.folder = folder;
        Files.writeString(folder.resolve("samples"), samples(series, more));
        assertThat(run("promtool", "tsdb", "create-blocks-from", "openmetrics", "samples", "data")
                        .waitFor())
                .isZero();
        Files.writeString(folder.resolve("prometheus.yml"), "{}");
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        process = run(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=" + address);
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest ready = HttpRequest.newBuilder(URI.create("http://" + address + "/-/ready"))
                .build();
        await().atMost(Duration.ofMinutes(1))
                .ignoreException(ConnectException.class)
                .until(() -> client.send(ready, HttpResponse.BodyHandlers.discarding())
                                .statusCode()
                        == 200);
    }

    String url() {
        return "http://" + address;
    }

    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /**
     * Returns the samples to load into Prometheus. The samples extend into the future, so that rates are exact however
     * long the start takes.
     */
    private static String samples(String all, String more) {
        long now = Instant.now().getEpochSecond();
        StringBuilder text = new StringBuilder(more);
        Pattern line = Pattern.compile("(.*) (\\S+) (\\S+)");
        line.matcher(all).results().forEach(series -> {
            for (int i = 0; i < 40; i++) {
                double value = Double.parseDouble(series.group(2)) + i * Double.parseDouble(series.group(3));
                text.append(series.group(1))
                        .append(' ')
                        .append(value)
                        .append(' ')
                        .append(now - 300 + i * 15L)
                        .append('\n');
            }
        });
        return text + "# EOF\n";
    }

    private Process run(String... command) throws IOException {
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(command[0] + ".log").toFile())
                .start();
    }
}
