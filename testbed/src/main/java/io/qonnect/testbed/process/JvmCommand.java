package io.qonnect.testbed.process;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the command line of a JVM with a small footprint: serial collector, C1 compiler only, small stacks. */
public final class JvmCommand {
    /** File name of the class data sharing (CDS) archive, which the build puts beside a jar to speed up JVM starts. */
    private static final String ARCHIVE = "classes.jsa";

    private final List<String> command = new ArrayList<>();

    private JvmCommand() {
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    }

    /** Creates a command with the {@code java} binary of this JVM and further options such as {@code -Xmx64m}. */
    public static JvmCommand of(String... options) {
        JvmCommand jvm = new JvmCommand();
        jvm.command.addAll(List.of(
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xss256k",
                "-XX:-UsePerfData",
                "-Xshare:auto",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+ExitOnOutOfMemoryError"));
        jvm.command.addAll(List.of(options));
        return jvm;
    }

    public JvmCommand property(String name, String value) {
        command.add("-D" + name + "=" + value);
        return this;
    }

    /** Returns the command for a class on this JVM's class path. */
    public List<String> mainClass(String name, String... arguments) {
        return mainClass(System.getProperty("java.class.path"), name, arguments);
    }

    /**
     * Returns the command for a process of the testbed. Uses the testbed's jar and its class archive if this JVM runs
     * from that jar, which halves the start time of a broker; otherwise the class path of this JVM.
     */
    public List<String> process(Class<?> main, String... arguments) {
        Optional<Path> program = program();
        program.ifPresent(jar -> command.addAll(List.of(
                "-XX:SharedArchiveFile=" + jar.resolveSibling(ARCHIVE), "-Xlog:cds=off", "-Xlog:cds+dynamic=off")));
        return mainClass(
                program.map(Path::toString).orElse(System.getProperty("java.class.path")), main.getName(), arguments);
    }

    private List<String> mainClass(String classPath, String name, String... arguments) {
        command.addAll(List.of("-cp", classPath, name));
        command.addAll(List.of(arguments));
        return List.copyOf(command);
    }

    /** Returns the testbed's jar if it has a class archive; empty if classes run from a folder. */
    private static Optional<Path> program() {
        Path own = Path.of(URI.create(JvmCommand.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        return Optional.of(own).filter(Files::isRegularFile).filter(jar -> Files.exists(jar.resolveSibling(ARCHIVE)));
    }
}
