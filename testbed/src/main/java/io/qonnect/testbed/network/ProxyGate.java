package io.qonnect.testbed.network;

import java.util.EnumSet;
import java.util.Set;

/** Blocks one or both directions of a proxy. Held data arrives when the gate opens, as with TCP retransmission. */
final class ProxyGate {
    private final Set<ProxyDirection> blocked = EnumSet.noneOf(ProxyDirection.class);

    synchronized void block(Set<ProxyDirection> ways) {
        blocked.clear();
        blocked.addAll(ways);
        notifyAll();
    }

    synchronized void awaitOpen(ProxyDirection direction) throws InterruptedException {
        while (blocked.contains(direction)) {
            wait();
        }
    }
}
