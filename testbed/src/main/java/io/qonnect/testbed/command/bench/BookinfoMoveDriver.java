package io.qonnect.testbed.command.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.observe.MemberClusterWatcher;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One Bookinfo application on clusters with real nodes. Its components are moved while users request its page. */
final class BookinfoMoveDriver implements AutoCloseable {
    private static final List<Tier> TIERS = List.of(Tier.cloud, Tier.fog, Tier.edge);

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * How long to wait for a component's Deployment to appear in the target cluster of a move that is meant to fail.
     */
    private static final Duration NEW_COPY_TIMEOUT = Duration.ofSeconds(60);

    /**
     * How long a component must stay available in one cluster before its move counts as finished. The wait gives
     * QONNECT time to try another cluster if the new pods fail.
     */
    private static final Duration SETTLED_TIME = Duration.ofSeconds(2);

    private final Federation federation;
    private final Application application;
    private final MemberClusterWatcher members;
    private final RecordSender sender;
    private final TrafficGenerator users;
    private final Map<String, Placement> places = new TreeMap<>();

    /**
     * Where the published spec asks a component to run, and which fault is injected there.
     *
     * @param successor how the component's pods behave in the cluster {@code fails}
     * @param fails name of the cluster in which the pods fail; empty for none
     */
    private record Placement(Tier tier, NewCopyFailureMode successor, String fails) {}

    /**
     * Publishes an application and waits until users get its page.
     *
     * @param members watches of all clusters of the federation
     * @param perSecond requests per second
     */
    BookinfoMoveDriver(Federation federation, Application application, MemberClusterWatcher members, int perSecond)
            throws InterruptedException {
        this.federation = federation;
        this.application = application;
        this.members = members;
        this.sender = new RecordSender(KafkaConnectionSettings.open(federation.bootstrapServers()));
        Placement first = new Placement(Tier.fog, NewCopyFailureMode.WORKS, "");
        application.spec().components().forEach(component -> places.put(component.name(), first));
        publish(Set.of());
        this.users = TrafficGenerator.start(
                federation.real().dns(),
                "productpage." + application.key().namespace() + ".svc.clusterset.local",
                9080,
                "/productpage",
                perSecond);
        users.awaitAnswer(TIMEOUT);
        for (String component : places.keySet()) {
            awaitSettled(component, Set.of(clusterOf(first.tier())));
        }
        users.takeSummary();
    }

    /**
     * Result of a move.
     *
     * @param ended whether the component was tried in the target cluster and now runs only in a cluster where it works
     * @param took duration of the move
     * @param seen what users saw during the move
     * @param restarted number of pods of other components that were replaced meanwhile
     */
    record MoveResult(
            String component,
            NewCopyFailureMode successor,
            boolean ended,
            Duration took,
            TrafficSummary seen,
            long restarted) {
        String text() {
            return component + " to a copy that " + successor.text() + ": " + took.toSeconds() + " s, " + seen.text()
                    + (ended ? "" : "; it did not end where it works");
        }
    }

    /**
     * Moves one component to another tier (cloud, fog or edge) and waits for the outcome.
     *
     * @param number selects the component and the target tier; successive numbers cycle through the components
     * @param successor whether the new pods work or fail; if they fail, the component must end up outside the target
     *     cluster
     */
    MoveResult move(int number, NewCopyFailureMode successor) throws InterruptedException {
        List<String> names = List.copyOf(places.keySet());
        return move(names.get(number % names.size()), number / names.size(), successor);
    }

    /**
     * Moves a component to one of the two other tiers. Even values of {@code iteration} select the first of these
     * tiers, odd values the second.
     */
    MoveResult move(String component, int iteration, NewCopyFailureMode successor) throws InterruptedException {
        Tier now = Objects.requireNonNull(places.get(component)).tier();
        return move(
                component, TIERS.stream().filter(tier -> tier != now).toList().get(iteration % 2), successor);
    }

    /** Moves a component to a tier, unless it is already there. */
    void moveTo(String component, Tier target) throws InterruptedException {
        move(component, target, NewCopyFailureMode.WORKS);
    }

    private MoveResult move(String component, Tier target, NewCopyFailureMode successor) throws InterruptedException {
        long startNanos = System.nanoTime();
        Placement before = Objects.requireNonNull(places.get(component));
        Set<String> others = podsOfOtherComponents(component);
        String cluster = clusterOf(target);
        places.put(component, new Placement(target, successor, successor.works() ? "" : cluster));
        publish(Set.of(component));
        boolean ended;
        if (successor.works()) {
            ended = awaitSettled(component, Set.of(cluster));
        } else {
            boolean tried =
                    members.await(NEW_COPY_TIMEOUT, () -> clustersOf(component).contains(cluster));
            ended = awaitSettled(component, clustersExcept(cluster)) && tried;
            preferWorkingTier(component, before);
        }
        others.removeAll(podsOfOtherComponents(component));
        return new MoveResult(
                component,
                successor,
                ended,
                Duration.ofNanos(System.nanoTime() - startNanos),
                users.takeSummary(),
                others.size());
    }

