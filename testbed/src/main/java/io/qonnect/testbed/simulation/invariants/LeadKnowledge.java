package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The reports that each lead has read, with gaps and blips bridged. While a lead has seen a disturbed report only for
 * a short time, the report before it still counts. A lead that has read no earlier report cannot know better, so the
 * disturbed report counts then.
 */
public final class LeadKnowledge {

    /** For how long a lead must bridge a gap. Longer than any gap, because leads read with a delay. */
    private static final long GAP_BRIDGED_FOR = 250 * DiscreteEventEngine.MS;

    private static final long BLIP_BRIDGED_FOR = 500 * DiscreteEventEngine.MS;

    /**
     * A lead's knowledge of a copy.
     *
     * @param report the report that counts; null = none
     * @param bridged the gap or blip in the lead's newest report, if {@code report} is the one before it; else null
     * @param heard whether the lead received the heartbeats of the copy's cluster
     */
    record CopyView(
            @Nullable ComponentReport report, @Nullable Fault bridged, boolean heard) {

        boolean blips() {
            return bridged == Fault.ReadinessBlip;
        }

        /** Returns the invariant to name if a decision ignores this view. */
        Invariant blame(Invariant otherwise) {
            return bridged != null ? Invariant.Blip : otherwise;
        }

        boolean says(Predicate<ComponentReport> fact) {
            return report != null && fact.test(report);
        }

        boolean isAvailable(Copy copy) {
            return says(last ->
                    last.condition() == CopyCondition.Available && !last.stamp().isBelow(copy.stamp()));
        }
    }

    /** The reports under one key that a lead has read. */
    private static final class Reports<T> {
        @Nullable
        T newest;

        @Nullable
        T undisturbed;

        long disturbedSince;

        @Nullable
        Fault disturbance;
    }

    private final SimEnvironment world;
    private final IdentityHashMap<Object, Fault> disturbances = new IdentityHashMap<>();

    /** The reports by lead/cluster/component, and by lead/cluster/application. */
    private final Map<String, Reports<ComponentReport>> copies = new HashMap<>();

    private final Map<String, Reports<LinkReport>> links = new HashMap<>();

    /** The lead's knowledge of the previous decision's copies when it decided, by term/sequence/component/cluster. */
    private final Map<String, CopyView> whenDecided = new HashMap<>();

    LeadKnowledge(SimEnvironment world) {
        this.world = world;
    }

    /** Marks a component's or a link's report as the result of a gap or a blip. */
    public void disturbed(Object report, Fault fault) {
        disturbances.put(report, fault);
    }

    public void read(String lead, String cluster, Report report) {
        ComponentReport copy = report.component();
        if (copy != null) {
            add(copies.computeIfAbsent(key(lead, cluster, copy.component()), none -> new Reports<>()), copy);
        }
        LinkReport link = report.links();
        if (link != null) {
            add(links.computeIfAbsent(key(lead, cluster, link.application()), none -> new Reports<>()), link);
        }
    }

    private <T> void add(Reports<T> reports, T report) {
        if (reports.disturbance == null) {
            reports.disturbedSince = world.engine.now();
        }
        reports.newest = report;
        reports.disturbance = disturbances.get(report);
        if (reports.disturbance == null) {
            reports.undisturbed = report;
        }
    }

    /** Forgets everything that a lead has read, because the lead was killed. */
    public void forget(String lead) {
        copies.keySet().removeIf(key -> key.startsWith(lead + "/"));
        links.keySet().removeIf(key -> key.startsWith(lead + "/"));
    }

    private boolean isBridged(Reports<?> reports) {
        long limit = reports.disturbance == Fault.ReportGap ? GAP_BRIDGED_FOR : BLIP_BRIDGED_FOR;
        return reports.disturbance != null
                && reports.undisturbed != null
                && world.engine.now() - reports.disturbedSince < limit;
    }

    /**
     * Records what a lead knows as it makes a decision.
     *
     * @param isHeard tests whether the lead receives a cluster's heartbeats
     */
    public void decided(Decision before, Decision after, Predicate<String> isHeard) {
        AppKey app = Objects.requireNonNull(after.application());
        for (Copy copy : before.copies()) {
            Reports<ComponentReport> reports = copies.getOrDefault(
                    key(after.lead(), copy.cluster(), app.component(copy.component())), new Reports<>());
            boolean bridged = isBridged(reports);
            whenDecided.put(
                    key(after, copy),
                    new CopyView(
                            bridged ? reports.undisturbed : reports.newest,
                            bridged ? reports.disturbance : null,
                            isHeard.test(copy.cluster())));
        }
    }

    /** Returns what the lead knew of a copy of the previous decision when it made {@code after}. */
    CopyView of(Decision after, Copy copy) {
        return whenDecided.getOrDefault(key(after, copy), new CopyView(null, null, false));
    }

    /** Whether a Service had endpoints in a cluster until a blip that the lead must still bridge. */
    boolean exportedUntilBlip(String lead, AppKey app, String cluster, String service) {
        Reports<LinkReport> reports = links.getOrDefault(key(lead, cluster, app), new Reports<>());
        return isBridged(reports)
                && Objects.requireNonNull(reports.undisturbed).exports().containsKey(service)
                && ServiceEndpoints.NONE.equals(
                        Objects.requireNonNull(reports.newest).exports().get(service));
    }

    private static String key(String lead, String cluster, Object subject) {
        return lead + "/" + cluster + "/" + subject;
    }

    private static String key(Decision decision, Copy copy) {
        return decision.term() + "/" + decision.seq() + "/" + copy.component() + "/" + copy.cluster();
    }
}
