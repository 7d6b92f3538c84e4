package io.qonnect.streams.history;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.Sha256;
import io.qonnect.qos.charge.Demand;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A component that has pods, or one slot of a spread component.
 *
 * @param group identifies the components of the application that may run on the same nodes, and that share one cluster in the baseline of the best fixed cluster. The id is stored in records, so it must not depend on the process
 * @param clusters the clusters that host the component
 */
record RunningComponent(
        ComponentSpec spec,
        ChargeTable.Key charged,
        String group,
        ComponentLocations where,
        Set<String> clusters,
        Kind kind) {
    /** The part of a component that runs. */
    enum Kind {
        Whole,
        NumberedSlot,
        Site
    }

    private static final int GROUP_ID_LENGTH = 6;

    /** Returns one slot of a spread component. It has no group, because no single cluster could have had all slots. */
    static RunningComponent ofSlot(
            Kind kind, ComponentSpec spec, QosSpec qos, Demand demand, ComponentLocations where, Set<String> clusters) {
        return new RunningComponent(spec, ChargeTable.Key.of(spec, qos, demand), "", where, clusters, kind);
    }

    boolean isSpread() {
        return kind != Kind.Whole;
    }

    /** Returns what the notes of a total call one of its clusters. Sites share a name, because there may be hundreds. */
    String nameOf(String cluster) {
        return kind == Kind.Site && clusters.contains(cluster) ? "sites of " + spec.name() : cluster;
    }

    static RunningComponent of(
            ComponentSpec spec, QosSpec qos, Demand demand, ComponentLocations where, Set<String> clusters) {
        ChargeTable.Key charged = ChargeTable.Key.of(spec, qos, demand);
        ClusterAffinity affinity = spec.affinity();
        List<Object> rules = List.of(
                new TreeSet<>(spec.tiers()),
                new TreeSet<>(affinity.clusterNames()),
                affinity.matchLabels(),
                new TreeSet<>(affinity.exclude()),
                demand.gpus() > 0,
                demand.needs().workloads());
        return new RunningComponent(
                spec,
                charged,
                Sha256.hex(Json.bytes(rules)).substring(0, GROUP_ID_LENGTH),
                where,
                clusters,
                Kind.Whole);
    }
}
