package io.qonnect.planner.dryrun;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.NetworkReport.Connection;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.lead.Arrival;
import io.qonnect.planner.lead.Effect;
import io.qonnect.planner.lead.FirstMeasurements;
import io.qonnect.planner.lead.Input;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.Settings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Computes what the leader would decide if a wish were accepted now. Runs a separate {@link LeadCore} on the records of
 * the topics, and writes nothing. No I/O; use one instance per request.
 *
 * <p>The result may differ from the real decision: this instance does not know for how long returned clusters have been
 * alive, or which other applications are waiting to move.
 */
public final class DryRunLead {
    private static final String NAME = "rehearsal";

    /**
     * Maximum number of sheets that are requested. A sheet lists 32 clusters; if none of them has capacity, the next
     * ones are requested.
     */
    private static final int MAX_SHEETS = 32;

    private final Settings settings;
    private final LeadCore core;
    private final Instant at;
    private final Map<String, Report> heartbeats = new TreeMap<>();
    private final TreeSet<String> ready = new TreeSet<>();
    private long nanos;

    /**
     * @param systemId installation id in the decision log
     * @param at time to use in the decisions
     */
    public DryRunLead(String systemId, Instant at) {
        settings = Settings.defaults(systemId, NAME);
        core = new LeadCore(settings);
        this.at = at;
    }

    /** Adds a record of {@code decisions}. All records must be added in the order of the log. */
    public void decision(long offset, Decision decision) {
        give(new Input.DecisionRead(offset, decision));
    }

    /** Adds a record of {@code decisions} that cannot be read. */
    public void unreadableDecision(long offset) {
        give(new Input.DecisionUnreadable(offset));
    }

    /** Adds the newest registration of a cluster. */
    public void registration(ClusterRegistration registration) {
        give(new Input.RegistrationRead(registration.name(), registration));
    }

    /** Adds the newest profile of a cluster, which also says whether the cluster is alive. */
    public void profile(ClusterProfile profile) {
        give(new Input.ProfileRead(profile));
        if (profile.ready()) {
            ready.add(profile.cluster());
        }
    }

    /** Adds a record of {@code reports.<cluster>}, in the order of that topic. */
    public void report(String cluster, Report report) {
        give(new Input.ReportRead(cluster, report, true));
        if (report.heartbeat() != null) {
            heartbeats.put(cluster, report);
        }
    }

    /** Adds a record of {@code reports.<cluster>} that was written at that time, from which its measurements age. */
    public void report(String cluster, Report report, Instant written) {
        NetworkReport network = report.network();
        if (network == null) {
            report(cluster, report);
            return;
        }
        long since = Math.max(0, Duration.between(written, at).toMillis());
        List<Connection> aged = network.connections().stream()
                .map(c -> new Connection(c.peer(), c.millis(), c.ageMillis() + since, c.failure()))
                .toList();
        NetworkReport now = new NetworkReport(network.probe(), network.podRanges(), aged);
        report(cluster, Report.of(report.incarnation(), report.sequence(), now));
    }

    /**
     * Plans the wish after all records were added.
     *
     * @param wish wish with a generation above all earlier ones
     * @param scores computes the sheet of that wish; its argument names the clusters to omit, by component
     * @return the immediate decisions for the application, which may only start a move; empty = no decision is possible
     */
    public Optional<Decision> decide(Wish wish, Function<Map<String, List<String>>, ScoreSheet> scores) {
        give(new Input.WishRead(0, wish));
        // no agent measures for a dry run, so the lead's wait for that must be over
        nanos += Math.max(settings.liveness().suspectedAfter(), FirstMeasurements.MAX_WAIT_NANOS);
        heartbeats.forEach((cluster, beat) -> {
            if (ready.contains(cluster)) {
                give(new Input.ReportRead(cluster, beat));
            }
        });
        lead();
        Optional<Map<String, List<String>>> full = Optional.of(Map.of());
        for (int i = 0; i < MAX_SHEETS && full.isPresent(); i++) {
            give(new Input.SheetRead(scores.apply(full.get())));
            full = full(wish.application(), give(new Input.Drained()));
        }
        return core.fold().decision(wish.application()).filter(d -> d.generation() == wish.generation());
    }

    private void lead() {
        give(new Input.TermGranted(core.fold().epoch() + 1, NAME));
        give(new Input.LeaseRenewed(Long.MAX_VALUE));
        give(new Input.SharedCaughtUp());
        give(new Input.PartitionCaughtUp(0));
        heartbeats.keySet().forEach(cluster -> give(new Input.ReportsCaughtUp(cluster)));
    }

    private static Optional<Map<String, List<String>>> full(AppKey application, List<Effect> effects) {
        return effects.stream()
                .filter(Effect.Ask.class::isInstance)
                .map(effect -> ((Effect.Ask) effect).rescore())
                .filter(rescore -> rescore.application().equals(application))
                .reduce((earlier, later) -> later)
                .map(rescore -> rescore.full());
    }

    /** Handles an input. Appended decisions are read back at once. */
    private List<Effect> give(Input input) {
        List<Effect> effects = new ArrayList<>(core.handle(new Arrival(nanos, at), input));
        for (Effect effect : List.copyOf(effects)) {
            if (effect instanceof Effect.Append append) {
                Decision decision = append.decision();
                long offset = core.fold().nextOffset();
                effects.addAll(give(new Input.AppendAcked(decision.stamp(), offset)));
                effects.addAll(give(new Input.DecisionRead(offset, decision)));
            }
        }
        return effects;
    }
}
