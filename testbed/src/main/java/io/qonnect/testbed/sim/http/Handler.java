package io.qonnect.testbed.sim.http;

import java.io.IOException;

/**
 * Handles requests. A handler is called on the connection's thread and may block that thread for as long as it streams
 * a response.
 */
@FunctionalInterface
public interface Handler {
    void handle(Request request, ResponseWriter responseWriter) throws IOException, InterruptedException;
}