    /** Returns the uids of the running pods of all other components. */
    private Set<String> podsOfOtherComponents(String component) {
        return federation.clusters().stream()
                .flatMap(cluster -> pods(cluster.name(), OwnershipLabeler.COMPONENT + "!=" + component).stream())
                .filter(pod -> pod.at("/metadata/deletionTimestamp").isMissingNode())
                .map(pod -> pod.at("/metadata/uid").asText())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private List<JsonNode> pods(String cluster, String selector) {
        return federation
                .member(cluster)
                .view()
                .list(ApiResource.PODS, application.key().namespace(), selector);
    }

    /** Kills the containers of a component without warning, and deletes their pods. */
    void killPods(String component) {
        for (String cluster : clustersOf(component)) {
            for (JsonNode pod : pods(cluster, OwnershipLabeler.COMPONENT + "=" + component)) {
                federation.real().cluster(cluster).nodes().stream()
                        .filter(node ->
                                node.name().equals(pod.at("/spec/nodeName").asText()))
                        .forEach(node -> pod.at("/status/containerStatuses")
                                .forEach(container -> node.killContainer(
                                        container.path("containerID").asText())));
            }
        }
        deletePods(component);
    }

    /** Deletes the pods of a component, which end within their grace period. */
    void deletePods(String component) {
        String selector = OwnershipLabeler.COMPONENT + "=" + component;
        for (String cluster : clustersOf(component)) {
            ClusterApiClient view = federation.member(cluster).view();
            pods(cluster, selector)
                    .forEach(pod -> view.delete(
                            ApiResource.PODS,
                            application.key().namespace(),
                            pod.at("/metadata/name").asText()));
        }
    }

    /**
     * Sets the component's preferred tier to the tier in which it now runs. Otherwise the next spec would move this
     * component again, in addition to the component that is meant to move.
     */
    private void preferWorkingTier(String component, Placement before) {
        Placement failed = Objects.requireNonNull(places.get(component));
        Tier found = federation.clusters().stream()
                .filter(cluster -> clustersOf(component).contains(cluster.name()))
                .map(TestbedClusterSpec::tier)
                .findFirst()
                .orElse(before.tier());
        NewCopyFailureMode successor = failed.successor().hasImage() ? failed.successor() : NewCopyFailureMode.WORKS;
        places.put(component, new Placement(found, successor, failed.fails()));
    }

    private Set<String> clustersExcept(String cluster) {
        return federation.clusters().stream()
                .map(TestbedClusterSpec::name)
                .filter(other -> !other.equals(cluster))
                .collect(Collectors.toSet());
    }

    private void publish(Set<String> moving) {
        // the document shares its manifests with the application object, so modify a copy
        ObjectNode document = ApplicationExporter.document(application.key(), application.spec())
                .deepCopy();
        for (JsonNode component : document.at("/spec/components")) {
            component.path("manifests").forEach(object -> ((ObjectNode) object.path("metadata")).remove("namespace"));
            String name = component.path("name").asText();
            Placement place = Objects.requireNonNull(places.get(name));
            ArrayNode order =
                    ((ObjectNode) component).putArray("tier").add(place.tier().name());
            TIERS.stream().filter(tier -> tier != place.tier()).forEach(tier -> order.add(tier.name()));
            place.successor()
                    .apply(
                            component,
                            place.fails().isEmpty() ? "nowhere" : addresses(place.fails()),
                            moving.contains(name));
        }
        sender.send(Topics.SPECS, "io.qonnect.spec.v1", application.key().toString(), Json.bytes(document));
    }

    String clusterOf(Tier tier) {
        return federation.clusters().stream()
                .filter(cluster -> cluster.tier() == tier)
                .map(TestbedClusterSpec::name)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the common address prefix of a cluster's nodes. */
    private String addresses(String cluster) {
        String node = federation.real().cluster(cluster).nodes().get(0).address();
        return node.substring(0, node.lastIndexOf('.') + 1);
    }

    /**
     * Waits until a component runs in exactly one cluster, which must be in {@code allowed}, and stays available there
     * for {@link #SETTLED_TIME}. Returns false on timeout.
     */
    private boolean awaitSettled(String component, Set<String> allowed) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (members.await(Duration.ofNanos(end - System.nanoTime()), () -> isSettled(component, allowed))) {
            if (!members.await(SETTLED_TIME, () -> !isSettled(component, allowed))) {
                return true;
            }
        }
        return false;
    }

    private boolean isSettled(String component, Set<String> allowed) {
        Set<String> clusters = clustersOf(component);
        return clusters.size() == 1
                && allowed.containsAll(clusters)
                && members.queryHistory(history -> history.availableIn(deployment(component)))
                        .equals(clusters);
    }

    private Set<String> clustersOf(String component) {
        return members.clusters(deployment(component));
    }

    private String deployment(String component) {
        return application.spec().components().stream()
                .filter(one -> one.name().equals(component))
                .flatMap(one -> one.manifests().stream())
                .filter(manifest -> manifest.path("kind").asText().equals("Deployment"))
                .map(manifest -> application.key().namespace() + "/"
                        + manifest.at("/metadata/name").asText())
                .findFirst()
                .orElseThrow();
    }

    /** Returns a summary of the simulated users' requests since the last call. */
    TrafficSummary seen() {
        return users.takeSummary();
    }

    /** Waits until all requests have succeeded for several seconds. */
    void awaitStableTraffic() {
        users.awaitNoFailures(TIMEOUT);
    }

    @Override
    public void close() {
        users.close();
        sender.close();
    }
}
