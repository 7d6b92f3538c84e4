package io.qonnect.agent.kafka;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.SealedCommand;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.seal.SecretSealer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens sealed commands, and keeps from the cluster every command whose values are still ciphertext. */
public final class CommandOpener {
    private static final Logger LOG = LoggerFactory.getLogger(CommandOpener.class);

    private final String cluster;
    private final Consumer<Command> executor;

    /** The newest sealed record of each component, for as long as the agent has no key. The lead does not send these again. */
    private final Map<ComponentKey, Command> awaitingKey = new TreeMap<>();

    private volatile @Nullable SealingKey key;

    public CommandOpener(String cluster, Consumer<Command> executor) {
        this.cluster = cluster;
        this.executor = executor;
    }

    /** Takes the agent's key, and passes on the commands that have waited for it. */
    public synchronized void setKey(SealingKey agentKey) {
        key = agentKey;
        awaitingKey.values().forEach(record -> open(record, agentKey).ifPresent(executor));
        awaitingKey.clear();
    }

    /** Returns the key that heartbeats announce; null = the agent has none. */
    public @Nullable PublicSealingKey publicKey() {
        SealingKey own = key;
        return own == null ? null : own.publicKey();
    }

    /** Passes on the command of a record. If the record does not open, the component stays as it is. */
    public synchronized void accept(Command record) {
        SealingKey own = key;
        awaitingKey.computeIfPresent(
                record.component(), (same, waiting) -> record.stamp().isBelow(waiting.stamp()) ? waiting : null);
        if (record.action() != Command.Action.Sealed) {
            requireClear(record).ifPresent(executor);
        } else if (own == null) {
            awaitingKey.putIfAbsent(record.component(), record);
        } else {
            open(record, own).ifPresent(executor);
        }
    }

    private static Optional<Command> requireClear(Command record) {
        return hasSealedValues(record)
                ? drop(record, "has sealed values that the lead has not opened. Upgrade all leads")
                : Optional.of(record);
    }

    private Optional<Command> open(Command record, SealingKey own) {
        SealedCommand sealed = record.sealed();
        if (sealed == null) {
            return drop(record, "is sealed, and has no content");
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
