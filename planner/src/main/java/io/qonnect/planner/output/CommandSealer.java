package io.qonnect.planner.output;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.SealedCommand;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SecretSealer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Holds the keys of the federation and of the agents, and with them opens the values of wishes and seals commands. */
final class CommandSealer {
    private final Map<String, PublicSealingKey> agentKeys = new HashMap<>();
    private @Nullable Keyring keys;

    void setKeys(Keyring keyring) {
        keys = keyring;
    }

    /** Stores the key of a cluster's agent, and returns whether it has changed; null = the agent has none. */
    boolean setAgentKey(String cluster, @Nullable PublicSealingKey key) {
        return !Objects.equals(key, key == null ? agentKeys.remove(cluster) : agentKeys.put(cluster, key));
    }

    /** Returns a copy of a spec in which the values that a component's commands carry are clear. Other components may need other keys. */
    ApplicationSpec open(ApplicationSpec spec, ComponentSpec component, String namespace) throws SealException {
        Keyring keyring = requireKeys();
        Set<String> carried = new HashSet<>(ObjectIds.listedBy(component));
        carried.addAll(component.shared());
        return SealedSpecs.edit(spec, manifest -> {
            if (carried.contains(ObjectIds.of(manifest))) {
                SecretSealer.open(manifest, namespace, keyring);
            }
        });
    }

    /** Returns the content of a sealed command that was read from a topic; empty = only its agent can read it. */
    Optional<Command> open(SealedCommand sealed, OutputKey key) throws SealException {
        return sealed.open(key.cluster(), key.key(), requireKeys());
    }

    /**
     * Returns the record that carries a command to a cluster.
     *
     * @param forLeads whether later leads must be able to read the command too
     */
    Command seal(Command command, String cluster, boolean forLeads) throws SealException {
        String place = SealedCommand.place(cluster, command.component());
        byte[] content = Json.bytes(command);
        PublicSealingKey agentKey = requireAgentKey(cluster);
        return Command.builder(command.component(), command.stamp(), command.generation(), Command.Action.Sealed)
                .replicas(command.replicas())
                .sealed(new SealedCommand(
                        requireKeys().digest(place + "/" + agentKey.id(), content),
                        agentKey.seal(place, content),
                        forLeads ? requireKeys().newest().seal(place, content) : null))
                .build();
    }

    private Keyring requireKeys() throws SealException {
        if (keys == null) {
            throw new SealException(
                    SealException.Reason.UnknownKey, "needs the keys of the federation, which this lead lacks");
        }
        return keys;
    }

    private PublicSealingKey requireAgentKey(String cluster) throws SealException {
        PublicSealingKey key = agentKeys.get(cluster);
        if (key == null) {
            throw new SealException(
                    SealException.Reason.UnknownKey, "needs a key of the agent, which has reported none");
        }
        return key;
    }
}
