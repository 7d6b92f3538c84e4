package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.operations.Operator;
import io.qonnect.it.operations.Release;
import io.qonnect.it.operations.UntouchedApplication;
import io.qonnect.it.operations.WishLoad;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.RealClusterImages;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.images.TestbedImages.ProductImage;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.tools.ExternalToolProvider;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Upgrades the charts of a release to the present version and back, with the command of docs/tasks/upgrade.md, while wishes
 * arrive and users request Bookinfo's page. The order of the upgrades is random; {@code -Dqonnect.seed=N} reproduces
 * the order of an earlier run.
 *
 * <p>The lead, Streams and the applications that generate the wishes run in the cloud cluster, and Bookinfo runs
 * elsewhere. On a machine with two cores, Bookinfo would get too little CPU time if it shared their node.
 */
@NeedsRealNodes
@Tag("slow")
class HelmUpgradeIT {
    private static final Duration PATIENCE = RealFederation.PATIENCE;

    /** The request rates scale with the number of cores, because nodes fail by themselves on an overloaded machine. */
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    private static final int REQUESTS_PER_SECOND = Math.min(50, 10 * CORES);
    private static final int WISHES_PER_SECOND = Math.min(20, 2 * CORES);

    /** A chart that is installed in a cluster. */
    private record Installation(String cluster, String namespace, String name, boolean isAgent) {}

    @ParameterizedTest
    @MethodSource("io.qonnect.it.operations.Release#all")
    void losesNoWishAndFailsNoRequest(Release release) throws Exception {
        long seed = Long.getLong("qonnect.seed", System.nanoTime());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        Distribution old = release.build();
        RealClusterImages present = RealClusterImages.build(Distribution.find(), ProgressListener.SILENT);
        boolean linked = release.hasLinks();
        try (RealFederation real = RealFederation.start(
                old,
                options -> linked ? options.withLeads(1) : options.withLeads(1).withoutLinks())) {
            Federation federation = real.federation();
            for (Installation installation : installations(federation)) {
                federation
                        .real()
                        .cluster(installation.cluster())
                        .importImage(image(installation, present).archive());
            }
            real.awaitClusters();
            real.run("publish", "-f", BookinfoTraffic.APPLICATION, "--wait", "--timeout", PATIENCE.toSeconds() + "s");
            List<String> pods = Operator.pods(federation, "bookinfo");
            UntouchedApplication untouched = new UntouchedApplication(federation, linked);

            try (TrafficGenerator users = BookinfoTraffic.startUsers(federation, REQUESTS_PER_SECOND);
                    // the wishes change only a ConfigMap, because one machine cannot start a pod for every wish
                    WishLoad load = new WishLoad(federation, WishLoad.Manifest.CONFIG_MAP, WISHES_PER_SECOND)) {
                upgradeAll(real, Distribution.find(), random);
                Operator operator = new Operator(federation.bootstrapServers());
                real.await(
                        "doctor finds one version",
                        () -> operator.attempt("doctor").out().contains("have version"));
                untouched.renderAgain("cost=1");
                untouched.assertUnchanged();
                upgradeAll(real, old, random);
                untouched.renderAgain("energy=1");
                TrafficSummary seen = users.takeSummary();
                System.out.println("[users] " + seen.text());

                load.assertNothingLostOrMoved();
                assertThat(Operator.pods(federation, "bookinfo")).hasSize(4).isEqualTo(pods);
                untouched.assertUnchanged();
                assertThat(seen.failed()).isEmpty();
            }
        }
    }

    private static List<Installation> installations(Federation federation) {
        List<Installation> all = new ArrayList<>();
        all.add(new Installation(federation.clusters().get(0).name(), "qonnect", "qonnect-1", false));
        for (TestbedClusterSpec cluster : federation.clusters()) {
            all.add(new Installation(cluster.name(), "qonnect-system", "qonnect-agent", true));
        }
        return all;
    }

    private static ProductImage image(Installation installation, RealClusterImages images) {
        return installation.isAgent() ? images.agent() : images.control();
    }

    private static void upgradeAll(RealFederation real, Distribution to, Random random) throws IOException {
        RealClusterImages images = RealClusterImages.build(to, ProgressListener.SILENT);
        List<Installation> order = installations(real.federation());
        Collections.shuffle(order, random);
        for (Installation installation : order) {
            RealCluster cluster = real.federation().real().cluster(installation.cluster());
            String chart = installation.isAgent() ? "charts/qonnect-agent" : "charts/qonnect-control";
            List<String> command = List.of(
                    ExternalToolProvider.ofUser().helm().toString(),
                    "upgrade",
                    installation.name(),
                    to.home().resolve(chart).toString(),
                    "--kubeconfig=" + cluster.kubeconfig(),
                    "--namespace=" + installation.namespace(),
                    "--reset-then-reuse-values",
                    "--set-string=image.tag=" + image(installation, images).tag(),
                    "--wait");
            Path log = Files.createTempFile(real.folder(), "helm", ".log");
            try (ChildProcess helm = ChildProcess.start(new ChildProcessSpec("helm", command, Map.of(), log, false))) {
                assertThat(helm.waitExit(PATIENCE) && helm.exitCode() == 0)
                        .as("the upgrade of %s: %s", installation, Files.readString(log))
                        .isTrue();
            }
            System.out.println(Instant.now() + " " + installation + " runs from " + to.home());
        }
    }
}
