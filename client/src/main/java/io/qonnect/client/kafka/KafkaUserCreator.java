package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Creates and deletes a SCRAM user with the permissions of its role. */
public final class KafkaUserCreator {
    /** The fewest iterations that Kafka accepts. More would not protect 256 random bits any better. */
    private static final int ITERATIONS = 4096;

    private static final int PASSWORD_BYTES = 32;

    /** The administrator's settings that say how to reach and trust the brokers, and not who the administrator is. */
    private static final Pattern SHARED = Pattern.compile(
            "ssl\\.(truststore\\..+|endpoint\\.identification\\.algorithm|protocol|enabled\\.protocols|cipher\\.suites)"
                    + "|client\\.dns\\.lookup|connections\\.max\\.idle\\.ms");

    private final KafkaConnectionSettings administrator;
    private final String name;
    private final List<KafkaAcls.AclRule> rules;
    private final String password;
    private final ScramMechanism mechanism;

    public KafkaUserCreator(
            KafkaConnectionSettings administrator, String name, String password, List<KafkaAcls.AclRule> rules) {
        this.administrator = administrator;
        this.name = name;
        this.password = password;
        this.rules = rules;
        boolean usesSha256 = ScramMechanism.SCRAM_SHA_256
                .mechanismName()
                .equals(administrator.security().get("sasl.mechanism"));
        this.mechanism = usesSha256 ? ScramMechanism.SCRAM_SHA_256 : ScramMechanism.SCRAM_SHA_512;
    }

    /** Returns the creator of an agent's user, with a new password. */
    public static KafkaUserCreator ofAgent(KafkaConnectionSettings administrator, String name) {
        return new KafkaUserCreator(administrator, name, newPassword(), KafkaAcls.of(KafkaAcls.Role.agent, name));
    }

