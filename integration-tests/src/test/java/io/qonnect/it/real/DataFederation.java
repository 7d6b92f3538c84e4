package io.qonnect.it.real;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.federation.DataMoveInstaller;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.ObjectStore;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.real.LocalPathProvisioner;
import io.qonnect.testbed.real.RealCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A federation with real nodes in which components can move with their data. */
record DataFederation(RealFederation real, ObjectStore store) implements AutoCloseable {
    static final String CLOUD = "cloud-performance";
    static final String FOG = "fog-energy";
    static final String EDGE = "edge-cost";
    static final ApiResource VOLUMES = new ApiResource("v1", "persistentvolumes");

    private static @Nullable DataFederation shared;

    /** Returns the federation of the tests that kill no process. The caller must not close it, and must undo its changes of clusters. */
    static synchronized DataFederation shared() throws IOException {
        if (shared == null || !shared.real.isKeptRunning()) {
            shared = start(1);
            shared.real.keepRunning();
        }
        return shared;
    }

    /** Starts the federation. A missing program skips the test, except when {@code CI} is set. */
    static DataFederation start(int leads) throws IOException {
        Optional<String> missing = DataMoveInstaller.missing();
        assumeTrue(missing.isEmpty() || System.getenv("CI") != null, () -> missing.orElse(""));
        RealFederation real = RealFederation.start(leads);
        try {
            ObjectStore store = real.federation()
                    .enableDataMoves(Distribution.find(), line -> System.out.println("[real] " + line));
            real.awaitClusters();
            return new DataFederation(real, store);
        } catch (RuntimeException failed) {
            real.close();
            throw failed;
        }
    }

    /** Returns the folder of a bound claim. */
    Path folderOf(String clusterName, JsonNode claim) {
        RealCluster cluster = real.federation().real().cluster(clusterName);
        String volume = claim.at("/spec/volumeName").asText();
        JsonNode object = cluster.view().get(VOLUMES, null, volume).orElseThrow();
        return LocalPathProvisioner.nodeOf(cluster, object).localPathDisk().folderOf(volume);
    }

    @Override
    public void close() {
        real.close();
    }
}
