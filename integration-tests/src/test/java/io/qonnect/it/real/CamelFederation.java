package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Two clusters with real nodes, Camel K, KEDA and watchdogs, with helper methods for testing integrations in these
 * clusters.
 */
final class CamelFederation {
    static final List<String> CLUSTERS = List.of("fog-energy", "cloud-performance");
    private static final ApiResource BUILDS = new ApiResource("camel.apache.org/v1", "builds");
    static final Duration BUILD_TIME = Duration.ofMinutes(10);
    private static final String APPLICATION = """
            {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: %1$s},
             spec: {components: [{name: %1$s, tier: [cloud, fog], placement: {clusterAffinity: {clusterNames: [%2$s]}},
               manifests: [{apiVersion: camel.apache.org/v1, kind: %3$s, metadata: {name: %1$s}, spec: {%4$s}}]}]}}
            """;

    private final RealFederation real;

    /** Adds the operators and watchdogs to a federation that has just started. */
    CamelFederation(RealFederation real) {
        this.real = real;
        real.federation().real().installCamelK(kafka(), line -> System.out.println("[real] " + line));
        real.federation().real().installWatchdogs(kafka());
        real.awaitClusters();
    }

    boolean isSaid(String name, String cause, Instant begun) {
        Optional<String> line = real.run("describe", "app", name)
                .lines()
                .filter(one -> one.contains(cause))
                .findFirst();
        line.ifPresent(said -> say(name + ", after", begun, said.strip()));
        return line.isPresent();
    }

    /** Returns the number of clusters that report an operator of Camel K. */
    long operators() {
        FederationView view = view(topic -> Topics.clusterOfReports(topic).isPresent());
        return CLUSTERS.stream()
                .filter(cluster -> view.servedApi(cluster)
                        .map(ServedApi::operators)
                        .filter(operators -> operators.contains(ServedApi.CAMEL_K))
                        .isPresent())
                .count();
    }

    String operatorLog(String cluster) {
        ClusterApiClient api = real.federation().member(cluster).view();
        JsonNode pod =
                api.list(ApiResource.PODS, "camel-k", "name=camel-k-operator").getFirst();
        return api.log("camel-k", pod.at("/metadata/name").asText());
    }

    boolean hasServed(String name) {
        return events(name).stream().anyMatch(event -> event.reason().equals("CopyServing"));
    }

    void scale(String cluster, String namespace, String deployment, int replicas) {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.putObject("spec").put("replicas", replicas);
        real.federation().member(cluster).view().patch(ApiResource.DEPLOYMENTS, namespace, deployment, patch);
    }

    String kafka() {
        return real.federation().bootstrapServers();
    }

    /**
     * Returns the document of an application.
     *
     * @param place index of its cluster, modulo the number of clusters
     */
    private static String application(String name, int place, String kind, String spec) {
        return APPLICATION.formatted(name, CLUSTERS.get(place % CLUSTERS.size()), kind, spec);
    }

    void publish(String name, int place, String kind, String spec) throws IOException {
        real.run("publish", "-f", file(name, application(name, place, kind, spec)));
    }

    void serve(String name, int place, String kind, String spec) throws IOException {
        serve(name, application(name, place, kind, spec));
    }

    void serve(String name, String application) throws IOException {
        Instant begun = Instant.now();
        real.run("publish", "-f", file(name, application), "--wait", "--timeout", BUILD_TIME.toSeconds() + "s");
        say(name + " serves after", begun, "");
    }

    private String file(String name, String application) throws IOException {
        return Files.writeString(real.folder().resolve(name + ".yaml"), application)
                .toString();
    }

    void delete(String name) {
        real.run("delete", "app", name, "--wait");
        assertThat(Operator.pods(real.federation(), name)).isEmpty();
    }

    int builds() {
        return CLUSTERS.stream()
                .mapToInt(cluster -> real.federation()
                        .member(cluster)
                        .view()
                        .list(BUILDS, null, null)
                        .size())
                .sum();
    }

    private FederationView view(Predicate<String> topics) {
        FederationView view = new FederationView();
        try (TopicFollower follower =
                new TopicFollower(real.federation().broker().access(), topics, view::accept)) {
            follower.readToEnd();
        }
        return view;
    }

    List<Event> events(String name) {
        return view(Topics.EVENTS::equals).events().stream()
                .filter(event -> (name + "/" + name).equals(event.application()))
                .toList();
    }

    List<String> warnings(String name) {
        return events(name).stream()
                .filter(event -> event.severity() == Event.Severity.Warning)
                .map(Event::message)
                .toList();
    }

    static void say(String what, Instant begun, String more) {
        System.out.println(
                "[camel] " + what + " " + Duration.between(begun, Instant.now()).toSeconds() + " s " + more);
    }

    /** Returns the cluster IP of an application's Service, which has the same name as the application. */
    String address(String cluster, String name) {
        return real.federation()
                .member(cluster)
                .view()
                .get(ApiResource.SERVICES, name, name)
                .orElseThrow()
                .at("/spec/clusterIP")
                .asText();
    }
}
