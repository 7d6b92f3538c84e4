package io.qonnect.testbed.command.demo.sensors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.PortAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A closed port stands for a Service whose endpoints kube-proxy has not programmed yet: both refuse connections. */
class PipeWebhookClientTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final InetSocketAddress closed =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), PortAllocator.free());
    private final List<String> posts = new CopyOnWriteArrayList<>();
    private volatile boolean answers = true;
    private HttpServer server;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            posts.add(exchange.getRequestURI().getPath());
            if (answers) {
                exchange.sendResponseHeaders(200, -1);
            }
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void waitsForEachServiceToAcceptConnections() throws InterruptedException {
        AtomicInteger refusals = new AtomicInteger(2);
        PipeWebhookClient client = new PipeWebhookClient(
                service -> refusals.getAndDecrement() > 0 ? closed : server.getAddress(), TIMEOUT);

        client.price("edge", 0.4);
        refusals.set(2);
        client.publish("kind: Application");

        assertThat(posts).containsExactly("/prices", "/applications");
    }

    @Test
    void namesAServiceThatNeverAcceptsAConnection() {
        PipeWebhookClient client = new PipeWebhookClient(service -> closed, Duration.ofSeconds(1));

        assertThatThrownBy(() -> client.price("edge", 0.4))
                .isInstanceOf(TestbedException.class)
                .hasMessage("the Pipe prices does not answer at 127.0.0.1:" + closed.getPort());
    }

    @Test
    void doesNotRepeatAPostThatWasReceived() {
        answers = false;
        PipeWebhookClient client = new PipeWebhookClient(service -> server.getAddress(), TIMEOUT);

        assertThatThrownBy(() -> client.publish("kind: Application")).isInstanceOf(TestbedException.class);
        assertThat(posts).containsExactly("/applications");
    }
}
