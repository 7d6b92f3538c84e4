package io.qonnect.gateway.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.EventReader;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.TestLimits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayLimitsTest {
    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway(TestLimits.limits(5, 3, 2));

    private final ApiClient api = gateway.as("admin");

    @Test
    void refusesALargeBodyBeforeItIsSent() throws IOException {
        assertThat(firstLine("POST /api/v1/applications", "Content-Length: 5000000000\r\n\r\n"))
                .contains(" 413 ");
    }

    @Test
    void refusesALargeBodyOfUnknownLength() throws IOException {
        String chunk = "10000\r\n" + "x".repeat(0x10000) + "\r\n";

        assertThat(firstLine("POST /api/v1/applications", "Transfer-Encoding: chunked\r\n\r\n" + chunk.repeat(17)))
                .contains(" 413 ");
    }

    @Test
    void asksForTheBodyWhenTheClientWaitsForThat() throws IOException {
        assertThat(firstLine("POST /api/v1/applications", "Expect: 100-continue\r\nContent-Length: 9\r\n\r\n"))
                .contains(" 100 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/clusters/%zz", "/api/v1/events?since=%zz"})
    void refusesABrokenEscape(String path) throws IOException {
        assertThat(firstLine("GET " + path, "\r\n")).contains(" 400 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/applications", "/what-if"})
    void refusesDeepNestingAndAliasBombs(String path) {
        StringBuilder bomb = new StringBuilder("a0: &a0 [x, x]\n");
        for (int i = 1; i < 40; i++) {
            bomb.append("a%d: &a%1$d [*a%d, *a%2$d]\n".formatted(i, i - 1));
        }

        api.send("POST", path, "[".repeat(500_000)).is(422);
        api.send("POST", path, "{\"a\":".repeat(200_000)).is(422);
        api.send("POST", path, bomb.toString()).is(422);
    }

    @Test
    void limitsTheRequestsOfEachUser() {
        ApiClient.Reply refused = Stream.generate(() -> api.get("/session"))
                .limit(10_000)
                .filter(reply -> reply.status() != 200)
                .findFirst()
                .orElseThrow();

        assertThat(refused.is(429).headers().firstValue("Retry-After")).isPresent();
        gateway.as("viewer").get("/session").is(200);
    }

    @Test
    void limitsStreamsOfEachUserAndOfAll() {
        try (EventReader first = api.stream();
                EventReader second = api.stream()) {
            api.get("/stream").is(429);
            try (EventReader third = gateway.as("viewer").stream()) {
                gateway.as("team").get("/stream").is(429);
                assertThat(List.of(first, second, third)).allMatch(stream -> stream.status() == 200);
            }
        }
    }

    @Test
    void answersUnknownPathsAndMethodsWithAProblem() {
        api.get("/nothing").is(404);
        api.send("PATCH", "/clusters", "{}").is(405);
    }

    /** Many clients read the reply only after sending the whole body, so an early close would hide the error. */
    @Test
    void letsASlowClientFinishARefusedBody() throws IOException, InterruptedException {
        int chunks = 40;
        byte[] chunk = new byte[GatewayLimits.BODY_BYTES / 20];
        String head = "POST /api/v1/applications HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer admin\r\n"
                + "Content-Length: " + chunks * chunk.length + "\r\n\r\n";
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
            for (int i = 0; i < chunks; i++) {
                socket.getOutputStream().write(chunk);
                Thread.sleep(100); // the pace of a slow link
            }

            assertThat(socket.getInputStream().readNBytes(12))
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("HTTP/1.1 413");
        }
    }

    private String firstLine(String request, String rest) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer admin\r\n" + rest)
                            .getBytes(StandardCharsets.UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
        }
    }
}
