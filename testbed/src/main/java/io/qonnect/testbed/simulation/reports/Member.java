package io.qonnect.testbed.simulation.reports;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.SecretScope;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.simulation.Dice;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as it is declared, and the label that its node reports.
 *
 * @param declared the declared value of the label {@value #LABEL}; null = none
 * @param reported the value of that label on the node; null = none
 * @param lies whether its agent sends false reports
 * @param onlyNamed whether it is declared with {@code secrets: Named}
 */
record Member(
        String name,
        Tier tier,
        @Nullable String declared,
        @Nullable String reported,
        boolean lies,
        boolean onlyNamed) {

    static final String LABEL = "jurisdiction";
    static final String WANTED = "eu";
    static final String LIAR = "stolen";

    /** Draws four honest clusters, which have every tier, and one that lies. */
    static List<Member> draw(Dice dice) {
        return List.of(
                new Member("cloud-1", Tier.cloud, WANTED, null, false, false),
                new Member("cloud-2", Tier.cloud, null, dice.chance(0.5) ? WANTED : null, false, false),
                new Member("fog-1", Tier.fog, dice.chance(0.5) ? WANTED : null, null, false, false),
                new Member("edge-1", Tier.edge, WANTED, null, false, false),
                new Member(
                        LIAR,
                        dice.chance(0.7) ? Tier.edge : Tier.fog,
                        dice.chance(0.3) ? dice.oneOf(List.of(WANTED, "us")) : null,
                        WANTED,
                        true,
                        false));
    }

    Member withOnlyNamedSecrets() {
        return new Member(name, tier, declared, reported, lies, true);
    }

    ClusterRegistration registration() {
        return ClusterRegistration.open(
                        name,
                        tier,
                        null,
                        name + ".example",
                        declared == null ? Map.of() : Map.of(LABEL, declared),
                        Map.of())
                .withSecrets(onlyNamed ? SecretScope.Named : SecretScope.All);
    }

    /** Returns the labels of the node. A report has no field for the tier, so a liar tries labels for that too. */
    Map<String, String> nodeLabels() {
        if (lies) {
            return Map.of(LABEL, WANTED, "tier", "cloud", "qonnect.io/tier", "cloud");
        }
        return reported == null ? Map.of() : Map.of(LABEL, reported);
    }
}
