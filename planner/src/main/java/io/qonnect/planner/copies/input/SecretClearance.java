package io.qonnect.planner.copies.input;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSecrets;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.qos.filter.ClusterAttributes;
import io.qonnect.qos.filter.RejectionCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says whether a cluster may be sent the Secrets that a component has in the newest wish. Every rule that starts a copy
 * or brings one to the newest wish asks this class, and no other command carries manifests of that wish.
 *
 * <p>A cluster is cleared by the component's declaration: its tiers, its affinity and its tenant's clusters. Outside the
 * declaration, a cluster is cleared only while a copy there has Secrets from an earlier decision, as when data keeps a
 * component in a tier that it no longer lists. No report of running copies, claims or Jobs clears a cluster. Sealed Secrets also need the keys of the lead and of the cluster's agent.
 */
public record SecretClearance(PlanningInput input) {
    public boolean allows(ComponentSpec component, String cluster) {
        return refusal(component, cluster).isEmpty();
    }

    /** Returns why a cluster must not get a component's Secrets; empty = it may, or the component has none. */
    public Optional<ExclusionReason> refusal(ComponentSpec component, String cluster) {
        return mismatch(component, cluster)
                .filter(reason -> ComponentSecrets.hasAny(component) && !isEntrusted(component, cluster))
                .or(() -> input.missingKey(component.name(), cluster));
    }

    private Optional<ExclusionReason> mismatch(ComponentSpec component, String cluster) {
        ClusterAttributes attributes = input.facts().attributes(cluster).orElse(null);
        if (attributes == null) {
            return Optional.of(new ExclusionReason(RejectionCode.NOT_REGISTERED, cluster + " is not registered."));
        }
        return attributes
                .mismatchForSecrets(component)
                .or(() -> podsOf(component)
                        .filter(pods -> !isEntrusted(pods, cluster))
                        .flatMap(attributes::mismatchForSecrets))
                .map(no -> new ExclusionReason(no.code(), no.text()));
    }

    /** Returns the component whose declaration also bounds an entry. An entry that names no cluster would allow all. */
    private Optional<ComponentSpec> podsOf(ComponentSpec component) {
        return Optional.ofNullable(component.entry())
                .filter(entry -> component.affinity().asWritten().equals(ClusterAffinity.ANY))
                .map(EntrySpec::of)
                .flatMap(input.spec()::component);
    }

    /**
     * Whether a decision has given the cluster Secrets for a component, or for one whose objects it takes over. A user
     * ends that trust by ruling the cluster out by name, even if a Job or a pause still holds the copy there.
     */
    private boolean isEntrusted(ComponentSpec component, String cluster) {
        Decision current = input.current();
        Copy own = current == null ? null : current.copy(component.name(), cluster);
        boolean runs = own != null && own.state().runs();
        if (current != null
                && (isHomeOfMovingData(current, component, cluster, runs)
                        || mayGetDataBack(current, component, cluster))) {
            return true;
        }
        if (isRuledOutByName(component, cluster) || lacksNaming(component, cluster)) {
            return false;
        }
        if (current != null && runs && hadSecrets(current.objectsOf(component.name(), cluster), component)) {
            return true;
        }
        Set<String> listed = ObjectIds.listedBy(component);
        return otherCopies(component, cluster)
                .anyMatch(donor -> hasSecrets(donor, component)
                        && donor.all().stream().anyMatch(id -> listed.contains(id) && ObjectIds.needsHandover(id)));
    }

    /** Whether the user has ruled a cluster out by name. That counts for an entry if its pods exclude the cluster, or if it follows pods that name other clusters. */
    private boolean isRuledOutByName(ComponentSpec component, String cluster) {
        EntrySpec entry = component.entry();
        boolean follows = entry != null && entry.policy() == EntrySpec.Policy.Follows;
        return !component.affinity().asWritten().allows(cluster)
                || podsOf(component)
                        .map(pods -> pods.affinity().asWritten())
                        .filter(affinity -> follows
                                ? !affinity.allows(cluster)
                                : affinity.exclude().contains(cluster))
                        .isPresent();
    }

    /** Whether a cluster gets only named Secrets, and the component does not name it. An entry counts as its pods do. */
    private boolean lacksNaming(ComponentSpec component, String cluster) {
        return input.facts()
                .attributes(cluster)
                .flatMap(attributes ->
                        attributes.namingMismatch(podsOf(component).orElse(component)))
                .isPresent();
    }

    /** Whether a running copy has Secrets. The decisions of early releases record no objects, and are trusted. */
    private static boolean hadSecrets(CopyObjects objects, ComponentSpec component) {
        return objects.all().isEmpty() || hasSecrets(objects, component);
    }

    private static boolean hasSecrets(CopyObjects objects, ComponentSpec component) {
        List<String> carriers = ComponentSecrets.ids(component);
        return objects.all().stream().anyMatch(id -> ComponentSecrets.isSecret(id) || carriers.contains(id));
    }

    /** Returns the objects that other components, and the applications that give objects, have in a cluster. */
    private Stream<CopyObjects> otherCopies(ComponentSpec component, String cluster) {
        Stream<CopyObjects> own = Stream.ofNullable(input.current())
                .flatMap(decision -> decision.objects().stream())
                .filter(objects -> !objects.component().equals(component.name()));
        Stream<CopyObjects> given = input.wish().transfersOrNone().from().values().stream()
                .distinct()
                .flatMap(giver -> Stream.ofNullable(input.other(giver).decision()))
                .flatMap(decision -> decision.objects().stream());
        return Stream.concat(own, given).filter(objects -> objects.cluster().equals(cluster));
    }

    /** Whether a component has run in a cluster, and needs the store's keys there to take its data away. */
    private static boolean isHomeOfMovingData(Decision current, ComponentSpec component, String cluster, boolean runs) {
        return component.data() != null
                && cluster.equals(current.homes().get(component.name()))
                && (runs
                        || current.data()
                                        .getOrDefault(component.name(), DataStatus.NONE)
                                        .stay()
                                > 0
                        // only a copy that a decision has started lists claims, and a lead of an earlier release keeps
                        // that list
                        || current.objectsOf(component.name(), cluster).all().stream()
                                .anyMatch(ObjectIds::isClaim));
    }

    /** Whether a cluster has run the newest version until a move that has not ended, and so has had all its Secrets. */
    private boolean mayGetDataBack(Decision current, ComponentSpec component, String cluster) {
        Transfer move = current.transfer(component.name());
        return move != null
                && move.generation() == input.wish().generation()
                && cluster.equals(move.goesBack() ? move.destination() : move.source());
    }
}
