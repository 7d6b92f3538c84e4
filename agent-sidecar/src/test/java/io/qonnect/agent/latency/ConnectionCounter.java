package io.qonnect.agent.latency;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** A loopback port that says nothing, and counts the connections that were made to it. */
public final class ConnectionCounter implements AutoCloseable {
    private final ServerSocketChannel server = ServerSocketChannel.open();

    /** Opens a port; 0 = any free one. */
    public ConnectionCounter(int port) throws IOException {
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .configureBlocking(false);
    }

    public int port() {
        return server.socket().getLocalPort();
    }

    /** Returns the number of connections since the last call. */
    public int takeCount() throws IOException {
        int count = 0;
        for (SocketChannel caller = server.accept(); caller != null; caller = server.accept()) {
            caller.close();
            count++;
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
