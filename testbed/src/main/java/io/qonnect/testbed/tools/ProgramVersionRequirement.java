package io.qonnect.testbed.tools;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Required version of a program installed on this machine.
 *
 * @param versionPrefix text before the version in the output of {@code --version}
 * @param major required major version
 * @param minor minimum minor version; {@code patch} is the minimum patch level within that minor version
 */
record ProgramVersionRequirement(String versionPrefix, int major, int minor, int patch) {
    /** Minimum version of the etcd that QONNECT uses for leader election. */
    static final ProgramVersionRequirement ETCD = new ProgramVersionRequirement("etcd Version: ", 3, 4, 0);

    /**
     * Minimum etcd version for a Kubernetes cluster: the first that reports the progress of watches on request
     * (RequestWatchProgress). With older versions, API servers report changes late or never.
     */
    static final ProgramVersionRequirement ETCD_OF_KUBERNETES =
            new ProgramVersionRequirement("etcd Version: ", 3, 5, 8);

    /** Oldest supported Kubernetes version of member clusters. */
    static final ProgramVersionRequirement KUBERNETES = new ProgramVersionRequirement("Kubernetes v", 1, 27, 0);

    private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+)\\.(\\d+)\\S*");

    /** Finds a program on the path, if its version is recent enough. */
    Optional<Path> find(SearchPath path, String program) {
        return path.find(program).filter(binary -> isUsable(versionOutput(binary)));
    }

    boolean isUsable(String output) {
        int start = output.indexOf(versionPrefix);
        Matcher version = VERSION.matcher(output);
        return start >= 0
                && version.find(start + versionPrefix.length())
                && number(version, 1) == major
                && (number(version, 2) > minor || (number(version, 2) == minor && number(version, 3) >= patch));
    }

    private static int number(Matcher version, int group) {
        return Integer.parseInt(version.group(group));
    }

    /** Returns the output of {@code --version}; empty if the program cannot be run. */
    private static String versionOutput(Path binary) {
        try {
            Process process = new ProcessBuilder(binary.toString(), "--version")
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? output : "";
        } catch (IOException unusable) {
            return "";
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}
