package io.qonnect.client.changes.input.helm;

import io.qonnect.admission.manifest.AllowedKind;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.cluster.ServedApi;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a chart is rendered for. A chart is rendered only once, and its objects may move to any member
 * cluster. The target therefore has the oldest Kubernetes version among the members, and only the kinds that all
 * members serve.
 *
 * @param common the capabilities that the chart is rendered with
 * @param widest the newest version, and the kinds that any member serves; used only to warn of a difference
 * @param remarks notes for the user on how the target was determined
 */
public record HelmTargetCluster(HelmCapabilities common, HelmCapabilities widest, List<String> remarks) {
    private static final Pattern VERSION =
            Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?(?:[-+][-+.0-9A-Za-z]{1,60})?");

    /**
     * Matches a valid API version entry. Entries are validated because reports come from other machines, and Helm
     * splits its flag at commas and quotes.
     */
    private static final Pattern ENTRY = Pattern.compile("[-./0-9A-Za-z]{1,400}");

    /** The cluster-wide kinds that charts ask for. Without them, {@code init} and {@code rbac} would miss objects that {@code publish} renders. */
    private static final List<AllowedKind> CLUSTER_WIDE = List.of(
            new AllowedKind("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration"),
            new AllowedKind("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration"),
            new AllowedKind("apiextensions.k8s.io/v1", "CustomResourceDefinition"),
            new AllowedKind("networking.k8s.io/v1", "IngressClass"),
            new AllowedKind("rbac.authorization.k8s.io/v1", "ClusterRole"),
            new AllowedKind("rbac.authorization.k8s.io/v1", "ClusterRoleBinding"),
            new AllowedKind("scheduling.k8s.io/v1", "PriorityClass"),
            new AllowedKind("storage.k8s.io/v1", "StorageClass"));

    /**
     * Returns the rendering target for the member clusters that an application may run in.
     *
     * @param view contains the members and their reports; an empty view = the members are not known
     * @param tiers the tiers of the application; empty = all
     * @param clusters the clusters that the application is bound to; empty = all
     */
    public static HelmTargetCluster of(FederationView view, List<String> tiers, List<String> clusters) {
        List<ServedApi> served = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        view.clusters().values().stream()
                .filter(member -> !member.forgotten())
                .filter(member ->
                        tiers.isEmpty() || tiers.contains(member.tier().name()))
                .filter(member -> clusters.isEmpty() || clusters.contains(member.name()))
                .forEach(member ->
                        view.servedApi(member.name()).ifPresentOrElse(served::add, () -> silent.add(member.name())));
        List<String> remarks = silent.isEmpty()
                ? List.of()
                : List.of("The chart is rendered without regard to " + String.join(", ", silent)
                        + ", where no agent has reported the kinds that it serves. Start or upgrade the agents there.");
        return of(served, remarks);
    }

    /**
     * Returns the target to use when the clusters' reports are not available. This target has the Kubernetes kinds that
     * QONNECT accepts.
     *
     * @param remarks why the reports are not used, if the user should know
     */
    public static HelmTargetCluster withoutMembers(List<String> remarks) {
        return of(List.<ServedApi>of(), remarks);
    }

    private static HelmTargetCluster of(List<ServedApi> members, List<String> remarks) {
        Set<String> any = new HashSet<>();
        members.forEach(member -> any.addAll(entries(member)));
        Set<String> all = new HashSet<>(any);
        members.forEach(member -> all.retainAll(entries(member)));
        if (members.isEmpty()) {
            all.addAll(accepted());
            any.addAll(all);
        }
        List<String> versions = members.stream()
                .map(ServedApi::version)
                .filter(HelmTargetCluster::isVersion)
                .sorted(Comparator.comparingLong(HelmTargetCluster::rank).thenComparing(Comparator.naturalOrder()))
                .toList();
        return new HelmTargetCluster(
                new HelmCapabilities(versions.isEmpty() ? null : versions.get(0), all),
                new HelmCapabilities(versions.isEmpty() ? null : versions.getLast(), any),
                remarks);
    }

    /**
     * Returns this target with the user's options in place of the values that the clusters report.
     *
     * @param kubeVersion null = not given
     * @param apiVersions empty = not given; otherwise these entries are used together with the kinds that QONNECT
     *     accepts
     */
    public HelmTargetCluster overriddenBy(@Nullable String kubeVersion, List<String> apiVersions) {
        Set<String> given = new HashSet<>(accepted());
        for (String entry : apiVersions) {
            given.add(entry);
            given.add(entry.replaceFirst("/[A-Z][^/]*$", "")); // a cluster that serves a kind serves its API version
        }
        UnaryOperator<HelmCapabilities> override = reported -> new HelmCapabilities(
                kubeVersion == null ? reported.kubeVersion() : kubeVersion,
                apiVersions.isEmpty() ? reported.apiVersions() : given);
        return new HelmTargetCluster(override.apply(common), override.apply(widest), remarks);
    }

    /** Returns this target with the cluster-wide kinds that every cluster serves. */
    public HelmTargetCluster withClusterWideKinds() {
        UnaryOperator<HelmCapabilities> widen = known -> new HelmCapabilities(
                known.kubeVersion(),
                Stream.concat(
                                known.apiVersions().stream(),
                                CLUSTER_WIDE.stream().map(kind -> kind.apiVersion() + "/" + kind.kind()))
                        .collect(Collectors.toSet()));
        return new HelmTargetCluster(widen.apply(common), widen.apply(widest), remarks);
    }

    /** Whether a text is a version of Kubernetes, such as {@code 1.33} or {@code v1.33.4+k3s1}. */
    public static boolean isVersion(String text) {
        return VERSION.matcher(text).matches();
    }

    /** Whether a text may be an API version, with or without a kind. */
    public static boolean isApiVersion(String text) {
        return ENTRY.matcher(text).matches();
    }

    private static long rank(String version) {
        Matcher parts = VERSION.matcher(version);
        long rank = 0;
        for (int part = 1; parts.matches() && part <= 3; part++) {
            rank = rank * 10_000 + (parts.group(part) == null ? 0 : Integer.parseInt(parts.group(part)));
        }
        return rank;
    }

    private static Set<String> entries(ServedApi served) {
        Set<String> entries = new HashSet<>(served.kinds().keySet());
        served.kinds().forEach((apiVersion, kinds) -> kinds.forEach(kind -> entries.add(apiVersion + "/" + kind)));
        entries.removeIf(entry -> !isApiVersion(entry));
        return entries;
    }

    /**
     * Returns the kinds that QONNECT accepts and that every cluster serves. Kinds of operators, such as Camel K, are
     * left out because a cluster may lack them.
     */
    private static Set<String> accepted() {
        return AllowedKind.all().stream()
                .filter(kind -> !kind.group().contains(".") || kind.group().endsWith(".k8s.io"))
                .flatMap(kind -> Stream.of(kind.apiVersion(), kind.apiVersion() + "/" + kind.kind()))
                .collect(Collectors.toSet());
    }
}
