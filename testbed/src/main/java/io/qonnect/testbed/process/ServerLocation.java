package io.qonnect.testbed.process;

import java.util.function.UnaryOperator;

/**
 * The network location at which a server runs.
 *
 * @param address address that the server listens on and that clients use
 * @param enter wraps a process's command so that it runs in the network namespace that has this address
 */
public record ServerLocation(String address, UnaryOperator<ChildProcessSpec> enter) {
    /** The loopback interface of this machine. */
    public static final ServerLocation LOOPBACK = new ServerLocation("127.0.0.1", spec -> spec);
}
