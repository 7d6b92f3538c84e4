package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;
import java.util.stream.Stream;

/** The emissions that a carbon intensity counts. The same grid has a different figure for each kind. */
public enum CarbonKind {
    /** The grid's average, including the fuel supply and the building of its power plants. */
    LifeCycle("life-cycle"),
    /** The grid's average, counting only what its power plants emit while they run. */
    Direct("direct"),
    /** The emissions of the power plants that respond to additional demand. */
    Marginal("marginal"),
    /** A kind that this version does not know. */
    @JsonEnumDefaultValue
    UNKNOWN("unknown");

    /** The cluster label that gives the kind of a declared intensity, or of a reading that states none. */
    public static final String LABEL = "qonnect.io/carbon-kind";

    /** The kinds that users may write, for messages. */
    public static final String CHOICES = "life-cycle, direct or marginal";

    private final String id;

    CarbonKind(String id) {
        this.id = id;
    }

    /** Returns the kind as users and records spell it. */
    @JsonValue
    public String id() {
        return id;
    }

    public static Optional<CarbonKind> byId(String id) {
        return Stream.of(LifeCycle, Direct, Marginal)
                .filter(kind -> kind.id.equals(id))
                .findFirst();
    }

    /** Returns the kind of a cluster's carbon intensity; empty = neither the value nor the cluster's label states it. */
    public static Optional<CarbonKind> of(ClusterProfile cluster) {
        return Optional.ofNullable(cluster.fact(Metric.CARBON).kind())
                .or(() -> byId(cluster.labels().getOrDefault(LABEL, "")));
    }
}
