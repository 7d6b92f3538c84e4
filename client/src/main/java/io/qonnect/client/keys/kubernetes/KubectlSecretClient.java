package io.qonnect.client.keys.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Reaches Secrets through the user's kubectl, which knows every kind of kubeconfig and login. A Secret goes to kubectl's
 * standard input, because other users can see the arguments of a process.
 *
 * @param command the program and its options, such as {@code --namespace}
 */
public record KubectlSecretClient(List<String> command) implements SecretClient {
    @Override
    public Optional<ObjectNode> get(String name) {
        byte[] output = run(new byte[0], "get", "secret", name, "--ignore-not-found", "--output=json");
        return output.length == 0
                ? Optional.empty()
                : Optional.of(Json.tryRead(output, ObjectNode.class)
                        .orElseThrow(() ->
                                RequestFailed.notAccepted("kubectl did not print the Secret " + name + " as JSON.")));
    }

    @Override
    public void create(ObjectNode secret) {
        run(Json.bytes(secret), "create", "--validate=false", "--filename=-");
    }

    @Override
    public void replace(ObjectNode secret) {
        run(Json.bytes(secret), "replace", "--validate=false", "--filename=-");
    }

    private byte[] run(byte[] input, String... arguments) {
        Process process = start(arguments);
        try {
            CompletableFuture<String> remarks = CompletableFuture.supplyAsync(() -> text(process.getErrorStream()));
            boolean sent = send(input, process);
            byte[] output = process.getInputStream().readAllBytes();
            if (process.waitFor() != 0 || !sent) {
                throw RequestFailed.notAccepted(Stream.concat(
                                Stream.of("kubectl cannot " + arguments[0] + " the Secret:"),
                                remarks.join().lines().map(DisplayFormatter::plain))
                        .toList());
            }
            return output;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw RequestFailed.unknown("Stopped while kubectl ran.");
        } finally {
            process.destroy();
        }
    }

    private Process start(String... arguments) {
        try {
            return new ProcessBuilder(Stream.concat(command.stream(), Stream.of(arguments))
                            .toList())
                    .start();
        } catch (IOException missing) {
            throw RequestFailed.notAccepted(
                    "--secret needs kubectl, which cannot be started. Install it: https://kubernetes.io/docs/tasks/tools/");
        }
    }

    /** Returns false if kubectl ended before it had read its input. Its standard error then says why. */
    private static boolean send(byte[] input, Process process) {
        try (OutputStream stream = process.getOutputStream()) {
            stream.write(input);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    private static String text(InputStream stream) {
        try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
