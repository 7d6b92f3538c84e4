package io.qonnect.client.status.risk;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A workload that mounts a claim of a component with {@code data}, and is no part of that component. A move leaves such a
 * workload with the old claim. Templates count rather than pods, because a CronJob has no pod between its runs.
 *
 * @param workload the workload, as {@link ObjectIds} names it
 * @param user the component that lists the workload
 * @param named the clusters that the affinity of that component names
 * @param owner the component with {@code data}
 */
record ForeignClaimUser(String workload, ComponentKey user, List<String> named, String claim, ComponentKey owner) {
    /** Returns the foreign users of the claims of a component with {@code data}. */
    static List<ForeignClaimUser> of(AppKey application, ComponentSpec owner, Map<AppKey, Wish> wishes) {
        ComponentKey ownerKey = application.component(owner.name());
        Set<String> owned = ObjectIds.listedBy(owner);
        List<ForeignClaimUser> users = new ArrayList<>();
        for (Wish wish : wishes.values()) {
            ApplicationSpec spec = wish.spec();
            // the reader refuses such a workload in the owner's application
            if (spec == null
                    || wish.application().equals(application)
                    || !wish.application().namespace().equals(application.namespace())) {
                continue;
            }
            for (ComponentSpec component : spec.components()) {
                ComponentKey user = wish.application().component(component.name());
                for (JsonNode manifest : component.manifests()) {
                    ClaimMountFinder.of(manifest).stream()
                            .filter(claim -> owned.stream().anyMatch(id -> ObjectIds.namesClaim(id, claim)))
                            .forEach(claim -> users.add(new ForeignClaimUser(
                                    ObjectIds.of(manifest),
                                    user,
                                    component.affinity().clusterNames(),
                                    claim,
                                    ownerKey)));
                }
            }
        }
        return users;
    }

    /** Returns the warning, which depends on where both components are. */
    Warning warning(Map<AppKey, Decision> decisions) {
        Optional<String> home = Optional.ofNullable(decisions.get(owner.application()))
                .map(decision -> decision.homes().get(owner.component()));
        List<String> running = Stream.ofNullable(decisions.get(user.application()))
                .flatMap(decision -> decision.copiesOf(user.component()).stream())
                .filter(copy -> copy.state().runs())
                .map(Copy::cluster)
                .toList();
        boolean excludesHome = !named.isEmpty() && home.filter(named::contains).isEmpty();
        List<String> apart = (running.isEmpty() && excludesHome ? named : running)
                .stream()
                        .filter(cluster -> !home.orElse(cluster).equals(cluster))
                        .toList();
        String kind = ObjectIds.kind(workload);
        String name = ObjectIds.name(workload);
        String using = DisplayFormatter.app(user.application());
        String owning = DisplayFormatter.app(owner.application());
        String shown = DisplayFormatter.plain(claim);
        return apart.isEmpty()
                ? WarningCode.CLAIM_USER_STAYS.of(kind, name, using, shown, owning, owner.component())
                : WarningCode.CLAIM_USER_APART.of(
                        kind,
                        name,
                        using,
                        shown,
                        owning,
                        owner.component(),
                        DisplayFormatter.firstNames(apart),
                        home.orElseThrow());
    }
}
