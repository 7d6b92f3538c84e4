package io.qonnect.kb.link;

import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The ports of the load balancers through which other clusters call a Service. The load balancer of K3s binds its ports
 * on the nodes, so each Service needs ports of its own. The lead proposes ports, and the agent picks others if those
 * are in use.
 */
public final class LoadBalancerPortRange {
    private static final int FIRST = 20_000;
    private static final int COUNT = 10_000;

    private LoadBalancerPortRange() {}

    /** Maps any number to a port from 20000 to 29999, wrapping around at the end of the range. */
    public static int at(long position) {
        return FIRST + Math.floorMod(position, COUNT);
    }

    /** Returns the proposed port or the next free one; empty = all ports are taken. */
    public static OptionalInt free(int proposed, Set<Integer> taken) {
        return IntStream.range(0, COUNT)
                .map(step -> at((long) proposed - FIRST + step))
                .filter(port -> !taken.contains(port))
                .findFirst();
    }
}
