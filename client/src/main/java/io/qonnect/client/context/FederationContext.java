package io.qonnect.client.context;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The addresses and process ids of a local QONNECT installation, which {@code qonnect up} saves in
 * {@code context.json}. Users select it by name, like a kubeconfig context.
 *
 * @param name its name
 * @param file the path of {@code context.json}
 * @param content the content of that file
 */
public record FederationContext(String name, Path file, JsonNode content) {
    public static final String DEFAULT_NAME = "default";

    /** The directory of all contexts: {@code $XDG_STATE_HOME/qonnect}, else {@code ~/.local/state/qonnect}. */
    public static Path stateDirectory(Map<String, String> environment) {
        String state = environment.get("XDG_STATE_HOME");
        Path base = state == null || state.isBlank()
                ? Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")), ".local", "state")
                : Path.of(state);
        return base.resolve("qonnect");
    }

    /**
     * Returns the name of the selected context: the one given, else {@code $QONNECT_CONTEXT}, else
     * {@value #DEFAULT_NAME}.
     */
    public static String name(@Nullable String requestedName, Map<String, String> environment) {
        String named = environment.getOrDefault("QONNECT_CONTEXT", "");
        return requestedName != null ? requestedName : named.isBlank() ? DEFAULT_NAME : named;
    }

    /** Returns the command that starts the federation. */
    public static String upCommand(String name) {
        return SuggestedCommandFormatter.PROGRAM + " up" + (name.equals(DEFAULT_NAME) ? "" : " --context " + name);
    }

    /** Whether {@code qonnect up} has saved a context of this name. */
    public static boolean exists(String name, Map<String, String> environment) {
        return Files.exists(file(name, environment));
    }

    /** Returns the names of the contexts that {@code qonnect up} has saved. */
    public static List<String> names(Map<String, String> environment) throws IOException {
        if (!Files.isDirectory(stateDirectory(environment))) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(stateDirectory(environment))) {
            return folders.map(folder -> folder.getFileName().toString())
                    .filter(name -> exists(name, environment))
                    .sorted()
                    .toList();
        }
    }

    private static Path file(String name, Map<String, String> environment) {
        return stateDirectory(environment).resolve(name).resolve("context.json");
    }

    /** Reads a context. If it does not exist, the error says how to start one. */
    public static FederationContext read(String name, Map<String, String> environment) {
        Path file = file(name, environment);
        if (!Files.exists(file)) {
            throw RequestFailed.notAccepted("There is no context \"" + name + "\" (" + file + "). Start it with `"
                    + upCommand(name) + "`, or name your Kafka with --bootstrap-servers HOST:PORT.");
        }
        try {
            return new FederationContext(name, file, Json.mapper().readTree(file.toFile()));
        } catch (IOException e) {
            throw broken(file, "cannot be read: " + firstLine(e));
        }
    }

    private static String firstLine(IOException e) {
        String message = e.getMessage();
        return message == null ? "no reason given" : message.lines().findFirst().orElse("");
    }

    private static RequestFailed broken(Path file, String reason) {
        return RequestFailed.notAccepted("The context " + file + " " + reason + ". Remove it, and run `"
                + SuggestedCommandFormatter.PROGRAM + " up`.");
    }

    private RequestFailed broken(String reason) {
        return broken(file, reason);
    }

    /** Returns a text field; fails when it is missing. */
    public String text(String field) {
        String value = content.path(field).asText("");
        if (value.isEmpty()) {
            throw broken("has no " + field);
        }
        return value;
    }

    public String bootstrapServers() {
        return text("bootstrapServers");
    }

    /** Returns the endpoints of etcd, each with its scheme. */
    public List<String> etcdEndpoints() {
        JsonNode known = content.path("etcdEndpoints");
        Stream<String> all = known.isArray()
                ? StreamSupport.stream(known.spliterator(), false).map(JsonNode::asText)
                : Stream.of(known.asText("").split(",", -1)).filter(e -> !e.isBlank());
        return all.map(FederationContext::withScheme).toList();
    }

    /** Adds {@code http://} to an endpoint that has no scheme. */
    public static String withScheme(String endpoint) {
        return endpoint.contains("://") ? endpoint : "http://" + endpoint;
    }

    /**
     * Returns the process that supervises the federation, if it is alive. The start time is compared as well, because
     * the process id may have been reused.
     */
    public Optional<ProcessHandle> supervisor() {
        Instant since = since();
        return ProcessHandle.of(content.path("keeper").path("pid").asLong(-1))
                .filter(ProcessHandle::isAlive)
                .filter(p -> p.info()
                        .startInstant()
                        .map(s -> Duration.between(s, since).abs().toSeconds() < 2)
                        .orElse(false));
    }

    private Instant since() {
        try {
            return Instant.parse(content.path("keeper").path("since").asText(Instant.EPOCH.toString()));
        } catch (DateTimeParseException e) {
            throw broken("has a keeper.since that is no time");
        }
    }

    /** Returns the ids of all processes of the federation. */
    public List<Long> processIds() {
        return StreamSupport.stream(content.path("pids").spliterator(), false)
                .map(JsonNode::asLong)
                .toList();
    }
}
