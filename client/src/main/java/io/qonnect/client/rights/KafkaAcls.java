package io.qonnect.client.rights;

import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The minimal ACLs that each role needs on a Kafka cluster with an authorizer. They name only QONNECT's own topics and groups:
 * with {@code allow.everyone.if.no.acl.found=true}, the first ACL on a resource closes that resource to all other users.
 */
public final class KafkaAcls {
    /** The kinds of Kafka users, each with its own ACLs. */
    public enum Role {
        lead,
        streams,
        /** One user for both the lead replicas and Streams, as the Helm chart runs them. */
        control,
        /** The agent of a member cluster. */
        agent,
        /** A user who may run every command of the command line. */
        operator,
        /** A user who only publishes applications and follows their state. */
        publisher,
        /** A user who publishes applications and reads only the public key, so that the Secrets of others stay hidden. */
        submitter,
        /** A source of metric values, such as a price feed, which may only write to the {@code readings} topic. */
        feed,
        /** The gateway, which reads everything and makes the changes of its users. */
        gateway;

        /** Whether the role checks the settings of the brokers, if it may read them. */
        public boolean checksBrokers() {
            return EnumSet.of(lead, streams, control, operator, gateway).contains(this);
        }
    }

    /**
     * The operations that are allowed on a resource.
     *
     * @param why the reason, printed as a comment
     * @param resource {@code topic}, {@code group} or {@code cluster}
     * @param name name of the resource; empty for the cluster
     * @param prefix whether the name is a prefix
     * @param operations operations as {@code kafka-acls.sh} spells them
     */
    public record AclRule(String why, String resource, String name, boolean prefix, List<String> operations) {
        public AclRule {
            operations = List.copyOf(operations);
        }

        String command(String principal) {
            return "# " + why + "\nkafka-acls.sh $KAFKA --add --allow-principal '"
                    + principal.replace("'", "'\\''") + "'"
                    + operations.stream().map(o -> " --operation " + o).collect(Collectors.joining()) + " --" + resource
                    + (name.isEmpty() ? "" : " " + name) + (prefix ? " --resource-pattern-type prefixed" : "") + "\n";
        }
    }

    /** Prefix of all topics of QONNECT. */
    private static final String ALL = "qonnect.";

    private static final String COMMANDS = "qonnect.commands.";
    private static final String REPORTS = "qonnect.reports.";

    private static final String[] READ_AND_MAKE = {"Read", "Create", "DescribeConfigs"};

    /** The optional rule, and the only one on a resource that QONNECT shares with others. */
    private static final AclRule BROKER_SETTINGS = new AclRule(
            "Whether the brokers are set as they must be.", "cluster", "", false, List.of("DescribeConfigs"));

    private static final AclRule READINGS = topic("Prices, carbon and other readings.", Topics.READINGS, "Write");

    private static final AclRule WISHES = topic("Application specs.", Topics.SPECS, "Write");
    private static final AclRule MEMBERS = topic("Members, and what is declared of them.", Topics.CLUSTERS, "Write");
    private static final AclRule ORDERS = topic("Orders to the lead.", Topics.ORDERS, "Write");

    private static final AclRule INVITATIONS = topic("The invitations of clusters.", Topics.INVITATIONS, "Write");

    private KafkaAcls() {}

    /**
     * Returns the rights of a role.
     *
     * @param cluster the agent's cluster; ignored for other roles
     */
    public static List<AclRule> of(Role role, String cluster) {
        return switch (role) {
            case lead -> lead();
            case streams -> streams();
            case control ->
                Stream.concat(lead().stream(), streams().stream()).distinct().toList();
            case agent ->
                List.of(
                        topic("What its cluster must run.", Topics.commands(cluster), "Read"),
                        topic("What it says of its cluster.", Topics.reports(cluster), "Write"));
            case operator ->
                observer(
                        topics("`join` makes the topics of a cluster, and on a new Kafka all others.", ALL, "Create"),
                        topics(
                                "`remove --delete-topics` deletes the commands of a cluster.",
                                Topics.COMMANDS_PREFIX,
                                "Delete"),
                        topics("It deletes the reports too.", Topics.REPORTS_PREFIX, "Delete"),
                        WISHES,
                        MEMBERS,
                        ORDERS,
                        INVITATIONS,
                        READINGS,
                        topic(
                                "`restore` brings back the last good versions of unfinished roll-outs.",
                                Topics.BASELINES,
                                "Write"));
            case gateway ->
                observer(
                        WISHES,
                        MEMBERS,
                        ORDERS,
                        INVITATIONS,
                        topic("A hub reports the deletions that it holds.", Topics.EVENTS, "Write"));
            case feed -> List.of(READINGS);
            case publisher -> List.of(topics("What becomes of an application.", ALL, "Read"), WISHES);
            case submitter ->
                List.of(topic("The public key for which Secrets are sealed.", Topics.KEYS, "Read"), WISHES);
        };
    }

