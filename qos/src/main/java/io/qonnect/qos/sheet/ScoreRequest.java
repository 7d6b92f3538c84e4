package io.qonnect.qos.sheet;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All inputs of a score sheet.
 *
 * @param application application key
 * @param generation generation of the wish
 * @param spec accepted spec of that generation
 * @param profiles profiles of all known clusters, one each, in any order
 * @param profileOffset highest offset of {@code cluster-profiles} that the profiles include
 * @param present clusters that have a copy or prepare one, by component
 * @param full clusters that the lead tried without success, by component; they are scored but not listed
 * @param timing what the judgement of moves needs beyond the profiles
 */
public record ScoreRequest(
        AppKey application,
        long generation,
        ApplicationSpec spec,
        Collection<ClusterProfile> profiles,
        long profileOffset,
        Map<String, Set<String>> present,
        Map<String, Set<String>> full,
        Timing timing) {

    /** Creates a request for which no time is known, as for profiles without readings. */
    public ScoreRequest(
            AppKey application,
            long generation,
            ApplicationSpec spec,
            Collection<ClusterProfile> profiles,
            long profileOffset,
            Map<String, Set<String>> present,
            Map<String, Set<String>> full) {
        this(application, generation, spec, profiles, profileOffset, present, full, Timing.at(Instant.EPOCH));
    }
    /** Returns the request with the values that the calendars have now. */
    ScoreRequest byCalendars() {
        List<ClusterProfile> now =
                profiles.stream().map(profile -> profile.at(timing.now())).toList();
        return new ScoreRequest(application, generation, spec, now, profileOffset, present, full, timing);
    }

    Set<String> presentOf(String component) {
        return present.getOrDefault(component, Set.of());
    }

    /**
     * Returns the clusters that the sheet must list for a component. One that has no copy may take over the objects of
     * another component, so the lead needs to know whether their clusters are allowed. A smaller federation has all its candidates listed anyway.
     */
    Set<String> listedFor(String component) {
        Set<String> own = presentOf(component);
        return own.isEmpty() && profiles.size() > SheetListing.CANDIDATES
                ? present.values().stream().flatMap(Set::stream).collect(Collectors.toSet())
                : own;
    }

    Set<String> fullOf(String component) {
        return full.getOrDefault(component, Set.of());
    }
}
