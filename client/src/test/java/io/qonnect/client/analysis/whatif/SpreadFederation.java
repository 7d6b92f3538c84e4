package io.qonnect.client.analysis.whatif;

import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Builds a federation with three zones of fog clusters and some edge sites, and applications that are spread over them. */
public final class SpreadFederation {
    public static final AppKey SHOP = AppKey.parse("shop");

    private SpreadFederation() {}

    /** Returns the clusters a1, a2, b1, b2 and c1, in the order of their prices. The letter is the zone. */
    public static SettledFederation zones() {
        SettledFederation federation = new SettledFederation();
        List<String> names = List.of("a1", "a2", "b1", "b2", "c1");
        for (String name : names) {
            federation.cluster(name, 10, "price=" + (1 + names.indexOf(name)) + " EUR/h");
            label(federation, name, "zone", name.substring(0, 1));
        }
        return federation;
    }

    /** Adds edge clusters from shop-0 on. Only shop-0 has the label {@code size=large}. */
    public static SettledFederation withSites(SettledFederation federation, int count) {
        IntStream.range(0, count).forEach(i -> federation.cluster("shop-" + i, Tier.edge, 10, "price=1 EUR/h"));
        return label(federation, "shop-0", "size", "large");
    }

    private static SettledFederation label(SettledFederation federation, String cluster, String key, String value) {
        return federation.register(cluster, old -> old.withLabels(Map.of(key, value)));
    }

    /** Publishes the application shop with one component web, which requests a core and has these further fields. */
    public static SettledFederation publish(SettledFederation federation, String componentFields, String fields) {
        String web = SettledFederation.component("shop", "web", 1000, "")
                .replace("{name: web,", "{name: web, " + componentFields + ",");
        return federation.application("shop", "qos: {weights: {cost: 1}}, " + fields, List.of(web));
    }
}
