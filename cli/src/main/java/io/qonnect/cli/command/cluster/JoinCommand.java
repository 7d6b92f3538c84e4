package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.input.ClusterConnectivityEditor;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.changes.input.ConnectivityHints;
import io.qonnect.client.changes.operation.JoinCluster;
import io.qonnect.client.changes.operation.Plan;
import io.qonnect.client.kafka.RequiredTopicCreator;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "join",
        description = "Adds a cluster: its topics, then its registration; then says how to start its agent.",
        footer = {
            "",
            "Examples:",
            "  qonnect join e1 --tier edge --invite --gateway-url https://qonnect.example.org",
            "  qonnect join edge-7 --tier edge --expose nodes --fact price=\"0.02 EUR/h\"",
            "  qonnect join gke-1 --tier cloud --max-cpu 64 --max-memory 256Gi"
        })
public final class JoinCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The cluster's name; a DNS label.")
    String name = "";

    @Option(names = "--tier", required = true, paramLabel = "TIER", description = "cloud, fog or edge.")
    String tier = "";

    @Option(names = "--region", paramLabel = "REGION", description = "Where it is, as free text.")
    @Nullable
    String region;

    @Option(
            names = "--gateway",
            paramLabel = "ADDRESS",
            description = "Host or IP by which other clusters reach its services.")
    @Nullable
    String gateway;

    @Option(
            names = "--network",
            paramLabel = "NAME",
            description = "Its pod network. Pods of clusters with the same one reach each other by their addresses.")
    @Nullable
    String network;

    @Option(
            names = "--expose",
            paramLabel = "HOW",
            description = "How clusters of other networks reach its pods: nodes or load-balancer.")
    @Nullable
    String expose;

    @Option(
            names = "--load-balancer-source-ranges",
            paramLabel = "CIDR",
            split = ",",
            description = "The addresses that may connect to those load balancers. Default: anybody.")
    List<String> sourceRanges = new ArrayList<>();

    @Option(names = "--load-balancer-class", paramLabel = "CLASS", description = "Their loadBalancerClass.")
    @Nullable
    String balancerClass;

    @Option(
            names = "--load-balancer-annotation",
            paramLabel = "KEY=VALUE",
            description = "An annotation of theirs, such as the one for an internal address; repeatable.")
    Map<String, String> balancerAnnotations = new LinkedHashMap<>();

    @Option(
            names = "--connectivity",
            paramLabel = "DRIVER",
            completionCandidates = ConnectivityDriverNames.class,
            description = "${COMPLETION-CANDIDATES}. Default: service with --network or --expose, else values.")
    @Nullable
    String connectivity;

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "For placement.clusterAffinity; repeatable.")
    Map<String, String> labels = new LinkedHashMap<>();

    @Option(
            names = "--secrets",
            paramLabel = "WHICH",
            description =
                    "The Secrets that it may get: All (default), or Named, which are those of components that name it, its tier or a declared label.")
    @Nullable
    String secrets;

    @Option(
            names = "--fact",
            paramLabel = "METRIC=VALUE",
            description = "A declared value with its unit, such as price=\"0.02 EUR/h\"; repeatable.")
    Map<String, String> facts = new LinkedHashMap<>();

    @Option(
            names = "--max-cpu",
            paramLabel = "AMOUNT",
            description =
                    "For a cluster with an autoscaler: the CPU that all its nodes together may have for pods, such"
                            + " as 64. Components then go there though a node has to be added for them.")
    @Nullable
    String maxCpu;

    @Option(names = "--max-memory", paramLabel = "AMOUNT", description = "The memory likewise, such as 256Gi.")
    @Nullable
    String maxMemory;

    @Option(
            names = "--node-cpu",
            paramLabel = "AMOUNT",
            description = "The CPU that one pod can have at most on a node that is added. Default: --max-cpu.")
    @Nullable
    String nodeCpu;

    @Option(names = "--node-memory", paramLabel = "AMOUNT", description = "The memory likewise. Default: --max-memory.")
    @Nullable
    String nodeMemory;

    @Option(
            names = "--if-absent",
            description =
                    "Succeed without a change if the cluster is a member already, whatever its registration says.")
    boolean ifAbsent;

    @Mixin
    InviteOptions invitation = new InviteOptions();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        if (!DnsLabel.is(name)) {
            throw RequestFailed.refused("NAME is \"" + name
                    + "\"; it must be a DNS label: 1 to 63 of a-z, 0-9 and '-', not starting or ending with '-'.");
        }
        invitation.check();
        ClusterRegistration registration = registration();
        JoinCluster join = new JoinCluster(registration, ifAbsent, invitation.renew);
        ChangeContext context = connection.change();
        Plan<ClusterRegistration> plan = join.prepare(context);
        if (join.keepsMember(context)) {
            keep(plan.change());
            return ExitCode.OK;
        }
        boolean isMember = join.member(context).isPresent();
        ClusterInviter inviter =
                invitation.invite ? ClusterInviter.prepare(invitation, connection, name, isMember) : null;
        List<String> problems = malformed(name, RequiredTopicCreator.ensure(connection.kafka(), topics(name)));
        if (!problems.isEmpty()) {
            throw RequestFailed.notAccepted(problems);
        }
        RecordPosition at = join.send(context, plan.change());
        report(name + " joined: topics "
                + Topics.ofCluster(name).stream().map(TopicSpec::name).collect(Collectors.joining(", "))
                + "; " + at.topic() + " offset "
                + at.offset());
        if (inviter != null) {
            inviter.invite(registration, console());
        } else {
            AgentSetupInstructions.lines(
                            name,
                            connection.kafka().bootstrapServers(),
                            connection.configFile().orElse(null),
                            connection.profile(),
                            registration.connectivityOrNone().effectiveDriver())
                    .forEach(console()::message);
        }
        ConnectivityHints.definitions(registration.connectivityOrNone()).ifPresent(console()::message);
        plan.warnings().forEach(console()::message);
        console().suggestNext("get clusters " + name + " -w");
        return ExitCode.OK;
    }

    /** Reports that a member keeps its registration, and invites it again if that was asked for. */
    private void keep(ClusterRegistration member) {
        ClusterInviter inviter = invitation.renew ? ClusterInviter.prepare(invitation, connection, name, true) : null;
        report(name
                + (member.revoked()
                        ? " is revoked, and stays so"
                        : " is a member already, and keeps its registration"));
        if (inviter != null) {
            inviter.invite(member, console());
        }
    }

    /** Prints what was done. With an invitation, standard output has only the line to run. */
    private void report(String text) {
        if (invitation.invite) {
            console().message(text);
        } else {
            console().data(text);
        }
    }

    /**
     * Returns the topics to create: the cluster's own topics and the shared topics. The shared topics are missing on a
     * new Kafka where no lead replica and no Streams instance has run yet.
     */
    static List<TopicSpec> topics(String cluster) {
        List<TopicSpec> all = new ArrayList<>(RequiredTopicCreator.sharedTopics(System.getenv()));
        all.addAll(Topics.ofCluster(cluster));
        return all;
    }

    /**
     * Returns an error message for each of the cluster's command and report topics that does not have exactly one
     * partition. A broker may have auto-created the topic with its own defaults, for example if the agent was started
     * before {@code join}.
     */
    static List<String> malformed(String cluster, Map<String, Integer> partitions) {
        return Stream.of(Topics.commands(cluster), Topics.reports(cluster))
                .filter(topic -> partitions.getOrDefault(topic, 1) != 1)
                .map(topic -> topic + " has " + partitions.get(topic)
                        + " partitions; it must have 1. No cluster can have used it. Stop the agent of " + cluster
                        + ", delete the topic, and run the same again.")
                .toList();
    }

    ClusterRegistration registration() {
        Map<String, String> changes = new LinkedHashMap<>();
        changes.put("tier", tier);
        putIfSet(changes, List.of("secrets"), Arrays.asList(secrets));
        putIfSet(changes, ClusterRegistrationEditor.ELASTIC, Arrays.asList(maxCpu, maxMemory, nodeCpu, nodeMemory));
        putIfSet(changes, ClusterRegistrationEditor.CONNECTIVITY, Arrays.asList(connectivity, network, expose));
        putIfSet(
                changes,
                List.of(ClusterConnectivityEditor.BALANCER_CLASS, ClusterConnectivityEditor.SOURCE_RANGES),
                Arrays.asList(balancerClass, String.join(",", sourceRanges)));
        balancerAnnotations.forEach((key, value) -> changes.put(ClusterConnectivityEditor.ANNOTATION + key, value));
        labels.forEach((key, value) -> changes.put("label." + key, value));
        changes.putAll(facts);
        List<String> reserved =
                new ArrayList<>(List.of("tier", "region", "gateway", "gatewayAddress", "cordoned", "secrets"));
        reserved.addAll(ClusterRegistrationEditor.ELASTIC);
        reserved.addAll(ClusterRegistrationEditor.CONNECTIVITY);
        reserved.retainAll(facts.keySet());
        if (!reserved.isEmpty()) {
            throw RequestFailed.refused("--fact names " + reserved + ", which are no metrics.");
        }
        ClusterRegistration blank = ClusterRegistration.open(name, Tier.UNKNOWN, region, gateway, Map.of(), Map.of());
        return ClusterRegistrationEditor.apply(blank, changes);
    }

    private static void putIfSet(Map<String, String> changes, List<String> fields, List<@Nullable String> values) {
        for (int i = 0; i < fields.size(); i++) {
            String value = values.get(i);
            if (value != null) {
                changes.put(fields.get(i), value);
            }
        }
    }
}
