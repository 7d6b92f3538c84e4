package io.qonnect.testbed.images;

import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The images of the Camel K operator, the KEDA operator and integrations. They are built on this machine and kept in
 * the user's cache.
 */
public final class CamelImages {
    public static final String OPERATOR = "localhost/camel-k:1";
    public static final String KEDA = "localhost/keda:1";

    /**
     * Image of a Camel runtime without routes. The operator can mount a flow into this image without a build, provided
     * that the flow uses only the included Camel components.
     */
    private static final String RUNTIME = "localhost/camel-runtime:1";

    private static final String BASE = "localhost/camel-java:1";

    private final ImageCache cache =
            new ImageCache(ExternalToolProvider.userCache().resolve("images"));
    private final CommandRunner command = new CommandRunner(cache.folder().resolve("images.log"));
    private final CamelBinaries programs;
    private final Path base;
    private final List<Path> archives;

    /** Obtains the programs and builds the images that are not in the cache, which takes a quarter of an hour the first time. */
    public CamelImages(ProgressListener progress) {
        programs = new CamelBinaries(progress);
        Path runtime = programs.runtime();
        Path kamel = programs.kamel();
        Path keda = programs.keda();
        String java = JavaRuntimeLinker.version() + runtime.getFileName();
        base = image(BASE, java, progress, this::addJava);
        archives = List.of(
                image(RUNTIME, java, progress, root -> {
                    addJava(root);
                    copy(runtime.resolve("target/quarkus-app"), root.resolve("deployments"));
                }),
                image(OPERATOR, java + new CacheKeyDigest().content(kamel).hex(), progress, root -> {
                    addJava(root);
                    copy(kamel, root.resolve("bin/kamel"));
                    copy(programs.maven(), root.resolve("opt/maven"));
                    copy(runtime.resolve("repository"), root.resolve("etc/maven/m2"));
                }),
                image(
                        KEDA,
                        new CacheKeyDigest().content(keda).hex(),
                        progress,
                        root -> copy(keda, root.resolve("keda"))));
    }

    public CamelBinaries programs() {
        return programs;
    }

    /** Returns the image archives to import on every node: the Camel runtime and the two operators. */
    public List<Path> archives() {
        return archives;
    }

    /** Pushes the base image for the operator's integration builds to a plain HTTP registry. */
    public void pushBase(String name) {
        new Buildah(cache.folder().resolve("buildah"), command).push(base, BASE, name);
    }

    private Path image(String name, String sources, ProgressListener progress, Consumer<Path> fill) {
        String file = name.substring(name.indexOf('/') + 1, name.indexOf(':'));
        return cache.get(file, new CacheKeyDigest().add(sources).name(), archive -> {
            progress.step("building the image " + name);
            Map<String, Object> config = new TreeMap<>(Map.of(
                    "User",
                    "1000",
                    "Env",
                    List.of("PATH=" + JavaRuntimeLinker.HOME + "/bin:/bin", "JAVA_HOME=" + JavaRuntimeLinker.HOME)));
            cache.withTempFolder(file, root -> {
                fill.accept(root);
                new ImageArchive(command).write(root, List.of(new ImageArchive.Image(List.of(name), config)), archive);
            });
        });
    }

    private void addJava(Path root) {
        Busybox.find().copyInto(root);
        JavaRuntimeLinker.linkWithCompilerInto(root, command);
    }

    private void copy(Path from, Path to) {
        command.run(Folders.create(to.resolveSibling("")), "cp", "-rL", from.toString(), to.toString());
    }
}
