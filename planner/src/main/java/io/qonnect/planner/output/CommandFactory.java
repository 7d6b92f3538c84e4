package io.qonnect.planner.output;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.SealedCommand;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SealException;
import io.qonnect.planner.render.CronJobCommandEditor;
import io.qonnect.planner.render.EntryCommandEditor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes the record for a copy's command, and seals it if it has values that were sealed. A command is rendered from its wish. If the
 * wish is gone, the last command may be amended instead.
 */
final class CommandFactory {
    private final CommandSealer sealer;

    /**
     * The last command of each key, if it has CronJobs or is an entry. A move must suspend the CronJobs in the old cluster, and hide the entry there.
     * If the spec has changed since, their manifests are available only from this command. A sealed command is kept sealed.
     */
    private final Map<OutputKey, Command> amendable = new HashMap<>();

    /** The value of a record, with the summary by which it is compared. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record Encoded(RecordFingerprint fingerprint, byte[] value) {}

    CommandFactory(CommandSealer sealer) {
        this.sealer = sealer;
    }

    /** Takes note of a record in a topic, and returns its summary. */
    RecordFingerprint onRead(OutputKey key, byte[] value) {
        Optional<Command> command = Json.tryRead(value, Command.class);
        command.ifPresent(read -> remember(key, read));
        return command.map(read -> fingerprint(read, value))
                .orElseGet(() -> new RecordFingerprint(Stamp.NONE, RecordFingerprint.hash(value)));
    }

    void forget(OutputKey key) {
        amendable.remove(key);
    }

    /**
     * Returns the record that a copy's key should have; null = no command can be made for the copy.
     *
     * @param seen the stamp of the record that the topic has
     * @throws SealException if a key is missing. The topic then keeps its record, and the cluster what it runs
     */
    @Nullable
    Encoded create(OutputKey key, ApplicationOutputs subject, Copy copy, Stamp seen) throws SealException {
        Command rendered = subject.render(copy, sealer);
        // a command to stop has no values, and must not depend on any key
        Command kept = rendered != null && rendered.keep().isEmpty() ? null : amendable.get(key);
        SealedCommand keptSealed = kept == null ? null : kept.sealed();
        Command last = keptSealed == null ? kept : sealer.open(keptSealed, key).orElse(null);
        Command command = rendered;
        if (rendered != null && last != null) {
            command = CronJobCommandEditor.withKeptCronJobs(rendered, last, copy);
        } else if (last != null && copy.stamp().isAbove(seen)) {
            command = CronJobCommandEditor.hasCronJobs(last)
                    ? CronJobCommandEditor.amend(last, copy, subject.isSuperseded(copy))
                    : EntryCommandEditor.amend(last, copy);
        }
        if (command == null) {
            return null;
        }
        boolean sealed = rendered == null ? keptSealed != null : subject.isSealed(copy);
        Command record = sealed ? sealer.seal(command, key.cluster(), isAmendable(command)) : command;
        remember(key, record);
        byte[] value = Json.bytes(record);
        return new Encoded(fingerprint(record, value), value);
    }

    private void remember(OutputKey key, Command command) {
        Command known = amendable.get(key);
        if (known == null || !command.stamp().isBelow(known.stamp())) {
            amendable.compute(key, (same, earlier) -> isAmendable(command) ? command : null);
        }
    }

    private static boolean isAmendable(Command command) {
        SealedCommand sealed = command.sealed();
        return sealed == null
                ? CronJobCommandEditor.hasCronJobs(command) || EntryCommandEditor.isEntry(command)
                : sealed.forLeads() != null;
    }

    /** Summarizes a record. Sealing the same command twice gives other bytes, so a sealed command is known by its digest. */
    private static RecordFingerprint fingerprint(Command record, byte[] value) {
        SealedCommand sealed = record.sealed();
        return new RecordFingerprint(record.stamp(), sealed == null ? RecordFingerprint.hash(value) : sealed.digest());
    }
}
