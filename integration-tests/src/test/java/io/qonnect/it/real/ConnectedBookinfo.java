package io.qonnect.it.real;

import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.traffic.TrafficGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A Bookinfo whose components call each other by Service name instead of through placeholders, together with its
 * simulated users. Productpage and details stay at the edge.
 */
final class ConnectedBookinfo implements AutoCloseable {
    static final String NAME = "connected";
    private static final Path EXAMPLE = Path.of("../examples/connected/manifests");
    private static final int PER_SECOND = 10;

    private final Path folder;
    private @Nullable TrafficGenerator users;

    ConnectedBookinfo(Path folder) {
        this.folder = folder;
    }

    /** Writes the application with reviews and ratings in these tiers, and returns the file. */
    String file(String reviews, String ratings) {
        return file(
                folder, NAME, Map.of("productpage", "edge", "details", "edge", "reviews", reviews, "ratings", ratings));
    }

    /** Writes an application with the tiers of each component, and returns the file. */
    static String file(Path folder, String name, Map<String, String> tiers) {
        StringBuilder text = new StringBuilder("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: "
                + name + "}, spec: {components: [");
        try {
            for (var tier : new TreeMap<>(tiers).entrySet()) {
                String manifests = tier.getKey() + ".yaml";
                Files.write(folder.resolve(manifests), Files.readAllBytes(EXAMPLE.resolve(manifests)));
                text.append("{name: %s, tier: [%s], manifestFiles: [%s]},"
                        .formatted(tier.getKey(), tier.getValue(), manifests));
            }
            return Files.writeString(folder.resolve(name + ".yaml"), text + "]}}")
                    .toString();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    void startUsers(Federation federation, Duration patience) {
        TrafficGenerator started = TrafficGenerator.start(
                federation.real().dns(),
                "productpage." + NAME + ".svc.clusterset.local",
                9080,
                "/productpage",
                PER_SECOND);
        users = started;
        started.awaitAnswer(patience);
        started.awaitNoFailures(patience);
        federation.real().forgetUnansweredConnections();
        started.takeSummary();
    }

    TrafficGenerator users() {
        return Objects.requireNonNull(users);
    }

    @Override
    public void close() {
        if (users != null) {
            users.close();
        }
    }
}
