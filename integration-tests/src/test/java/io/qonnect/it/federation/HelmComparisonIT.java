package io.qonnect.it.federation;

import io.qonnect.it.testbed.NeedsTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares with Helm on real API servers. {@code -Dqonnect.applications=FOLDER} takes the place of the example, with a folder for each {@link HelmComparison}, and {@code -Dqonnect.split=A,B} names those to split over clusters.
 */
@NeedsTools
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HelmComparisonIT {
    /** Most of a comparison is waiting for pods. */
    private final ExecutorService comparisons = Executors.newFixedThreadPool(3);

    private ChartFederation federation;
    private Path scratch;
    private Path applications;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        scratch = folder;
        Path example = Files.createDirectories(folder.resolve("applications/guestbook"));
        Files.createSymbolicLink(
                example.resolve("src"), Path.of("../examples/chart/guestbook").toRealPath());
        Files.writeString(example.resolve("values.yaml"), "{}");
        Files.writeString(example.resolve("upgrade.yaml"), "schema: 2");
        applications = Path.of(System.getProperty(
                "qonnect.applications", folder.resolve("applications").toString()));
        federation = new ChartFederation(folder.resolve("federation"));
        federation.prepare();
    }

    @AfterAll
    void stop() {
        comparisons.shutdownNow();
        if (federation != null) {
            federation.close();
        }
    }

    @TestFactory
    List<DynamicTest> objectsAndHooksEqualThoseOfHelm() throws IOException {
        try (Stream<Path> folders = Files.list(applications)) {
            return folders.filter(Files::isDirectory)
                    .sorted()
                    .map(folder -> {
                        Future<?> result = comparisons.submit(() -> {
                            new HelmComparison(federation, folder, scratch).compare();
                            return folder;
                        });
                        return DynamicTest.dynamicTest(folder.getFileName().toString(), result::get);
                    })
                    .toList();
        }
    }

    @TestFactory
    Stream<DynamicTest> everyServiceHasEndpointsBesideItsCallers() {
        return Stream.of(System.getProperty("qonnect.split", "guestbook").split(","))
                .map(name -> DynamicTest.dynamicTest(
                        name, new HelmComparison(federation, applications.resolve(name), scratch)::splitOverMembers));
    }
}
