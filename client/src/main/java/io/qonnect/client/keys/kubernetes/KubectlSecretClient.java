package io.qonnect.client.keys.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.process.Program;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Reaches Secrets through the user's kubectl, which knows every kind of kubeconfig and login. A Secret goes to kubectl's
 * standard input, because other users can see the arguments of a process.
 *
 * @param kubectl the program and its options, such as {@code --namespace}
 */
public record KubectlSecretClient(Program kubectl) implements SecretClient {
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
        return kubectl.run(input, List.of(arguments))
                .orFail("kubectl cannot " + arguments[0] + " the Secret:")
                .getBytes(StandardCharsets.UTF_8);
    }
}