    /** Returns the rules of a role, followed by the permission to read the settings of the brokers. */
    public static List<AclRule> withBrokerSettings(List<AclRule> rules) {
        return Stream.concat(rules.stream(), Stream.of(BROKER_SETTINGS)).toList();
    }

    /** Returns the ACLs to read all QONNECT topics and to run {@code doctor}, followed by {@code others}. */
    private static List<AclRule> observer(AclRule... others) {
        return Stream.concat(
                        Stream.of(
                                topics("Everything is shown, and checked by doctor.", ALL, "Read", "DescribeConfigs"),
                                group("Whether Streams works off what comes.", Topics.ASSESS_GROUP, "Describe"),
                                group("Whether Streams works off what comes.", Topics.SCORE_GROUP, "Describe")),
                        Stream.of(others))
                .toList();
    }

    private static List<AclRule> lead() {
        return List.of(
                topics(
                        "Everything is read; topics that are missing are made, and the others checked.",
                        ALL,
                        READ_AND_MAKE),
                topic("The log, which it alone writes and trims.", Topics.DECISIONS, "Write", "Delete"),
                topics("What clusters must run.", COMMANDS, "Write"),
                topic("Where everything is.", Topics.PLACEMENTS, "Write"),
                topic("The versions to which roll-outs go back.", Topics.BASELINES, "Write"),
                INVITATIONS,
                topic("That more candidates are wanted.", Topics.RESCORE, "Write"),
                topic("What people read.", Topics.EVENTS, "Write"),
                group("The lag of Streams, for metrics.", Topics.ASSESS_GROUP, "Describe"),
                group("The lag of Streams, for metrics.", Topics.SCORE_GROUP, "Describe"));
    }

    private static List<AclRule> streams() {
        List<AclRule> rights = new ArrayList<>();
        rights.add(topics("Its inputs; topics that are missing are made, and the others checked.", ALL, READ_AND_MAKE));
        for (String topic : List.of(
                Topics.APPLICATIONS,
                Topics.CLUSTER_PROFILES,
                Topics.SCORE_SHEETS,
                Topics.EVENTS,
                Topics.SERVICE_LEVELS,
                Topics.HISTORY,
                Topics.VERSIONS,
                Topics.TENANTS,
                Topics.KEYS,
                Topics.deadLetters(Topics.SPECS),
                Topics.deadLetters(Topics.CLUSTERS))) {
            rights.add(topic("What it finds.", topic, "Write"));
        }
        rights.add(topics("Dead letters of reports, whose topics begin like those of reports.", REPORTS, "Write"));
        for (String application : List.of(Topics.ASSESS_GROUP, Topics.SCORE_GROUP)) {
            rights.add(topics("What it remembers.", application + "-", "All"));
            rights.add(group("Its instances share the work.", application, "Read"));
        }
        return rights;
    }

    private static AclRule topic(String why, String name, String... operations) {
        return new AclRule(why, "topic", name, false, List.of(operations));
    }

    private static AclRule group(String why, String name, String... operations) {
        return new AclRule(why, "group", name, false, List.of(operations));
    }

    private static AclRule topics(String why, String prefix, String... operations) {
        return new AclRule(why, "topic", prefix, true, List.of(operations));
    }

    /** Returns commands for {@code kafka-acls.sh} that grant a role its rights. */
    public static String script(Role role, String cluster, String principal) {
        return of(role, cluster).stream().map(right -> right.command(principal)).collect(Collectors.joining());
    }

    /** Returns commands that allow reading the settings of the brokers, or fail if that would be the first ACL on the cluster. */
    public static String brokerSettingsScript(String principal) {
        return """
                if kafka-acls.sh $KAFKA --list --cluster | grep 'permissionType=ALLOW' >/dev/null; then
                %selse
                  echo 'The permission to read the settings of the brokers was not granted: Kafka lists no permission on the cluster.' \\
                    'With allow.everyone.if.no.acl.found=true, the first one would lock out the administrators.' \\
                    'Grant theirs first (docs/reference/credentials.md, "A Kafka that others use"), and run this again.' >&2
                  false
                fi
                """.formatted(BROKER_SETTINGS.command(principal));
    }
}
