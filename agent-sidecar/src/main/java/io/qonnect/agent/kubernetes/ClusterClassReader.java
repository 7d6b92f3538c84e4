package io.qonnect.agent.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.fields.NameMapping;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.DataSupport;
import io.qonnect.kb.cluster.ServedApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the classes of a cluster, which decide whether and how soon a component can start there. */
public final class ClusterClassReader {
    private final MemberClusterApi api;
    private final NameMapping names;

    public ClusterClassReader(MemberClusterApi api, NameMapping names) {
        this.api = api;
        this.names = names;
    }

    /** Returns a report with the classes. Moves with data create new claims, so the classes of existing volumes do not count for them. */
    public ServedApi addTo(ServedApi served) throws ApiFailure {
        Optional<Set<String>> provisioned = list("storage.k8s.io/v1", "StorageClass", all -> all)
                .map(classes -> ClusterClasses.byName(classes, "/provisioner").keySet());
        Optional<List<String>> ofVolumes = list(
                "v1",
                "PersistentVolume",
                volume -> volume.at("/spec/storageClassName").asText());
        DataSupport data = provisioned
                .map(this::withStorageAliases)
                .map(all -> new DataSupport(
                        all.stream().filter(name -> !name.isEmpty()).toList(), all.contains("")))
                .orElse(new DataSupport(null, false));
        return served.withData(data)
                .withClasses(new ClusterClasses(
                        list("scheduling.k8s.io/v1", "PriorityClass", all -> all)
                                .map(ClusterClasses::prioritiesOf)
                                .orElse(null),
                        list("node.k8s.io/v1", "RuntimeClass", all -> all)
                                .map(ClusterClasses::runtimesOf)
                                .orElse(null),
                        provisioned
                                .flatMap(classes -> ofVolumes.map(
                                        others -> withStorageAliases(Stream.concat(classes.stream(), others.stream())
                                                .collect(Collectors.toSet()))))
                                .orElse(null),
                        list("networking.k8s.io/v1", "IngressClass", all -> all)
                                .map(classes -> withIngressAliases(ClusterClasses.byName(classes, "/spec/controller")))
                                .orElse(null)));
    }

    private List<String> withStorageAliases(Set<String> present) {
        return Stream.concat(present.stream(), names.storageClasses().keySet().stream())
                .filter(name -> present.contains(names.storageClasses().getOrDefault(name, name)))
                .distinct()
                .sorted()
                .toList();
    }

    /** A controller may serve a class for which no object exists, so every alias counts. */
    private Map<String, String> withIngressAliases(Map<String, String> controllers) {
        Map<String, String> all = new TreeMap<>(controllers);
        names.ingressClasses().forEach((alias, target) -> all.put(alias, controllers.getOrDefault(target, target)));
        return all;
    }

    /** Lists a part of each object of a kind; empty = the agent lacks the right, or the cluster does not serve the kind. */
    private <T> Optional<List<T>> list(String apiVersion, String kind, Function<JsonNode, T> part) throws ApiFailure {
        try {
            List<T> parts = new ArrayList<>();
            api.forEach(apiVersion, kind, "", "", object -> parts.add(part.apply(object)));
            return Optional.of(parts);
        } catch (ApiFailure failure) {
            if (failure.isRetriable()) {
                throw failure;
            }
            return Optional.empty();
        }
    }
}
