package io.qonnect.agent.kafka;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.SealedCommand;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.seal.SecretSealer;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens sealed commands, and keeps from the cluster every command whose values are still ciphertext. */
public final class CommandOpener {
    private static final Logger LOG = LoggerFactory.getLogger(CommandOpener.class);

    private final String cluster;
    private volatile @Nullable SealingKey key;

    public CommandOpener(String cluster) {
        this.cluster = cluster;
    }

    public void setKey(SealingKey agentKey) {
        key = agentKey;
    }

    /** Returns the key that heartbeats announce; null = the agent has none. */
    public @Nullable PublicSealingKey publicKey() {
        SealingKey own = key;
        return own == null ? null : own.publicKey();
    }

    /** Returns the command to execute for a record; empty = there is none, and the component stays as it is. */
    public Optional<Command> open(Command record) {
        if (record.action() != Command.Action.Sealed) {
            return hasSealedValues(record)
                    ? drop(record, "has sealed values that the lead has not opened. Upgrade all leads")
                    : Optional.of(record);
        }
        SealingKey own = key;
        SealedCommand sealed = record.sealed();
        if (own == null || sealed == null) {
            return drop(record, own == null ? "is sealed, and this agent has no key" : "is sealed, and has no content");
        }
        try {
            return Optional.of(sealed.open(cluster, record.component(), own));
        } catch (SealException refused) {
            return drop(
                    record, refused.getMessage() + ". The lead seals it again for the key in this agent's heartbeats");
        }
    }

    private static boolean hasSealedValues(Command command) {
        return Stream.concat(command.objects().stream(), command.shared().stream())
                .anyMatch(object -> !SecretSealer.sealedValues(object).isEmpty());
    }

    private static Optional<Command> drop(Command record, String why) {
        LOG.warn(
                "a command is not executed, because it {}. component={} stamp={}",
                why,
                record.component(),
                record.stamp().text());
        return Optional.empty();
    }
}
