package io.qonnect.planner.status;

import io.qonnect.kb.text.Phrases;
import java.util.List;

/** Names a few of many clusters in a sentence. */
public final class ClusterNameList {
    /** The number of clusters that are named before the others are counted. */
    private static final int NAMED = 3;

    private ClusterNameList() {}

    /** Returns a list such as {@code shop-1, shop-2, shop-3 and 12 more}. */
    public static String of(List<String> clusters) {
        return Phrases.firstOf(clusters, clusters.size() == NAMED + 1 ? NAMED + 1 : NAMED);
    }
}
