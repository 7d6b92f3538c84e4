package io.qonnect.it.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.RecordedChange;
import io.qonnect.testbed.kubernetes.WatchRecorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Watches the pods of a {@link Database} in all clusters. */
final class DatabasePodWatcher implements AutoCloseable {
    /** A running container of the database. */
    record Run(String cluster, String container, String address, boolean ready) {}

    private final List<WatchRecorder> watches;

    DatabasePodWatcher(Federation federation, String namespace) {
        this(
                federation.clusterNames().stream()
                        .map(cluster -> federation.member(cluster).view())
                        .toList(),
                namespace);
    }

    DatabasePodWatcher(List<ClusterApiClient> clusters, String namespace) {
        watches = clusters.stream()
                .map(cluster -> cluster.watch(ApiResource.PODS, namespace, "app=db"))
                .toList();
    }

    /** Returns the containers that ran after each change of a pod, the oldest change first. */
    private List<List<Run>> states() {
        Map<String, Run> running = new HashMap<>();
        List<List<Run>> states = new ArrayList<>(List.of(List.of()));
        List<RecordedChange> changes = watches.stream()
                .flatMap(watch -> watch.history().stream())
                .sorted(Comparator.comparingLong(RecordedChange::nanos))
                .toList();
        for (RecordedChange change : changes) {
            String uid = change.object().at("/metadata/uid").asText();
            JsonNode container = change.object().at("/status/containerStatuses/0");
            if (change.isDeletion() || !container.path("state").has("running")) {
                running.remove(uid);
            } else {
                running.put(
                        uid,
                        new Run(
                                change.cluster(),
                                container.path("containerID").asText(),
                                change.object().at("/status/podIP").asText(),
                                container.path("ready").asBoolean()));
            }
            states.add(List.copyOf(running.values()));
        }
        return states;
    }

    /** Returns a container that is ready now. */
    Optional<Run> ready() {
        List<List<Run>> states = states();
        return states.getLast().stream().filter(Run::ready).findFirst();
    }

    Run awaitReady() {
        return Awaitility.await("a pod of the database is ready")
                .atMost(RealFederation.PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(this::ready, Optional::isPresent)
                .orElseThrow();
    }

    /** Returns the containers that have run at the same time. */
    List<List<Run>> overlaps() {
        return states().stream().filter(runs -> runs.size() > 1).distinct().toList();
    }

    /** Returns the ids of all containers that have started, also of those that ended at once. */
    List<String> containers() {
        return watches.stream()
                .flatMap(watch -> watch.history().stream())
                .map(change -> change.object().at("/status/containerStatuses/0"))
                .flatMap(
                        status -> Stream.of(status.path("containerID"), status.at("/lastState/terminated/containerID")))
                .map(JsonNode::asText)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        watches.forEach(WatchRecorder::close);
    }
}
