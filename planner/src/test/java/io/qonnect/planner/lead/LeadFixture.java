package io.qonnect.planner.lead;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A leader with its log, and simulated clusters whose reports the test controls. Appended decisions are read back
 * immediately.
 */
public final class LeadFixture {
    public static final AppKey APP = AppKey.parse("shop");
    static final Resources NODE = new Resources(4_000, 8L << 30, 0, 110);

    final LeadCore core;
    final LeadCoreSettings settings;
    public final List<Decision> log = new ArrayList<>();
    public final List<Event> events = new ArrayList<>();
    final List<LeadEffect.EndTerm> ends = new ArrayList<>();
    final List<RescoreRequest> rescores = new ArrayList<>();

    /** The writes to the topic {@code baselines} that this leader has requested. */
    final List<LeadEffect.WriteBaseline> baselineWrites = new ArrayList<>();

    /** Trims requested by the leader; a test answers them. */
    final List<Long> trims = new ArrayList<>();

    /** Clusters with a watchdog, with the milliseconds after the last heartbeat at which it stops exclusive copies. */
    private final Map<String, Long> watchdogs = new TreeMap<>();

    /** The keys that the heartbeats of clusters announce. */
    final Map<String, PublicSealingKey> agentKeys = new TreeMap<>();

    /** Missing kinds reported by clusters. */
    private final Map<String, List<String>> missingKinds = new TreeMap<>();

    /** Records on the topics that every leader reads from their start. */
    private final List<LeadInput> records = new ArrayList<>();

    private final Map<String, Long> beats = new TreeMap<>();

    private final List<LeadInput> questions = new ArrayList<>();
    private boolean answersQuestions = true;

    private final Map<String, Long> sequences = new TreeMap<>();
    private final Map<String, Integer> agents = new TreeMap<>();
    final TreeSet<String> beating = new TreeSet<>();
    private final TreeSet<String> unanswered = new TreeSet<>();

    /** The clusters whose agents lack {@link Heartbeat#takesMeshLinks}. */
    final Set<String> earlierAgents = new HashSet<>();

    /** The {@link Heartbeat#apiPatienceMillis} of all agents. */
    Duration apiPatience = Duration.ZERO;

    private boolean appends = true;
    private boolean storesBaselines = true;
    private long now = 1_000_000_000L;
    private long profileOffset;
    private @Nullable Wish wish;

    public LeadFixture() {
        this(LeadCoreSettings.fast("qonnect", "lead-1").withStartDeadline(Duration.ofSeconds(15)));
    }

    public LeadFixture(LeadCoreSettings settings) {
        this.settings = settings;
        core = new LeadCore(settings);
        lead(5, "term-a");
    }

    /**
     * Creates the leader that takes over after {@code dead} has died. The new leader is a fresh process without any
     * state.
     */
    public LeadFixture(LeadFixture dead) {
        this(dead, record -> true);
    }

    /**
     * Creates the leader that takes over after {@code dead} has died. The new leader reads the records that match
     * {@code first} before the decisions, and the other records afterwards.
     */
    public LeadFixture(LeadFixture dead, Predicate<LeadInput> first) {
        settings = dead.settings;
        core = new LeadCore(settings);
        now = dead.now;
        log.addAll(dead.log);
        sequences.putAll(dead.sequences);
        agents.putAll(dead.agents);
        beating.addAll(dead.beating);
        watchdogs.putAll(dead.watchdogs);
        agentKeys.putAll(dead.agentKeys);
        missingKinds.putAll(dead.missingKinds);
        beats.putAll(dead.beats);
        apiPatience = dead.apiPatience;
        wish = dead.wish;
        profileOffset = dead.profileOffset;
        dead.records.stream().filter(first).forEach(this::giveOld);
        for (int i = 0; i < log.size(); i++) {
            give(LeadInput.DecisionRead.of(i, log.get(i)));
        }
        drain();
        dead.records.stream().filter(first.negate()).forEach(this::giveOld);
        lead(log.getLast().epoch() + 1, "term-of-another");
        drain();
    }

