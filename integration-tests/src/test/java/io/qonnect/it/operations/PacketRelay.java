package io.qonnect.it.operations;

import io.qonnect.testbed.process.PortAllocator;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Carries IP packets between two TUN devices with delay and loss, and counts their bytes. Not every kernel has netem. */
final class PacketRelay implements AutoCloseable {
    private static final int MAX_PACKET = 2_048;

    private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final List<Integer> ports = List.of(PortAllocator.free(), PortAllocator.free());
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final AtomicLong bytes = new AtomicLong();

    /** Starts a relay whose delay and loss apply in each direction. */
    PacketRelay(Duration delay, double loss) throws IOException {
        var _ = threads.submit(() -> relay(delay, loss));
    }

    /** Returns the command that creates the device of the end 0 or 1. */
    List<String> end(int end, String device) {
        return List.of(
                "socat",
                "TUN,iff-no-pi,tun-name=" + device,
                "UDP:127.0.0.1:" + socket.getLocalPort() + ",bind=127.0.0.1:" + ports.get(end));
    }

    private Void relay(Duration delay, double loss) throws IOException {
        while (true) {
            DatagramPacket packet = new DatagramPacket(new byte[MAX_PACKET], MAX_PACKET);
            socket.receive(packet);
            bytes.addAndGet(packet.getLength());
            packet.setPort(ports.get(1 - ports.indexOf(packet.getPort())));
            if (ThreadLocalRandom.current().nextDouble() >= loss) {
                var _ = threads.schedule(
                        () -> {
                            socket.send(packet);
                            return packet;
                        },
                        delay.toMillis(),
                        TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Returns the bytes of both directions since the last call, with IP and TCP headers. */
    long takeBytes() {
        return bytes.getAndSet(0);
    }

    @Override
    public void close() {
        socket.close();
        threads.shutdownNow();
    }
}
