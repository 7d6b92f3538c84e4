package io.qonnect.client.analysis.doctor;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.status.sources.LatestReadings;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.TopicFinding;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A healthy federation with the nine clusters of the paper. Tests add faults to it. */
final class Fixture {
    static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");
    static final long EPOCH = 5;

    private final FederationView view = new FederationView();
    private final LatestReadings readings = new LatestReadings();
    private final List<TopicFinding> topics = new ArrayList<>();
    private @Nullable String kafkaFault;
    private boolean kafkaRefuses;
    private List<DiagnosisInput.Etcd> etcd =
            List.of(member(List.of(), 0, new DiagnosisInput.LeaseHolder("lead-1", EPOCH)));
    private Instant now = AT.plusSeconds(1);
    private boolean started = true;
    private List<DiagnosisInput.Group> groups = List.of(works(Topics.SCORE_GROUP), works(Topics.ASSESS_GROUP));
    private long specsEnd = 1_000;
    private long offset;
    private long seq;

    /** Nine clusters that report, one lead, and the application Bookinfo: placed, scored and available. */
    static Fixture healthy() {
        Fixture fixture = new Fixture();
        PaperTestbed.registrations().forEach(r -> fixture.put(Topics.CLUSTERS, r.name(), r));
        PaperTestbed.profiles().forEach(p -> fixture.put(Topics.CLUSTER_PROFILES, p.cluster(), p));
        PaperTestbed.registrations().forEach(r -> fixture.heartbeat(r.name()));
        fixture.barrier(EPOCH, "s");
        fixture.event("LeaderChanged", null, "lead-1 leads, epoch 5");
        fixture.wish(3);
        fixture.sheet(3);
        fixture.decide(List.of(copy("details", CopyState.Serving)), List.of());
        return fixture;
    }

    static DiagnosisInput.Etcd member(List<String> alarms, long base, DiagnosisInput.@Nullable LeaseHolder holder) {
        return new DiagnosisInput.Etcd(
                "http://etcd-1", null, "3.6.16", 40, 1 << 20, 1 << 30, alarms, base, holder, Map.of());
    }

    static Copy copy(String component, CopyState state) {
        return Copy.builder(component, "fog-cost", state, new Stamp(EPOCH, 1))
                .generation(3)
                .replicas(1)
                .request(Resources.ZERO)
                .reason("as decided")
                .build();
    }

    void wish(long generation) {
        put(Topics.APPLICATIONS, Bookinfo.KEY.toString(), Bookinfo.wish(generation, Objective.cost));
    }

    void sheet(long generation) {
        Wish wish = Bookinfo.wish(generation, Objective.cost);
        put(
                Topics.SCORE_SHEETS,
                Bookinfo.KEY.toString(),
                Scorer.score(new ScoreRequest(
                        Bookinfo.KEY,
                        generation,
                        wish.wanted().orElseThrow(),
                        PaperTestbed.profiles(),
                        1,
                        Map.of("details", Set.of("fog-cost")),
                        Map.of(),
                        ScoringTimeContext.at(Instant.EPOCH),
                        Map.of(),
                        Map.of())));
    }

