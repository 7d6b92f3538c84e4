package io.qonnect.testbed.sim;

import io.qonnect.kb.record.Json;
import io.qonnect.testbed.sim.http.LoopbackHttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * Main class of the process with simulated clusters. Its argument is the file with the {@link SimClusterProcessConfig}. Runs until it
 * is killed.
 */
public final class SimMain {
    private SimMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        SimClusterProcessConfig config =
                Json.mapper().readValue(Files.readAllBytes(Path.of(args[0])), SimClusterProcessConfig.class);
        SimClusterHost host = new SimClusterHost(Path.of(config.certificateFile()));
        config.clusters().forEach(c -> host.start(c.name(), c.port(), c.tokens(), config.pods(), c.audit()));
        LoopbackHttpServer.start(config.controlPort(), null, new SimControlEndpoint(host, config.controlToken()));
        new CountDownLatch(1).await();
    }
}
