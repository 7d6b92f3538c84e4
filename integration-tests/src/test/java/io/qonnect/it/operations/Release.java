package io.qonnect.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.fixture.TopicDump;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A released version of QONNECT. The data that each release stored is kept in a folder named after the release's
 * commit.
 *
 * @param folder the folder with this release's data
 */
public record Release(Path folder) {
    private static final Duration BUILD_TIME = Duration.ofMinutes(20);

    /**
     * Builds the commit $1 in the folder $2. Maven 3.10 refuses a dependency that e302bfdc declares twice. The enforcer
     * of the earlier releases refuses the Jackson 3 that Vert.x adds from JDK 21 on.
     */
    private static final String BUILD = """
        git -C .. archive "$1" | tar -x -C "$2"
        mkdir -p "$2/.mvn/wrapper"
        cp ../mvnw "$2"
        cd "$2"
        maven=https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/3.9.16/apache-maven-3.9.16-bin.zip
        echo "distributionUrl=$maven" >.mvn/wrapper/maven-wrapper.properties
        ./mvnw -B -q -Pquick -DskipTests -Denforcer.skip -pl routes,streams,agent-sidecar,cli,testbed -am package
        touch complete
        """;

    /** Returns all releases, or the one that {@code -Dqonnect.release} names. */
    public static List<Release> all() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("../cli/src/test/released"))) {
            return folders.sorted()
                    .map(Release::new)
                    .filter(release -> release.toString().startsWith(System.getProperty("qonnect.release", "")))
                    .toList();
        }
    }

    /** Returns the records of the release's topics, as {@code kcat -J} prints them. */
    List<JsonNode> records() throws IOException {
        return TopicDump.read(folder);
    }

    /** Returns the items that the release's {@code get} command printed for its topics. */
    JsonNode shown(String what) throws IOException {
        return Json.mapper()
                .readTree(folder.resolve("get-" + what + ".json").toFile())
                .path("items");
    }

    /** Returns the file that the release's {@code backup} command wrote. The first release has no such file. */
    Path backup() {
        return folder.resolve("backup.jsonl");
    }

    /** Whether the release links Services between clusters. Its topics then hold links. */
    public boolean hasLinks() throws IOException {
        return records().stream().anyMatch(record -> record.path("key").asText().startsWith(Links.KEY));
    }

    /**
     * Whether the release's records have the same version number as this build. If so, {@code doctor} cannot
     * distinguish the release from this build.
     */
    boolean hasPresentVersion() throws IOException {
        return records().stream()
                .anyMatch(record -> record.path("headers").toString().contains('"' + ProductVersion.CURRENT + '"'));
    }

    /**
     * Builds the release from the history of the repository, unless the build is in the cache. The testbed is built
     * too, because its build writes the class lists that the images need.
     */
    public Distribution build() throws IOException {
        Path home = Files.createDirectories(
                ExternalToolProvider.userCache().resolve("released").resolve(toString()));
        if (!Files.exists(home.resolve("complete"))) {
            Path log = home.resolve("build.log");
            try (ChildProcess build = ChildProcess.start(new ChildProcessSpec(
                    "build", List.of("sh", "-ec", BUILD, "sh", toString(), home.toString()), Map.of(), log, false))) {
                assertThat(build.waitExit(BUILD_TIME) && build.exitCode() == 0)
                        .as("the build of " + this + ", see " + log)
                        .isTrue();
            }
        }
        return new Distribution(home);
    }

    @Override
    public String toString() {
        return folder.getFileName().toString();
    }
}
