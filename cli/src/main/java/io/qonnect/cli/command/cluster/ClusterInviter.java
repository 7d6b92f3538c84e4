package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.Console;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.install.AgentInstaller;
import io.qonnect.client.kafka.AgentUserCheck;
import io.qonnect.client.kafka.KafkaUserCreator;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.KeyStoreInliner;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.invite.InvitationSealer;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the invitation of {@code join --invite}. Whatever can be refused beforehand is refused by {@link #prepare}, before
 * the cluster is registered.
 */
final class ClusterInviter {
    /** Leaves room for two seals and base64 within a record, and within the Secret in which the agent keeps the settings. */
    private static final int MAX_SETTINGS_BYTES = 256 * 1024;

    private final InviteOptions options;
    private final ConnectionOptions connection;
    private final InvitationToken token;
    private final String agentServers;
    private final @Nullable KafkaUserCreator users;
    private final Map<String, String> security;
    private final InvitationRecord.Offer offer;
    private final List<Warning> warnings = new ArrayList<>();
    private KafkaUserCreator.Existing existing = new KafkaUserCreator.Existing(false, Set.of());

    private ClusterInviter(InviteOptions options, ConnectionOptions connection, String cluster) {
        this.options = options;
        this.connection = connection;
        token = options.token(cluster, connection);
        AgentInstaller.AgentAccess access = options.agentAccess(connection);
        agentServers = access.servers();
        users = access.administrator()
                .map(administrator -> KafkaUserCreator.ofAgent(administrator, cluster))
                .orElse(null);
        security = users != null
                ? users.settings()
                : access.settings().isEmpty() ? withoutUser(connection.kafka()) : access.settings();
        InvitationRecord.Offer plain =
                new InvitationRecord.Offer(options.lifetime().toSeconds(), agentServers, null);
        offer = security.isEmpty() ? plain : seal(plain);
        certificateEnd().ifPresent(end -> warnings.add(WarningCode.AGENT_CERTIFICATE_EXPIRES.of(end, cluster)));
    }

    /**
     * Checks options, key and Kafka user, and changes nothing.
     *
     * @param isMember whether the cluster is registered already
     */
    static ClusterInviter prepare(
            InviteOptions options, ConnectionOptions connection, String cluster, boolean isMember) {
        ClusterInviter inviter = new ClusterInviter(options, connection, cluster);
        if (isMember && !options.renew && hasReported(connection, cluster)) {
            throw RequestFailed.notAccepted(
                    cluster + " has an agent already. To give that agent or its successor new settings, add --renew.");
        }
        if (inviter.users != null) {
            inviter.existing = inviter.users.requireOwnName(options.renew);
        } else if (!inviter.security.isEmpty()) {
            inviter.tryUser(false);
        }
        return inviter;
    }

    private static Map<String, String> withoutUser(KafkaConnectionSettings kafka) {
        if (!kafka.security().isEmpty()) {
            throw RequestFailed.usage(
                    "This Kafka asks for TLS or credentials, so the agent needs settings of its own. Add "
                            + InviteOptions.ADMIN_CONFIG + " FILE to create its user, or " + InviteOptions.AGENT_CONFIG
                            + " FILE for a user that exists.");
        }
        return Map.of();
    }

    private Optional<Instant> certificateEnd() {
        try {
            return KeyStoreInliner.certificateEnd(security);
        } catch (GeneralSecurityException unreadable) {
            throw RequestFailed.refused("The certificate of " + InviteOptions.AGENT_CONFIG + " cannot be read: "
                    + unreadable.getMessage() + ".");
        }
    }

    private InvitationRecord.Offer seal(InvitationRecord.Offer plain) {
        if (Json.bytes(security).length > MAX_SETTINGS_BYTES) {
            throw RequestFailed.refused(
                    "The agent's Kafka settings have more than 256 KiB with their key stores. Name a trust store with only the authority of the brokers.");
        }
        FederationView view = new FederationView();
        read(connection, Topics.KEYS, view::accept);
        SealingStatus sealing = view.sealing()
                .filter(status -> !status.undone())
                .orElseThrow(() -> RequestFailed.notAccepted(
                        "An invitation carries the agent's Kafka credentials, and this federation has no key to seal them for. Turn sealing on (docs/tasks/encrypt-secrets.md), or join without --invite."
                                + " After a new installation, wait until `keys list` shows a key. Nothing was done."));
        try {
            return InvitationSealer.withSecurity(plain, token, security, sealing.publicKey());
        } catch (SealException unusable) {
            throw RequestFailed.notAccepted(
                    "The key in " + Topics.KEYS + " " + unusable.getMessage() + ". Nothing was done.");
        }
    }

    private static boolean hasReported(ConnectionOptions connection, String cluster) {
        AtomicBoolean found = new AtomicBoolean();
        read(connection, Topics.reports(cluster), record -> found.set(true));
        return found.get();
    }

    private static void read(ConnectionOptions connection, String topic, Consumer<TopicRecord> sink) {
        try (TopicFollower follower = new TopicFollower(connection.kafka(), topic::equals, sink)) {
            follower.readToEnd();
        }
    }

    private void tryUser(boolean isNew) {
        AgentUserCheck.run(new KafkaConnectionSettings(agentServers, security), isNew)
                .ifPresent(warnings::add);
    }

    /** Creates the agent's user if that was asked for, writes the invitation, and prints the line that uses it. */
    void invite(ClusterRegistration registration, Console console) {
        Duration lifetime = options.lifetime();
        byte[] record = Json.bytes(InvitationRecord.offer(token, offer));
        Instant expires;
        // the record comes first: if Kafka refuses it, an agent that runs keeps its password
        try (RecordSender sender = connection.sender()) {
            expires = Instant.ofEpochMilli(
                            sender.send(Topics.INVITATIONS, InvitationRecord.TYPE, token.cluster(), record)
                                    .timestamp())
                    .plus(lifetime);
        }
        if (!security.isEmpty() && !InvitationSealer.endsInTime(expires, token.expires())) {
            throw RequestFailed.notAccepted(
                    "This machine's clock is "
                            + Duration.between(token.expires(), expires).toMinutes()
                            + " minutes behind Kafka's, so no lead would answer the invitation. Set the clock, and run the same again.");
        }
        if (users != null) {
            createUser(users, console);
        }
        warnings.forEach(console::message);
        console.message("Run this line as an administrator of " + token.cluster() + ". It works once, until "
                + expires.truncatedTo(ChronoUnit.SECONDS) + "; keep it secret till then.");
        console.data(AgentInstallLine.of(token.expiringAt(expires), options.chart, registration.connectivityOrNone()));
    }

    private void createUser(KafkaUserCreator creator, Console console) {
        creator.create();
        try {
            tryUser(true);
        } catch (RequestFailed unfit) {
            creator.undo(existing);
            if (existing.hasPassword()) {
                console.message(WarningCode.AGENT_PASSWORD_LOST.of(token.cluster()));
            }
            throw unfit;
        }
        console.message(
                existing.hasPassword()
                        ? "The Kafka user " + token.cluster()
                                + " has a new password. Earlier invitations no longer work, and an agent that runs cannot connect again until it gets this one."
                        : "The Kafka user " + token.cluster() + " was created, with the permissions of an agent.");
        // a client cannot see whether an operator manages the users of its Kafka
        console.message(
                "If Strimzi's User Operator manages this Kafka, it will remove that user. Then apply `qonnect acls agent "
                        + token.cluster() + " -o strimzi`, and invite with " + InviteOptions.AGENT_CONFIG
                        + " instead.");
    }
}
