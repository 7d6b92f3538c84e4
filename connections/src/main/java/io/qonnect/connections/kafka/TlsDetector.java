package io.qonnect.connections.kafka;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * Detects brokers that expect TLS from a client configured for plain text. Kafka's client would read the TLS alert as
 * the length of a response, try to allocate a third of a gigabyte, and fail with an OutOfMemoryError that does not name
 * the cause.
 */
final class TlsDetector {
    /**
     * An {@code ApiVersions} request, version 0, correlation id 0, without client id. Every broker answers it without
     * authentication.
     */
    private static final byte[] API_VERSIONS_REQUEST = HexFormat.of().parseHex("0000000a0012000000000000ffff");

    /** First byte of a TLS alert. A Kafka response begins with its length, whose first byte is never this large. */
    private static final int ALERT = 0x15;

    private static final int MILLIS = 2_000;

    private TlsDetector() {}

    /**
     * Returns a problem message with its fix if a broker unexpectedly requires TLS. Returns empty otherwise, also when
     * no broker answers.
     */
    static Optional<String> problem(KafkaConnectionSettings kafka) {
        String protocol = kafka.security().getOrDefault("security.protocol", "PLAINTEXT");
        if (!protocol.toUpperCase(Locale.ROOT).endsWith("PLAINTEXT")) {
            return Optional.empty();
        }
        return Arrays.stream(kafka.bootstrapServers().split(",", -1))
                .map(TlsDetector::firstByte)
                .filter(answer -> answer >= 0)
                .findFirst()
                .filter(answer -> answer == ALERT)
                .map(tls -> "Kafka at " + kafka.bootstrapServers() + " speaks TLS; name a file of client settings with"
                        + " security.protocol=SSL or SASL_SSL in " + KafkaConnectionSettings.FILE + ".");
    }

    /** Returns the first byte of the response; -1 = no response. */
    private static int firstByte(String server) {
        int colon = server.lastIndexOf(':');
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(MILLIS);
            int port = Integer.parseInt(server.substring(colon + 1).strip());
            socket.connect(
                    new InetSocketAddress(
                            server.substring(0, Math.max(0, colon)).strip(), port),
                    MILLIS);
            socket.getOutputStream().write(API_VERSIONS_REQUEST);
            return socket.getInputStream().read();
        } catch (IOException | IllegalArgumentException silent) {
            return -1;
        }
    }
}
