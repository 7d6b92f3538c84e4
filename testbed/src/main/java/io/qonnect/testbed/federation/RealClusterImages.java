package io.qonnect.testbed.federation;

import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.images.TestbedImages;
import io.qonnect.testbed.images.TestbedImages.ProductImage;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The container images for clusters with real nodes.
 *
 * @param small archive with pause, busybox and replacements for Bookinfo's and some other images
 * @param agent image of agent and watchdog
 * @param control image of leads and Streams instances
 */
public record RealClusterImages(Path small, ProductImage agent, ProductImage control) {
    /**
     * Builds the images that are not in the cache, which takes minutes the first time. Fails if this machine lacks a
     * requirement.
     */
    public static RealClusterImages build(Distribution distribution, ProgressListener progress) {
        RealMemberClusters.missing().ifPresent(what -> {
            throw new TestbedException(what);
        });
        if (!Files.exists(distribution.home().resolve("Dockerfile"))) {
            throw new TestbedException(
                    "Clusters with real nodes need a checkout, from which their images are built. Use --clusters sim.");
        }
        TestbedImages images = TestbedImages.ofUser(progress);
        return new RealClusterImages(
                images.small(), images.agent(distribution.home()), images.control(distribution.home()));
    }
}
