package io.qonnect.testbed.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the proxy in front of a server that echoes all data. */
class TcpProxyTest {
    private static final int SOON_MILLIS = 10_000;
    private static final int NOTHING_COMES_MILLIS = 200;

    private final List<Socket> sockets = new ArrayList<>();
    private ServerSocket server;
    private TcpProxy proxy;

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        proxy = TcpProxy.to(server.getLocalPort());
        Thread echoes = new Thread(this::echo);
        echoes.setDaemon(true);
        echoes.start();
    }

    private void echo() {
        while (!server.isClosed()) {
            try {
                Socket one = server.accept();
                Thread answering = new Thread(() -> {
                    try (one) {
                        one.getInputStream().transferTo(one.getOutputStream());
                    } catch (IOException gone) {
                        // the connection is closed, so this echo thread ends
                    }
                });
                answering.setDaemon(true);
                answering.start();
            } catch (IOException closed) {
                return;
            }
        }
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        proxy.close();
        server.close();
    }

    private Socket dial() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
        socket.setSoTimeout(SOON_MILLIS);
        sockets.add(socket);
        return socket;
    }

    private static void say(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String hear(Socket socket, int length) throws IOException {
        return new String(socket.getInputStream().readNBytes(length), StandardCharsets.UTF_8);
    }

    /**
     * Returns whether the connection was closed or reset. Throws a timeout exception if the connection is open but no
     * data arrives.
     */
    private static boolean hasEnded(Socket socket) throws SocketTimeoutException {
        try {
            return socket.getInputStream().read() == -1;
        } catch (SocketTimeoutException silent) {
            throw silent;
        } catch (IOException reset) {
            return true;
        }
    }

    @Test
    void forwardsBothDirections() throws IOException {
        Socket client = dial();
        say(client, "hello");
        assertThat(hear(client, 5)).isEqualTo("hello");
    }

    @Test
    void deliversHeldDataAfterCut() throws IOException {
        Socket client = dial();
        for (ProxyDirection direction : ProxyDirection.values()) {
            proxy.cut(direction);
            say(client, "late");
            client.setSoTimeout(NOTHING_COMES_MILLIS);
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            client.setSoTimeout(SOON_MILLIS);
            proxy.heal();
            assertThat(hear(client, 4)).isEqualTo("late");
        }
    }

    @Test
    void resetEndsCurrentConnectionsOnly() throws IOException {
        Socket client = dial();
        say(client, "x");
        hear(client, 1);

        proxy.reset();

        assertThat(hasEnded(client)).isTrue();
        Socket next = dial();
        say(next, "hello");
        assertThat(hear(next, 5)).isEqualTo("hello");
    }

    @Test
    void delaysDataInOrder() throws IOException {
        proxy.applyFault(
                ProxyDirection.toServer, NetworkFault.latency(Duration.ofMillis(100), Duration.ofMillis(50), 1));
        Socket client = dial();
        long said = System.nanoTime();
        say(client, "a");
        say(client, "b");
        assertThat(hear(client, 2)).isEqualTo("ab");
        assertThat(System.nanoTime() - said).isGreaterThanOrEqualTo(100_000_000);
    }

    @Test
    void splitsDataWithoutLoss() throws IOException {
        proxy.applyFault(ProxyDirection.toClient, NetworkFault.slices(3));
        Socket client = dial();
        say(client, "0123456789");
        assertThat(hear(client, 10)).isEqualTo("0123456789");
    }

    @Test
    void limitsBandwidth() throws IOException {
        proxy.applyFault(ProxyDirection.toServer, NetworkFault.bandwidth(1_000));
        Socket client = dial();
        long said = System.nanoTime();
        say(client, "x".repeat(100));
        hear(client, 100);
        say(client, "y");
        hear(client, 1);
        assertThat(System.nanoTime() - said).isGreaterThanOrEqualTo(100_000_000);
    }

    @Test
    void closesConnectionBeyondLimit() throws IOException {
        proxy.applyFault(ProxyDirection.toServer, NetworkFault.limit(4));
        Socket client = dial();
        say(client, "0123");
        assertThat(hear(client, 4)).isEqualTo("0123");
        say(client, "4");
        assertThat(hasEnded(client)).isTrue();
    }
}