    private void giveOld(LeadInput record) {
        give(
                record instanceof LeadInput.ReportRead read
                        ? new LeadInput.ReportRead(read.cluster(), read.report(), true, read.appendedAt())
                        : record);
    }

    /** Starts a term and completes reading all inputs. */
    public void lead(long epoch, String term) {
        give(new LeadInput.TermGranted(epoch, term));
        give(new LeadInput.LeaseRenewed(Long.MAX_VALUE));
        give(new LeadInput.SharedCaughtUp());
        give(new LeadInput.PartitionCaughtUp(0));
        beating.forEach(c -> give(new LeadInput.ReportsCaughtUp(c)));
    }

    void endTerm() {
        give(new LeadInput.LeaseLost("a test took it"));
    }

    /** Simulates lost appends: from now on, appended records are neither acknowledged nor read back. */
    void loseAppends() {
        appends = false;
    }

    /** Sets whether writes to the topic {@code baselines} arrive and are read back. */
    void storeBaselines(boolean stores) {
        storesBaselines = stores;
    }

    /** Returns the record of the topic {@code baselines}; null = there is none. */
    public @Nullable Wish baseline() {
        Wish last = null;
        for (LeadInput record : records) {
            if (record instanceof LeadInput.BaselineRead read
                    && read.application().equals(APP)) {
                last = read.baseline();
            }
        }
        return last;
    }

    /** Compacts the topics {@code applications} and {@code baselines}, so that the next leader reads only their last records. */
    void compact() {
        Set<Object> seen = new HashSet<>();
        for (int i = records.size() - 1; i >= 0; i--) {
            LeadInput record = records.get(i);
            boolean replaced = (record instanceof LeadInput.WishRead read
                            && !seen.add(List.of("wish", read.wish().application())))
                    || (record instanceof LeadInput.BaselineRead stored
                            && !seen.add(List.of("baseline", stored.application())));
            if (replaced) {
                records.remove(i);
            }
        }
    }

    void keepAppends() {
        appends = true;
    }

    /** Passes an input to the lead, and immediately feeds back the records that the lead appends. */
    public void give(LeadInput input) {
        if (input instanceof LeadInput.WishRead
                || input instanceof LeadInput.BaselineRead
                || input instanceof LeadInput.SheetRead
                || (input instanceof LeadInput.ResumeRequested order && order.application() != null)
                || input instanceof LeadInput.RegistrationRead
                || input instanceof LeadInput.ReportRead) {
            records.add(input);
        }
        for (LeadEffect effect : core.handle(InputArrival.untraced(now, Instant.EPOCH.plusNanos(now)), input)) {
            if (effect instanceof LeadEffect.Append append && appends) {
                log.add(append.decision());
                give(new LeadInput.AppendAcked(append.decision().stamp(), log.size() - 1));
                give(LeadInput.DecisionRead.of(log.size() - 1, append.decision()));
            } else if (effect instanceof LeadEffect.EmitEvent emit) {
                events.add(emit.event());
            } else if (effect instanceof LeadEffect.EndTerm end) {
                ends.add(end);
            } else if (effect instanceof LeadEffect.WriteBaseline write) {
                baselineWrites.add(write);
                if (storesBaselines) {
                    give(new LeadInput.BaselineRead(write.application(), write.baseline()));
                }
            } else if (effect instanceof LeadEffect.Trim trim) {
                trims.add(trim.before());
            } else if (effect instanceof LeadEffect.ReadReports read) {
                questions.add(new LeadInput.ReportsReadTo(read.cluster(), read.askedNanos()));
            } else if (effect instanceof LeadEffect.RequestRescore ask) {
                rescores.add(ask.rescore());
            }
        }
    }

    public void cluster(String name) {
        cluster(name, NODE);
    }

