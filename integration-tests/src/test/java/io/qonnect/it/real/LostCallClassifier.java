package io.qonnect.it.real;

import io.qonnect.it.real.LostCall.Cause;
import io.qonnect.it.real.LostCall.TrackedConnection;
import io.qonnect.testbed.traffic.RequestFailure;
import io.qonnect.testbed.traffic.RequestResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the cause of each failed call from its evidence, and from that of earlier calls. */
final class LostCallClassifier {
    /** How long Linux remembers an unanswered connection by default. */
    private static final Duration MEMORY = Duration.ofMinutes(2);

    /** How long after a call's failure the conntrack table may be read. */
    private static final Duration EVIDENCE_DELAY = Duration.ofSeconds(1);

    /** How long the testbed's HTTP server waits for a request before it closes the connection. */
    private static final Duration SERVER_READ_TIMEOUT = Duration.ofSeconds(10);

    private final Map<String, Long> killedAt = new HashMap<>();
    private final List<LostCall> lost = new ArrayList<>();

    /** Notes that the pod with an address was killed at a {@link System#nanoTime}. */
    synchronized void killed(String address, long nanos) {
        killedAt.put(address, nanos);
    }

    synchronized void forgetKilledPods() {
        killedAt.clear();
    }

    synchronized List<LostCall> lostCalls() {
        return List.copyOf(lost);
    }

    /** Records a failed call with the evidence that {@link LostCall} describes, and returns its cause. */
    synchronized Cause classify(
            RequestResult request, @Nullable TrackedConnection connection, Set<String> endpoints, Set<String> rules) {
        boolean remembered = rememberedDestination(request, connection)
                .filter(address -> !endpoints.contains(address) && !rules.contains(address))
                .isPresent();
        Cause cause = remembered ? Cause.REMEMBERED_CONNECTION : otherCause(request, connection, endpoints);
        lost.add(new LostCall(request, cause, connection, endpoints, rules));
        return cause;
    }

    /** Returns where the call went if it met the entry that the last lost call with its source port has left. */
    private Optional<String> rememberedDestination(RequestResult request, @Nullable TrackedConnection connection) {
        RequestFailure failure = failureOf(request);
        // a refusal deletes the entry, as when the dead pod's address has a new pod that does not listen
        boolean entryDeleted =
                connection == null && (failure.kind() == RequestFailure.Kind.REFUSED || outlastedEntry(request));
        return earlierFromSamePort(request)
                .reduce((older, newer) -> newer)
                .filter(earlier -> request.at() - earlier.request().end() < MEMORY.toNanos())
                .map(LostCall::connection)
                .filter(entry -> entry.state().equals("SYN_SENT") && (entryDeleted || entry.equals(connection)))
                .map(TrackedConnection::destination);
    }

    /**
     * Whether a call waited for its connection while the entry of its source port expired. Further unanswered calls do
     * not renew an entry.
     */
    private boolean outlastedEntry(RequestResult request) {
        RequestFailure.Kind kind = failureOf(request).kind();
        return (kind == RequestFailure.Kind.CONNECT_TIMEOUT || kind == RequestFailure.Kind.UNREACHABLE)
                && earlierFromSamePort(request)
                        .filter(earlier -> earlier.cause() != Cause.REMEMBERED_CONNECTION)
                        .mapToLong(earlier -> earlier.request().at() + MEMORY.toNanos())
                        .anyMatch(expiry ->
                                expiry - request.at() > 0 && expiry - request.end() < EVIDENCE_DELAY.toNanos());
    }

    private Stream<LostCall> earlierFromSamePort(RequestResult request) {
        int port = failureOf(request).sourcePort();
        return lost.stream().filter(earlier -> failureOf(earlier.request()).sourcePort() == port);
    }

    private Cause otherCause(RequestResult request, @Nullable TrackedConnection connection, Set<String> endpoints) {
        if (connection != null && wasDead(connection.destination(), request)) {
            return endpoints.contains(connection.destination()) ? Cause.DEAD_ENDPOINT : Cause.LATE_PROXY;
        }
        if (connection == null
                && !endpoints.isEmpty()
                && endpoints.stream().allMatch(address -> wasDead(address, request))) {
            return Cause.DEAD_ENDPOINT;
        }
        RequestFailure.Kind kind = failureOf(request).kind();
        boolean serverTimedOut = kind == RequestFailure.Kind.BROKEN_CONNECTION
                && request.stalled().compareTo(SERVER_READ_TIMEOUT) >= 0;
        boolean mostlyStalled = 2 * request.stalled().toNanos() > request.nanos();
        return (kind.isTimeout() || serverTimedOut) && mostlyStalled ? Cause.STALLED_CLIENT : Cause.UNKNOWN;
    }

    private boolean wasDead(String address, RequestResult request) {
        Long killed = killedAt.get(address);
        return killed != null && request.end() - killed > 0;
    }

    static RequestFailure failureOf(RequestResult request) {
        return Objects.requireNonNull(request.failure());
    }
}
