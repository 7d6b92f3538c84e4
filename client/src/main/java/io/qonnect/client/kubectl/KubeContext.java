package io.qonnect.client.kubectl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.process.Program;
import io.qonnect.client.rights.AgentRbacManifests;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in the user's kubeconfig. Commands run in QONNECT's namespace.
 *
 * @param kubeconfig absolute paths as {@code $KUBECONFIG} lists them; empty = the default file
 */
public record KubeContext(String name, String kubeconfig) {
    public static final String NAMESPACE = AgentRbacManifests.NAMESPACE;

    /** Returns a context that stays the same when the user changes the folder or the current context. Null means kubectl's default. */
    public static KubeContext of(@Nullable String name, @Nullable String kubeconfig) {
        String files = absolute(kubeconfig);
        List<String> known = names(kubeconfig);
        String chosen = name != null
                ? name
                : configured(Program.KUBECTL, files)
                        .run("config", "current-context")
                        .orFail("Name a cluster with --kube-context.")
                        .strip();
        if (!known.contains(chosen)) {
            throw RequestFailed.refused("Your kubeconfig has no context " + SafeText.quoted(chosen) + ". It has: "
                    + DisplayFormatter.plain(String.join(", ", known)) + ".");
        }
        return new KubeContext(chosen, files);
    }

    public static List<String> names(@Nullable String kubeconfig) {
        List<String> names = configured(Program.KUBECTL, absolute(kubeconfig))
                .run("config", "get-contexts", "--output=name")
                .orFail("kubectl cannot read your kubeconfig:")
                .lines()
                .toList();
        if (names.isEmpty()) {
            throw RequestFailed.refused("kubectl knows no cluster. Name a file with --kubeconfig or $KUBECONFIG.");
        }
        return names;
    }

    private static String absolute(@Nullable String kubeconfig) {
        String files = kubeconfig != null ? kubeconfig : System.getenv().getOrDefault("KUBECONFIG", "");
        return Stream.of(files.split(File.pathSeparator, -1))
                .filter(file -> !file.isBlank())
                .map(file -> Path.of(file).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static Program configured(Program program, String files) {
        return program.withEnvironment(Map.of("KUBECONFIG", files));
    }

    Program kubectlWithoutTimeout() {
        return configured(Program.KUBECTL, kubeconfig).with(List.of("--context=" + name, "--namespace=" + NAMESPACE));
    }

    public Program kubectl() {
        return kubectlWithoutTimeout().with(List.of("--request-timeout=20s"));
    }

    public Program helm() {
        return configured(Program.HELM, kubeconfig).with(List.of("--kube-context=" + name, "--namespace=" + NAMESPACE));
    }

    /** Runs kubectl, which must succeed. */
    public String run(String... arguments) {
        return kubectl()
                .run(arguments)
                .orFail("kubectl cannot " + arguments[0] + " " + arguments[1] + " in " + name + ":");
    }

    /** Returns an object such as {@code service/web}; a missing node = it does not exist. */
    public JsonNode get(String object) {
        return json(run("get", object, "--ignore-not-found", "--output=json"));
    }

    /** Lists objects by a label selector, which may be empty. */
    public List<JsonNode> list(String kinds, String selector) {
        return json(run("get", kinds, "--selector=" + selector, "--output=json"))
                .path("items")
                .valueStream()
                .toList();
    }

    /** Applies an object under Helm's name, so that a later change by Helm is no conflict. */
    public void apply(JsonNode object) {
        kubectl()
                .run(
                        Json.bytes(object),
                        List.of(
                                "apply",
                                "--server-side",
                                "--force-conflicts",
                                "--field-manager=helm",
                                "--validate=false",
                                "--filename=-"))
                .orFail("kubectl cannot apply " + ObjectIds.of(object) + " in " + name + ":");
    }

    public static JsonNode json(String output) {
        return output.isBlank() || output.strip().equals("null")
                ? MissingNode.getInstance()
                : Json.tryRead(output.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                        .orElseThrow(
                                () -> RequestFailed.notAccepted(
                                        "kubectl or Helm printed no JSON. See whether a wrapper of yours adds to their output."));
    }
}
