package io.qonnect.testbed.command.bench;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.context.FederationContext;
import io.qonnect.testbed.bench.BenchmarkTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A federation that {@code qonnect up} left running.
 *
 * @param context the context that {@code qonnect up} wrote
 */
record RunningFederation(FederationContext context) {
    /**
     * Finds the running federation. The context file alone does not prove that the federation runs, as it survives a
     * crash of the machine.
     *
     * @param requestedName context name given by the user; null for the default context, which may be absent
     */
    static Optional<RunningFederation> find(@Nullable String requestedName, Map<String, String> environment) {
        String name = FederationContext.name(requestedName, environment);
        if (requestedName == null
                && !Files.exists(FederationContext.stateDirectory(environment)
                        .resolve(name)
                        .resolve("context.json"))) {
            return Optional.empty();
        }
        FederationContext context = FederationContext.read(name, environment);
        if (context.supervisor().isPresent()) {
            return Optional.of(new RunningFederation(context));
        }
        if (requestedName != null) {
            throw RequestFailed.notAccepted("The federation \"" + name
                    + "\" does not run any more. Start it again with `" + FederationContext.upCommand(name) + "`.");
        }
        return Optional.empty();
    }

    /**
     * Returns what a benchmark needs to observe the federation: its Kafka address, kubeconfigs and process ids. Throws
     * if the federation has fewer than {@code members} clusters.
     */
    BenchmarkTarget target(int members) {
        Map<String, Path> kubeconfigs = new LinkedHashMap<>();
        context.content()
                .path("kubeconfigs")
                .properties()
                .forEach(e -> kubeconfigs.put(e.getKey(), Path.of(e.getValue().asText())));
        if (kubeconfigs.size() < members) {
            throw RequestFailed.notAccepted("The federation that runs has " + kubeconfigs.size() + " of the " + members
                    + " members that this needs at least. End it first: `" + SuggestedCommandFormatter.PROGRAM
                    + " down`.");
        }
        Map<String, Long> pids = new LinkedHashMap<>();
        context.content()
                .path("pids")
                .properties()
                .forEach(e -> pids.put(e.getKey(), e.getValue().asLong()));
        return new BenchmarkTarget(context.bootstrapServers(), kubeconfigs, context.text("rung"), pids);
    }
}
