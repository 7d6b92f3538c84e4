package io.qonnect.client.status.component;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimPolicy;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A PersistentVolumeClaim in one cluster, which an application uses or has lately given up.
 *
 * @param application the application that uses or had the claim
 * @param claim name of the claim; the claims from one template of a StatefulSet are one, such as {@code data-db-*}
 * @param cluster the cluster that has the claim
 * @param state how the application comes to have the claim
 * @param components the components that use the claim there
 * @param policy what {@code spec.claims} says of the claim, or the default; null = the claim is not in use
 * @param expires when the claim is deleted; null = the claim stays
 */
public record ClaimStatus(
        AppKey application,
        String claim,
        String cluster,
        State state,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> components,
        @Nullable ClaimPolicy policy,
        @Nullable Instant expires) {

    private static final Comparator<ClaimStatus> ORDER = Comparator.comparing(ClaimStatus::application)
            .thenComparing(ClaimStatus::claim)
            .thenComparing(ClaimStatus::cluster);

    /** The states of a claim. */
    public enum State {
        /** A component lists the claim, or its StatefulSet creates it. */
        Listed,
        /** Pods use the claim, which somebody else or an operator has created. */
        Unlisted,
        /** The component has left the cluster, and the claim stays there with its data. */
        Kept,
        /** The data has moved on, and the claim is an old copy. */
        Old,
        /** No application has the claim any more, and its agent keeps it for a while. */
        Expiring
    }

    /** Returns the claims of all applications, also of deleted ones. */
    public static List<ClaimStatus> all(FederationView view) {
        return Stream.concat(
                        view.wishes().keySet().stream().flatMap(application -> inUse(view, application).stream()),
                        expiring(view).stream())
                .sorted(ORDER)
                .toList();
    }

    /** Returns the claims of one application. */
    public static List<ClaimStatus> of(FederationView view, AppKey application) {
        return Stream.concat(
                        inUse(view, application).stream(),
                        expiring(view).stream().filter(claim -> claim.application.equals(application)))
                .sorted(ORDER)
                .toList();
    }

    /** Returns the claims that agents keep as a safety net. */
    public static List<ClaimStatus> expiring(FederationView view) {
        return view.expiringClaims().entrySet().stream()
                .flatMap(kept -> kept.getValue().stream()
                        .map(claim -> new ClaimStatus(
                                claim.application(),
                                claim.name(),
                                kept.getKey(),
                                State.Expiring,
                                List.of(),
                                null,
                                claim.expires())))
                .sorted(ORDER)
                .toList();
    }

    private static List<ClaimStatus> inUse(FederationView view, AppKey application) {
        ApplicationSpec spec = CurrentSpec.of(application, view.wishes()).orElse(null);
        Decision decision = view.decisionState().decision(application).orElse(null);
        if (spec == null || decision == null) {
            return List.of();
        }
        ClaimUsage usage = new ClaimUsage(spec);
        Map<String, Map<String, List<String>>> usersByClusterAndClaim = new TreeMap<>();
        // claims stay in use while their component is stopped for a move
        for (Copy copy : decision.copies().stream()
                .filter(c ->
                        c.state().runs() || (c.data() != null && c.data().kind().copies()))
                .toList()) {
            SortedSet<String> names = new TreeSet<>(usage.listed(copy.component()));
            names.addAll(usage.borrowed(copy.component()));
            view.report(copy.cluster(), application.component(copy.component()))
                    .ifPresent(report -> report.claims().forEach(name -> names.add(usage.asListed(name))));
            names.forEach(name -> usersByClusterAndClaim
                    .computeIfAbsent(copy.cluster(), none -> new TreeMap<>())
                    .computeIfAbsent(name, none -> new ArrayList<>())
                    .add(copy.component()));
        }
        List<ClaimStatus> claims = new ArrayList<>();
        usersByClusterAndClaim.forEach((cluster, byClaim) -> byClaim.forEach((name, users) -> {
            boolean listed = users.stream().anyMatch(user -> usage.listed(user).contains(name));
            claims.add(new ClaimStatus(
                    application,
                    name,
                    cluster,
                    listed ? State.Listed : State.Unlisted,
                    users,
                    spec.claimPolicy(name).orElse(ClaimPolicy.Pinned),
                    null));
        }));
        decision.kept().stream()
                .filter(kept -> !decision.isOldCopy(kept))
                .forEach(kept -> namesOf(kept, decision).stream()
                        .filter(name -> !usersByClusterAndClaim
                                .getOrDefault(kept.cluster(), Map.of())
                                .containsKey(name))
                        .forEach(name -> claims.add(new ClaimStatus(
                                application, name, kept.cluster(), State.Kept, List.of(), null, null))));
        for (String component : decision.data().keySet()) {
            ComponentDataStatus.of(view, application.component(component)).stream()
                    .flatMap(data -> data.oldClaims().stream())
                    .forEach(old -> usage.listed(component).stream()
                            .filter(name -> !usersByClusterAndClaim
                                    .getOrDefault(old.cluster(), Map.of())
                                    .containsKey(name))
                            .forEach(name -> claims.add(new ClaimStatus(
                                    application, name, old.cluster(), State.Old, List.of(), null, old.until()))));
        }
        return claims;
    }

    /** Returns the claims that a copy has left. Those that an operator created are known only by the agent's text. */
    private static List<String> namesOf(RetainedVolumeClaims kept, Decision decision) {
        List<String> listed = decision.objectsOf(kept.component(), kept.cluster()).all().stream()
                .filter(ObjectIds::isClaim)
                .map(ObjectIds::name)
                .toList();
        return listed.isEmpty() ? List.of(kept.claims()) : listed;
    }
}
