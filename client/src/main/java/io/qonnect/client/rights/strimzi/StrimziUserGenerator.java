package io.qonnect.client.rights.strimzi;

import io.qonnect.client.rights.KafkaAcls.AclRule;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes a {@code KafkaUser} object that grants a role its rights at a Kafka that Strimzi runs. Strimzi's User Operator
 * removes every right that is not in such an object.
 */
public final class StrimziUserGenerator {
    /** The placeholder for an unknown Kafka name. Strimzi's own examples use this name. */
    private static final String UNKNOWN_KAFKA = "my-cluster";

    /** Addresses of Strimzi's bootstrap services. */
    private static final Pattern SERVICE =
            Pattern.compile("([a-z0-9.-]+)-kafka(-[a-z0-9-]+)?-bootstrap(\\..*)?(:\\d+)?");

    /**
     * Matches the principals that a KafkaUser can represent: {@code User:NAME} or {@code User:CN=NAME}, where NAME is a
     * valid Kubernetes name.
     */
    private static final Pattern PRINCIPAL =
            Pattern.compile("User:(?<tls>CN=)?(?<name>[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?)");

    private StrimziUserGenerator() {}

    /**
     * Returns the name of the {@code Kafka} object behind an address; a placeholder when the address is not that of a
     * Strimzi service.
     */
    public static String kafkaAt(String bootstrapServers) {
        Matcher service = SERVICE.matcher(bootstrapServers.split(",", -1)[0].strip());
        return service.matches() ? service.group(1) : UNKNOWN_KAFKA;
    }

    /**
     * Returns the object as YAML.
     *
     * @param principal {@code User:NAME} for a user with a password, {@code User:CN=NAME} for one with a certificate
     * @param kafka name of the {@code Kafka} object that the user belongs to
     * @return empty when no KafkaUser can represent the principal
     */
    public static Optional<String> yaml(List<AclRule> rules, String principal, String kafka) {
        Matcher user = PRINCIPAL.matcher(principal);
        if (!user.matches()) {
            return Optional.empty();
        }
        String rights = rules.stream().map(StrimziUserGenerator::rule).collect(Collectors.joining());
        return Optional.of(
                """
                # For the namespace of the Kafka object: kubectl apply --namespace NAMESPACE -f FILE
                apiVersion: kafka.strimzi.io/v1    # Strimzi before 0.49: v1beta2
                kind: KafkaUser
                metadata:
                  name: "%s"
                  labels: {strimzi.io/cluster: "%s"}    # the name of the Kafka object
                spec:
                  authentication: {type: %s}    # as the listener wants it; left out for OAuth
                  authorization:
                    type: simple
                    acls:
                """.formatted(user.group("name"), kafka, user.group("tls") == null ? "scram-sha-512" : "tls") + rights);
    }

    private static String rule(AclRule acl) {
        String name = acl.name().isEmpty()
                ? ""
                : ", name: " + acl.name() + ", patternType: " + (acl.prefix() ? "prefix" : "literal");
        return "    # " + acl.why() + "\n    - resource: {type: " + acl.resource() + name + "}\n      operations: ["
                + String.join(", ", acl.operations()) + "]\n";
    }
}
