package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.ValueTrend;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Derives the {@link ClusterProfile} that a cluster would have after a simulated change, such as its loss. */
final class SimulatedProfileFactory {
    private SimulatedProfileFactory() {}

    /** Returns the profile that a cluster has at a later time, if its calendars and forecasts come true. */
    static ClusterProfile expectedAt(ClusterProfile profile, Instant time) {
        return profile.withEachFacts(facts -> facts.replaceAll((metric, fact) -> expectedAt(fact, time)));
    }

    private static Fact expectedAt(Fact fact, Instant time) {
        ValueTrend trend = fact.course();
        Double present = fact.value();
        if (trend == null || present == null || trend.outlook() != ValueTrend.Outlook.PastWeek) {
            return fact.at(time);
        }
        double value = trend.valueAt(time, present);
        ValueTrend.Range exact = ValueTrend.Range.of(value);
        List<ValueTrend.Step> later =
                trend.steps().stream().filter(step -> step.from().isAfter(time)).toList();
        return fact.withValue(value)
                .withCourse(new ValueTrend(trend.until(), exact, exact, null, trend.outlook(), later, trend.later()));
    }

    static ClusterProfile silent(ClusterProfile profile) {
        return copy(profile, profile.cluster(), profile.cordoned(), "it is lost.", profile.capacity());
    }

    static ClusterProfile with(ClusterProfile profile, Capacity capacity) {
        return copy(profile, profile.cluster(), profile.cordoned(), profile.notReadyReason(), capacity);
    }

    /** Returns the profile of a ready, uncordoned cluster with the same values as the profile {@code template}. */
    static ClusterProfile cloneProfile(ClusterProfile template, String name, Capacity capacity) {
        return copy(template, name, false, null, capacity);
    }

    private static ClusterProfile copy(
            ClusterProfile original, String name, boolean cordoned, @Nullable String notReady, Capacity capacity) {
        return new ClusterProfile(
                name,
                original.registered(),
                original.tier(),
                original.region(),
                original.gatewayAddress(),
                original.labels(),
                cordoned,
                notReady == null,
                notReady,
                original.facts(),
                capacity,
                original.incarnation(),
                original.sequence(),
                original.pools(),
                original.untrustedLabels(),
                original.onlyNamedSecrets());
    }
}
