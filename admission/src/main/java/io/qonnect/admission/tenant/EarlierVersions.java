package io.qonnect.admission.tenant;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.VersionTopicKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What an application may return to, because one of its kept versions has it. Two things do not come back. What every
 * release has refused stays refused, so that a host name that the operator has taken away cannot be taken back. And
 * what the application has handed over belongs to the taker, so that a use cannot be multiplied by giving it away.
 *
 * @param violations the violations that may come back, by the generation that has them, newest first
 * @param forQuota the versions whose requests may come back: those since the last hand-over
 */
public record EarlierVersions(Map<Long, List<TenantViolation>> violations, List<Wish> forQuota) {
    public static final EarlierVersions NONE = new EarlierVersions(Map.of(), List.of());

    /**
     * Evaluates the kept versions of an application.
     *
     * @param current the newest version, which may be a deletion
     */
    public static EarlierVersions of(Tenant tenant, Wish current, List<Wish> kept) {
        NavigableMap<Long, Wish> byGeneration = new TreeMap<>(Comparator.reverseOrder());
        kept.forEach(version -> byGeneration.put(version.generation(), version));
        Map<Long, List<TenantViolation>> violations = new LinkedHashMap<>();
        List<Wish> forQuota = new ArrayList<>();
        KeptUses given = KeptUses.NONE;
        boolean hasGiven = false;
        Wish next = current;
        for (Wish version : byGeneration.tailMap(current.generation(), false).values().stream()
                .limit(VersionTopicKeys.COUNT - 1)
                .toList()) {
            ApplicationSpec spec = version.spec();
            if (spec != null) {
                List<TenantViolation> found = TenantCheck.violations(tenant, spec);
                if (isHandedOver(spec, next)) {
                    hasGiven = true;
                    given = given.plus(KeptUses.of(found)
                            .minus(next.wanted()
                                    .map(rest -> KeptUses.ofRunning(tenant, rest))
                                    .orElse(KeptUses.NONE)));
                }
                violations.put(version.generation(), returnable(found, given));
                if (!hasGiven) {
                    forQuota.add(version);
                }
            }
            next = version;
        }
        return new EarlierVersions(violations, forQuota);
    }

    /** Evaluates a version from a backup as an earlier version of an application that has been deleted since. */
    public static EarlierVersions ofBackup(Tenant tenant, Wish restored) {
        List<TenantViolation> found =
                TenantCheck.violations(tenant, restored.wanted().orElseThrow());
        return new EarlierVersions(Map.of(restored.generation(), returnable(found, KeptUses.NONE)), List.of(restored));
    }

    /** Returns the largest amount of each use that one of the versions has. */
    public KeptUses uses() {
        return violations.values().stream().map(KeptUses::of).reduce(KeptUses.NONE, KeptUses::maxWith);
    }

    private static boolean isHandedOver(ApplicationSpec spec, Wish next) {
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .map(ObjectIds::of)
                .anyMatch(next.transfersOrNone().to()::containsKey);
    }

    private static List<TenantViolation> returnable(List<TenantViolation> violations, KeptUses given) {
        return violations.stream()
                .filter(violation -> !violation.refusedByEveryRelease() && !given.has(violation.use()))
                .toList();
    }
}
