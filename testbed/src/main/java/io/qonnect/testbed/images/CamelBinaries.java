package io.qonnect.testbed.images;

import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.process.Folders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Provides the executables of Camel K, KEDA and an image registry. Each is taken from the PATH, or else obtained once
 * and kept in the user's cache. Camel K and KEDA are built from their Go modules, which also contain their charts and
 * resource definitions.
 */
public final class CamelBinaries {
    /** Version of the Quarkus platform with which integrations are built. */
    public static final String QUARKUS = "3.31.3";

    private static final String CAMEL_K = "github.com/apache/camel-k/v2@v2.10.1";
    private static final String KEDA = "github.com/kedacore/keda/v2@v2.20.2";

    /** Version of Maven in Camel K's own image. The operator reports Maven's first error line, which differs by version. */
    private static final String MAVEN = "3.9.14";

    private final ToolCache cache = new ToolCache();
    private final CommandRunner command = cache.runner("camel-k-build.log");
    private final ProgressListener progress;

    CamelBinaries(ProgressListener progress) {
        this.progress = progress;
    }

    /** Returns the folder of Camel K's chart. */
    public Path camelChart() {
        return cache.module(CAMEL_K).resolve("helm/camel-k");
    }

    /** Returns the folder of KEDA's manifests. */
    public Path kedaManifests() {
        return cache.module(KEDA).resolve("config");
    }

    Path kamel() {
        return cache.program("kamel", version(CAMEL_K), work -> {
            progress.step("building Camel K's operator with Go (once; 7 minutes of CPU time)");
            build(CAMEL_K, "./cmd/kamel", work.resolve("kamel"), List.of());
        });
    }

    Path keda() {
        return cache.program("keda", version(KEDA), work -> {
            progress.step("building KEDA's operator with Go (once; 9 minutes of CPU time)");
            String modfile = "-modfile=" + withLibrariesOfCamelK(work);
            build(KEDA, "./cmd/operator", work.resolve("keda"), List.of("-mod=mod", modfile));
        });
    }

    /**
     * Returns the registry program from Debian's package. The package is only unpacked, because installing it would
     * start a service that listens on every address.
     */
    public Path registry() {
        return cache.program("docker-registry", "debian", work -> {
            progress.step("unpacking the package docker-registry (once)");
            command.run(
                    work,
                    cache.required("apt-get", "fetches docker-registry").toString(),
                    "download",
                    "docker-registry");
            command.run(
                    work,
                    "sh",
                    "-c",
                    "dpkg-deb --fsys-tarfile *.deb | tar -x --strip-components=3 ./usr/bin/docker-registry && rm *.deb");
        });
    }

    /** Returns the folder of the Maven that the operator runs. The Maven of the PATH downloads it, through the user's mirrors. */
    Path maven() {
        return cache.cached("maven-" + MAVEN, work -> {
            command.run(
                    work,
                    cache.required("mvn", "fetches the Maven of Camel K's operator")
                            .toString(),
                    "-B",
                    "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy",
                    "-Dartifact=org.apache.maven:apache-maven:" + MAVEN + ":tar.gz:bin",
                    "-DoutputDirectory=.");
            command.run(work, "sh", "-c", "tar -xzf *.tar.gz --strip-components=1 && rm *.tar.gz");
        });
    }

    /**
     * Returns a folder that contains the operator's Maven repository in {@code repository} and a Camel runtime without
     * routes in {@code target/quarkus-app}.
     */
    Path runtime() {
        String pom = Folders.resource(CamelBinaries.class, "camel-runtime.xml");
        return cache.cached(
                "camel-runtime-"
                        + new CacheKeyDigest().add(pom).add(QUARKUS).add(MAVEN).name(),
                work -> {
                    progress.step("fetching what Camel K's builds need with Maven (once; 170 MB)");
                    // Quarkus expects a properties artifact for each BOM. An empty one is enough for Camel's BOM, so
                    // put it into the local Maven repository.
                    String name = "quarkus-camel-bom-quarkus-platform-properties";
                    Folders.write(
                            work.resolve("repository/io/quarkus/platform/" + name + "/" + QUARKUS)
                                    .resolve(name + "-" + QUARKUS + ".properties"),
                            "");
                    Folders.write(work.resolve("pom.xml"), pom);
                    // a Quarkus POM declares a repository other than Maven Central; these settings block that
                    // repository
                    Folders.write(work.resolve("settings.xml"), settingsWithout("*,!central"));
                    command.run(
                            work,
                            maven().resolve("bin/mvn").toString(),
                            "-B",
                            "--global-settings=settings.xml",
                            "-Dmaven.repo.local=" + work.resolve("repository"),
                            "-Dplatform=" + QUARKUS,
                            "-Dquarkus.analytics.disabled=true",
                            "-Dmaven.test.skip=true",
                            "-Djib.skip=true",
                            "package",
                            "jib:build");
                });
    }

    /**
     * Returns Maven settings that block the given repositories by mirroring them to an empty location. Maven's offline
     * mode cannot be used instead, because it would keep Jib from pushing images.
     */
    public static String settingsWithout(String repositories) {
        String id = repositories.equals("*") ? "central" : "none";
        return "<settings><mirrors><mirror><id>" + id + "</id><mirrorOf>" + repositories
                + "</mirrorOf><url>file:///nowhere</url></mirror></mirrors></settings>";
    }

    /**
     * Writes a go.mod for KEDA that uses Camel K's versions of the Kubernetes libraries, so that the libraries are
     * compiled only once.
     */
    private Path withLibrariesOfCamelK(Path work) {
        Path modfile = work.resolve("keda.mod");
        Folders.write(modfile, Folders.read(cache.module(KEDA).resolve("go.mod")));
        Folders.write(
                work.resolve("keda.sum"),
                Folders.read(cache.module(KEDA).resolve("go.sum"))
                        + Folders.read(cache.module(CAMEL_K).resolve("go.sum")));
        Map<String, String> ofCamelK = libraries(CAMEL_K, "./cmd/kamel");
        List<String> edit = new ArrayList<>(List.of(cache.go(), "mod", "edit"));
        libraries(KEDA, "sigs.k8s.io/controller-runtime").forEach((library, version) -> {
            if (!ofCamelK.getOrDefault(library, version).equals(version)) {
                edit.add("-replace=" + library + "=" + library + "@" + ofCamelK.get(library));
            }
        });
        edit.add(modfile.toString());
        command.run(work, Map.of(), edit);
        return modfile;
    }

    /** Returns the versions of the modules that a Go package needs. */
    private Map<String, String> libraries(String module, String goPackage) {
        String format = "{{with .Module}}{{.Path}} {{(or .Replace .).Version}}{{end}}";
        return CommandRunner.output(
                        cache.go(), "list", "-C", cache.module(module).toString(), "-deps", "-f", format, goPackage)
                .lines()
                .map(line -> line.strip().split(" ", 2))
                .filter(words -> words.length == 2)
                .collect(Collectors.toMap(words -> words[0], words -> words[1], (one, same) -> one, TreeMap::new));
    }

    /**
     * Builds a Go program inside its module's folder, because {@code go install} refuses a module with replace
     * directives.
     */
    private void build(String module, String goPackage, Path program, List<String> flags) {
        List<String> line = new ArrayList<>(List.of(cache.go(), "build"));
        line.addAll(flags);
        line.addAll(List.of("-gcflags=all=-dwarf=false", "-ldflags=-s -w", "-o", program.toString(), goPackage));
        command.run(cache.module(module), Map.of("CGO_ENABLED", "0"), line);
    }

    private static String version(String module) {
        return module.substring(module.indexOf('@') + 1);
    }
}
