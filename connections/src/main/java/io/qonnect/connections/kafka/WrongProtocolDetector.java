package io.qonnect.connections.kafka;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.network.NetworkReceive;

/**
 * Detects a server at Kafka's address that speaks another protocol, such as TLS or HTTP. Kafka's client would read the
 * first four bytes of the answer as a length, try to allocate up to two gigabytes, and fail with an OutOfMemoryError
 * that does not name the cause.
 */
public final class WrongProtocolDetector {
    /**
     * An {@code ApiVersions} request, version 0, correlation id 0, without client id. Every broker answers it without
     * authentication. The response begins with its length, whose first byte is 0.
     */
    private static final byte[] API_VERSIONS_REQUEST = HexFormat.of().parseHex("0000000a0012000000000000ffff");

    /** The first byte of a TLS alert. */
    private static final int ALERT = 0x15;

    private static final int MILLIS = 2_000;

    private WrongProtocolDetector() {}

    /**
     * Returns whether Kafka's client ran out of memory while it made room for an answer. This is the only sign of a
     * wrong server behind TLS, or of one that takes the address over later.
     */
    public static boolean isFromReadingAnAnswer(OutOfMemoryError error) {
        return Arrays.stream(error.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(NetworkReceive.class.getName()));
    }

    /**
     * Returns a message with its fix if a server does not answer a client without TLS as a broker does. A server that
     * does not answer at all is no problem, since the client waits for it.
     */
    static Optional<String> problem(KafkaConnectionSettings kafka) {
        String protocol = kafka.security().getOrDefault("security.protocol", "PLAINTEXT");
        if (!protocol.toUpperCase(Locale.ROOT).endsWith("PLAINTEXT")) {
            return Optional.empty();
        }
        return Arrays.stream(kafka.bootstrapServers().split(",", -1))
                .map(server -> problem(server.strip()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> problem(String server) {
        return switch (firstByte(server)) {
            case -1, 0 -> Optional.empty();
            case ALERT ->
                Optional.of("Kafka at " + server + " speaks TLS; name a file of client settings with"
                        + " security.protocol=SSL or SASL_SSL in " + KafkaConnectionSettings.FILE + ".");
            default ->
                Optional.of("The server at " + server + " is not a Kafka broker. Check the host and the port, and"
                        + " whether a proxy answers in place of the broker.");
        };
    }

    /** Returns the first byte of the response; -1 = no response. */
    private static int firstByte(String server) {
        int colon = server.lastIndexOf(':');
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(MILLIS);
            int port = Integer.parseInt(server.substring(colon + 1));
            socket.connect(new InetSocketAddress(server.substring(0, Math.max(0, colon)), port), MILLIS);
            socket.getOutputStream().write(API_VERSIONS_REQUEST);
            return socket.getInputStream().read();
        } catch (IOException | IllegalArgumentException silent) {
            return -1;
        }
    }
}