    void barrier(long epoch, String systemId) {
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(epoch, 0), "t" + epoch, systemId, AT, "lead-1"));
    }

    void barrierOfEarlierRelease(long epoch) {
        byte[] barrier = Json.bytes(Decision.barrier(new Stamp(epoch, 0), "t" + epoch, "s", AT, "lead-2"));
        view.accept(new TopicRecord(Topics.DECISIONS, 0, offset++, AT.toEpochMilli(), "", barrier, null, true));
    }

    void decide(List<Copy> copies, List<PendingComponent> pending) {
        put(
                Topics.DECISIONS,
                Bookinfo.KEY.toString(),
                nextDecision().copies(copies).pending(pending).build());
    }

    DecisionBuilder nextDecision() {
        return Decision.change(new Stamp(EPOCH, ++seq), "t" + EPOCH, "s", AT, "lead-1")
                .application(Bookinfo.KEY)
                .generation(3)
                .trigger(new DecisionTrigger("WishChanged", "generation 3"))
                .cited(new DecisionInputs(3, 1, Map.of()));
    }

    void report(Stamp stamp, CopyCondition condition, @Nullable String message) {
        report(stamp, condition, null, message);
    }

    void report(Stamp stamp, CopyCondition condition, @Nullable String reason, @Nullable String message) {
        ComponentReport body = ComponentReport.builder(Bookinfo.KEY.component("details"), stamp, 3, condition)
                .podsScheduled(true)
                .wantedReplicas(1)
                .reason(reason)
                .message(message)
                .build();
        put(Topics.reports("fog-cost"), "component/" + body.component(), Report.of("i", 2, body));
    }

    /** Adds an event of the lead about the copy of {@code details}. */
    void eventOfCopy(String reason) {
        put(
                Topics.EVENTS,
                "",
                Event.of(
                        AT,
                        Event.Severity.Warning,
                        reason,
                        "lead-1",
                        Bookinfo.KEY.toString(),
                        "details",
                        "fog-cost",
                        reason));
    }

    void event(String reason, @Nullable String cluster, String message) {
        event(AT, reason, cluster, message);
    }

    void event(Instant at, String reason, @Nullable String cluster, String message) {
        put(Topics.EVENTS, "", Event.of(at, Event.Severity.Warning, reason, "lead-1", null, null, cluster, message));
    }

    /** Adds the event that a wish for the application was accepted. */
    void accepted(Instant at) {
        put(
                Topics.EVENTS,
                "",
                Event.of(
                        at,
                        Event.Severity.Normal,
                        "SpecAccepted",
                        "streams-1",
                        Bookinfo.KEY.toString(),
                        null,
                        null,
                        "accepted"));
    }

    void put(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, AT.toEpochMilli(), key, Json.bytes(value)));
    }

    /** Adds a record to the topic of readings. */
    void publish(String reading) {
        readings.accept(TopicRecord.withoutHeaders(
                Topics.READINGS,
                0,
                offset,
                now.toEpochMilli(),
                null,
                reading.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    private void heartbeat(String cluster) {
        put(
                Topics.reports(cluster),
                Report.HEARTBEAT_KEY,
                Report.of("i", 1, Heartbeat.builder(1000).build()));
    }

    void topicIs(TopicFinding finding) {
        topics.add(finding);
    }

    void kafkaRefuses(String why) {
        kafkaFault = why;
        kafkaRefuses = true;
    }

    void kafkaIsSilent(String why) {
        kafkaFault = why;
    }

    void etcdIs(DiagnosisInput.Etcd... members) {
        etcd = List.of(members);
    }

    void inboxEndsAt(long end) {
        specsEnd = end;
    }

    /** Simulates processes that were started on other machines or by Helm, and not by {@code up}. */
    void partsWereStartedByOthers() {
        started = false;
    }

    /** Returns a consumer group without a backlog. */
    static DiagnosisInput.Group works(String id) {
        return new DiagnosisInput.Group(id, null, List.of("member"), 0, 0, null);
    }

    void groupsAre(DiagnosisInput.Group... all) {
        groups = List.of(all);
    }

    void secondsLater(long seconds) {
        now = now.plusSeconds(seconds);
    }

    Diagnosis diagnosis() {
        return new Diagnosis(FindingStandards.checked(Diagnosis.of(input()).findings()));
    }

    DiagnosisInput input() {
        return new DiagnosisInput(
                new SuggestedCommandFormatter("./qonnect", ""),
                started,
                now,
                new DiagnosisInput.Kafka(
                        "kafka:9092",
                        kafkaFault,
                        kafkaRefuses,
                        31,
                        topics,
                        specsEnd,
                        new DiagnosisInput.OffsetRange(0, offset),
                        groups),
                etcd,
                view,
                view.highestReferencedStamp(),
                readings.all(now));
    }

    /** Returns all findings that are not ok. */
    List<Finding> complaints() {
        return diagnosis().findings().stream()
                .filter(f -> f.level() != Finding.Level.ok)
                .toList();
    }
}
