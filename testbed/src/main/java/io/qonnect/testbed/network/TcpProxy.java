package io.qonnect.testbed.network;

import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.PortAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A proxy for a server on this machine that injects network faults. Only clients that use the proxy's port are
 * affected.
 */
public final class TcpProxy implements AutoCloseable {
    private final ServerSocket listener;
    private final int target;
    private final ProxyGate gate = new ProxyGate();
    private final Map<ProxyDirection, NetworkFault> toxics = new ConcurrentHashMap<>(
            Map.of(ProxyDirection.toServer, NetworkFault.NONE, ProxyDirection.toClient, NetworkFault.NONE));
    private final Set<ProxyConnection> links = ConcurrentHashMap.newKeySet();

    private TcpProxy(ServerSocket listener, int target) {
        this.listener = listener;
        this.target = target;
    }

    /**
     * Starts a proxy on a free loopback port that forwards to the given loopback port. The target server need not be
     * running yet.
     */
    public static TcpProxy to(int target) {
        try {
            TcpProxy proxy =
                    new TcpProxy(new ServerSocket(PortAllocator.free(), 50, InetAddress.getLoopbackAddress()), target);
            Thread accepting = new Thread(proxy::accept, "proxy-accepts");
            accepting.setDaemon(true);
            accepting.start();
            return proxy;
        } catch (IOException e) {
            throw new TestbedException("a proxy cannot listen", e);
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException closed) {
                // either the listener was closed, or only this client's connection failed
            }
        }
    }

    private void connect(Socket client) throws IOException {
        Socket server;
        try {
            server = new Socket(InetAddress.getLoopbackAddress(), target);
        } catch (IOException refused) {
            client.close();
            return;
        }
        client.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        ProxyConnection connection = new ProxyConnection(client, server);
        links.removeIf(ProxyConnection::isClosed);
        links.add(connection);
        for (ProxyDirection direction : ProxyDirection.values()) {
            connection.startForwarding(direction, gate, () -> toxics.getOrDefault(direction, NetworkFault.NONE));
        }
    }

    /** Returns the port for clients. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Applies a fault to all data in one direction, until replaced. */
    public void applyFault(ProxyDirection direction, NetworkFault fault) {
        toxics.put(direction, fault);
    }

    /** Blocks both directions. */
    public void cut() {
        gate.block(EnumSet.allOf(ProxyDirection.class));
    }

    /** Blocks one direction. Without responses, a client cannot know whether its requests were executed. */
    public void cut(ProxyDirection direction) {
        gate.block(EnumSet.of(direction));
    }

    /** Unblocks both directions; data held back is delivered now. */
    public void heal() {
        gate.block(EnumSet.noneOf(ProxyDirection.class));
    }

    /** Resets all current connections; clients may connect again. */
    public void reset() {
        links.forEach(ProxyConnection::reset);
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new TestbedException("a proxy cannot be closed", e);
        }
        links.forEach(ProxyConnection::close);
        heal();
    }
}
