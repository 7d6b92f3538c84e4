package io.qonnect.testbed.federation;

import io.qonnect.testbed.kubernetes.KubeOptions;
import java.nio.file.Path;

/**
 * Describes which processes and clusters a {@link Federation} starts.
 *
 * @param folder folder for data, kubeconfigs and logs
 * @param members number of member clusters, at least 1
 * @param leads number of leads, the processes of which one is elected to decide placements
 * @param streams number of Streams instances
 * @param agents whether each member cluster has an agent
 * @param profile name of the set of timeouts: {@code default} for wide-area networks, {@code fast} for one site
 * @param kube settings of real control planes; simulated clusters use only the pod behaviour and the audit setting
 * @param clusterKind kind of the member clusters
 * @param metrics whether every process serves its metrics
 * @param links whether agents route Service calls between clusters; applies only to {@link ClusterKind#real}
 * @param servers number of Kafka brokers, and of etcd servers for leader election
 * @param cloudEstimates whether Streams estimates power and carbon for the nodes of known clouds
 * @param requireDeclaredLabels whether only declared labels satisfy the selector of a component with Secrets
 * @param sealing whether Secrets are sealed, with the keys in {@link #keysFile}
 */
public record FederationOptions(
        Path folder,
        int members,
        int leads,
        int streams,
        boolean agents,
        String profile,
        KubeOptions kube,
        ClusterKind clusterKind,
        boolean metrics,
        boolean links,
        int servers,
        boolean cloudEstimates,
        boolean requireDeclaredLabels,
        boolean sealing) {
    public FederationOptions {
        if (members < 1 || leads < 0 || streams < 0) {
            throw new IllegalArgumentException("a federation needs a member, and no number may be negative");
        }
        folder = folder.toAbsolutePath();
    }

    /**
     * Returns the default options, modelled on the testbed of the QONNECT paper: nine clusters, three lead processes
     * and two Kafka Streams instances, with short timeouts.
     */
    public static FederationOptions paper(Path folder) {
        return new FederationOptions(
                folder, 9, 3, 2, true, "fast", KubeOptions.TEST, ClusterKind.kube, false, true, 1, false, false, false);
    }

    public FederationOptions withMembers(int n) {
        return new FederationOptions(
                folder,
                n,
                leads,
                streams,
                agents,
                profile,
                kube,
                clusterKind,
                metrics,
                links,
                servers,
                cloudEstimates,
                requireDeclaredLabels,
                sealing);
    }

    public FederationOptions withLeads(int n) {
        return new FederationOptions(
                folder,
                members,
                n,
                streams,
                agents,
                profile,
                kube,
                clusterKind,
                metrics,
                links,
                servers,
                cloudEstimates,
                requireDeclaredLabels,
                sealing);
    }

    public FederationOptions withStreams(int n) {
        return new FederationOptions(
                folder,
                members,
                leads,
                n,
                agents,
                profile,
                kube,
                clusterKind,
                metrics,
                links,
                servers,
                cloudEstimates,
                requireDeclaredLabels,
                sealing);
    }

    public FederationOptions withProfile(String name) {
        return new FederationOptions(
                folder,
                members,
                leads,
                streams,
                agents,
                name,
                kube,
                clusterKind,
                metrics,
                links,
                servers,
                cloudEstimates,
                requireDeclaredLabels,
                sealing);
    }

    public FederationOptions withKube(KubeOptions options) {
        return new FederationOptions(
                folder,
                members,
                leads,
                streams,
                agents,
                profile,
                options,
                clusterKind,
                metrics,
                links,
                servers,
                cloudEstimates,
                requireDeclaredLabels,
                sealing);
    }

    public FederationOptions withClusterKind(ClusterKind other) {
        return new FederationOptions(
                folder,
                members,
                leads,
                streams,
                agents,
                profile,
                kube,
                other,
                metrics,
                links,
                servers,
                cloudEstimates,
                requireDeclaredLabels,
                sealing);
    }

    public FederationOptions withMetrics(boolean served) {
        return new FederationOptions(
                folder,
                members,
                leads,
                streams,
                agents,
                profile,
                kube,
                clusterKind,
                served,
                links,
                servers,
                cloudEstimates,
                requireDeclaredLabels,
                sealing);
    }

    public FederationOptions withoutLinks() {
        return new FederationOptions(
                folder,
                members,
                leads,
                streams,
                agents,
                profile,
                kube,
                clusterKind,
                metrics,
                false,
                servers,
                cloudEstimates,
                requireDeclaredLabels,
                sealing);
    }

    /** Returns a copy that starts no agents, so that the caller can. */
    public FederationOptions withoutAgents() {
        return new FederationOptions(
                folder,
                members,
                leads,
                streams,
                false,
                profile,
                kube,
                clusterKind,
                metrics,
                links,
                servers,
                cloudEstimates,
                requireDeclaredLabels,
                sealing);
    }

    public FederationOptions withServers(int n) {
        return new FederationOptions(
                folder,
                members,
                leads,
                streams,
                agents,
                profile,
                kube,
                clusterKind,
                metrics,
                links,
                n,
                cloudEstimates,
                requireDeclaredLabels,
                sealing);
    }

    public FederationOptions withCloudEstimates(boolean wanted) {
        return new FederationOptions(
                folder,
                members,
                leads,
                streams,
                agents,
                profile,
                kube,
                clusterKind,
                metrics,
                links,
                servers,
                wanted,
                requireDeclaredLabels,
                sealing);
    }

    public FederationOptions withRequireDeclaredLabels(boolean wanted) {
        return new FederationOptions(
                folder,
                members,
                leads,
                streams,
                agents,
                profile,
                kube,
                clusterKind,
                metrics,
                links,
                servers,
                cloudEstimates,
                wanted,
                sealing);
    }

    public FederationOptions withSealing(boolean wanted) {
        return new FederationOptions(
                folder,
                members,
                leads,
                streams,
                agents,
                profile,
                kube,
                clusterKind,
                metrics,
                links,
                servers,
                cloudEstimates,
                requireDeclaredLabels,
                wanted);
    }

    /** Returns the file with the federation's keys. With {@link #sealing}, the start creates it unless it exists. */
    public Path keysFile() {
        return folder.resolve("keys.json");
    }
}
