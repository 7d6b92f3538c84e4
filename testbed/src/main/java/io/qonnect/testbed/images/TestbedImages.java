package io.qonnect.testbed.images;

import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The images for clusters with real nodes, as archives in the format of {@code docker save}. They are built on this
 * machine and kept in the user's cache.
 */
public final class TestbedImages {
    /** Repository of the agent's image, the {@code image.repository} of its chart. */
    public static final String AGENT = "localhost/qonnect-agent";

    public static final String CONTROL = "localhost/qonnect-control";

    /** Image of the pause container, which holds the namespaces of a pod. */
    public static final String PAUSE = "localhost/pause:1";

    private static final String JAVA = "localhost/qonnect-java:1";
    private static final String BOOKINFO = "docker.io/istio/examples-bookinfo-";
    private static final String ENTRYPOINT = "Entrypoint";

    /** The small test images, which all share one layer. */
    private static final List<ImageArchive.Image> SMALL = List.of(
            image(ENTRYPOINT, List.of("/book", "pause"), "GOMAXPROCS=1", PAUSE, "registry.k8s.io/pause:3.10"),
            image("Cmd", List.of("sh"), "HOME=/", "docker.io/library/busybox:1.36", "docker.io/library/busybox:1.37"),
            image(
                    ENTRYPOINT,
                    List.of("/book"),
                    "PORT=9080",
                    BOOKINFO + "details-v1:1.20.3",
                    BOOKINFO + "productpage-v1:1.20.3",
                    BOOKINFO + "ratings-v1:1.20.3",
                    BOOKINFO + "reviews-v1:1.20.3",
                    BOOKINFO + "reviews-v2:1.20.3",
                    BOOKINFO + "reviews-v3:1.20.3"),
            image(
                    ENTRYPOINT,
                    List.of("/book"),
                    "PORT=80",
                    "docker.io/library/nginx:1.29",
                    "docker.io/library/nginx:1.30"));

    private final ImageCache cache;
    private final ExternalToolProvider tools;
    private final ProgressListener progress;

    private TestbedImages(ImageCache cache, ExternalToolProvider tools, ProgressListener progress) {
        this.cache = cache;
        this.tools = tools;
        this.progress = progress;
    }

    /** Returns an instance that keeps its images in the current user's cache. */
    public static TestbedImages ofUser(ProgressListener progress) {
        return new TestbedImages(
                new ImageCache(ExternalToolProvider.userCache().resolve("images")),
                ExternalToolProvider.ofUser(),
                progress);
    }

    /** Returns the first missing requirement for building images, with instructions; empty if there is none. */
    public static Optional<String> missing() {
        return Stream.of(
                        Buildah.missing(),
                        JavaRuntimeLinker.missing(),
                        Busybox.missing(),
                        ExternalToolProvider.ofUser().missingBook())
                .flatMap(Optional::stream)
                .findFirst();
    }

    /**
     * Builds one archive with the pause image, busybox and a small HTTP server. The server is tagged with the image
     * names of Bookinfo and nginx, so that it replaces those images.
     */
    public Path small() {
        Path book = tools.book(progress);
        Busybox busybox = Busybox.find();
        String digest = new CacheKeyDigest()
                .content(book)
                .content(busybox.program())
                .add(SMALL.toString())
                .name();
        return cache.get(
                "small",
                digest,
                archive -> cache.withTempFolder("small", root -> {
                    busybox.copyInto(root);
                    copyProgram(book, root.resolve("book"));
                    archive().write(root, SMALL, archive);
                }));
    }

    private static ImageArchive.Image image(String what, List<String> command, String environment, String... names) {
        Map<String, Object> config = new TreeMap<>(Map.of(what, command, "Env", List.of("PATH=/bin", environment)));
        return new ImageArchive.Image(List.of(names), config);
    }

