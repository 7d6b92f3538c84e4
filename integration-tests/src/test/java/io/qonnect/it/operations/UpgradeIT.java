package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.ProductProcess;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Upgrades every process from an earlier release to the present version and back, in a random order, while wishes
 * arrive. {@code -Dqonnect.seed=N} reproduces the order of an earlier run.
 */
@NeedsTools
@Tag("slow")
class UpgradeIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource("io.qonnect.it.operations.Release#all")
    void losesNothingAndMovesNothing(Release release) throws Exception {
        long seed = Long.getLong("qonnect.seed", System.nanoTime());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        Distribution old = release.build();
        try (Federation federation = Federation.start(
                Operator.simulated(folder, 3).withLeads(2).withStreams(2), old, ProgressListener.SILENT)) {
            Operator operator = new Operator(federation.bootstrapServers());
            operator.awaitClusters(3);
            if (release.hasLinks()) {
                federation
                        .clusters()
                        .forEach(cluster -> operator.run("set", "cluster", cluster.name(), "network=flat"));
            }
            UntouchedApplication untouched = new UntouchedApplication(federation, release.hasLinks());

            try (WishLoad load = new WishLoad(federation, WishLoad.Manifest.DEPLOYMENT, 20)) {
                roll(federation, Distribution.find(), random);
                untouched.renderAgain("cost=1");
                untouched.assertUnchanged();
                roll(federation, old, random);
                untouched.renderAgain("energy=1");
                load.assertNothingLostOrMoved();
            }

            untouched.assertUnchanged();

            if (!release.hasPresentVersion()) {
                replace(federation, "streams-1", Distribution.find());
                eventually(() -> assertThat(operator.attempt("doctor").out().replaceAll("\\s+", " "))
                        .contains("Behind version " + ProductVersion.CURRENT, "the Streams instance streams-2")
                        .doesNotContain("the Streams instance streams-1"));
            }
        }
    }

    static void roll(Federation federation, Distribution to, Random random) {
        List<String> names = new ArrayList<>(federation.productNames());
        Collections.shuffle(names, random);
        names.forEach(name -> replace(federation, name, to));
    }

    static void replace(Federation federation, String name, Distribution to) {
        ProductProcess before = federation.product(name);
        federation.startSuccessor(name, to, Map.of()).awaitReady();
        before.terminate();
        System.out.println(Instant.now() + " " + name + " runs from " + to.home());
    }
}
