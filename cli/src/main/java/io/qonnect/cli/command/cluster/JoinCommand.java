package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.input.ConnectivityHints;
import io.qonnect.client.changes.operation.JoinCluster;
import io.qonnect.client.changes.operation.Plan;
import io.qonnect.client.install.AgentInstaller;
import io.qonnect.client.install.BundledCharts;
import io.qonnect.client.install.ChartValues;
import io.qonnect.client.install.ClusterIdentity;
import io.qonnect.client.install.ClusterPreflight;
import io.qonnect.client.install.InstallRequest;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "join",
        header = "Add a cluster",
        description =
                "Adds a cluster. With --kube-context, it also installs or upgrades the agent, and can be repeated. Otherwise it says how to start the agent.",
        footer = {
            "",
            "Examples:",
            "  qonnect join cellar --tier edge --kube-context k3s",
            "  qonnect join e1 --tier edge --invite --gateway-url https://qonnect.example.org",
            "  qonnect join edge-7 --tier edge --expose nodes --fact price=\"0.02 EUR/h\"",
            "  qonnect join gke-1 --tier cloud --max-cpu 64 --max-memory 256Gi"
        })
public final class JoinCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The cluster's name; a DNS label.")
    String name = "";

    @Option(
            names = "--tier",
            paramLabel = "TIER",
            description = "cloud, fog or edge. Required, unless --kube-context names a member.")
    @Nullable
    String tier;

    @Mixin
    RegistrationOptions declared = new RegistrationOptions();

    @Option(
            names = "--if-absent",
            description =
                    "Succeed without a change if the cluster is a member already, whatever its registration says.")
    boolean ifAbsent;

    @Mixin
    ReleaseOptions release = new ReleaseOptions();

    @Mixin
    InviteOptions invitation = new InviteOptions();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() throws IOException {
        invitation.check(release.namesCluster());
        if (release.namesCluster()) {
            return installAgent();
        }
        release.requireUnused();
        requireTier();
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
        MemberTopics.create(connection.kafka(), name, System.getenv());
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
                            connection.serversForAgents(),
                            connection
                                    .configFile()
                                    .or(() -> connection.installation().map(any -> "the Secret qonnect-kafka-agent"))
                                    .orElse(null),
                            connection.profile(),
                            registration.connectivityOrNone().effectiveDriver())
                    .forEach(console()::message);
        }
        ConnectivityHints.definitions(registration.connectivityOrNone(), null).ifPresent(console()::message);
        plan.warnings().forEach(console()::message);
        console().suggestNext("get clusters " + name + " -w");
        return ExitCode.OK;
    }

    private int installAgent() throws IOException {
        Duration timeout = release.timeout();
        KubeContext cluster = KubeContext.of(release.kubeContext, release.kubeconfig);
        Map<String, String> changes = declared.changes(name, tier, cluster.name());
        console().message("Checking " + cluster.name());
        String uid = new ClusterPreflight(cluster).identify();
        Map<String, ClusterRegistration> members =
                connection.view(ViewTopic.Clusters).registrations();
        if (!members.containsKey(name)) {
            requireTier();
        }
        MemberSetup setup = new MemberSetup(name, ifAbsent && members.containsKey(name) ? Map.of() : changes, console())
                .identifiedBy(uid);
        try (BundledCharts charts = ReleaseOptions.charts()) {
            ChartValues values = release.values(charts, Map.of("image", "qonnect-agent"))
                    .set("connectivity", MemberSetup.connectivityValues(setup.applyTo(members.get(name))));
            InstallRequest request = new InstallRequest(
                    name,
                    cluster,
                    values,
                    invitation.renew ? Set.of(InstallRequest.Renewal.passwords) : Set.of(),
                    timeout,
                    console()::message);
            AgentInstaller installer =
                    new AgentInstaller(request, charts, connection.installation(), invitation.agentAccess(connection));
            ClusterIdentity.requireUnique(name, uid, installer.isInstalled() || invitation.renew, members.values());
            return release.run(installer.values(), console(), () -> {
                ClusterRegistration member = setup.register(connection, System.getenv());
                installer.install();
                setup.finish(
                        connection,
                        member,
                        timeout,
                        console().commands(),
                        console().commands().of("join " + name + release.arguments(cluster)));
                console().suggestNext("get clusters");
            });
        }
    }

    private void requireTier() {
        if (tier == null) {
            throw RequestFailed.usage("Say where " + name + " stands with --tier cloud, --tier fog or --tier edge.");
        }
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

    ClusterRegistration registration() {
        return declared.applyTo(RegistrationOptions.blank(name), tier, release.kubeContext);
    }
}
