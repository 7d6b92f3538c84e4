package io.qonnect.qos.charge;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.reading.FactConverter;
import java.util.Arrays;

/** Decides between two ways to state the same thing, such as the price of a node and the prices of its cores and memory. */
final class SourceRank {
    private SourceRank() {}

    /** Whether all parts are usable, and none comes from a lesser source than the whole. */
    static boolean partsWin(Fact whole, Fact... parts) {
        return Arrays.stream(parts)
                .allMatch(part -> part.isUsable() && (!whole.isUsable() || rank(part) <= rank(whole)));
    }

    /** Ranks a declared value first, then a reading, then what nodes say, and an estimate last. */
    private static int rank(Fact fact) {
        if (fact.source().equals(FactConverter.DECLARED)) {
            return 0;
        }
        if (fact.isReading()) {
            return 1;
        }
        return fact.isEstimate() ? 3 : 2;
    }
}
