package io.qonnect.testbed.images;

import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The images of istiod and of Istio's proxy, and the network plugin that leads a pod's traffic through its proxy.
 *
 * @param archive has {@code localhost/pilot:1} and {@code localhost/proxyv2:1}
 */
public record IstioImages(IstioBinaries programs, Path archive, Path networkPlugin) {

    private static final String BIN = "/usr/local/bin/";

    /** Builds what is not in the user's cache, which takes a quarter of an hour the first time. */
    public static IstioImages build(ProgressListener progress) {
        IstioBinaries programs = new IstioBinaries(progress);
        List<Path> parts = List.of(programs.envoy(), programs.istiod(), programs.proxyAgent());
        CacheKeyDigest digest = new CacheKeyDigest();
        parts.forEach(digest::program);
        ImageCache cache = new ImageCache(ExternalToolProvider.userCache().resolve("images"));
        CommandRunner command = new CommandRunner(cache.folder().resolve("images.log"));
        Path archive = cache.get(
                "istio",
                digest.name(),
                file -> cache.withTempFolder("istio", root -> {
                    progress.step("building the images of Istio");
                    Busybox.find().copyInto(root);
                    ImageRootFolder image = new ImageRootFolder(root, command);
                    parts.forEach(program -> image.addProgram(program, BIN + program.getFileName()));
                    image.addWritableFolder("/tmp");
                    Folders.write(
                            root.resolve("var/lib/istio/envoy/envoy_bootstrap_tmpl.json"),
                            Folders.read(programs.source("tools/packaging/common/envoy_bootstrap.json")));
                    new ImageArchive(command)
                            .write(
                                    root,
                                    List.of(image("pilot", "pilot-discovery"), image("proxyv2", "pilot-agent")),
                                    file);
                }));
        return new IstioImages(programs, archive, programs.networkPlugin());
    }

    /** Describes an image. Without {@code CLOUD_PLATFORM=none}, each proxy would ask the metadata addresses of clouds. */
    private static ImageArchive.Image image(String name, String program) {
        return new ImageArchive.Image(
                List.of("localhost/" + name + ":1"),
                new TreeMap<>(Map.of(
                        "Entrypoint",
                        List.of(BIN + program),
                        "User",
                        "1337:1337",
                        "WorkingDir",
                        "/",
                        "Env",
                        List.of("PATH=" + BIN + ":/bin", "CLOUD_PLATFORM=none"))));
    }
}
