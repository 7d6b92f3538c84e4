package io.qonnect.testbed.command.federation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.RequiredTopicCreator;
import io.qonnect.testbed.example.ExampleWorld;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of the commands that start a federation. */
public final class FederationFlags {
    private static final int MAX_CONTROL_PLANES = 18;
    private static final int MAX_REAL = 15;
    private static final int MAX_SIMULATED = 100;

    @Option(
            names = "--clusters",
            paramLabel = "KIND",
            description = "Kind of member clusters: real (with real nodes; needs root), kube (real control planes with "
                    + "fake nodes) or sim (simulated). Default: kube if its programs are cached, else sim.")
    @Nullable
    ClusterKind clusters;

    @Option(
            names = "--members",
            paramLabel = "N",
            description = "Number of member clusters; default 9, or 3 real ones.")
    @Nullable
    Integer members;

    @Option(
            names = "--leads",
            paramLabel = "N",
            description = "Number of leads; default 3, or 1 in an example. At most one for each real cluster.")
    @Nullable
    Integer leads;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Time limits: fast (one site) or default (wide areas). Without it: fast, or default for real "
                    + "clusters and examples.")
    @Nullable
    String profile;

    @Option(
            names = "--streams",
            paramLabel = "N",
            description = "Number of Streams instances; default 2, or 1 in an example. Not with real clusters.")
    @Nullable
    Integer streams;

    @Option(
            names = "--servers",
            paramLabel = "N",
            description = "Number of Kafka brokers, and of etcd servers: 1 (default), or 3 to survive the loss of one. "
                    + "Not with real clusters.")
    @Nullable
    Integer servers;

    /**
     * Validates the command-line flags and converts them to {@link FederationOptions}.
     *
     * @param hint receives a message that names the kind of clusters chosen, if {@code --clusters} was omitted
     */
    public FederationOptions options(Path folder, Consumer<String> hint) {
        ClusterKind clusterKind = clusterKind(hint);
        between("--members", members(), 1, maxMembers(clusterKind));
        between("--leads", leads(), 1, clusterKind == ClusterKind.real ? members() : 9);
        checkReplicas(clusterKind);
        // called only for its validation: throws before anything starts if the environment sets an invalid partition
        // count
        var _ = RequiredTopicCreator.sharedTopics(System.getenv());
        if (!profile().equals("fast") && !profile().equals("default")) {
            throw RequestFailed.usage("--profile is \"" + profile() + "\"; it must be fast or default.");
        }
        return FederationOptions.paper(folder)
                .withMembers(members())
                .withLeads(leads())
                .withStreams(streams())
                .withServers(servers())
                .withProfile(profile())
                .withClusterKind(clusterKind);
    }

    /** Makes {@code --streams} default to 1, for commands that never kill a Kafka Streams instance. */
    public void useOneStreamsInstance() {
        streams = Objects.requireNonNullElse(streams, 1);
    }

    /**
     * Makes {@code --servers} and {@code --streams} default to 3, for commands that kill a server. Throws a usage error
     * if the user asked for fewer than three servers or two Streams instances.
     */
    public void requireReplicas() {
        servers = Objects.requireNonNullElse(servers, 3);
        streams = Objects.requireNonNullElse(streams, 3);
        if (servers < 3 || streams < 2) {
            throw RequestFailed.usage("This needs --servers 3, and at least 2 Streams instances.");
        }
    }

    private void checkReplicas(ClusterKind clusterKind) {
        between("--streams", streams(), 1, 9);
        if (servers() != 1 && servers() != 3) {
            throw RequestFailed.usage("--servers is " + servers() + "; it must be 1 or 3.");
        }
        if (clusterKind == ClusterKind.real && (streams != null || servers() != 1)) {
            throw RequestFailed.usage("--streams and --servers need --clusters sim or kube.");
        }
    }

    private int streams() {
        return Objects.requireNonNullElse(streams, 2);
    }

    private int servers() {
        return Objects.requireNonNullElse(servers, 1);
    }

    private static int maxMembers(ClusterKind clusterKind) {
        return switch (clusterKind) {
            case real -> MAX_REAL;
            case kube -> MAX_CONTROL_PLANES;
            case sim -> MAX_SIMULATED;
        };
    }

    private ClusterKind clusterKind(Consumer<String> hint) {
        if (clusters != null) {
            return clusters;
        }
        if (ExternalToolProvider.ofUser().hasKubernetes()) {
            hint.accept("Member clusters: kube, real control planes; --clusters sim takes simulated ones.");
            return ClusterKind.kube;
        }
        hint.accept(
                "Member clusters: sim, simulated in one JVM; --clusters kube takes real control planes and builds them"
                        + " once with Go 1.27 or later.");
        return ClusterKind.sim;
    }

    /** Throws a usage error if {@code --members} or {@code --leads} is below the given minimum. */
    public void atLeast(int neededMembers, int neededLeads) {
        if (members() < neededMembers || leads() < neededLeads) {
            throw RequestFailed.usage(
                    "This needs at least " + neededMembers + " members and " + neededLeads + " leads.");
        }
    }

    private static void between(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw RequestFailed.usage(option + " is " + value + "; it must be from " + min + " to " + max + ".");
        }
    }

    /** Formats the flags for a command that repeats this run, such as {@code --members 9 --leads 3 --profile fast}. */
    public String text() {
        return "--members " + members() + " --leads " + leads() + " --profile " + profile()
                + (streams == null ? "" : " --streams " + streams) + (servers == null ? "" : " --servers " + servers);
    }

    /** Selects clusters with real nodes; fails if the user asked for another kind of cluster. */
    public void requireRealClusters() {
        if (clusters != null && clusters != ClusterKind.real) {
            throw RequestFailed.usage("This needs --clusters real.");
        }
        clusters = ClusterKind.real;
    }

    /** Returns whether {@code --clusters real} is selected, in which case pods run as actual containers. */
    public boolean hasRealClusters() {
        return clusters == ClusterKind.real;
    }

    public int members() {
        Integer optionValue = members;
        return optionValue != null ? optionValue : hasRealClusters() ? 3 : 9;
    }

    int leads() {
        Integer optionValue = leads;
        return optionValue != null ? optionValue : hasRealClusters() ? Math.min(3, members()) : 3;
    }

    public String profile() {
        String optionValue = profile;
        return optionValue != null ? optionValue : hasRealClusters() ? "default" : "fast";
    }

    /** Selects the simulated clusters of an example, and by default the time limits for wide areas and no standby processes. */
    void useExample(ExampleWorld world) {
        leads = Objects.requireNonNullElse(leads, 1);
        useOneStreamsInstance();
        if ((clusters != null && clusters != ClusterKind.sim)
                || (members != null && members != world.clusters().size())) {
            throw RequestFailed.usage("--example " + world.name() + " has its own "
                    + world.clusters().size() + " simulated clusters. Leave out --clusters and --members.");
        }
        clusters = ClusterKind.sim;
        members = world.clusters().size();
        profile = Objects.requireNonNullElse(profile, "default");
    }
}
