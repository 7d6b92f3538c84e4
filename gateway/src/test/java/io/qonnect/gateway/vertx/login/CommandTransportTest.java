package io.qonnect.gateway.vertx.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.served.CommandRequest;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.gateway.fixture.UserMachine;
import io.qonnect.gateway.vertx.GatewayLimits;
import io.qonnect.gateway.vertx.TrustedProxies;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends commands from the real command line to a gateway whose commands the tests write. */
class CommandTransportTest extends LoginFixture {
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private final List<CommandRequest> received = new CopyOnWriteArrayList<>();
    private int port;
    private UserMachine machine;

    @BeforeEach
    void start() throws IOException {
        environment.putAll(Map.of(LoginFactory.LOGIN, "token", LoginFactory.TOKEN_FILE, file("token", SECRET)));
        port = gateway(0, new GatewayLimits(1_000, 1, 1, 4, TrustedProxies.NONE));
        machine = new UserMachine(folder);
        machine.environment.putAll(Map.of("QONNECT_GATEWAY", "http://127.0.0.1:" + port, "QONNECT_TOKEN", SECRET));
        commands = (request, user, rightsIn, out, err) -> {
            received.add(request);
            return 0;
        };
    }

    /** Posts a body on a connection that reads nothing unless the test does. */
    private Socket post(String body) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.getOutputStream()
                .write(("POST /api/v1/commands HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: "
                                + body.length() + "\r\n\r\n" + body)
                        .getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private String reply(String body) throws IOException {
        try (Socket socket = post(body)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void waitForCancellation() {
        commands = (request, user, rightsIn, out, err) -> {
            begun.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException expected) {
                cancelled.countDown();
            }
            return 0;
        };
    }

    @Test
    void passesOnBothStreamsAndTheExitCode() {
        String large = "x" + "😀ü\"\n\u001b".repeat(100_000);
        commands = (request, user, rightsIn, out, err) -> {
            new PrintWriter(out).print(large);
            new PrintWriter(err).print(request.arguments());
            return 1;
        };
        UserMachine.Result result = machine.forward("get", "a b", "", "ü").is(1);
        assertThat(result.out().equals(large)).isTrue();
        assertThat(result.err()).isEqualTo("[get, a b, , ü]");
    }

    @Test
    void cancelsACommandWithItsConnectionAndLimitsThoseOfOneUser() throws Exception {
        waitForCancellation();
        try (Socket first = post("{\"arguments\": []}")) {
            assertThat(first.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
            begun.await();
            commands = (request, user, rightsIn, out, err) -> 0;
            assertThat(reply("{\"arguments\": []}")).contains(" 429 ", "You have 1 commands running");
            machine.forward("get").is(0); // as another user
        }
        assertThat(cancelled.await(1, TimeUnit.MINUTES)).isTrue();
        await().untilAsserted(() -> assertThat(reply("{\"arguments\": []}")).contains("{\"exit\":0}"));
    }

    @Test
    void holdsACommandBackWhileItsClientReadsNothing() throws Exception {
        AtomicReference<Thread> writer = new AtomicReference<>();
        AtomicLong written = new AtomicLong();
        commands = (request, user, rightsIn, out, err) -> {
            writer.set(Thread.currentThread());
            try {
                while (written.addAndGet(1 << 16) < 1L << 30) {
                    out.write("x".repeat(1 << 16));
                }
            } catch (IOException expected) {
                cancelled.countDown();
            }
            return 0;
        };
        try (Socket silent = post("{\"arguments\": []}")) {
            assertThat(silent.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
            AtomicLong seen = new AtomicLong();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> writer.get() != null && seen.getAndSet(written.get()) == written.get());
            assertThat(written.get()).isLessThan(64 << 20);
        }
        assertThat(cancelled.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void endsACommandAfterAnHour() throws Exception {
        waitForCancellation();
        CompletableFuture<UserMachine.Result> watch = CompletableFuture.supplyAsync(
                () -> machine.forward("get", "-w"), Thread.ofPlatform().daemon()::start);
        begun.await();
        pass(Duration.ofHours(1));
        assertThat(watch.join().is(4).err()).contains("after an hour");
        assertThat(cancelled.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void keepsTheDetailsOfABugInTheGateway() {
        commands = (request, user, rightsIn, out, err) -> {
            throw new IllegalStateException("hunter2");
        };
        assertThat(machine.forward("get").is(5).err()).contains("a bug").doesNotContain("hunter2");
    }

    @Test
    void refusesMalformedAndOversizedRequests() throws IOException {
        for (String body : List.of(
                "",
                "hunter2",
                "[]",
                "{\"arguments\": \"hunter2\"}",
                "{\"arguments\": [null]}",
                "{\"arguments\": [], \"document\": {}}",
                "{\"arguments\": [\"" + "hunter2".repeat(10_000) + "\"]}")) {
            assertThat(reply(body)).contains(" 400 ").doesNotContain("hunter2");
        }
        assertThat(machine.forward("get", "x".repeat(3_000_000)).is(3).err()).contains("The body has more than");
        machine.environment.put("QONNECT_TOKEN", "hunter2");
        assertThat(machine.forward("get").is(3).err())
                .contains("does not accept your token", "$QONNECT_TOKEN")
                .doesNotContain("hunter2");
        assertThat(received).isEmpty();
    }

    @Test
    void sendsOnlyTheFinishedDocumentOfManifests() {
        String manifest =
                file("settings.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: b}}");
        UserMachine.Result result = machine.run(
                        "apply",
                        "-f",
                        manifest,
                        "--name",
                        "shop",
                        "-n",
                        "retail",
                        "--tier",
                        "edge,fog",
                        "--adopt",
                        "--dry-run=server",
                        "--take-over",
                        "-ojson")
                .is(0);
        assertThat(result.err()).contains("Next: ./qonnect publish -f " + manifest);
        assertThat(received).singleElement().satisfies(request -> {
            assertThat(request.arguments())
                    .containsExactly(
                            "publish",
                            "-f",
                            "-",
                            "--namespace=retail",
                            "--dry-run=server",
                            "--take-over",
                            "--output=json",
                            "--");
            assertThat(request.document())
                    .contains("\"namespace\":\"retail\"", "\"adopt\":true", "\"settings\"", "\"edge\"");
        });
    }

    @Test
    void logsInWithTheLinkThatUpPrintsAndSaysWhatNeedsKafka() {
        machine.environment.keySet().removeIf(name -> name.startsWith("QONNECT_"));
        assertThat(machine.run("login", "http://127.0.0.1:" + port + "/#token=" + SECRET)
                        .is(0)
                        .toString())
                .doesNotContain(SECRET);
        machine.run("diff", "shop", "3", "4").is(0);
        assertThat(received)
                .singleElement()
                .extracting(CommandRequest::arguments)
                .isEqualTo(List.of("diff", "--", "shop", "3", "4"));
        assertThat(machine.run("remove", "edge-1").is(3).err()).contains("needs Kafka", "--bootstrap-servers");
        assertThat(machine.run("context", "--list").is(0).out())
                .containsPattern("127.0.0.1-" + port + " +\\* +http://");
    }

    @Test
    void sealsSecretsBeforeTheyLeaveTheMachine() throws Exception {
        Keyring keys = Keyring.generate();
        byte[] status = Json.bytes(TestRecords.sealingStatus(keys.newest(), keys.keyIds(), false, false));
        models.present()
                .accept(List.of(new TopicRecord(
                        Topics.KEYS, 0, 0, now().toEpochMilli(), SealingStatus.KEY, status, null, false)));
        String secret = file(
                "secret.yaml", "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: hunter2}}");
        machine.run("publish", "-f", secret, "--name", "retail/shop").is(0);

        assertThat(received).singleElement().asString().doesNotContain("hunter2");
        JsonNode document = Json.mapper().readTree(received.get(0).document());
        SecretSealer.open(document, "retail", keys);
        assertThat(document.findValuesAsText("password")).containsExactly("hunter2");
    }
}
