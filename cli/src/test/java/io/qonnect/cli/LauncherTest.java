package io.qonnect.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the launcher with a PATH that contains only the tools that each test provides, to simulate machines that lack
 * some tools.
 */
@DisabledOnOs(OS.WINDOWS)
class LauncherTest {
    private static final List<String> SYSTEM = List.of(
            "awk",
            "basename",
            "cat",
            "cp",
            "dirname",
            "find",
            "flock",
            "grep",
            "head",
            "ls",
            "mkdir",
            "mv",
            "perl",
            "readlink",
            "rm",
            "sed",
            "sh",
            "sleep",
            "tail",
            "tr");
    private static final Map<String, String> PROGRAMS = Map.of(
            "java 17", "echo 'openjdk version \"17.0.2\"' >&2",
            "java 25", "[ \"$1\" != -version ] || echo 'openjdk version \"25.0.1\"' >&2; printf '%s\\n' \"$@\"",
            "javac", ":",
            "mvn fails", "echo 'Apache Maven 3.10.1'; [ \"$1\" = -version ] || { echo no network; exit 1; }",
            "mvn full",
                    "echo 'Apache Maven 3.10.1'; [ \"$1\" = -version ] || { echo No space left on device; exit 1; }");

    @TempDir
    Path folder;

    private Path bin = Path.of("");
    private Path root = Path.of("");
    private Map<String, String> environment = Map.of();

