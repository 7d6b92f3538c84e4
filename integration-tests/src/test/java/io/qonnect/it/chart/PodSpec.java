package io.qonnect.it.chart;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The only container of a pod, converted so that it can run as a plain process with directories as volumes.
 *
 * @param spec the pod spec
 */
public record PodSpec(JsonNode spec) {
    private JsonNode container() {
        return spec.at("/containers/0");
    }

    /** Returns the program that the container runs, which is the first item of its {@code command}. */
    public String command() {
        return container().at("/command/0").asText();
    }

    /** Returns the environment, with paths translated to a directory per volume. */
    public Map<String, String> environment(String podName, Path volumes) {
        Map<String, String> environment = new TreeMap<>();
        for (JsonNode variable : container().path("env")) {
            boolean given = variable.has("value");
            environment.put(
                    variable.path("name").asText(),
                    given ? here(variable.path("value").asText(), volumes) : podName);
        }
        return environment;
    }

    /** Returns the arguments of the program, with the paths in options translated to a directory per volume. */
    List<String> arguments(Path volumes) {
        return container()
                .path("command")
                .valueStream()
                .skip(1)
                .map(word -> Stream.of(word.asText().split("=", 2))
                        .map(part -> here(part, volumes))
                        .collect(Collectors.joining("=")))
                .toList();
    }

    /** Returns the command of the readiness probe. */
    public List<String> probe(Path volumes) {
        List<String> command = new ArrayList<>();
        container().at("/readinessProbe/exec/command").forEach(word -> command.add(here(word.asText(), volumes)));
        return command;
    }

    private String here(String text, Path volumes) {
        for (JsonNode mount : container().path("volumeMounts")) {
            Path path = Path.of(mount.path("mountPath").asText());
            if (Path.of(text).startsWith(path)) {
                return volumes.resolve(mount.path("name").asText())
                        .resolve(path.relativize(Path.of(text)))
                        .toString();
            }
        }
        return text;
    }

    /** Returns the Secret and key that a variable's value or file comes from. */
    String sourceOf(String variable) {
        for (JsonNode entry : container().path("env")) {
            JsonNode secret = entry.at("/valueFrom/secretKeyRef");
            if (entry.path("name").asText().equals(variable) && secret.isObject()) {
                return secret.path("name").asText() + " " + secret.path("key").asText();
            }
        }
        Path file = Path.of(environment("", Path.of("")).getOrDefault(variable, ""));
        for (JsonNode volume : spec.path("volumes")) {
            if (file.startsWith(volume.path("name").asText())) {
                return volume.at("/secret/secretName").asText() + " " + file.getFileName();
            }
        }
        return "";
    }
}
