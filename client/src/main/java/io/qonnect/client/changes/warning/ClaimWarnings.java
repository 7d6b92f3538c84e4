package io.qonnect.client.changes.warning;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.risk.SharedClaimFinder;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ExpiringClaim;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Remarks on where a version keeps its data. The claims that an operator creates are not known before they exist. */
final class ClaimWarnings {
    private final ApplicationSpec spec;
    private final ClaimUsage usage;

    ClaimWarnings(ApplicationSpec spec) {
        this.spec = spec;
        this.usage = new ClaimUsage(spec);
    }

    /** Returns the warnings that follow from the document alone. */
    List<Warning> ofDocument() {
        return Stream.of(unlistedClaims(), splitClaims(), emptyDirStores())
                .flatMap(List::stream)
                .toList();
    }

    /** Whether a claim keeps the component in its cluster: one that it uses, or that a component beside it uses. */
    boolean isPinned(String component) {
        return spec.component(component).map(ComponentSpec::data).isEmpty()
                && Stream.concat(Stream.of(component), usage.groupOf(component).stream())
                        .flatMap(
                                member -> Stream.concat(usage.listed(member).stream(), usage.borrowed(member).stream()))
                        .anyMatch(spec::pins);
    }

    private List<Warning> unlistedClaims() {
        Map<String, List<String>> users = new TreeMap<>();
        for (ComponentSpec component : spec.components()) {
            usage.unlisted(component.name()).stream()
                    .filter(claim -> spec.claimPolicy(claim).isEmpty())
                    .forEach(claim -> users.computeIfAbsent(claim, none -> new ArrayList<>())
                            .add(component.name()));
        }
        return users.entrySet().stream()
                .map(use -> WarningCode.CLAIM_UNLISTED.of(use.getKey(), String.join(" and ", use.getValue())))
                .toList();
    }

    private List<Warning> splitClaims() {
        return SharedClaimFinder.apart(
                        spec, usage, (one, other) -> usage.groupOf(one).contains(other))
                .stream()
                .map(split -> WarningCode.CLAIM_SPLIT.of(split.component(), split.other(), split.claim()))
                .toList();
    }

    private List<Warning> emptyDirStores() {
        List<Warning> warnings = new ArrayList<>();
        for (ComponentSpec component : spec.components()) {
            for (JsonNode manifest : component.manifests()) {
                String id = ObjectIds.of(manifest);
                for (EmptyDirStoreFinder.Store store : EmptyDirStoreFinder.of(manifest)) {
                    warnings.add(WarningCode.DATA_IN_EMPTY_DIR.of(
                            ObjectIds.kind(id),
                            ObjectIds.name(id),
                            DisplayFormatter.plain(store.path()),
                            DisplayFormatter.plain(store.volume())));
                }
            }
        }
        return warnings;
    }

    /** Returns the component that lists a claim, which may be one of a StatefulSet's; empty = none lists it. */
    Optional<String> componentListing(String claim) {
        return spec.components().stream()
                .map(ComponentSpec::name)
                .filter(component -> usage.listed(component).contains(usage.asListed(claim)))
                .findFirst();
    }

    /** Returns the warning for an expiring claim whose data this version would get; empty = it would not. */
    Optional<Warning> ofExpiring(AppKey application, String cluster, ExpiringClaim claim) {
        return componentListing(claim.name())
                .filter(component -> claim.application().namespace().equals(application.namespace()))
                .map(component -> WarningCode.OLD_CLAIM_REUSED.of(
                        DisplayFormatter.plain(claim.name()),
                        DisplayFormatter.app(claim.application()),
                        cluster,
                        claim.expires().truncatedTo(ChronoUnit.SECONDS),
                        component,
                        application.namespace()));
    }
}
