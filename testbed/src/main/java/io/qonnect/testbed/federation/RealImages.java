package io.qonnect.testbed.federation;

import io.qonnect.testbed.Progress;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.images.Images;
import io.qonnect.testbed.images.Images.ProductImage;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The container images for clusters with real nodes.
 *
 * @param small archive with pause, busybox and replacements for Bookinfo's and some other images
 * @param agent image of agent and watchdog
 * @param control image of leads and Streams instances
 */
public record RealImages(Path small, ProductImage agent, ProductImage control) {
    /**
     * Builds the images that are not in the cache, which takes minutes the first time. Fails if this machine lacks a
     * requirement.
     */
    public static RealImages make(Distribution distribution, Progress progress) {
        RealMembers.missing().ifPresent(what -> {
            throw new TestbedException(what);
        });
        if (!Files.exists(distribution.home().resolve("Dockerfile"))) {
            throw new TestbedException(
                    "Clusters with real nodes need a checkout, from which their images are built. Use --clusters sim.");
        }
        Images images = Images.ofUser(progress);
        return new RealImages(images.small(), images.agent(distribution.home()), images.control(distribution.home()));
    }
}
