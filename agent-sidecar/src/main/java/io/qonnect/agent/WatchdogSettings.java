package io.qonnect.agent;

import io.qonnect.connections.EnvironmentReader;
import io.qonnect.connections.TimeoutProfile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the watchdog, read from environment variables.
 *
 * @param kubeconfigs one kubeconfig for each watched cluster, joined with the path separator; empty = the cluster that
 *     the watchdog runs in ({@code QONNECT_KUBECONFIG})
 * @param fence time without a heartbeat of the agent after which the watchdog stops workloads: 40 s, or 8 s with
 *     {@code QONNECT_PROFILE=fast}
 * @param readyFile file that is created when all clusters are watched; null = none ({@code QONNECT_READY_FILE})
 */
record WatchdogSettings(
        List<Path> kubeconfigs, Duration fence, @Nullable Path readyFile) {
    /** The settings, or a list of all problems found in them. */
    record ParseResult(@Nullable WatchdogSettings settings, List<String> problems) {}

    static ParseResult of(Map<String, String> environment) {
        List<String> problems = new ArrayList<>();
        List<Path> kubeconfigs = new ArrayList<>();
        for (String name : environment.getOrDefault("QONNECT_KUBECONFIG", "").split(File.pathSeparator, -1)) {
            if (!name.isBlank()) {
                Path file = Path.of(name);
                kubeconfigs.add(file);
                if (!Files.isReadable(file)) {
                    problems.add("QONNECT_KUBECONFIG names \"" + name + "\"; it must be a file that can be read.");
                }
            }
        }
        TimeoutProfile profile = TimeoutProfile.of(environment, problems);
        Path ready = new EnvironmentReader(environment, problems).readyFile();
        Duration fence = profile.choose(Duration.ofSeconds(40), Duration.ofSeconds(8));
        return problems.isEmpty()
                ? new ParseResult(new WatchdogSettings(kubeconfigs, fence, ready), problems)
                : new ParseResult(null, problems);
    }
}
