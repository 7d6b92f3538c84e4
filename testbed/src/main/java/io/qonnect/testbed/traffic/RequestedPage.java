package io.qonnect.testbed.traffic;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/**
 * A page that users request.
 *
 * @param names resolver for the host
 * @param host for example {@code productpage.bookinfo.svc.clusterset.local}
 * @param path for example {@code /productpage}
 */
record RequestedPage(HostResolver names, String host, int port, String path) {
    /** Timeout of a request. It is long, since all clusters share the processors of one machine. */
    static final int TIMEOUT_MILLIS = 15_000;

    /** Timeout of a connection attempt: long enough for TCP to repeat a lost first packet, which takes a second. */
    private static final int CONNECT_MILLIS = 2000;

    private static final int MAX_REASON_LENGTH = 600;

    /**
     * Requests the page over a new connection. Tries the addresses of the host in order until one accepts.
     *
     * @param due due time of the request, as {@link System#nanoTime()}
     * @return reason of the failure; null for a good response
     */
    @Nullable
    String failure(long due) {
        List<String> addresses;
        try {
            addresses = names.addresses(host);
        } catch (NamingException failed) {
            return "no answer of the DNS server: " + failed;
        }
        StringBuilder refused = new StringBuilder();
        for (String address : addresses) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, port), Math.min(CONNECT_MILLIS, remainingMillis(due)));
                return failure(socket, due);
            } catch (ConnectException | NoRouteToHostException | SocketTimeoutException next) {
                refused.append(address).append(": ").append(next.getMessage()).append("; ");
            } catch (IOException failed) {
                return address + ": " + failed;
            }
        }
        return addresses.isEmpty() ? host + " has no address" : refused.toString();
    }

    private @Nullable String failure(Socket socket, long due) {
        try {
            socket.setSoTimeout(remainingMillis(due));
            String request = "GET " + path + " HTTP/1.0\r\nHost: " + host + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return answer.matches("(?s)HTTP/1\\.[01] 200 .*") ? null : reason(answer);
        } catch (IOException failed) {
            return socket.getInetAddress().getHostAddress() + " took the connection: " + failed;
        }
    }

    private static String reason(String answer) {
        String line = answer.strip().replaceAll("\\s+", " ");
        return line.isEmpty()
                ? "the connection was closed without an answer"
                : line.substring(0, Math.min(line.length(), MAX_REASON_LENGTH));
    }

    private static int remainingMillis(long due) {
        return (int) Math.max(1, TIMEOUT_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - due));
    }
}
