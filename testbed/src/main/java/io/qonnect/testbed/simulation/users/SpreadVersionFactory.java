package io.qonnect.testbed.simulation.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.testbed.simulation.model.FleetLabels;
import io.qonnect.testbed.simulation.model.SimManifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the versions of one application in the scenario {@code spread}. The application has {@code web} and {@code api} in
 * the cloud or the fog, and a {@code till} at the edge; the other two call {@code api}. A version changes some of the
 * images, some of the numbers of clusters, or both. Some images are bad in every cluster.
 */
public final class SpreadVersionFactory {
    public static final String WEB = "web";
    private static final String API = "api";
    private static final String TILL = "till";
    private static final String FAILS = "-fails";
    private static final String HANGS = "-hangs";
    private static final Spread ALL = Spread.all(List.of());
    private static final Spread ALL_BY_SIZE =
            Spread.all(List.of(new Spread.ReplicaOverride(Map.of(FleetLabels.SIZE, "large"), 3)));

    private final SplittableRandom random;
    private final boolean linked;
    /** Whether some versions give the till a claim, which only {@code All} allows. */
    private final boolean mayHaveClaim;

    private final Map<String, String> tags = new TreeMap<>();
    private final Map<String, @Nullable Spread> spreads = new TreeMap<>();
    private @Nullable RolloutSpec rollout;
    private boolean hasClaim;

    /** Chooses the sites of the till; null = they are the same in all versions. */
    private final @Nullable SplittableRandom selectors;

    private Sites sites = Sites.Shops;

    /** The sites that a version may give the till. */
    private enum Sites {
        Shops,
        SmallShops,
        EdgeShops
    }

    SpreadVersionFactory(SplittableRandom random, boolean linked, @Nullable SplittableRandom selectors) {
        this.selectors = selectors;
        this.random = random;
        this.linked = linked;
        mayHaveClaim = random.nextInt(3) == 0;
        hasClaim = mayHaveClaim && random.nextBoolean();
        List.of(WEB, API, TILL).forEach(name -> spreads.put(name, anySpread(name)));
        rollout = anyRollout();
    }

    /** Whether the pods of these manifests work in no cluster. */
    public static boolean isBad(List<JsonNode> manifests) {
        return fails(manifests) || hangs(manifests);
    }

    /** Whether the agent reports the roll-out of these manifests as failed. */
    public static boolean fails(List<JsonNode> manifests) {
        return hasTag(manifests, FAILS);
    }

    /** Whether the pods of these manifests never become ready. */
    public static boolean hangs(List<JsonNode> manifests) {
        return hasTag(manifests, HANGS);
    }

    private static boolean hasTag(List<JsonNode> manifests, String suffix) {
        return manifests.stream()
                .anyMatch(manifest -> manifest.at("/spec/template/spec/containers/0/image")
                        .asText()
                        .endsWith(suffix));
    }

    /**
     * Returns the next version.
     *
     * @param last whether this is the version that must come to rest, for which all components get new and good images
     */
    ApplicationSpec next(SpecBuilder spec, long generation, boolean last) {
        for (String name : List.of(WEB, API, TILL)) {
            if (last || !tags.containsKey(name) || random.nextBoolean()) {
                tags.put(name, generation + (!last && random.nextInt(8) == 0 ? anyDefect() : ""));
            }
            if (random.nextInt(4) == 0) {
                spreads.put(name, anySpread(name));
            }
        }
        hasClaim ^= mayHaveClaim && random.nextInt(4) == 0;
        rollout = random.nextInt(5) == 0 ? anyRollout() : rollout;
        if (selectors != null && selectors.nextBoolean()) {
            sites = Sites.values()[selectors.nextInt(Sites.values().length)];
        }
        return build(spec.build());
    }

    /** Returns a version like {@code previous} in which the spread components have bad images; empty = it has no waves. */
    Optional<ApplicationSpec> bad(ApplicationSpec previous, long generation) {
        if (previous.rollout() == null) {
            return Optional.empty();
        }
        spreads.forEach((name, spread) -> {
            if (spread != null) {
                tags.put(name, generation + anyDefect());
            }
        });
        hasClaim |= mayHaveClaim;
        return Optional.of(build(previous));
    }

    private ApplicationSpec build(ApplicationSpec spec) {
        ApplicationSpec version = spec.withComponents(List.of(component(WEB), component(API), component(TILL)));
        return version.withRollout(version.hasSpread() ? rollout : null);
    }

    private ComponentSpec component(String name) {
        ComponentSpec plain = linked || name.equals(API)
                ? Bookinfo.component(name, Tier.edge)
                : Bookinfo.component(name, Tier.edge, API);
        Spread spread = spreads.get(name);
        List<JsonNode> manifests = new ArrayList<>(plain.manifests());
        ObjectNode container = (ObjectNode) VersionEditor.deployment(manifests).at("/spec/template/spec/containers/0");
        container.put("image", name + ":" + tags.get(name));
        if (!name.equals(TILL)) {
            return plain.withTiers(List.of(Tier.cloud, Tier.fog)).withSpread(spread);
        }
        if (spread != null) {
            container
                    .withArray("env")
                    .addObject()
                    .put("name", "SITE")
                    .put("value", "${cluster.name} ${cluster.label.size}");
        }
        if (hasClaim) {
            manifests.add(SimManifests.manifest(
                    "v1", ObjectIds.kind(SimManifests.CLAIM), ObjectIds.name(SimManifests.CLAIM)));
        }
        return plain.withTiers(sites == Sites.EdgeShops ? List.of(Tier.edge) : List.of(Tier.edge, Tier.fog))
                .withAffinity(ClusterAffinity.of(List.of(), selector(), List.of()))
                .withManifests(manifests)
                .withSpread(spread);
    }

    private Map<String, String> selector() {
        Map<String, String> labels = new TreeMap<>(Map.of(FleetLabels.SHOP, "yes"));
        if (sites == Sites.SmallShops) {
            labels.put(FleetLabels.SIZE, "small");
        }
        // only a till that has sites in all its versions is promised to outlast the labels of its nodes
        if (selectors != null && mayHaveClaim) {
            labels.put(FleetLabels.ARCH, FleetLabels.USUAL_ARCH);
        }
        return labels;
    }

    private String anyDefect() {
        return random.nextBoolean() ? FAILS : HANGS;
    }

    private @Nullable Spread anySpread(String name) {
        if (name.equals(TILL) && (mayHaveClaim || random.nextInt(3) > 0)) {
            return random.nextBoolean() ? ALL : ALL_BY_SIZE;
        }
        if (name.equals(WEB) && random.nextInt(5) == 0) {
            return ALL;
        }
        int clusters = List.of(0, 0, 1, 2, 2, 2, 3, 3).get(random.nextInt(8));
        return clusters == 0
                ? null
                : Spread.over(clusters, clusters > 1 && random.nextBoolean() ? FleetLabels.ZONE : null);
    }

    private @Nullable RolloutSpec anyRollout() {
        if (random.nextInt(4) == 0) {
            return null;
        }
        RolloutSpec.Wave one = new RolloutSpec.Wave(1, false, Map.of());
        return new RolloutSpec(
                random.nextBoolean() ? List.of(one) : List.of(one, new RolloutSpec.Wave(50, true, Map.of())),
                1,
                random.nextBoolean() ? RolloutSpec.OnFailure.Rollback : RolloutSpec.OnFailure.Pause,
                null);
    }
}