    private static void copyProgram(Path program, Path target) {
        try {
            Files.copy(program, target);
            Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /**
     * An image of the product.
     *
     * @param archive archive with the image
     * @param tag tag that changes with the image's sources
     */
    public record ProductImage(Path archive, String tag) {}

    /** Builds the image of agent and watchdog with the Dockerfile of a built checkout. */
    public ProductImage agent(Path checkout) {
        return product(checkout, "agent", AGENT, List.of("agent-sidecar"));
    }

    /** Builds the image that QONNECT's central processes share, unless it is cached. */
    public ProductImage control(Path checkout) {
        return product(checkout, "control", CONTROL, List.of("routes", "streams", "signals", "gateway", "cli"));
    }

    private ProductImage product(Path checkout, String target, String repository, List<String> modules) {
        String tag = new CacheKeyDigest()
                .add(javaDigest())
                .add(checkout, parts(checkout, modules))
                .name();
        Path java = java();
        Path archive = cache.get(target, tag, file -> {
            progress.step("building the image of " + (target.equals("agent") ? "the agent" : "leads and Streams"));
            new Buildah(cache.folder().resolve("buildah"), command())
                    .build(checkout, target, "JAVA_IMAGE=" + JAVA, java, repository + ":" + tag, file);
        });
        return new ProductImage(archive, tag);
    }

    /**
     * Returns the Dockerfile and all files that it copies from the given modules. A released version may lack some of
     * the modules.
     */
    private static List<Path> parts(Path checkout, List<String> modules) {
        List<Path> parts = new ArrayList<>(
                List.of(checkout.resolve("Dockerfile"), checkout.resolve("bin"), checkout.resolve("qonnect")));
        for (String module : modules) {
            if (!Files.exists(checkout.resolve(module).resolve("pom.xml"))) {
                continue;
            }
            Path target = checkout.resolve(module).resolve("target");
            parts.add(checkout.resolve(module).resolve("src/main/jvm"));
            parts.add(target.resolve("lib"));
            parts.add(ensureClassList(target));
            try (Stream<Path> files = Files.list(target)) {
                files.filter(file -> file.toString().endsWith(".jar")
                                && !file.toString().endsWith("-tests.jar"))
                        .sorted()
                        .forEach(parts::add);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
        return parts;
    }

    /** Builds images with the names and paths of the public ones that the chart {@code qonnect} runs. Their programs are the testbed's Kafka and etcd. */
    public Path servers(Path checkout) {
        List<String> names = Pattern.compile("(?m)^  image: (\\S+)$")
                .matcher(Folders.read(checkout.resolve("charts/qonnect/values.yaml")))
                .results()
                .map(image -> image.group(1))
                .toList();
        Path etcd = tools.etcd(progress);
        String digest = new CacheKeyDigest()
                .add(javaDigest())
                .add(names.toString())
                .program(etcd)
                .content(checkout.resolve("pom.xml"))
                .name();
        return cache.get(
                "servers",
                digest,
                archive -> cache.withTempFolder("servers", root -> {
                    Busybox.find().copyInto(root);
                    JavaRuntimeLinker.linkInto(root, command());
                    new ImageRootFolder(root, command()).addProgram(etcd, "/usr/local/bin/etcd");
                    command()
                            .run(
                                    root,
                                    "cp",
                                    "-rT",
                                    checkout.resolve("testbed/target/lib").toString(),
                                    Folders.create(root.resolve("opt/kafka/libs"))
                                            .toString());
                    Folders.write(root.resolve("logback.xml"), """
    <configuration>
      <appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%d %p %m%n</pattern></encoder></appender>
      <root level="WARN"><appender-ref ref="out"/></root>
    </configuration>
    """);
                    List<String> environment = List.of(
                            "PATH=" + JavaRuntimeLinker.HOME + "/bin:/bin",
                            "JAVA_TOOL_OPTIONS=-Dlogback.configurationFile=/logback.xml -XX:TieredStopAtLevel=1");
                    archive().write(root, List.of(new ImageArchive.Image(names, Map.of("Env", environment))), archive);
                }));
    }

    private static String javaDigest() {
        return new CacheKeyDigest()
                .add(JavaRuntimeLinker.version())
                .content(Busybox.find().program())
                .name();
    }

    /** Builds the base image with a shell and Java, so that no base image has to be pulled from a registry. */
    private Path java() {
        return cache.get(
                "java",
                javaDigest(),
                archive -> cache.withTempFolder("java", root -> {
                    progress.step("linking a small Java for the images");
                    Busybox.find().copyInto(root);
                    JavaRuntimeLinker.linkInto(root, command());
                    Map<String, Object> config = new TreeMap<>(Map.of(
                            "Env",
                            List.of(
                                    "PATH=" + JavaRuntimeLinker.HOME + "/bin:/bin",
                                    "JAVA_HOME=" + JavaRuntimeLinker.HOME)));
                    archive().write(root, List.of(new ImageArchive.Image(List.of(JAVA), config)), archive);
                }));
    }

    private ImageArchive archive() {
        return new ImageArchive(command());
    }

    private CommandRunner command() {
        return new CommandRunner(cache.folder().resolve("images.log"));
    }

    /**
     * Returns the list of classes from which an image makes its archive. A build without archives has none, so it gets
     * the JDK's.
     */
    private static Path ensureClassList(Path target) {
        Path list = target.resolve("classes.lst");
        if (!Files.exists(list)) {
            Folders.write(list, Folders.read(Path.of(System.getProperty("java.home"), "lib", "classlist")));
        }
        return list;
    }
}
