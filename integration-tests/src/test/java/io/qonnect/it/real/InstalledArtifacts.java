package io.qonnect.it.real;

import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.images.DataImages;
import io.qonnect.testbed.images.TestbedImages;
import io.qonnect.testbed.images.TestbedImages.ProductImage;
import io.qonnect.testbed.real.KubernetesBinaries;
import java.nio.file.Path;
import java.util.Map;

/**
 * The command line, the charts and the images from which QONNECT is installed.
 *
 * @param programs the folder with {@code qonnect}
 * @param controlValues flags of Helm that name the image, if the chart does not
 * @param agentValues the same for the agent's chart
 */
record InstalledArtifacts(
        Path programs,
        Path controlChart,
        String controlValues,
        String agentValues,
        Path controlImage,
        Path agentImage,
        Path moverImage) {
    /** The registry that a release must have been built for. No node asks it, since they all have the images. */
    static final String REGISTRY = "registry.example.org";

    /** Returns the release in the folder that {@code qonnect.artifacts} names, or else the checkout. */
    static InstalledArtifacts find(Path folder) {
        String release = System.getProperty("qonnect.artifacts");
        return release == null ? ofCheckout() : ofRelease(Path.of(release).toAbsolutePath(), folder);
    }

    private static InstalledArtifacts ofCheckout() {
        Path home = Distribution.find().home();
        TestbedImages images = TestbedImages.ofUser(ProgressListener.SILENT);
        ProductImage control = images.control(home);
        ProductImage agent = images.agent(home);
        Path restic = KubernetesBinaries.findProgram("restic").orElseThrow();
        String values = "--set image.repository=%s --set-string image.tag=%s";
        return new InstalledArtifacts(
                home,
                home.resolve("charts/qonnect-control"),
                values.formatted(TestbedImages.CONTROL, control.tag()),
                values.formatted(TestbedImages.AGENT, agent.tag()),
                control.archive(),
                agent.archive(),
                new DataImages(ProgressListener.SILENT).mover(home, restic, agent.tag()));
    }

    private static InstalledArtifacts ofRelease(Path release, Path folder) {
        UserShell shell = new UserShell(folder, Map.of("RELEASE", release.toString()));
        String version = shell.run("sed -n 's/^  version: v//p' \"$RELEASE/qonnect.yaml\"")
                .strip();
        shell.run("tar -xzf \"$RELEASE\"/qonnect-%s-linux-$(dpkg --print-architecture).tar.gz".formatted(version));
        return new InstalledArtifacts(
                folder.resolve("qonnect-" + version + "/bin"),
                release.resolve("qonnect-control-" + version + ".tgz"),
                "",
                "",
                nameImage(shell, "qonnect-control", version),
                nameImage(shell, "qonnect-agent", version),
                nameImage(shell, "qonnect-mover", version));
    }

    /** Returns a copy of an image's archive that has the name which a push would give it. */
    private static Path nameImage(UserShell shell, String image, String version) {
        shell.run("""
                mkdir %1$s && tar -xf "$RELEASE/%1$s-%2$s.oci.tar" -C %1$s
                jq '.manifests[0].annotations["io.containerd.image.name"] = "%3$s/%1$s:%2$s"' %1$s/index.json >index.json
                mv index.json %1$s && tar -cf %1$s.tar -C %1$s blobs index.json oci-layout && rm -r %1$s
                """.formatted(image, version, REGISTRY));
        return shell.folder().resolve(image + ".tar");
    }
}
