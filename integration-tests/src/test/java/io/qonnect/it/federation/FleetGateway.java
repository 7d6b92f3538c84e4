package io.qonnect.it.federation;

import io.qonnect.gateway.Gateway;
import io.qonnect.gateway.fixture.ApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A gateway of the shared federation, in the test's JVM. */
final class FleetGateway implements AutoCloseable {
    private final Gateway gateway;

    FleetGateway(Map<String, String> settings) throws InterruptedException {
        Map<String, String> environment = new HashMap<>(settings);
        environment.put("QONNECT_BOOTSTRAP_SERVERS", Fleet.shared().federation().bootstrapServers());
        environment.putIfAbsent("QONNECT_GATEWAY_ADDRESS", "127.0.0.1:0");
        gateway = Gateway.start(environment);
        gateway.awaitReady();
    }

    /** Starts a gateway with the login that {@code up} uses. */
    static FleetGateway withToken(Path folder, String token) throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("token"), token);
        return new FleetGateway(
                Map.of("QONNECT_GATEWAY_LOGIN", "token", "QONNECT_GATEWAY_TOKEN_FILE", file.toString()));
    }

    ApiClient api() {
        return new ApiClient(gateway.port());
    }

    String address() {
        return "http://127.0.0.1:" + gateway.port();
    }

    @Override
    public void close() {
        gateway.close();
    }
}
