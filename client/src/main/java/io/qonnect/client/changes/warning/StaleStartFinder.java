package io.qonnect.client.changes.warning;

import io.qonnect.admission.change.ObjectDeletion;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.copies.facts.ComponentData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the components that a version would start without their newest known data. Each site has data of its own, and is left out. */
final class StaleStartFinder {
    private final AppKey application;
    private final ApplicationSpec wanted;
    private final ClaimUsage wantedClaims;
    private final FederationView view;

    StaleStartFinder(AppKey application, ApplicationSpec wanted, FederationView view) {
        this.application = application;
        this.wanted = wanted;
        this.wantedClaims = new ClaimUsage(wanted);
        this.view = view;
    }

    /** Returns a warning for each component that leaves the data which the version in force has. */
    List<Warning> ofChange(ApplicationSpec inForce, Decision decision) {
        ClaimUsage claimsInForce = new ClaimUsage(inForce);
        List<String> destroyed = ObjectDeletion.destroyedClaims(ObjectDeletion.of(inForce, wanted));
        List<Warning> warnings = new ArrayList<>();
        for (ComponentSpec next : wanted.singleComponents()) {
            decision.homes().forEach((holder, home) -> {
                Set<String> held = claimsInForce.listed(holder);
                boolean same = holder.equals(next.name());
                // a home without listed claims has unlisted ones, or those of an operator
                boolean usesData = held.isEmpty() ? same : pinningClaims(next).anyMatch(held::contains);
                if (usesData && next.data() == null && !ComponentData.wantsDataIn(next, home)) {
                    warnings.add(leavesHome(next, holder, home, decision));
                } else if (same) {
                    replacesClaims(next, held, destroyed).ifPresent(warnings::add);
                }
            });
        }
        return warnings;
    }

    private static Warning leavesHome(ComponentSpec next, String holder, String home, Decision decision) {
        List<String> outdated = decision.kept().stream()
                .filter(left ->
                        left.component().equals(holder) && next.affinity().allows(left.cluster()))
                .map(RetainedVolumeClaims::cluster)
                .toList();
        return (isConfinedTo(next, outdated) ? WarningCode.STARTS_OUTDATED : WarningCode.STARTS_EMPTY)
                .of(next.name(), String.join(" or ", outdated), home);
    }

    /** Describes claims that give way to others without being deleted, as when a StatefulSet is renamed. */
    private Optional<Warning> replacesClaims(ComponentSpec next, Set<String> held, List<String> destroyed) {
        List<String> unused = held.stream()
                .filter(claim -> wanted.pins(claim)
                        && !destroyed.contains(claim)
                        && !claimsOf(wanted).contains(claim))
                .toList();
        List<String> added =
                pinningClaims(next).filter(claim -> !held.contains(claim)).toList();
        return unused.isEmpty() || added.isEmpty()
                ? Optional.empty()
                : Optional.of(WarningCode.CLAIMS_REPLACED.of(next.name(), unused, added));
    }

    /**
     * Returns a warning for each claim that was left in its cluster unmanaged, and that this version lists again.
     *
     * @param versions the application's kept versions, newest first
     */
    List<Warning> ofUnmanagedClaims(List<Wish> versions) {
        return wanted.singleComponents().stream()
                .flatMap(next -> pinningClaims(next).flatMap(claim -> ofUnmanagedClaim(next, claim, versions).stream()))
                .toList();
    }

    private Optional<Warning> ofUnmanagedClaim(ComponentSpec next, String claim, List<Wish> versions) {
        int lastUse = (int) versions.stream()
                .takeWhile(version -> version.wanted()
                        .filter(spec -> claimsOf(spec).contains(claim))
                        .isEmpty())
                .count();
        if (lastUse == 0 || lastUse == versions.size()) {
            return Optional.empty();
        }
        Wish removal = versions.get(lastUse - 1);
        return ObjectDeletion.ofGiver(versions.get(lastUse).wanted().orElseThrow(), removal).stream()
                .filter(left -> ObjectIds.namesClaim(left.object(), claim) && (left.kept() || removal.orphan()))
                .findFirst()
                .flatMap(left -> missesClaim(
                        next,
                        claim,
                        removal,
                        view.lastHomes().before(application.component(left.component()), removal.generation())));
    }

    private static Optional<Warning> missesClaim(
            ComponentSpec next, String claim, Wish removal, Optional<String> cluster) {
        if (cluster.filter(known -> known.equals(next.movedTo()) || isConfinedTo(next, List.of(known)))
                .isPresent()) {
            return Optional.empty();
        }
        return Optional.of(WarningCode.CLAIM_UNMANAGED.of(
                next.name(),
                removal.deleted() ? "The deletion of the application" : "Generation " + removal.generation(),
                claim,
                cluster.orElse("its cluster"),
                cluster.orElse("that cluster")));
    }

    private Stream<String> pinningClaims(ComponentSpec component) {
        return Stream.concat(
                        wantedClaims.listed(component.name()).stream(),
                        wantedClaims.unlisted(component.name()).stream())
                .filter(wanted::pins);
    }

    /** Returns the claims that a version lists or mounts. */
    static Set<String> claimsOf(ApplicationSpec spec) {
        ClaimUsage usage = new ClaimUsage(spec);
        return spec.components().stream()
                .map(ComponentSpec::name)
                .flatMap(name -> Stream.concat(usage.listed(name).stream(), usage.borrowed(name).stream()))
                .collect(Collectors.toSet());
    }

    private static boolean isConfinedTo(ComponentSpec component, List<String> clusters) {
        return !component.affinity().clusterNames().isEmpty()
                && clusters.containsAll(component.affinity().clusterNames());
    }
}
