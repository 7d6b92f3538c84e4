package io.qonnect.agent.quota;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.WorkloadUsage;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.demand.ApplicationDemand;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells the claims that were placed from the other claims of a namespace, such as retained ones. */
final class PlacedClaims {
    private static final Pattern WITH_ORDINAL = Pattern.compile("(.+)-([0-9]{1,9})");

    /** The sizes of the claims that manifests name. */
    private final Map<String, QuotaAmount> listed = new HashMap<>();

    /** The claims of StatefulSets, by their name without the ordinal. */
    private final Map<String, Series> series = new HashMap<>();

    private record Series(long first, long count, QuotaAmount each) {}

    PlacedClaims(List<JsonNode> manifests, List<PlacedWorkload> workloads) {
        Map<String, Long> pods =
                workloads.stream().collect(Collectors.toMap(PlacedWorkload::name, PlacedWorkload::pods));
        for (JsonNode manifest : manifests) {
            ObjectRef ref = ObjectRef.of(manifest);
            if (VolumeClaimManager.isClaim(ref)) {
                listed.merge(ref.name(), sizeOf(manifest), QuotaAmount::maxWith);
            }
            for (JsonNode template : manifest.at("/spec/volumeClaimTemplates")) {
                series.put(
                        template.at("/metadata/name").asText() + "-" + ref.name(),
                        new Series(
                                manifest.at("/spec/ordinals/start").asLong(),
                                pods.getOrDefault(WorkloadUsage.nameOf(ref), 0L),
                                sizeOf(template)));
            }
        }
    }

    /** Returns a value that changes whenever other claims are placed. */
    Object identity() {
        return List.of(listed, series);
    }

    /** Returns the claims that objects have whatever the number of their pods. */
    static QuotaAmount independentOfPods(List<JsonNode> manifests) {
        Map<List<String>, QuotaAmount> byObject = new HashMap<>();
        ApplicationDemand.ofManifests(manifests)
                .forEach(demand ->
                        byObject.merge(List.of(demand.kind(), demand.name()), demand.once(), QuotaAmount::maxWith));
        return byObject.values().stream().reduce(QuotaAmount.NONE, QuotaAmount::plus);
    }

    /** Returns what existing claims have beyond what was placed. A pod's ephemeral volumes count with the pod. */
    QuotaAmount excessOf(List<JsonNode> existing) {
        return existing.stream()
                .filter(claim ->
                        !claim.at("/metadata/ownerReferences/0/kind").asText().equals("Pod"))
                .map(claim -> sizeOf(claim)
                        .minus(placedSize(claim.at("/metadata/name").asText())))
                .reduce(QuotaAmount.NONE, QuotaAmount::plus);
    }

    private QuotaAmount placedSize(String name) {
        Matcher parts = WITH_ORDINAL.matcher(name);
        Series claims = parts.matches() ? series.get(parts.group(1)) : null;
        if (claims == null) {
            return listed.getOrDefault(name, QuotaAmount.NONE);
        }
        long index = Long.parseLong(parts.group(2)) - claims.first();
        return index >= 0 && index < claims.count() ? claims.each() : listed.getOrDefault(name, QuotaAmount.NONE);
    }

    private static QuotaAmount sizeOf(JsonNode claim) {
        String size = claim.at("/spec/resources/requests/storage").asText();
        return new QuotaAmount(
                0, 0, 0, KubernetesQuantityParser.units(size).value().orElse(0L), 1);
    }

    /** Returns an amount without its claims. */
    static QuotaAmount without(QuotaAmount demand) {
        return new QuotaAmount(demand.pods(), demand.cpuMillis(), demand.memoryBytes(), 0, 0);
    }
}
