package io.qonnect.demand.nodes;

import io.qonnect.demand.PodRequestCalculator;
import io.qonnect.kb.cluster.DeclaredPool;
import io.qonnect.kb.cluster.GpuResources;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.record.Json;

/** Reads the size of the nodes that a declared pool adds. */
public final class DeclaredNodeSize {
    private DeclaredNodeSize() {}

    public static Resources resources(DeclaredPool pool) {
        return PodRequestCalculator.amounts(Json.mapper().valueToTree(pool.size()));
    }

    public static int gpus(DeclaredPool pool) {
        return GpuResources.count(Json.mapper().valueToTree(pool.size()));
    }
}
