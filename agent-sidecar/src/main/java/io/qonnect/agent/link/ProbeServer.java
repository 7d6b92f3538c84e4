package io.qonnect.agent.link;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TCP port that answers each connection with the cluster's name and closes it. Nothing is read from the caller. */
public final class ProbeServer implements AutoCloseable {
    /** Start of the response, which continues with the cluster's name and a line break. */
    static final String GREETING = "qonnect ";

    private static final Logger LOG = LoggerFactory.getLogger(ProbeServer.class);

    /** Connections that may wait for their answer. Hundreds of sites turn to a runner-up in the same second. */
    private static final int BACKLOG = 1024;

    private final ServerSocket server;

    /** Opens the port and starts a thread that answers. */
    public ProbeServer(InetSocketAddress address, String cluster) throws IOException {
        server = new ServerSocket();
        try {
            server.bind(new InetSocketAddress(address.getHostString(), address.getPort()), BACKLOG);
        } catch (IOException failed) {
            server.close();
            throw new BindException(address.getHostString() + ":" + address.getPort() + ": " + failed.getMessage());
        }
        byte[] answer = (GREETING + cluster + "\n").getBytes(StandardCharsets.US_ASCII);
        Thread thread = new Thread(() -> serve(answer), "probe-port");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return server.getLocalPort();
    }

    private void serve(byte[] answer) {
        while (!server.isClosed()) {
            try (Socket caller = server.accept()) {
                caller.getOutputStream().write(answer);
            } catch (IOException failed) {
                LOG.debug("a connection to the probe port failed why={}", failed.toString());
            }
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException failed) {
            LOG.debug("the probe port cannot be closed why={}", failed.toString());
        }
    }
}
