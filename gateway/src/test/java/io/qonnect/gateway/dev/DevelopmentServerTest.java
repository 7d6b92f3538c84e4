package io.qonnect.gateway.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.console.ConsoleBundle;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DevelopmentServerTest {
    private static final String MISSING = "The console needs console/typo.js";

    private final AtomicBoolean broken = new AtomicBoolean();
    private final DevelopmentServer server = new DevelopmentServer(0, () -> {
        if (broken.get()) {
            throw new IllegalStateException(MISSING);
        }
        return ConsoleBundle.read();
    });

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void thePageKnowsItsVersionAndGetsRecordedDataWithoutALogin() throws Exception {
        assertThat(get("/applications").body())
                .contains("<script src=\"/dev/reload.js\" data-version=\""
                        + get("/dev/version").body());
        assertThat(get("/dev/reload.js").body()).contains("location.reload()");
        assertThat(Json.mapper()
                        .readTree(get("/api/v1/applications").body())
                        .path("total")
                        .asInt())
                .isPositive();
    }

    @Test
    void theSourcesAreReadAgainForEachPageAndAMissingFileIsNamed() throws Exception {
        broken.set(true);
        assertThat(get("/").body()).contains(MISSING);

        broken.set(false);
        assertThat(get("/").statusCode()).isEqualTo(200);
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + server.port() + path);
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
    }
}