    public void cluster(String name, Resources node) {
        register(name, null, false);
        give(new LeadInput.ReportsCaughtUp(name));
        beating.add(name);
        beat(name);
        node(name, node, Resources.ZERO);
    }

    void register(String name, @Nullable String gateway, boolean cordoned) {
        give(new LeadInput.RegistrationRead(
                name,
                ClusterRegistration.builder(name, Tier.edge)
                        .gatewayAddress(gateway)
                        .cordoned(cordoned)
                        .build()));
    }

    /** Changes the registration of a cluster. */
    public void declare(String name, UnaryOperator<ClusterRegistration> change) {
        ClusterRegistration open = ClusterRegistration.open(name, Tier.edge, null, null, Map.of(), Map.of());
        give(new LeadInput.RegistrationRead(name, change.apply(open)));
        drain();
    }

    /** Removes the registration of a cluster. */
    public void remove(String name) {
        give(new LeadInput.RegistrationRead(name, null));
        drain();
    }

    void node(String cluster, Resources allocatable, Resources requested) {
        node(
                cluster,
                NodeReport.builder("node-1")
                        .allocatable(allocatable)
                        .requested(requested)
                        .build());
    }

    /** Reports the round trips that the agent of a cluster measured to other clusters. */
    void measures(String cluster, NetworkReport network) {
        report(cluster, Report.of(incarnation(cluster), next(cluster), network));
        drain();
    }

    /** Marks the only node of a cluster as not ready. */
    void failNode(String cluster) {
        node(
                cluster,
                NodeReport.builder("node-1")
                        .ready(false)
                        .allocatable(NODE)
                        .requested(Resources.ZERO)
                        .build());
    }

    /** Removes the only node of a cluster. */
    void removeNode(String cluster) {
        node(
                cluster,
                NodeReport.builder("node-1")
                        .present(false)
                        .ready(false)
                        .schedulable(false)
                        .allocatable(Resources.ZERO)
                        .requested(Resources.ZERO)
                        .build());
    }

    void node(String cluster, NodeReport node) {
        report(cluster, Report.of(incarnation(cluster), next(cluster), node));
    }

    /** Returns the time at which a cluster sent its last heartbeat. */
    long lastBeat(String cluster) {
        return beats.getOrDefault(cluster, 0L);
    }

    public long nanos() {
        return now;
    }

    private void beat(String cluster) {
        beats.put(cluster, now);
        report(
                cluster,
                Report.of(
                        incarnation(cluster),
                        next(cluster),
                        new Heartbeat(
                                250,
                                !unanswered.contains(cluster),
                                false,
                                watchdogs.get(cluster),
                                missingKinds.get(cluster),
                                true,
                                null,
                                null,
                                agentKeys.get(cluster),
                                apiPatience.toMillis(),
                                !earlierAgents.contains(cluster))));
    }

    /** Reports that a cluster routes the calls for a component to another cluster. */
    void routes(String cluster, String component, String to) {
        LinkReport body = new LinkReport(
                APP, List.of(TestRecords.route(component, component, to, "pod addresses")), Map.of(), null);
        report(cluster, Report.of(incarnation(cluster), next(cluster), body));
        drain();
    }

    public void report(String cluster, Report report) {
        give(LeadInput.ReportRead.fresh(cluster, report));
    }

    public String incarnation(String cluster) {
        return "inc-" + cluster + agents.getOrDefault(cluster, 0);
    }

    /** Replaces the cluster's agent, so that later reports come from another agent process. */
    void newAgent(String cluster) {
        agents.merge(cluster, 1, Integer::sum);
    }

    public long next(String cluster) {
        return sequences.merge(cluster, 1L, Long::sum);
    }

    public void wish(Wish next) {
        wish = next;
        give(new LeadInput.WishRead(0, next));
    }

