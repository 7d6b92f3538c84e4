package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.text.Phrases;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Logs in to Kafka as an agent would, before its settings leave the operator's machine. Only a login shows that a user is
 * a super user, because Kafka lists no permissions for such a user.
 */
public final class AgentUserCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(250);

    private AgentUserCheck() {}

    /**
     * Tries the agent's settings.
     *
     * @param isNew whether the password was set just now, so that some brokers may not know it yet
     * @return a warning; empty = the settings work
     * @throws RequestFailed if Kafka refuses the login, or the user can administer Kafka or change the federation
     */
    public static Optional<Warning> run(KafkaConnectionSettings agent, boolean isNew) {
        long deadline = System.nanoTime() + (isNew ? TIMEOUT.toNanos() : 0);
        while (true) {
            try (Admin admin = Admin.create(config(agent))) {
                return judge(admin);
            } catch (KafkaException e) {
                return notTried(agent, e.getCause());
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof AuthenticationException)) {
                    return notTried(agent, e.getCause());
                }
                if (System.nanoTime() - deadline >= 0) {
                    throw RequestFailed.notAccepted(
                            "Kafka at " + agent.bootstrapServers() + " does not let the agent's user in ("
                                    + reason(e.getCause())
                                    + "). No invitation was made. If agents use another listener, name it with --agent-bootstrap-servers.");
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }
    }

    private static Optional<Warning> judge(Admin admin) throws ExecutionException, InterruptedException {
        Set<AclOperation> onCluster = admin.describeCluster(
                        new DescribeClusterOptions().includeAuthorizedOperations(true))
                .authorizedOperations()
                .get();
        if (!mayUseMembers(admin) && (onCluster == null || !onCluster.contains(AclOperation.ALTER))) {
            return Optional.empty();
        }
        if (!hasAuthorizer(admin)) {
            return Optional.of(WarningCode.NO_AUTHORIZER.of());
        }
        throw RequestFailed.notAccepted(
                "The agent's user can administer Kafka or use the topics of the whole federation, so no invitation was made."
                        + " Give the agent a user of its own, with only the permissions that `qonnect acls agent` prints."
                        + " If it has only those, the brokers have allow.everyone.if.no.acl.found=true, which opens to every user what has no permission yet."
                        + " Then apply those of `qonnect acls lead`, and limit the Kafka cluster to its administrators (docs/reference/credentials.md, \"A Kafka that others use\").");
    }

    /** Whether the user may read or write the registrations of all clusters, which no agent may. */
    private static boolean mayUseMembers(Admin admin) throws ExecutionException, InterruptedException {
        try {
            Set<AclOperation> allowed = Objects.requireNonNull(admin.describeTopics(
                                    List.of(Topics.CLUSTERS),
                                    new DescribeTopicsOptions().includeAuthorizedOperations(true))
                            .allTopicNames()
                            .get()
                            .get(Topics.CLUSTERS))
                    .authorizedOperations();
            return allowed != null && (allowed.contains(AclOperation.READ) || allowed.contains(AclOperation.WRITE));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AuthorizationException
                    || e.getCause() instanceof UnknownTopicOrPartitionException) {
                return false;
            }
            throw e;
        }
    }

    private static boolean hasAuthorizer(Admin admin) throws InterruptedException {
        try {
            admin.describeAcls(new AclBindingFilter(
                            new ResourcePatternFilter(ResourceType.CLUSTER, null, PatternType.ANY),
                            AccessControlEntryFilter.ANY))
                    .values()
                    .get();
            return true;
        } catch (ExecutionException e) {
            // a hosted Kafka that keeps permissions elsewhere answers with other errors, and does check them
            return !(e.getCause() instanceof SecurityDisabledException);
        }
    }

    private static Optional<Warning> notTried(KafkaConnectionSettings agent, @Nullable Throwable cause) {
        return Optional.of(WarningCode.AGENT_USER_NOT_TRIED.of(agent.bootstrapServers(), reason(cause)));
    }

    static Admin open(KafkaConnectionSettings kafka) {
        try {
            return Admin.create(config(kafka));
        } catch (KafkaException e) {
            throw ConnectionErrors.invalidBootstrap(kafka.bootstrapServers(), e);
        }
    }

    private static Map<String, Object> config(KafkaConnectionSettings kafka) {
        int millis = (int) TIMEOUT.toMillis();
        return kafka.client(Map.of(
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                millis,
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                millis));
    }

    static String reason(@Nullable Throwable cause) {
        return cause == null || cause.getMessage() == null
                ? "no reason given"
                : Phrases.clause(SafeText.plain(cause.getMessage(), 200));
    }

    static RequestFailed interrupted() {
        Thread.currentThread().interrupt();
        return RequestFailed.unknown(
                "Interrupted while Kafka was asked about the agent's user. Running the same again is safe.");
    }
}
