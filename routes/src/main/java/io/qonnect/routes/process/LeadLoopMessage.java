package io.qonnect.routes.process;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.output.LeadOutputRecord;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A message that a Kafka, etcd or Camel adapter delivers to the main loop. */
public sealed interface LeadLoopMessage {
    /** An input for the decision logic. */
    record CoreInput(InputArrival arrival, LeadInput input) implements LeadLoopMessage {}

    /**
     * Reports that topics have been read up to the end offsets that the leader asked for. The main loop passes
     * {@code input} to the decision logic only if {@code epoch} is still this replica's leader epoch.
     */
    record CaughtUp(long epoch, LeadInput input) implements LeadLoopMessage {}

    /**
     * A component's command as read back from the topic {@code commands.<cluster>}. The leader compares it with its
     * decisions to find the commands that it still has to send. A null value is a tombstone.
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record CommandTail(String cluster, ComponentKey key, byte @Nullable [] value) implements LeadLoopMessage {}

    /**
     * A networking record as read back from the topic {@code commands.<cluster>}, which shows the leader what has
     * already been sent. It holds either an application's connections to Services in other clusters, or the addresses
     * that the agent must probe. A null value is a tombstone.
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record LinkTail(String cluster, String key, byte @Nullable [] value) implements LeadLoopMessage {}

    /**
     * A component's record as read back from the topic {@code placements}. The leader compares it with its decisions to
     * find the records that it still has to write. A null value is a tombstone.
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record PlacementTail(ComponentKey key, byte @Nullable [] value) implements LeadLoopMessage {}

    /** The result of sending a list of records. {@code failure} is null if Kafka acknowledged all of them. */
    record SendResult(List<LeadOutputRecord> list, @Nullable String failure) implements LeadLoopMessage {}

    /**
     * The existing command topics. Delivered before any record of a new topic.
     *
     * @param clusters clusters that have a command topic
     * @param anew the clusters among them whose topic is new, or was deleted and created again
     */
    record CommandTopics(Set<String> clusters, Set<String> anew) implements LeadLoopMessage {}

    /** A tenant's {@link QuotaPolicy} as read back from the topic {@code commands.<cluster>}. A null value is a tombstone. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record QuotaTail(String cluster, String namespace, byte @Nullable [] value) implements LeadLoopMessage {}

    /** A record of the topic {@code commands.secrets.sent}, which shows the leader what it need not write again. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record SentSecretTail(long offset, String key, byte @Nullable [] value) implements LeadLoopMessage {}

    /** A record of the topic {@code tenants}. No decision depends on tenants, only the policies sent to the agents. */
    record TenantRead(Tenant tenant) implements LeadLoopMessage {}

    /** The private keys of the federation, at the start and after each change of their file; null = the process has none. */
    record KeysLoaded(@Nullable Keyring keys) implements LeadLoopMessage {}
}
