package io.qonnect.it.real;

import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.traffic.RequestResult;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An application whose caller, {@code reviews}, runs in every cluster, and whose provider, {@code ratings}, runs in one or
 * two. Users ask the caller of each cluster directly, so every page is one call to the provider.
 */
final class SpreadShop implements AutoCloseable {
    static final AppKey KEY = AppKey.parse("shop");
    private static final String PROVIDER = "ratings";
    private static final int REQUESTS_PER_SECOND = 50;

    private static final String APPLICATION = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: shop}
            spec:
              components:
              - {name: reviews, spread: {clusters: All}, manifestFiles: [reviews.yaml]}
              - {name: ratings, tier: [%s], spread: {clusters: %d}, manifestFiles: [ratings.yaml]}
            """;

    private static final String MANIFESTS = """
            {apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {selector: {app: %1$s}, ports: [{port: 9080}]}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: %1$s-v1}
            spec:
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s}}
                spec:
                  containers:
                  - name: %1$s
                    image: docker.io/istio/examples-bookinfo-%1$s-%2$s:1.20.3
                    readinessProbe: {httpGet: {path: /health, port: 9080}, periodSeconds: 1, timeoutSeconds: 5}
            """;

    private final RealFederation real;
    private final Map<String, TrafficGenerator> users = new TreeMap<>();

    SpreadShop(RealFederation real) {
        this.real = real;
    }

    /** Publishes the application with a number of providers in the tiers of some clusters, and waits until calls have settled. */
    void publish(int providers, List<String> allowed) throws IOException {
        String tiers = real.federation().clusters().stream()
                .filter(cluster -> allowed.contains(cluster.name()))
                .map(cluster -> cluster.tier().name())
                .collect(Collectors.joining(", "));
        Files.writeString(real.folder().resolve("reviews.yaml"), MANIFESTS.formatted("reviews", "v3"));
        Files.writeString(real.folder().resolve("ratings.yaml"), MANIFESTS.formatted(PROVIDER, "v1"));
        Path file = Files.writeString(real.folder().resolve("shop.yaml"), APPLICATION.formatted(tiers, providers));
        real.run("publish", "-f", file.toString());
        awaitSettled(providers, allowed, real.federation().clusterNames());
    }

    /** Waits until only that many providers are left, all in allowed clusters, and no caller uses a runner-up. */
    void awaitSettled(int providers, List<String> allowed, List<String> callers) {
        real.await(providers + " providers serve in " + allowed, () -> {
            FederationView view = view();
            List<Copy> copies = copies(view, PROVIDER);
            List<String> clusters = copies.stream().map(Copy::cluster).toList();
            return copies.size() == providers
                    && allowed.containsAll(clusters)
                    && copies.stream()
                            .allMatch(copy -> copy.state() == CopyState.Serving
                                    && !pods(copy.cluster(), PROVIDER).isEmpty())
                    && callers.stream()
                            .allMatch(
                                    caller -> !pods(caller, "reviews").isEmpty() && isSettled(view, caller, clusters));
        });
    }

    private static boolean isSettled(FederationView view, String caller, List<String> providers) {
        boolean probesAll = providers.stream()
                .allMatch(provider -> provider.equals(caller)
                        || view.network()
                                .connection(caller, provider)
                                .filter(connection -> connection.millis() != null)
                                .isPresent());
        return probesAll
                && route(view, caller)
                        .filter(route -> route.insteadOf() == null
                                && !route.empty()
                                && (providers.contains(caller)
                                        ? route.cluster().equals(caller)
                                        : providers.contains(route.cluster())))
                        .isPresent();
    }

    /** Returns the clusters in which the provider serves. */
    List<String> providers() {
        return copies(view(), PROVIDER).stream()
                .filter(copy -> copy.state() == CopyState.Serving)
                .map(Copy::cluster)
                .toList();
    }

    /** Returns the cluster to which a cluster's agent says that it sends the calls. */
    String calledFrom(String caller) {
        return route(view(), caller).orElseThrow().cluster();
    }

    /** Returns the id and the restart count of each ready pod of the provider in a cluster. */
    List<String> providerPods(String cluster) {
        return pods(cluster, PROVIDER);
    }

    private List<String> pods(String cluster, String component) {
        return real
                .federation()
                .member(cluster)
                .view()
                .list(ApiResource.PODS, KEY.namespace(), "app=" + component)
                .stream()
                .filter(pod -> pod.at("/status/containerStatuses/0/ready").asBoolean())
                .map(pod -> pod.at("/metadata/uid").asText() + " " + pod.at("/status/containerStatuses/0/restartCount"))
                .toList();
    }

    /** Divides the requests among the callers in some clusters, in place of earlier ones. Returns once calls succeed. */
    void startUsers(List<String> clusters) {
        close();
        for (String cluster : clusters) {
            String address = real.federation()
                    .member(cluster)
                    .view()
                    .get(ApiResource.SERVICES, KEY.namespace(), "reviews")
                    .orElseThrow()
                    .at("/spec/clusterIP")
                    .asText();
            users.put(
                    cluster,
                    TrafficGenerator.at(
                            address,
                            "reviews",
                            9080,
                            "/reviews",
                            (REQUESTS_PER_SECOND + clusters.size() - 1) / clusters.size()));
        }
        users.values().forEach(traffic -> traffic.awaitNoFailures(RealFederation.PATIENCE));
        real.federation().real().forgetUnansweredConnections();
        users.values().forEach(traffic -> traffic.awaitAnswer(RealFederation.PATIENCE));
    }

    TrafficGenerator users(String cluster) {
        return Objects.requireNonNull(users.get(cluster));
    }

    /** Prints what all users saw since they started or since the last call, and returns their failed requests. */
    List<RequestResult> takeFailures(String phase) {
        List<RequestResult> failed = new ArrayList<>();
        users.forEach((cluster, traffic) -> {
            TrafficSummary summary = traffic.takeSummary();
            System.out.println("[" + phase + "] " + cluster + ": " + summary.text());
            failed.addAll(summary.failed());
        });
        return failed;
    }

    private static List<Copy> copies(FederationView view, String component) {
        return view.decisionState()
                .decision(KEY)
                .map(decision -> decision.copiesOf(component))
                .orElse(List.of());
    }

    private static Optional<ServiceRoute> route(FederationView view, String caller) {
        return Stream.ofNullable(view.network().links(caller).get(KEY))
                .flatMap(report -> report.routes().stream())
                .filter(route -> route.service().equals(PROVIDER))
                .findFirst();
    }

    private FederationView view() {
        FederationView view = new FederationView();
        try (TopicFollower follower = new TopicFollower(
                KafkaConnectionSettings.open(real.federation().bootstrapServers()), topic -> true, view::accept)) {
            follower.readToEnd();
        }
        return view;
    }

    @Override
    public void close() {
        users.values().forEach(TrafficGenerator::close);
        users.clear();
    }
}
