package io.qonnect.client.install;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.input.ConnectivityHints;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.NodePriceKey;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.link.ConnectivityDriverType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says what a new member still lacks, each with the command that adds it. */
public final class SetupHints {
    private SetupHints() {}

    /** Returns the lines to print. {@code again} is the command that has installed the member, which also changes its chart. */
    public static List<String> of(
            ClusterRegistration member,
            ClusterProfile profile,
            @Nullable ServedApi api,
            SuggestedCommandFormatter commands,
            String again) {
        List<String> lines = new ArrayList<>();
        ConnectivityHints.definitions(member.connectivityOrNone(), api).ifPresent(lines::add);

        List<NodePool> pools = profile.pools().isEmpty() ? List.of(NodePool.ofAllNodes(profile)) : profile.pools();
        boolean hasOnePrice = hasPrice(profile.facts()) && pools.stream().noneMatch(pool -> hasPrice(pool.facts()));
        List<String> unpriced = pools.stream()
                .filter(pool -> !hasOnePrice && !hasPrice(pool.facts()))
                .map(pool -> NodePriceKey.of(pool.labels()))
                .filter(NodePriceKey::isValid)
                .distinct()
                .toList();
        if (!unpriced.isEmpty()) {
            lines.add("Cost is unknown in " + member.name() + ". Give the price of a node:");
            unpriced.forEach(key -> lines.add(
                    "  " + commands.of("set cluster " + member.name() + " price/" + key + "='AMOUNT USD/h'")));
        }
        if (!member.addsNodes()) {
            lines.add("Only the present nodes count as room. If an autoscaler adds more, say how far:");
            lines.add("  " + commands.of("set cluster " + member.name() + " max-cpu=CORES max-memory=AMOUNT"));
        }
        if (member.connectivityOrNone().effectiveDriver() == ConnectivityDriverType.VALUES) {
            lines.add("Components in other clusters cannot call those in " + member.name()
                    + ". To connect it, by nodes or load-balancer:");
            lines.add("  " + again + " --expose nodes");
        }
        return lines;
    }

    private static boolean hasPrice(Map<String, Fact> facts) {
        return Stream.of(Metric.COST, Metric.CORE_COST)
                .map(metric -> facts.get(metric.id()))
                .anyMatch(fact -> fact != null && fact.value() != null);
    }
}
