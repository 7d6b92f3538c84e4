package io.qonnect.testbed.traffic;

import io.qonnect.testbed.traffic.RequestFailure.Kind;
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
     * @return the failure; null for a good response
     */
    @Nullable
    RequestFailure failure(long due) {
        List<String> addresses;
        try {
            addresses = names.addresses(host);
        } catch (NamingException failed) {
            return new RequestFailure(Kind.NO_ADDRESS, host, 0, "no answer of the DNS server: " + failed);
        }
        RequestFailure last = new RequestFailure(Kind.NO_ADDRESS, host, 0, host + " has no address");
        StringBuilder refused = new StringBuilder();
        for (String address : addresses) {
            String target = address + ":" + port;
            int sourcePort = 0;
            try (Socket socket = new Socket()) {
                // only a socket that was bound tells its port if it fails to connect
                socket.bind(null);
                sourcePort = socket.getLocalPort();
                socket.connect(new InetSocketAddress(address, port), Math.min(CONNECT_MILLIS, remainingMillis(due)));
                return failure(socket, target, due);
            } catch (ConnectException | NoRouteToHostException | SocketTimeoutException next) {
                refused.append(address).append(": ").append(next.getMessage()).append("; ");
                last = new RequestFailure(kindOfConnect(next), target, sourcePort, refused.toString());
            } catch (IOException failed) {
                return new RequestFailure(Kind.BROKEN_CONNECTION, target, sourcePort, address + ": " + failed);
            }
        }
        return last;
    }

    private static Kind kindOfConnect(IOException failed) {
        if (failed instanceof SocketTimeoutException) {
            return Kind.CONNECT_TIMEOUT;
        }
        return failed instanceof NoRouteToHostException ? Kind.UNREACHABLE : Kind.REFUSED;
    }

    private @Nullable RequestFailure failure(Socket socket, String target, long due) {
        int sourcePort = socket.getLocalPort();
        try {
            socket.setSoTimeout(remainingMillis(due));
            String request = "GET " + path + " HTTP/1.1\r\nConnection: close\r\nHost: " + host + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            Kind kind = answer.isEmpty() ? Kind.BROKEN_CONNECTION : Kind.BAD_STATUS;
            return answer.matches("(?s)HTTP/1\\.[01] 200 .*")
                    ? null
                    : new RequestFailure(kind, target, sourcePort, reason(answer));
        } catch (IOException failed) {
            Kind kind = failed instanceof SocketTimeoutException ? Kind.RESPONSE_TIMEOUT : Kind.BROKEN_CONNECTION;
            return new RequestFailure(kind, target, sourcePort, target + " took the connection: " + failed);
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
