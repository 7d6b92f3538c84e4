package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.DataSupport;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.TaskResult;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.LeadFixture;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a real lead with three clusters and the component {@code db}, whose data moves, and shows what a reader of the
 * topics sees of it. The agents do their tasks only when a test lets them.
 */
public final class DataFederation {
    public static final AppKey APP = LeadFixture.APP;
    public static final ComponentKey DB = APP.component("db");

    /** The cluster in which db starts. */
    public static final String HOME = "fog-energy";

    private static final long BYTES = 206L << 20;

    private final LeadFixture lead = new LeadFixture();
    private final FederationView view = new FederationView();
    private final List<ClusterProfile> profiles = PaperTestbed.profiles().stream()
            .filter(one -> one.tier() == Tier.fog)
            .toList();
    private final Set<String> online = new TreeSet<>();
    private int decisionsRead;
    private int eventsRead;
    private long offset;
    private long generation;
    private BatchJobStatus work = BatchJobStatus.NONE;
    private final List<Wish> versions = new ArrayList<>();

    /** Lets db serve in {@link #HOME}, with further settings such as {@code maxPause: 5s}. */
    public DataFederation(String settings) {
        this(settings, new DataSupport(null, true));
    }

    /** Publishes db to clusters with the given storage; null = their agents cannot move data. */
    public DataFederation(String settings, @Nullable DataSupport storage) {
        Heartbeat heartbeat = Heartbeat.builder(1000).build();
        ServedApi kinds =
                TestRecords.servedApi("v1.33.0", Map.of("v1", List.of("Secret"), "apps/v1", List.of("StatefulSet")));
        ServedApi api = storage == null ? kinds : kinds.withData(storage);
        for (ClusterProfile profile : profiles) {
            String name = profile.cluster();
            lead.cluster(name);
            lead.report(name, Report.of(lead.incarnation(name), lead.next(name), heartbeat, api));
            online.add(name);
            put(Topics.CLUSTERS, name, ClusterRegistration.open(name, Tier.fog, null, null, Map.of(), Map.of()));
            put(Topics.CLUSTER_PROFILES, name, profile);
            put(
                    Topics.reports(name),
                    Report.NODE_KEY + "n",
                    Report.of(
                            "agent",
                            offset,
                            NodeReport.builder("n")
                                    .allocatable(profile.capacity().allocatable())
                                    .requested(Resources.ZERO)
                                    .build()));
            put(Topics.reports(name), Report.API_KEY, Report.of("agent", offset, heartbeat, api));
        }
        publish(spec(settings, "")).run(15);
    }

    /** Returns the document of the application, with further settings of db's data and further fields of db. */
    public static String document(String settings, String fields) {
        return """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: shop}
                spec:
                  qos: {weights: {energy: 1}}
                  components:
                    - name: db
                      data: {store: keys, %s}
                      %s
                      manifests:
                        - {apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {RESTIC_REPOSITORY: 's3:store/db',
                           RESTIC_PASSWORD: a, AWS_ACCESS_KEY_ID: b, AWS_SECRET_ACCESS_KEY: c}}
                        - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {a: b}},
                           template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i,
                             volumeMounts: [{name: data, mountPath: /data}]}]}},
                           volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce],
                             resources: {requests: {storage: 1Gi}}}}]}}
                """.formatted(settings, fields);
    }

    public static ApplicationSpec spec(String settings, String fields) {
        return read(document(settings, fields));
    }

    public static ApplicationSpec read(String document) {
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .spec();
    }

    public DataFederation publish(ApplicationSpec spec) {
        accept(new Application(APP, spec).wish(++generation));
        ScoreSheet sheet = Scorer.score(new ScoreRequest(
                APP,
                generation,
                spec,
                profiles,
                generation,
                Map.of(),
                Map.of(),
                ScoringTimeContext.at(Instant.EPOCH),
                Map.of(),
                Map.of()));
        put(Topics.SCORE_SHEETS, APP.toString(), sheet);
        lead.give(new LeadInput.SheetRead(sheet));
        lead.drain();
        return this;
    }

    public DataFederation delete(boolean orphan) {
        accept(Wish.builder(APP, ++generation, "deleted")
                .deleted(true)
                .orphan(orphan)
                .build());
        lead.drain();
        return this;
    }

    private void accept(Wish wish) {
        versions.add(0, wish);
        put(Topics.APPLICATIONS, APP.toString(), wish);
        lead.wish(wish);
    }

    /** Returns the versions of the application, newest first. */
    public List<Wish> versions() {
        return versions;
    }

    /** Shows the reader a last decision in which db waits for the move of another application. */
    public void showQueued() {
        Decision last = decision();
        lead.log.add(new DecisionBuilder()
                .from(last)
                .seq(last.seq() + 1)
                .pending(List.of(PendingComponent.of(
                        "db",
                        Map.of(PendingReason.DATA_QUEUED.code(), 1),
                        "db waits, because fog-energy sends other data first")))
                .build());
    }

    /** Shows the reader another application, which the lead does not place. */
    public DataFederation show(Wish neighbour) {
        put(Topics.APPLICATIONS, neighbour.application().toString(), neighbour);
        return this;
    }

    /** Lets {@link #HOME} report the result of a measurement; null = it has found no obstacle. */
    public DataFederation measure(@Nullable String obstacle) {
        report(activeCopy(), new DataReport(DataState.Current, 1, BYTES, null, null, obstacle));
        return this;
    }

