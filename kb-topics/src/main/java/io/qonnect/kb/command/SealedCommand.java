package io.qonnect.kb.command;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Envelope;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The content of a command with the action {@link Command.Action#Sealed}: a whole command, which only the cluster's agent can read.
 * Sealing the Secrets alone would not do, because the hash on a pod template would let a reader guess them.
 *
 * @param digest equal for equal commands to the same key, so that a new lead knows what it need not send again
 * @param forAgent the command as a JWE for the agent's key
 * @param forLeads the same for the federation's key, if a later lead may have to amend the command; otherwise null
 */
public record SealedCommand(
        String digest, String forAgent, @Nullable String forLeads) {
    /** Returns the place for which a command is sealed. It opens for no other cluster or component. */
    public static String place(String cluster, ComponentKey component) {
        return "command:" + cluster + "/" + component;
    }

    /** Returns the command, as the agent of a cluster reads it. */
    public Command open(String cluster, ComponentKey component, SealingKey key) throws SealException {
        return read(key.open(place(cluster, component), Envelope.parse(forAgent)), component);
    }

    /** Returns the command, as a lead reads it; empty = it was sealed for the agent alone. */
    public Optional<Command> open(String cluster, ComponentKey component, Keyring keys) throws SealException {
        return forLeads == null
                ? Optional.empty()
                : Optional.of(read(keys.open(place(cluster, component), Envelope.parse(forLeads)), component));
    }

    private static Command read(byte[] content, ComponentKey component) throws SealException {
        return Json.tryRead(content, Command.class)
                .filter(command -> command.component().equals(component) && command.sealed() == null)
                .orElseThrow(() ->
                        new SealException(SealException.Reason.Malformed, "does not hold a command for its component"));
    }
}
