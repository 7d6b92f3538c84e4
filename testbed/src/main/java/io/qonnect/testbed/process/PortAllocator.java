package io.qonnect.testbed.process;

import io.qonnect.testbed.TestbedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Allocates free loopback ports below the range of ephemeral ports. With an ephemeral port, a client that keeps
 * connecting to a dead server could get the server's port as its own local port, and the server could never bind that
 * port again.
 */
public final class PortAllocator {
    private static final int FIRST = 15_000;
    private static final int AFTER_LAST = 32_000;
    private static final Set<Integer> ALLOCATED_PORTS = ConcurrentHashMap.newKeySet();

    /**
     * Lock file with one byte per port; a JVM reserves a port by locking that byte. The locks are held until the JVM
     * exits, because a port is unbound before its server starts and while the server is down.
     */
    private static final FileChannel LOCKS = locks();

    private PortAllocator() {}

    /** Returns the given port if it is free, and else any free one. */
    public static int preferring(int port) {
        return reserve(port) ? port : free();
    }

    private static boolean reserve(int port) {
        return ALLOCATED_PORTS.add(port) && tryLockPort(port) && isFree(port);
    }

    /** Returns a port that nothing listens on and that no running JVM of this user has allocated. */
    public static int free() {
        for (int tries = 0; tries < 1000; tries++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, AFTER_LAST);
            if (reserve(port)) {
                return port;
            }
        }
        throw new TestbedException(
                "no port between " + FIRST + " and " + AFTER_LAST + " is free; end some of what listens there");
    }

    /**
     * Returns whether a server listens on a loopback port. Connects instead of trying to bind the port, because binding
     * would block the port for a moment while the server starts.
     */
    public static boolean isListening(int port) {
        return isListening(InetAddress.getLoopbackAddress().getHostAddress(), port);
    }

    /** Returns whether a server listens on a port of the given address. */
    public static boolean isListening(String address, int port) {
        try (Socket socket = new Socket(address, port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    private static FileChannel locks() {
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "qonnect-ports-" + System.getProperty("user.name"));
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException failed) {
            throw new TestbedException("ports cannot be reserved in " + file, failed);
        }
    }

    private static boolean tryLockPort(int port) {
        try {
            return LOCKS.tryLock(port, 1, false) != null;
        } catch (IOException failed) {
            throw new TestbedException("port " + port + " cannot be reserved", failed);
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