    @BeforeEach
    void machine() throws IOException {
        bin = Files.createDirectory(folder.resolve("bin"));
        root = Files.createDirectory(folder.resolve("qonnect"));
        Files.copy(Path.of("../qonnect"), root.resolve("qonnect"));
        for (String tool : SYSTEM) {
            Path real = Files.exists(Path.of("/bin", tool)) ? Path.of("/bin", tool) : Path.of("/usr/bin", tool);
            if (Files.exists(real)) {
                script(tool, "exec " + real + " \"$@\"");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                          | Java is missing. Install a JDK of version 25 or later (Debian 13: apt-get install
        java 17                     | Java is of version 17 (
        java 25                     | Only a Java runtime is here; building needs a JDK (Debian 13: apt-get install
        java 25, javac, mvn fails   | The build failed. Read
        java 25, javac, mvn full    | The disk is full: free some space
        """)
    void namesMissingToolAndRemedy(String programs, String expected) throws Exception {
        install(programs);
        assertThat(run(root.resolve("qonnect"), 3).lines()).last().asString().startsWith(expected);
    }

    @ParameterizedTest
    @CsvSource({", the wrapper", "3.8.7, the wrapper", "3.9.16, the wrapper", "3.10.0, mvn", "4.0.0-rc-4, mvn"})
    void buildsWithTheWrapperUnlessMavenIsNewEnough(@Nullable String installed, String builder) throws Exception {
        install("java 25, javac");
        script("mvnw", "echo the wrapper; exit 1");
        Files.move(bin.resolve("mvnw"), root.resolve("mvnw"));
        if (installed != null) {
            script("mvn", "[ \"$1\" = -version ] || { echo mvn; exit 1; }; echo Apache Maven " + installed);
        }
        run(root.resolve("qonnect"), 3);
        assertThat(root.resolve("cli/target/build.log")).hasContent(builder);
    }

    @Test
    void refusesAJavaThatAnEarlierVersionAccepted() throws Exception {
        built("cli");
        install("java 17");
        Files.writeString(root.resolve("cli/target/java"), bin.resolve("java").toRealPath() + "\n");
        assertThat(run(root.resolve("qonnect"), 3, "get", "apps")).startsWith("Java is of version 17 (");
    }

    @Test
    void reportsReadOnlyProjectFolder() throws Exception {
        install("java 25, javac, mvn fails");
        Files.createDirectory(root.resolve("cli"));
        Files.createFile(root.resolve("cli/target"));
        assertThat(run(root.resolve("qonnect"), 3).lines())
                .singleElement()
                .asString()
                .contains(root + "/cli/target cannot be written. Make " + root + " writable for you");
    }

    @ParameterizedTest
    @CsvSource({"kubectl-qonnect, kubectl qonnect", "qonnect, qonnect"})
    void usesLinkNameAsProgramName(String link, String program) throws Exception {
        built();
        Path called = Files.createSymbolicLink(bin.resolve(link), root.resolve("qonnect"));
        assertThat(run(called, 0, "get", "apps"))
                .contains("-Dqonnect.program=" + program + "\n", "-Dqonnect.home=" + root.toRealPath() + "\n")
                .endsWith("/cli/target/cli-1.jar\nget\napps\n");
    }

    @Test
    void usesProgramNameOfAWrapper() throws Exception {
        built();
        environment = Map.of("QONNECT_PROGRAM", "qonnect");
        assertThat(run(root.resolve("qonnect"), 0, "get", "apps")).contains("-Dqonnect.program=qonnect\n");
    }

    @Test
    void putsExtraJarsAfterItsOwn() throws Exception {
        built();
        environment = Map.of("QONNECT_KAFKA_JARS", folder.toString());
        assertThat(run(root.resolve("qonnect"), 0, "get", "apps"))
                .endsWith("-cp\n" + root.toRealPath() + "/cli/target/cli-1.jar:" + folder
                        + "/*\nio.qonnect.cli.Main\nget\napps\n");
    }

    /** Closed pipes and full disks are recognised by the system's error messages, which must be in English. */
    @ParameterizedTest
    @ValueSource(strings = {"LC_ALL", "LANG"})
    void setsEnglishLocale(String variable) throws Exception {
        built();
        script(
                "java",
                "[ \"$1\" != -version ] || echo ' version \"25\"'; echo \"${LC_ALL:-$LC_MESSAGES}"
                        + " ${LC_CTYPE:-$LANG}\"");
        environment = Map.of(variable, "es_ES.UTF-8");
        assertThat(run(root.resolve("qonnect"), 0, "get", "apps")).isEqualTo("C es_ES.UTF-8\n");
    }

    /** In an ASCII locale, Java cannot find files whose names contain non-ASCII characters. */
    @ParameterizedTest
    @CsvSource({"ANSI_X3.4-1968, C.UTF-8", "ISO-8859-1, de_DE", "UTF-8, de_DE"})
    void setsLocaleForNonAsciiFileNames(String characters, String expected) throws Exception {
        built();
        script("locale", "[ \"$1\" != charmap ] || echo " + characters);
        script("java", "[ \"$1\" != -version ] || echo ' version \"25\"'; echo \"$LC_CTYPE\"");
        environment = Map.of("LC_ALL", "de_DE");
        assertThat(run(root.resolve("qonnect"), 0, "get", "apps")).isEqualTo(expected + "\n");
    }

    /** Uses the Java installation that runs this test. */
    @Test
    void javaReadsFileNamesAsUtf8() throws Exception {
        built();
        script("locale", "echo ANSI_X3.4-1968");
        script(
                "java",
                "[ \"$1\" != -version ] || { echo ' version \"25\"'; exit; }; exec " + System.getProperty("java.home")
                        + "/bin/java -XshowSettings:properties -version");
        environment = Map.of("LC_ALL", "C");
        assertThat(run(root.resolve("qonnect"), 0, "get", "apps")).contains("sun.jnu.encoding = UTF-8\n");
    }

    /**
     * The launcher must start the testbed module for the testbed's commands, and the cli module for all other commands.
     */
    @ParameterizedTest
    @CsvSource({
        "up --members 3, testbed, java.options",
        "help up, testbed, java.options",
        "-h bench, testbed, java.options",
        "completion bash, testbed, java.options",
        "simulate --seeds 1..3, testbed, simulate.options",
        "get apps --context up, cli, java.options",
        "--help, cli, java.options",
    })
    void choosesModuleByTheFirstArgument(String line, String module, String options) throws Exception {
        built();
        built("testbed");
        assertThat(run(root.resolve("qonnect"), 0, line.split(" ")))
                .contains("@" + root.toRealPath() + "/" + module + "/src/main/jvm/" + options + "\n")
                .endsWith("/" + module + "/target/" + module + "-1.jar\n" + line.replace(' ', '\n') + "\n");
    }

    @Test
    void buildsMissingTestbed() throws Exception {
        built();
        assertThat(run(root.resolve("qonnect"), 3, "simulate"))
                .contains("Only a Java runtime is here; building needs a JDK");
    }

    @Test
    void completesArgumentsForKubectl() throws Exception {
        built();
        built("testbed");
        Path called = Files.createSymbolicLink(bin.resolve("kubectl_complete-qonnect"), root.resolve("qonnect"));
        assertThat(run(called, 0, "get", "")).endsWith("/testbed/target/testbed-1.jar\ncomplete\n--\nget\n\n");
    }

    /** Maven overwrites jars in place, and a running JVM can no longer load classes from a jar that changed. */
    @Test
    void buildKeepsJarsOfRunningProcesses() throws Exception {
        built();
        install("javac");
        Files.createDirectory(root.resolve("kb-topics"));
        Files.createFile(root.resolve("kb-topics/pom.xml"));
        Files.createFile(root.resolve("cli/pom.xml"));
        List<Path> jars = List.of(root.resolve("cli/target/cli-1.jar"), root.resolve("cli/target/lib/kb-topics-1.jar"));
        for (Path jar : jars) {
            Files.writeString(jar, "old");
        }
        script(
                "mvn",
                "echo Apache Maven 3.10.1; [ \"$1\" = -version ] || for jar in cli/target/cli-1.jar"
                        + " cli/target/lib/*.jar; do printf new >$jar; done");
        Files.createFile(root.resolve("pom.xml"));
        Files.setLastModifiedTime(
                root.resolve("pom.xml"), FileTime.from(Instant.now().plusSeconds(60)));
        try (InputStream process = Files.newInputStream(jars.get(0));
                InputStream library = Files.newInputStream(jars.get(1))) {
            run(root.resolve("qonnect"), 0, "get", "apps");
            assertThat(process).hasContent("old");
            assertThat(library).hasContent("old");
        }
        assertThat(jars).allSatisfy(jar -> assertThat(jar).hasContent("new"));
    }

    /**
     * Two commands may start at the same time, for example on the two sides of a pipe. Only one of the commands may run
     * the build.
     */
    @Test
    void concurrentCommandsBuildOnce() throws Exception {
        install("java 25, javac");
        script(
                "mvn",
                "echo Apache Maven 3.10.1; [ \"$1\" != -version ] || exit 0; echo >>../builds; while [ ! -f ../go ]; do"
                        + " sleep 0.05; done; mkdir -p cli/target/lib; echo >cli/target/cli-1.jar");
        Process first = start(root.resolve("qonnect"), "get", "apps");
        BufferedReader said = first.inputReader(StandardCharsets.UTF_8);
        assertThat(said.readLine()).startsWith("Building QONNECT (");
        Process second = start(root.resolve("qonnect"), "get", "clusters");
        BufferedReader secondSaid = second.inputReader(StandardCharsets.UTF_8);
        assertThat(secondSaid.readLine()).startsWith("Another command is building QONNECT; this one waits for it");
        Files.createFile(folder.resolve("go"));
        assertThat(said.lines()).endsWith("get", "apps");
        assertThat(secondSaid.lines()).endsWith("get", "clusters");
        assertThat(folder.resolve("builds")).hasContent("\n");
    }

    @Test
    void repeatsInterruptedBuild() throws Exception {
        built();
        Files.createFile(root.resolve("cli/target/begun"));
        install("javac, mvn fails");
        assertThat(run(root.resolve("qonnect"), 3, "get", "apps")).contains("The build failed. Read");
    }

    @Test
    void runsAsInTheManualFromTheFolderOfARelease() throws Exception {
        install("java 25");
        Path release = Files.createDirectories(folder.resolve("release"));
        Path launcher = Files.move(root.resolve("qonnect"), release.resolve("qonnect"));
        Path jar = Files.createDirectories(release.resolve("libexec/lib")).resolveSibling("cli-1.jar");
        Files.writeString(jar, "a release");
        environment = Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString());

        assertThat(run(launcher, 0, "get", "apps")).contains("release/libexec/cli-1.jar");
    }

    @Test
    void listsClassesAgainAfterAnUpgradeInPlace() throws Exception {
        install("java 25");
        Path launcher = Files.move(root.resolve("qonnect"), bin.resolve("qonnect"));
        Path jar = Files.createDirectories(folder.resolve("libexec/lib")).resolveSibling("cli-1.jar");
        environment = Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString());
        Files.writeString(jar, "a release");
        String before = run(launcher, 0, "get", "apps");
        assertThat(run(launcher, 0, "get", "apps")).isEqualTo(before);

        Files.writeString(jar, "the next release");
        assertThat(run(launcher, 0, "get", "apps")).contains("classes.lst").isNotEqualTo(before);
    }

    private void built() throws IOException {
        install("java 25");
        built("cli");
    }

    private void built(String module) throws IOException {
        Path target = root.resolve(module).resolve("target");
        Files.createDirectories(target.resolve("lib"));
        Files.createFile(target.resolve(module + "-1.jar"));
    }

    private void install(String programs) throws IOException {
        for (String program : programs.split(", ", -1)) {
            String script = PROGRAMS.get(program);
            if (script != null) {
                script(program.split(" ", -1)[0], script);
            }
        }
    }

    private void script(String name, String body) throws IOException {
        Path file = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + body + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private String run(Path program, int code, String... args) throws IOException, InterruptedException {
        Process process = start(program, args);
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(code);
        return said;
    }

    private Process start(Path program, String... args) throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", program.toString()));
        command.addAll(List.of(args));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.matches("QONNECT_.*|JAVA_HOME|LANG|LC_.*"));
        builder.environment().putAll(environment);
        builder.environment().put("PATH", bin.toString());
        return builder.start();
    }
}
