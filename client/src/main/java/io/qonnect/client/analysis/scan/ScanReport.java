package io.qonnect.client.analysis.scan;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a scan. All amounts are for a month.
 *
 * @param saved what the moves save together; an amount is negative if they raise it
 */
public record ScanReport(Goal goal, EstimatedConsumption total, EstimatedConsumption saved, List<Row> rows) {
    /** The amount by which clusters are ranked. */
    public enum Goal {
        cost,
        carbon
    }

    /**
     * A release, or the rest of a namespace.
     *
     * @param other the best other cluster with room; null = none has room and a value that can be compared
     * @param moves whether that cluster is better and nothing pins the workload. Only such a row takes room there
     */
    public record Row(
            String cluster,
            String name,
            Resources requests,
            EstimatedConsumption here,
            List<String> pins,
            @Nullable String other,
            EstimatedConsumption there,
            boolean moves) {}
}
