package io.qonnect.it.real;

import io.qonnect.testbed.traffic.RequestResult;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A failed call, with what its first node knew of it.
 *
 * @param connection the call's entry in the node's conntrack table just after the failure; null = there was none
 * @param endpoints the ready addresses in the Service's EndpointSlices when the call was due
 * @param rules the addresses to which kube-proxy's rules led just after the failure
 */
record LostCall(
        RequestResult request,
        Cause cause,
        @Nullable TrackedConnection connection,
        Set<String> endpoints,
        Set<String> rules) {
    /** Why a call was lost. */
    enum Cause {
        /** The call went to a killed pod that was still an endpoint. */
        DEAD_ENDPOINT,
        /** The call went to a killed pod that was no endpoint any more, by a rule that kube-proxy had yet to change. */
        LATE_PROXY,
        /** The call had the source port of an earlier lost call, and the node sent it to that call's pod against its rules. */
        REMEMBERED_CONNECTION,
        /** The call timed out at the client or the server, and the client did not run for most of that time. */
        STALLED_CLIENT,
        /** The evidence fits no other cause. */
        UNKNOWN
    }

    /**
     * An entry of a conntrack table.
     *
     * @param destination the address to which the node sends the connection's packets
     */
    record TrackedConnection(String state, String destination) {}

    String text() {
        String tracked = connection == null ? "no entry" : connection.state() + " to " + connection.destination();
        return cause + ": " + request.text() + "; conntrack: " + tracked + "; endpoints: " + endpoints + "; rules: "
                + rules;
    }
}