    /** Changes the registration of {@link #HOME}. */
    public DataFederation declare(UnaryOperator<ClusterRegistration> change) {
        ClusterRegistration changed =
                change.apply(ClusterRegistration.open(HOME, Tier.fog, null, null, Map.of(), Map.of()));
        lead.declare(HOME, old -> changed);
        put(Topics.CLUSTERS, HOME, changed);
        return this;
    }

    /** Lets db report the run of a CronJob, which does not end. */
    DataFederation startBackup() {
        work = new BatchJobStatus(List.of(), List.of(new BatchJobStatus.Run("dump-1", "dump", null, false)));
        return run(1);
    }

    public DataFederation drain() {
        return declare(ClusterRegistration::asDraining);
    }

    public DataFederation resume() {
        lead.give(new LeadInput.ResumeRequested(APP, decision().stamp(), null));
        lead.drain();
        return this;
    }

    public DataFederation loseHome() {
        online.remove(HOME);
        lead.silence(HOME);
        return pass(60);
    }

    /** Lets time pass in which no agent finishes anything. */
    public DataFederation pass(int seconds) {
        lead.pass(Duration.ofSeconds(seconds));
        online.forEach(cluster -> put(
                Topics.reports(cluster),
                Report.HEARTBEAT_KEY,
                Report.of("agent", offset, Heartbeat.builder(1000).build())));
        return this;
    }

    /** Lets time pass in which the agents finish one command a second. */
    public DataFederation run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            pass(1);
            view().decisionState().decision(APP).stream()
                    .flatMap(decision -> decision.copies().stream())
                    .filter(copy -> online.contains(copy.cluster()))
                    .forEach(copy -> report(copy, SimulatedDataMover.after(copy.data(), reported(copy))));
        }
        return this;
    }

    public DataFederation runUntil(Transfer.Step step) {
        for (int i = 0; i < 60; i++) {
            Transfer move = decision().transfer("db");
            if (move != null && move.step() == step) {
                return this;
            }
            run(1);
        }
        throw new AssertionError("no move has reached " + step + ": " + decision());
    }

    /** Lets the agent that is at work report a share of its task. */
    public DataFederation progress(int percent) {
        report(activeCopy(), new DataReport(DataState.Current, 1, BYTES, null, percent, null));
        return this;
    }

    /** Lets the task of the agent that is at work fail, or that of the home between moves. */
    public DataFederation fail(String why) {
        Copy copy = activeCopy();
        DataReport last =
                Objects.requireNonNullElse(reported(copy), new DataReport(DataState.None, 0, null, null, null, null));
        report(
                copy,
                new DataReport(
                        last.state(),
                        last.stay(),
                        last.bytes(),
                        TaskResult.failed(Objects.requireNonNull(copy.data()), why),
                        null,
                        null));
        return this;
    }

    private Copy activeCopy() {
        Transfer move = decision().transfer("db");
        return Objects.requireNonNull(decision().copy("db", move == null ? HOME : move.activeCluster()));
    }

    private @Nullable DataReport reported(Copy copy) {
        return view.report(copy.cluster(), DB).map(ComponentReport::data).orElse(null);
    }

    private void report(Copy copy, @Nullable DataReport data) {
        int pods = copy.state().runs() ? 1 : 0;
        ComponentReport report = ComponentReport.builder(
                        DB, copy.stamp(), copy.generation(), pods > 0 ? CopyCondition.Available : CopyCondition.Gone)
                .podsScheduled(true)
                .readyReplicas(pods)
                .wantedReplicas(pods)
                .build();
        report = report.withWork(pods > 0 ? work : BatchJobStatus.NONE);
        if (data != null && data.state() != DataState.None) {
            report = report.withData(new DataReport(
                            data.state(), data.stay(), BYTES, data.result(), data.percent(), data.obstacle()))
                    .withKept(pods > 0 ? null : "data-db-0");
        } else {
            report = report.withData(data);
        }
        if (!view.report(copy.cluster(), DB).equals(Optional.of(report))) {
            lead.report(copy.cluster(), report);
            put(Topics.reports(copy.cluster()), Report.COMPONENT_KEY + DB, Report.of("agent", offset, report));
        }
    }

    /** Returns the view, with all that the lead has written so far. */
    public FederationView view() {
        for (; decisionsRead < lead.log.size(); decisionsRead++) {
            view.accept(TopicRecord.withoutHeaders(
                    Topics.DECISIONS,
                    0,
                    decisionsRead,
                    now().toEpochMilli(),
                    "",
                    Json.bytes(lead.log.get(decisionsRead))));
        }
        for (; eventsRead < lead.events.size(); eventsRead++) {
            put(Topics.EVENTS, "", lead.events.get(eventsRead));
        }
        return view;
    }

    public Decision decision() {
        return lead.decision();
    }

    public ComponentStatus db() {
        return ComponentStatus.of(view(), APP).get(0);
    }

    /** Returns what {@code publish --wait} sees of the newest version. */
    public OperationProgress publication() {
        return OperationProgress.ofSpec(
                view(),
                APP,
                generation,
                Objects.requireNonNull(view.wishes().get(APP)).hash());
    }

    /** Returns the events of db that follow its first start. */
    public List<Event> events() {
        return lead.events.stream()
                .filter(event -> "db".equals(event.component()))
                .dropWhile(event -> !event.reason().equals(EventReasons.COPY_SERVING))
                .skip(1)
                .toList();
    }

    public Instant now() {
        return Instant.EPOCH.plusNanos(lead.nanos());
    }

    private void put(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, now().toEpochMilli(), key, Json.bytes(value)));
    }
}
