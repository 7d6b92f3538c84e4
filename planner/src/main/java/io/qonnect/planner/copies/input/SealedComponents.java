package io.qonnect.planner.copies.input;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.seal.Envelope;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.planner.selection.ExclusionReason;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The components of a wish whose commands carry sealed values. It is made once for each wish, because finding the values walks all manifests.
 *
 * @param keyIds for each such component, the keys that open its values
 */
public record SealedComponents(Map<String, Set<String>> keyIds) {
    public static final SealedComponents NONE = new SealedComponents(Map.of());

    /** Stands for the key of a value whose header is unreadable. No keyring has it. */
    private static final String UNREADABLE = "(unreadable)";

    public static SealedComponents of(Wish wish) {
        ApplicationSpec spec = wish.spec();
        if (spec == null || !SealedSpecs.hasSealedValues(spec)) {
            return NONE;
        }
        Map<String, Set<String>> keyIds = new TreeMap<>();
        for (ComponentSpec component : spec.components()) {
            Stream.concat(component.manifests().stream(), spec.sharedManifests(component).stream())
                    .flatMap(manifest -> SecretSealer.sealedValues(manifest).stream())
                    .forEach(value -> keyIds.computeIfAbsent(component.name(), none -> new TreeSet<>())
                            .add(keyId(value)));
        }
        return new SealedComponents(keyIds);
    }

    private static String keyId(SealedValue value) {
        try {
            return Envelope.parse(value.jwe()).keyId();
        } catch (SealException malformed) {
            return UNREADABLE;
        }
    }

    public boolean has(String component) {
        return keyIds.containsKey(component);
    }

    /** Returns why no command with a component's sealed values can be sent to a cluster; empty = one can, or it has none. */
    public Optional<ExclusionReason> obstacle(String component, String cluster, PlanningContext facts) {
        if (!has(component)) {
            return Optional.empty();
        }
        Optional<String> missing = keyIds.getOrDefault(component, Set.of()).stream()
                .filter(id -> !facts.hasKey(id))
                .findFirst();
        if (missing.isPresent()) {
            return Optional.of(new ExclusionReason(
                    PendingReason.KEY_MISSING.code(),
                    "The lead lacks the key " + missing.get() + ", which opens the Secrets of " + component + "."));
        }
        // a cluster without any heartbeat is not ready, and gets no command for that reason
        HeartbeatGap gap = facts.silence(cluster);
        return gap == null || gap.last().publicKey() != null
                ? Optional.empty()
                : Optional.of(new ExclusionReason(
                        PendingComponent.NO_AGENT_KEY,
                        "The agent of " + cluster + " has no key for the sealed Secrets of " + component + "."));
    }
}