    public static String newPassword() {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** Returns the user's client settings, with the password that {@link #create} sets. */
    public Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>(administrator.security());
        settings.keySet().removeIf(SHARED.asMatchPredicate().negate());
        boolean usesTls = administrator
                .security()
                .getOrDefault("security.protocol", "")
                .toUpperCase(Locale.ROOT)
                .endsWith("SSL");
        settings.put("security.protocol", usesTls ? "SASL_SSL" : "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", mechanism.mechanismName());
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + name + "\" password=\""
                        + password + "\";");
        return settings;
    }

    /**
     * Fails if Kafka knows the cluster's name as somebody else's user. That user would lose its password, and the agent
     * would get that user's rights.
     *
     * @param isRenewal whether the operator has confirmed that the user is the agent's; counts only if Kafka has no
     *     permissions that could show it
     * @return what the agent's user has already
     */
    public Existing requireOwnName(boolean isRenewal) {
        try (Admin admin = AgentUserCheck.open(administrator)) {
            return requireOwnName(admin, isRenewal);
        }
    }

    private Existing requireOwnName(Admin admin, boolean isRenewal) {
        boolean hasPassword =
                get(admin.describeUserScramCredentials(List.of(name)).users()).contains(name);
        Optional<Collection<AclBinding>> held = ifAuthorizing(admin.describeAcls(new AclBindingFilter(
                        ResourcePatternFilter.ANY,
                        new AccessControlEntryFilter(principal(), null, AclOperation.ANY, AclPermissionType.ANY)))
                .values());
        boolean isForeign = held.map(rights -> !rights().containsAll(rights) || (hasPassword && rights.isEmpty()))
                .orElse(hasPassword && !isRenewal);
        if (isForeign) {
            throw RequestFailed.notAccepted("Kafka has a user " + name + " already, "
                    + (held.isPresent()
                            ? "whose permissions are not those of this cluster's agent. Choose"
                            : "which may be somebody else's. Add --renew if it is the agent's, or choose")
                    + " another name, delete that user, or give its settings with --agent-config. Nothing was done.");
        }
        return new Existing(hasPassword, Set.copyOf(held.orElse(List.of())));
    }

    /** The state of an agent's user before {@link #create}. It may have permissions and log in without SCRAM. */
    public record Existing(boolean hasPassword, Set<AclBinding> rights) {}

    /** Grants the permissions and sets the password. The permissions come first, as they mark the user as the agent's. */
    public void create() {
        createAll(administrator, List.of(this));
    }

    /** Creates several users over one connection. */
    public static void createAll(KafkaConnectionSettings administrator, List<KafkaUserCreator> users) {
        try (Admin admin = AgentUserCheck.open(administrator)) {
            users.forEach(user -> user.createWith(admin));
        }
    }

    private void createWith(Admin admin) {
        var _ = ifAuthorizing(admin.createAcls(rights()).all());
        get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        name, new ScramCredentialInfo(mechanism, ITERATIONS), password)))
                .all());
    }

    /** Deletes what exists of the user. Open connections outlast a password, but lose their permissions at once. */
    public void delete() {
        boolean hasPassword = requireOwnName(true).hasPassword();
        remove(hasPassword, Set.of());
    }

    /** Takes back what {@link #create} has added. A password that was replaced cannot come back. */
    public void undo(Existing before) {
        remove(!before.hasPassword(), before.rights());
    }

    private void remove(boolean withPassword, Set<AclBinding> kept) {
        try (Admin admin = AgentUserCheck.open(administrator)) {
            if (withPassword) {
                get(admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion(name, mechanism)))
                        .all());
            }
            List<AclBindingFilter> added = rights().stream()
                    .filter(right -> !kept.contains(right))
                    .map(AclBinding::toFilter)
                    .toList();
            if (!added.isEmpty()) {
                var _ = ifAuthorizing(admin.deleteAcls(added).all());
            }
        }
    }

    private String principal() {
        return "User:" + name;
    }

    private List<AclBinding> rights() {
        return bindings(rules, principal());
    }

    /** Returns the rules of a role as Kafka's administration client takes them. */
    public static List<AclBinding> bindings(List<KafkaAcls.AclRule> rules, String principal) {
        List<AclBinding> bindings = new ArrayList<>();
        for (KafkaAcls.AclRule rule : rules) {
            ResourcePattern resource = new ResourcePattern(
                    ResourceType.fromString(rule.resource()),
                    rule.name().isEmpty() ? Resource.CLUSTER_NAME : rule.name(),
                    rule.prefix() ? PatternType.PREFIXED : PatternType.LITERAL);
            for (String operation : rule.operations()) {
                bindings.add(new AclBinding(
                        resource,
                        new AccessControlEntry(principal, "*", aclOperation(operation), AclPermissionType.ALLOW)));
            }
        }
        return bindings;
    }

    /** Reads an operation as {@code kafka-acls.sh} spells it, such as {@code DescribeConfigs}. */
    private static AclOperation aclOperation(String name) {
        return AclOperation.fromString(name.replaceAll("(?<=[a-z])(?=[A-Z])", "_"));
    }

    /** Returns the result of a request about permissions; empty = it has none, or the brokers have no authorizer. */
    private <T> Optional<T> ifAuthorizing(KafkaFuture<T> request) {
        try {
            return Optional.ofNullable(request.get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SecurityDisabledException) {
                return Optional.empty();
            }
            throw failed(e.getCause());
        } catch (InterruptedException e) {
            throw AgentUserCheck.interrupted();
        }
    }

    private <T> T get(KafkaFuture<T> request) {
        try {
            return request.get();
        } catch (ExecutionException e) {
            throw failed(e.getCause());
        } catch (InterruptedException e) {
            throw AgentUserCheck.interrupted();
        }
    }

    private RequestFailed failed(@Nullable Throwable cause) {
        String remedy = cause instanceof AuthorizationException
                ? "The user of --admin-config needs Alter and Describe on the cluster."
                : cause instanceof AuthenticationException
                        ? "Correct the file of --admin-config."
                        : "If this Kafka manages its users elsewhere, create the user there and name its settings with --agent-config.";
        String why = "Kafka at " + administrator.bootstrapServers() + " did not set up the user " + name + " ("
                + AgentUserCheck.reason(cause) + "). " + remedy + " Running the same again is safe.";
        return cause instanceof org.apache.kafka.common.errors.TimeoutException
                ? RequestFailed.unknown(why)
                : RequestFailed.notAccepted(why);
    }
}