    /**
     * Delivers a score sheet for the newest wish. Each line has a component, followed by {@code "cluster=total"}
     * entries, best first.
     */
    public void sheet(String... lines) {
        List<ComponentScores> components = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(" ", -1);
            List<CandidateCluster> candidates = new ArrayList<>();
            List<ClusterRejection> rejections = new ArrayList<>();
            Map<String, Integer> reasons = new TreeMap<>();
            for (int i = 1; i < parts.length; i++) {
                String[] pair = parts[i].split("=", 2);
                if (Character.isUpperCase(pair[1].charAt(0))) {
                    rejections.add(new ClusterRejection(pair[0], pair[1], pair[0] + " is out: " + pair[1]));
                    reasons.merge(pair[1], 1, Integer::sum);
                } else {
                    candidates.add(TestRecords.candidate(pair[0], Double.parseDouble(pair[1]), 0, List.of()));
                }
            }
            components.add(ComponentScores.withoutOffers(parts[0], candidates, candidates.size(), reasons, rejections));
        }
        give(new LeadInput.SheetRead(
                TestRecords.sheet(APP, generation(), ++profileOffset, RankingAlgorithm.Borda, false, components)));
        drain();
    }

    /** Delivers the sheet that Score computes for the newest wish from these profiles. */
    void score(ClusterProfile... profiles) {
        ApplicationSpec spec = wish == null ? null : wish.spec();
        if (spec == null) {
            throw new IllegalStateException("no wish was given");
        }
        give(new LeadInput.SheetRead(Scorer.score(new ScoreRequest(
                APP,
                generation(),
                spec,
                List.of(profiles),
                ++profileOffset,
                Map.of(),
                Map.of(),
                ScoringTimeContext.at(Instant.EPOCH),
                Map.of(),
                Map.of()))));
        drain();
    }

    long generation() {
        if (wish == null) {
            throw new IllegalStateException("no wish was given");
        }
        return wish.generation();
    }

    public void drain() {
        give(new LeadInput.EndOfBatch());
        if (answersQuestions && !questions.isEmpty()) {
            List<LeadInput> open = List.copyOf(questions);
            questions.clear();
            open.forEach(this::give);
            drain();
        }
    }

    /**
     * Stops answering the lead's requests to read reports to their end, so that no silence is confirmed from now on.
     */
    void answerNoQuestions() {
        answersQuestions = false;
    }

    /** Drops all open requests to read reports. */
    void dropQuestions() {
        questions.clear();
    }

    void answerQuestions() {
        answersQuestions = true;
        drain();
    }

    /** Gives the clusters a watchdog that stops exclusive copies after {@code fenceMillis}. */
    void watch(long fenceMillis, String... clusters) {
        for (String cluster : clusters) {
            watchdogs.put(cluster, fenceMillis);
            beat(cluster);
        }
    }

    /** Sets the missing kinds in the heartbeats of a cluster. */
    void lacks(String cluster, String... kinds) {
        missingKinds.put(cluster, List.of(kinds));
    }

    void unwatch(String cluster) {
        watchdogs.remove(cluster);
        beat(cluster);
    }

    /** Lets time pass, with heartbeats of every cluster that is not silent. */
    public void pass(Duration time) {
        long end = now + time.toNanos();
        while (now < end) {
            now = Math.min(end, now + 100_000_000L);
            beating.forEach(this::beat);
            give(new LeadInput.LogEnd(log.size(), log.size()));
            drain();
        }
    }

    /** Advances the clock without delivering any input, as if the lead's process had been paused. */
    void jump(Duration time) {
        now += time.toNanos();
    }

    public void silence(String... clusters) {
        beating.removeAll(List.of(clusters));
        pass(Duration.ofSeconds(1));
    }

    /** Shuts the agent down cleanly, which its last heartbeat announces. */
    void stopAgent(String cluster) {
        beating.remove(cluster);
        report(
                cluster,
                Report.of(
                        incarnation(cluster),
                        next(cluster),
                        Heartbeat.builder(250).stopping(true).build()));
    }

    /** Keeps the agent running while its API server does not answer. */
    void failApiServer(String cluster) {
        unanswered.add(cluster);
    }

    void healApiServer(String cluster) {
        unanswered.remove(cluster);
    }

    /** Stops the heartbeats of a cluster without letting time pass. */
    void hush(String cluster) {
        beating.remove(cluster);
    }

    void unhush(String cluster) {
        beating.add(cluster);
    }

    boolean decided() {
        return log.stream().anyMatch(d -> d.application() != null);
    }

    void heal(String cluster) {
        beating.add(cluster);
        pass(Duration.ofMillis(300));
    }

    /** Reports a condition for a copy, with the stamp that the copy has in the newest decision. */
    public void says(String component, String cluster, CopyCondition condition) {
        Copy copy = copy(component, cluster);
        if (copy == null) {
            throw new IllegalStateException("no copy of " + component + " in " + cluster);
        }
        saysAt(component, cluster, copy.stamp(), condition);
    }

    /** Reports the copy as Available, and lets the steady period pass, so that the copy may replace a working copy. */
    void lasts(String component, String cluster) {
        says(component, cluster, CopyCondition.Available);
        pass(steadyFor());
    }

    /** Reports the copy at its present stamp, with a reason code and a message. */
    public void says(String component, String cluster, CopyCondition condition, String reason, String message) {
        report(cluster, body(component, cluster, condition, 0, reason, message));
    }

    /** Reports the copy as starting, with a paused start deadline. */
    public void pauses(String component, String cluster, String reason) {
        ComponentReport body = body(component, cluster, CopyCondition.Progressing, 0, reason, reason + " goes on");
        report(cluster, body.withDeadlinePaused());
    }

    /** Reports the copy with the given number of ready pods, but not as Available. */
    void hasReady(String component, String cluster, int ready) {
        report(cluster, body(component, cluster, CopyCondition.Progressing, ready, null, null));
    }

    /** Reports that the cluster rejected the copy's manifests, without any pods. */
    void refuses(String component, String cluster, String message) {
        Stamp stamp = the(component, cluster).stamp();
        report(
                cluster,
                ComponentReport.builder(APP.component(component), stamp, generation(), CopyCondition.Failed)
                        .reason("Refused")
                        .message(message)
                        .build());
    }

    private ComponentReport body(
            String component,
            String cluster,
            CopyCondition condition,
            int ready,
            @Nullable String reason,
            @Nullable String message) {
        Stamp stamp = the(component, cluster).stamp();
        return ComponentReport.builder(APP.component(component), stamp, generation(), condition)
                .podsScheduled(true)
                .readyReplicas(ready)
                .wantedReplicas(2)
                .reason(reason)
                .message(message)
                .build();
    }

    public void report(String cluster, ComponentReport body) {
        report(cluster, Report.of(incarnation(cluster), next(cluster), body));
        drain();
    }

    /** Reports the copy at the given stamp. */
    void saysAt(String component, String cluster, Stamp stamp, CopyCondition condition) {
        saysAt(APP.component(component), cluster, stamp, condition);
    }

    /** Reports a copy of any application at the given stamp. */
    void saysAt(ComponentKey component, String cluster, Stamp stamp, CopyCondition condition) {
        ComponentReport body = ComponentReport.builder(component, stamp, generation(), condition)
                .podsScheduled(condition == CopyCondition.Available)
                .readyReplicas(condition == CopyCondition.Available ? 1 : 0)
                .wantedReplicas(1)
                .message(condition == CopyCondition.Failed ? "the roll-out failed" : null)
                .build();
        report(cluster, Report.of(incarnation(cluster), next(cluster), body));
        drain();
    }

    /** Reports the copy as completed. */
    void completes(String component, String cluster) {
        completes(APP.component(component), cluster, the(component, cluster).stamp());
    }

    /** Reports a copy of any application as completed. */
    void completes(ComponentKey component, String cluster, Stamp stamp) {
        ComponentReport body = ComponentReport.builder(component, stamp, generation(), CopyCondition.Available)
                .podsScheduled(true)
                .build();
        report(cluster, Report.of(incarnation(cluster), next(cluster), body.complete()));
        drain();
    }

    /** Reports the copy as Gone, with the named volume claims left behind. */
    public void leaves(String component, String cluster, String claims) {
        Stamp stamp = the(component, cluster).stamp();
        ComponentReport body = ComponentReport.builder(
                        APP.component(component), stamp, generation(), CopyCondition.Gone)
                .build();
        report(cluster, Report.of(incarnation(cluster), next(cluster), body.withKeptClaims(claims)));
        drain();
    }

    /** Reports the given number of copies that belong to other applications. */
    void saysOfOthers(String cluster, int copies, CopyCondition condition) {
        for (int i = 0; i < copies; i++) {
            ComponentReport body = ComponentReport.builder(
                            AppKey.parse("other-" + i).component("c"), new Stamp(1, i), 1, condition)
                    .podsScheduled(true)
                    .wantedReplicas(1)
                    .build();
            report(cluster, Report.of(incarnation(cluster), next(cluster), body));
        }
        drain();
    }

    /**
     * Lets every cluster that sends heartbeats carry out its commands: copies become Available, or stop and are gone.
     */
    public void settle() {
        for (int round = 0; round < 20; round++) {
            int before = log.size();
            for (Copy copy : decision().copies()) {
                if (beating.contains(copy.cluster()) && copy(copy.component(), copy.cluster()) != null) {
                    Copy now1 = copy(copy.component(), copy.cluster());
                    boolean runs = now1 != null && now1.state().runs();
                    says(copy.component(), copy.cluster(), runs ? CopyCondition.Available : CopyCondition.Gone);
                }
            }
            pass(drainGrace().multipliedBy(2));
            if (log.size() == before) {
                return;
            }
        }
        throw new IllegalStateException("does not settle: " + states());
    }

    public Decision decision() {
        for (int i = log.size() - 1; i >= 0; i--) {
            if (log.get(i).application() != null) {
                return log.get(i);
            }
        }
        throw new IllegalStateException("nothing was decided");
    }

    @Nullable
    public Copy copy(String component, String cluster) {
        return decision().copies().stream()
                .filter(c -> c.component().equals(component) && c.cluster().equals(cluster))
                .findFirst()
                .orElse(null);
    }

    Copy the(String component, String cluster) {
        Copy copy = copy(component, cluster);
        if (copy == null) {
            throw new AssertionError("no copy of " + component + " in " + cluster + ": " + states());
        }
        return copy;
    }

    /** Returns all copies as {@code component@cluster:State}, sorted. */
    public List<String> states() {
        return decision().copies().stream()
                .map(c -> c.component() + "@" + c.cluster() + ":" + c.state())
                .toList();
    }

    public CopyState state(String component, String cluster) {
        return the(component, cluster).state();
    }

    public List<String> eventCodes() {
        return events.stream().map(Event::reason).toList();
    }

    Duration startDeadline() {
        return Duration.ofNanos(settings.copies().startDeadline());
    }

    public Duration progressDeadline() {
        return Duration.ofNanos(settings.copies().progressDeadline());
    }

    Duration steadyFor() {
        return Duration.ofNanos(settings.copies().steadyFor());
    }

    Duration gap() {
        return Duration.ofNanos(settings.copies().gap());
    }

    Duration blip() {
        return Duration.ofNanos(settings.copies().blip());
    }

    Duration drainGrace() {
        return Duration.ofNanos(settings.copies().drainGrace());
    }

    Duration lostAfter() {
        return Duration.ofNanos(settings.liveness().lostAfter());
    }

    Duration suspectedAfter() {
        return Duration.ofNanos(settings.liveness().suspectedAfter());
    }

    public LeadCore core() {
        return core;
    }
}
