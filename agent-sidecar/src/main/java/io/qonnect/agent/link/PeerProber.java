package io.qonnect.agent.link;

import io.qonnect.agent.latency.SmoothedLatency;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.report.NetworkReport;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to the agents of other clusters, or to the addresses that applications name, and records the latency or the
 * failure for each peer. A round probes a limited number of peers, least recently probed first. Used by one thread.
 */
public final class PeerProber {
    private static final Logger LOG = LoggerFactory.getLogger(PeerProber.class);
    private static final int PEERS_PER_ROUND = 16;
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int MAX_ANSWER = 80;

    private final Map<String, Result> results = new TreeMap<>();

    /**
     * The result of the last probe of a peer.
     *
     * @param failure why the probe failed; null = it succeeded
     */
    private record Result(
            ProbePeers.Peer peer,
            SmoothedLatency times,
            long nanos,
            @Nullable String failure) {}

    /** Probes the next peers, and returns the newest result for every peer probed so far. */
    public List<NetworkReport.Connection> round(ProbePeers peers) {
        results.keySet()
                .retainAll(peers.peers().stream().map(ProbePeers.Peer::cluster).toList());
        long startNanos = System.nanoTime();
        peers.peers().stream()
                .sorted(Comparator.comparingLong((ProbePeers.Peer peer) -> nanosSinceLastProbe(peer, startNanos))
                        .reversed())
                .limit(PEERS_PER_ROUND)
                .forEachOrdered(this::measure);
        long now = System.nanoTime();
        return results.values().stream().map(result -> connection(result, now)).toList();
    }

    private long nanosSinceLastProbe(ProbePeers.Peer peer, long now) {
        Result last = results.get(peer.cluster());
        return last == null || !last.peer().equals(peer) ? Long.MAX_VALUE : now - last.nanos();
    }

    private static NetworkReport.Connection connection(Result result, long now) {
        OptionalDouble typical = result.failure() == null ? result.times().typical() : OptionalDouble.empty();
        return new NetworkReport.Connection(
                result.peer(),
                typical.isPresent() ? Math.round(typical.getAsDouble() * 100) / 100.0 : null,
                TimeUnit.NANOSECONDS.toMillis(now - result.nanos()),
                result.failure());
    }

    private void measure(ProbePeers.Peer peer) {
        Result last = results.get(peer.cluster());
        SmoothedLatency times = last == null ? new SmoothedLatency() : last.times();
        String failure;
        do {
            failure = probe(peer, times);
        } while (failure == null && times.needsSamples());
        results.put(peer.cluster(), new Result(peer, times, System.nanoTime(), failure));
    }

    /** Returns whether the agent or the gateway of another cluster answers. The timeout holds for the connection, and again for the answer. */
    public static boolean answers(ProbePeers.Peer peer, int timeoutMillis) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(peer.address(), peer.port()), timeoutMillis);
            return peer.gateway() || checkName(socket, peer.cluster(), timeoutMillis) == null;
        } catch (IOException | IllegalArgumentException failed) {
            LOG.debug("a provider does not answer cluster={} why={}", peer.cluster(), failed.getMessage());
            return false;
        }
    }

    /** Connects once, and adds the time that this took. Returns why the probe failed; null = it succeeded. */
    private static @Nullable String probe(ProbePeers.Peer peer, SmoothedLatency times) {
        String failure;
        try (Socket socket = new Socket()) {
            InetSocketAddress address = new InetSocketAddress(peer.address(), peer.port());
            if (peer.namedByApplication() && isLocalAddress(address)) {
                throw new ConnectException("loopback and link-local addresses are not measured");
            }
            long startNanos = System.nanoTime();
            socket.connect(address, TIMEOUT_MILLIS);
            double millis = (System.nanoTime() - startNanos) / 1e6;
            failure = peer.gateway() ? null : checkName(socket, peer.cluster(), TIMEOUT_MILLIS);
            if (failure == null) {
                times.add(OptionalDouble.of(millis));
            }
        } catch (SocketTimeoutException silent) {
            failure = "no answer within 2 s";
        } catch (UnknownHostException unknown) {
            failure = "the name is not known";
        } catch (IOException failed) {
            failure = String.valueOf(failed.getMessage()).toLowerCase(Locale.ROOT);
        }
        return failure;
    }

    /**
     * Returns whether an address is a loopback, wildcard or link-local address. Applications must not make the agent
     * connect to its own pod, or to the metadata service of its node.
     */
    private static boolean isLocalAddress(InetSocketAddress address) {
        InetAddress host = address.getAddress();
        return host != null && (host.isLoopbackAddress() || host.isAnyLocalAddress() || host.isLinkLocalAddress());
    }

    /**
     * Returns what is wrong with the peer's response; null = the response names the expected cluster. The returned
     * message never quotes a response that does not come from an agent.
     */
    private static @Nullable String checkName(Socket socket, String cluster, int timeoutMillis) throws IOException {
        socket.setSoTimeout(timeoutMillis);
        String answer;
        try {
            answer = new String(socket.getInputStream().readNBytes(MAX_ANSWER), StandardCharsets.US_ASCII).strip();
        } catch (SocketTimeoutException silent) {
            answer = "";
        }
        String name = answer.startsWith(ProbeServer.GREETING) ? answer.substring(ProbeServer.GREETING.length()) : "";
        if (name.equals(cluster)) {
            return null;
        }
        return DnsLabel.is(name)
                ? "the agent of " + name + " answers there"
                : "something that is no agent answers there";
    }
}
