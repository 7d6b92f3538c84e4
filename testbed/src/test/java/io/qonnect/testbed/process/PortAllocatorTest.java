package io.qonnect.testbed.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PortAllocatorTest {
    @Test
    void allocatesDistinctPortsBelowEphemeralRange() {
        assertThat(IntStream.range(0, 50).map(i -> PortAllocator.free()).boxed().toList())
                .doesNotHaveDuplicates()
                .allMatch(port -> port >= 15_000 && port < 32_000);
    }

    @Test
    void detectsListeningServer() throws IOException {
        int port = PortAllocator.free();
        assertThat(PortAllocator.isListening(port)).isFalse();
        try (ServerSocket server = listen(port)) {
            assertThat(PortAllocator.isListening(server.getLocalPort())).isTrue();
        }
        assertThat(PortAllocator.isListening(port)).isFalse();
    }

    @Test
    void checkDoesNotBlockPort() throws Exception {
        int port = PortAllocator.free();
        AtomicBoolean done = new AtomicBoolean();
        Thread waiting = new Thread(() -> {
            while (!done.get()) {
                var _ = PortAllocator.isListening(port);
            }
        });
        waiting.start();
        try {
            for (int start = 0; start < 500; start++) {
                listen(port).close();
            }
        } finally {
            done.set(true);
            waiting.join();
        }
    }

    /**
     * Expects that no port is allocated that another JVM holds, because two test runs on one machine must not get the
     * same ports.
     */
    @Test
    void avoidsPortsOfOtherProcesses() throws Exception {
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Other.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            Scanner said = new Scanner(other.getInputStream(), StandardCharsets.US_ASCII);
            Set<Integer> theirs = IntStream.range(0, Other.COUNT)
                    .mapToObj(i -> said.nextInt())
                    .collect(Collectors.toSet());
            assertThat(theirs).hasSize(Other.COUNT);
            assertThat(IntStream.range(0, 50)
                            .map(i -> PortAllocator.free())
                            .boxed()
                            .toList())
                    .doesNotContainAnyElementsOf(theirs);
        } finally {
            other.destroy();
        }
    }

    /** Allocates half of all ports, prints them, and runs until the test ends. */
    static final class Other {
        static final int COUNT = 8_000;

        public static void main(String[] args) throws IOException {
            System.out.println(IntStream.range(0, COUNT)
                    .map(i -> PortAllocator.free())
                    .mapToObj(Integer::toString)
                    .collect(Collectors.joining(" ")));
            var _ = System.in.read(); // blocks until the test ends
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    }
}
