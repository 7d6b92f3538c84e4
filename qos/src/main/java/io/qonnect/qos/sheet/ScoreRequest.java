package io.qonnect.qos.sheet;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.charge.Demand;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All inputs of a score sheet.
 *
 * @param application application key
 * @param generation version number of the application
 * @param spec accepted spec of that generation
 * @param profiles profiles of all known clusters, one each, in any order
 * @param profileOffset highest offset of {@code cluster-profiles} that the profiles include
 * @param present clusters that run or are starting the component, by component
 * @param full clusters that the leader tried without success, by component; they are scored but not listed
 * @param timing the current time and the history that are needed to evaluate moves
 * @param demands what the pods that run ask of nodes, by component; absent = what the manifests ask
 * @param slots the clusters of each numbered slot, by component; absent = all of its clusters are in one slot
 */
public record ScoreRequest(
        AppKey application,
        long generation,
        ApplicationSpec spec,
        Collection<ClusterProfile> profiles,
        long profileOffset,
        Map<String, Set<String>> present,
        Map<String, Set<String>> full,
        ScoringTimeContext timing,
        Map<String, Demand> demands,
        Map<String, List<Set<String>>> slots) {

    /**
     * Returns a copy of the request in which values that were announced in advance have taken effect. For example, a
     * request at 14:00 uses the price announced for 14:00, even if the {@link ClusterProfile} was written earlier.
     */
    ScoreRequest withCurrentCalendarValues() {
        return withProfiles(
                profiles.stream().map(profile -> profile.at(timing.now())).toList());
    }

    public ScoreRequest withProfiles(List<ClusterProfile> others) {
        return new ScoreRequest(
                application, generation, spec, others, profileOffset, present, full, timing, demands, slots);
    }

    /** Returns the demand by which clusters are compared for a component. A sleeping component is compared as it would wake. */
    public Demand demandOf(ComponentSpec component) {
        Demand running = demands.get(component.name());
        Demand demand = running == null ? Demand.of(component) : running;
        return (demand.isAsleep() ? demand.running(component.totalRequest()) : demand)
                .comparedBy(spec.qos().algorithm());
    }

    Set<String> presentOf(String component) {
        return present.getOrDefault(component, Set.of());
    }

    /**
     * Returns the clusters that must stay in a component's list of candidates when {@link ScoreSheetTruncator} shortens
     * that list. Normally, these are the clusters that host the component.
     *
     * <p>A component that runs nowhere yet may take over Kubernetes objects from another component of the application.
     * The leader must then know whether it may run where those objects are, so the clusters of all components are
     * returned. This is skipped if there are so few clusters that all can be listed.
     */
    Set<String> listedFor(String component) {
        Set<String> own = presentOf(component);
        return own.isEmpty() && profiles.size() > ScoreSheetTruncator.CANDIDATES ? chosenClusters() : own;
    }

    Set<String> fullOf(String component) {
        return full.getOrDefault(component, Set.of());
    }

    /** Returns the clusters that host any component, except those that are only sites. Sites are not chosen by scores. */
    Set<String> chosenClusters() {
        return present.keySet().stream()
                .flatMap(component -> chosenFor(component).stream())
                .collect(Collectors.toSet());
    }

    /** Returns the clusters of a component's numbered slots. */
    Set<String> chosenFor(String component) {
        return slotsOf(component).stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /** Returns the clusters of each numbered slot of a component. A slot that has several is moving. */
    List<Set<String>> slotsOf(String component) {
        return slots.getOrDefault(component, List.of(presentOf(component)));
    }
}
