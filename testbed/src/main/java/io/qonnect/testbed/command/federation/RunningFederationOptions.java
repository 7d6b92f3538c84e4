package io.qonnect.testbed.command.federation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.context.FederationContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The options with which a running federation was started.
 *
 * @param context the context that {@code qonnect up} wrote
 */
public record RunningFederationOptions(FederationContext context) {
    /** Fails if the user gave an option that contradicts the running federation. Omitted options always match. */
    public void rejectConflicts(ParseResult parseResult) {
        options().forEach((name, is) -> {
            OptionSpec option = parseResult.matchedOption(name);
            Object requested = option == null ? is : option.getValue();
            if (!is.equals(String.valueOf(
                    requested instanceof Path file ? file.toAbsolutePath().normalize() : requested))) {
                boolean flag = requested instanceof Boolean || is.isEmpty();
                throw RequestFailed.usage("The federation \"" + context.name() + "\" runs "
                        + (flag ? "without " + name : "with " + name + " " + is + ", not " + requested)
                        + ". Leave that out to take it as it is, or end it first: `" + downCommand(context.name())
                        + "`.");
            }
        });
    }

    static String downCommand(String name) {
        return SuggestedCommandFormatter.PROGRAM + " down"
                + (name.equals(FederationContext.DEFAULT_NAME) ? "" : " --context " + name);
    }

    /** Returns the options that would start the same federation. */
    private Map<String, String> options() {
        Map<String, String> options = new TreeMap<>();
        options.put("--clusters", context.text("rung"));
        options.put(
                "--members",
                Integer.toString(context.content().path("kubeconfigs").size()));
        options.put("--leads", Long.toString(parts("lead-")));
        options.put("--streams", Long.toString(parts("streams-")));
        options.put("--servers", Long.toString(parts("broker")));
        options.put("--example", context.content().path("example").asText());
        options.put("--istio", context.content().path("istio").asText());
        options.put("--profile", context.text("profile"));
        options.put("--signals", context.content().path("signals").asText());
        options.put(
                "--camel-k", Boolean.toString(context.content().path("camelK").asBoolean()));
        options.put(
                "--cloud-estimates",
                Boolean.toString(context.content().path("cloudEstimates").asBoolean()));
        options.put(
                "--require-declared-labels",
                Boolean.toString(context.content().path("requireDeclaredLabels").asBoolean()));
        options.put("--sealing", Boolean.toString(context.content().has("keysFile")));
        options.put("--data", Boolean.toString(context.content().has("storeSecret")));
        options.put("--hub", Boolean.toString(context.content().has("hub")));
        options.put("--no-gateway", Boolean.toString(parts("gateway") == 0));
        options.put("--watchdog", Boolean.toString(parts("watchdog") > 0));
        options.put(
                "--no-metrics",
                Boolean.toString(context.content().path("metrics").isEmpty()));
        return options;
    }

    private long parts(String prefix) {
        Iterable<String> parts = () -> context.content().path("pids").fieldNames();
        return StreamSupport.stream(parts.spliterator(), false)
                .filter(part -> part.startsWith(prefix))
                .count();
    }
}
