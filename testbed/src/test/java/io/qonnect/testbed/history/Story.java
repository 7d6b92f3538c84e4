package io.qonnect.testbed.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.Sha256;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.history.PublisherOperation.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds a clean history, which each test then modifies. Every entry advances the time by 10 ms. */
final class Story {
    static final AppKey STAYS = new AppKey("shop", "stays");
    static final AppKey GOES = new AppKey("shop", "goes");
    static final String EDGE = "edge";

    final List<PublisherOperation> operations = new ArrayList<>();
    final List<RecordedKafkaRecord> records = new ArrayList<>();
    final List<ApiWrite> writes = new ArrayList<>();
    final List<RemainingManagedObject> objects = new ArrayList<>();
    private long millis = 1_000_000;

    /** Whether applications published from now on must never run twice. */
    boolean exclusive;

    /**
     * Returns a clean history in which one application is published and stays, and another is published, runs and is
     * deleted.
     */
    static Story clean() {
        Story story = new Story();
        story.barrier(7, "first");
        story.publish(STAYS, "web");
        story.publish(GOES, "web");
        story.starts(STAYS, 7, 1, 0);
        story.starts(GOES, 7, 3, 1);
        story.ends(GOES, 7, 5);
        story.objects.add(new RemainingManagedObject(EDGE, "deployments", "shop", "stays-web", "stays", "web", "7.1"));
        return story;
    }

    History history() {
        Instant quiet = now();
        return new History(
                operations, records, writes, List.of(), objects, new History.End(quiet, quiet.plusSeconds(10)));
    }

    HistoryCheckResult verdict() {
        return HistoryChecker.check(history());
    }

    Instant now() {
        return Instant.ofEpochMilli(millis);
    }

    void tick() {
        millis += 10;
    }

    void pass(Duration time) {
        millis += time.toMillis();
    }

    /**
     * Adds the publication of an application and the acceptance of that spec. Without components, the publication is a
     * deletion.
     */
    void publish(AppKey application, String... components) {
        long offset = next(Topics.SPECS, 0);
        String id = "op-" + offset;
        boolean delete = components.length == 0;
        @Nullable String value = delete ? null : application + " " + offset;
        Instant sent = now();
        RecordedKafkaRecord record = record(Topics.SPECS, id, application.toString(), value);
        tick();
        operations.add(new PublisherOperation(
                id, application.toString(), delete, record.hash(), sent, sent, now(), Outcome.Acknowledged, offset));
        record(Topics.APPLICATIONS, null, application.toString(), wish(application, offset, components));
    }

    private String wish(AppKey application, long generation, String... components) {
        ObjectNode wish = Json.mapper().createObjectNode();
        wish.put("application", application.toString()).put("generation", generation);
        wish.put("hash", "h" + generation).put("deleted", components.length == 0);
        if (components.length > 0) {
            ObjectNode spec = wish.putObject("spec");
            for (String component : components) {
                ObjectNode one = spec.withArray("components").addObject();
                one.put("name", component).put("replicas", 1).putArray("tiers");
                one.putObject("request").put("cpuMillis", 1);
                one.putArray("manifests").add(deployment(application, component));
            }
            spec.put("fencing", exclusive ? "Strict" : "None");
            ObjectNode qos = spec.putObject("qos");
            qos.putObject("weights").put("energy", 1.0);
            qos.put("algorithm", "Borda").put("whenUnknown", "Penalize").putArray("constraints");
        }
        return Json.text(wish);
    }

    static ObjectNode deployment(AppKey application, String component) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", "apps/v1").put("kind", "Deployment");
        object.putObject("metadata")
                .put("name", application.name() + "-" + component)
                .put("namespace", application.namespace());
        return object;
    }

    /** Adds the two decisions that place and start an application. */
    void starts(AppKey application, long epoch, long seq, long generation) {
        Stamp stamp = new Stamp(epoch, seq);
        Copy copy = copy(CopyState.Preparing, stamp, generation);
        decide(application, stamp, generation, false, copy);
        command(application, stamp, generation, Command.Action.Run);
        namespaceMade();
        inventory(application, stamp);
        apply(application, stamp);
        report(application, stamp, CopyCondition.Available);
        decide(application, new Stamp(epoch, seq + 1), generation, false, copy(CopyState.Serving, stamp, generation));
    }

    /** Deletes an application, and adds the two decisions that stop it and remove it from the decision state. */
    void ends(AppKey application, long epoch, long seq) {
        long generation = next(Topics.SPECS, 0);
        publish(application);
        Stamp stamp = new Stamp(epoch, seq);
        decide(application, stamp, generation, true, copy(CopyState.Retired, stamp, generation - 1));
        command(application, stamp, generation - 1, Command.Action.Stop);
        inventory(application, stamp);
        delete(application);
        report(application, stamp, CopyCondition.Gone);
        decide(application, new Stamp(epoch, seq + 1), generation, true);
        record(Topics.PLACEMENTS, null, web(application).toString(), null);
        record(Topics.commands(EDGE), null, web(application).toString(), null);
    }

    static ComponentKey web(AppKey application) {
        return application.component("web");
    }

    static Copy copy(CopyState state, Stamp stamp, long generation) {
        return copy(EDGE, state, stamp, generation);
    }

    static Copy copy(String cluster, CopyState state, Stamp stamp, long generation) {
        return Copy.builder("web", cluster, state, stamp)
                .generation(generation)
                .replicas(1)
                .request(Resources.ZERO)
                .reason("because")
                .build();
    }

    void barrier(long epoch, String term) {
        decision(Decision.barrier(new Stamp(epoch, 0), term, "qonnect", now(), "lead-of-" + term));
    }

    /** Adds a decision of the first term and its placement. */
    void decide(AppKey application, Stamp stamp, long generation, boolean deleted, Copy... copies) {
        decision(change("first", application, stamp, generation, deleted, copies));
        if (copies.length > 0) {
            placement(application, stamp, generation, deleted, copies);
        }
    }

    Decision change(String term, AppKey application, Stamp stamp, long generation, boolean deleted, Copy... copies) {
        return Decision.change(stamp, term, "qonnect", now(), "lead-of-" + term)
                .application(application)
                .generation(generation)
                .deleted(deleted)
                .copies(List.of(copies))
                .trigger(new DecisionTrigger("WishChanged", "it changed"))
                .cited(new DecisionInputs(generation, -1, Map.of()))
                .build();
    }

    void decision(Decision decision) {
        record(Topics.DECISIONS, null, String.valueOf(decision.application()), Json.text(decision));
    }

    void placement(AppKey application, Stamp stamp, long generation, boolean deleted, Copy... copies) {
        List<Placement.PlacedCopy> placed = Arrays.stream(copies)
                .map(c -> TestRecords.placedCopy(
                        c.cluster(), c.state(), c.stamp(), c.generation(), c.replicas(), c.reason()))
                .toList();
        record(
                Topics.PLACEMENTS,
                null,
                web(application).toString(),
                Json.text(TestRecords.placement(web(application), stamp, generation, deleted, placed, null, now())));
    }

    void command(AppKey application, Stamp stamp, long generation, Command.Action action) {
        command(application, stamp, generation, action, deployment(application, "web"));
    }

    void command(AppKey application, Stamp stamp, long generation, Command.Action action, ObjectNode object) {
        List<com.fasterxml.jackson.databind.JsonNode> listed =
                action == Command.Action.Run ? List.of(object) : List.of();
        record(
                Topics.commands(EDGE),
                null,
                web(application).toString(),
                Json.text(Command.builder(web(application), stamp, generation, action)
                        .replicas(1)
                        .objects(listed)
                        .build()));
    }

    void report(AppKey application, Stamp stamp, CopyCondition condition) {
        ComponentReport body = ComponentReport.builder(web(application), stamp, 0, condition)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .build();
        record(Topics.reports(EDGE), null, "component/" + web(application), Json.text(Report.of("i", 1, body)));
    }

    /** Adds a heartbeat of a cluster whose watchdog has the given fence timeout. */
    void beat(String cluster, Duration fence) {
        Heartbeat beat = Heartbeat.builder(250).fenceMillis(fence.toMillis()).build();
        record(Topics.reports(cluster), null, "heartbeat", Json.text(Report.of("i", 1, beat)));
    }

    void namespaceMade() {
        ObjectNode body = Json.mapper().createObjectNode();
        body.putObject("metadata").put("name", "shop");
        write("create", "namespaces", "", "", body);
    }

    void inventory(AppKey application, Stamp stamp) {
        inventory(application, stamp, null);
    }

    void inventory(AppKey application, Stamp stamp, @Nullable Instant goneSince) {
        ObjectNode body = Json.mapper().createObjectNode();
        body.putObject("metadata").putObject("labels").put("qonnect.io/inventory", "true");
        ObjectNode entry = Json.mapper().createObjectNode();
        entry.putObject("stamp").put("epoch", stamp.epoch()).put("seq", stamp.seq());
        entry.put("goneSince", goneSince == null ? null : goneSince.toString());
        body.putObject("data").put("application", application.toString()).put("component.web", Json.text(entry));
        write("update", "configmaps", "qonnect-system", "qonnect-shop." + application.name(), body);
    }

    void apply(AppKey application, Stamp stamp) {
        ObjectNode body = deployment(application, "web");
        body.withObject("/metadata/labels")
                .put("qonnect.io/application", application.name())
                .put("qonnect.io/component", "web");
        body.withObject("/metadata/annotations").put("qonnect.io/stamp", stamp.text());
        write("patch", "deployments", "shop", application.name() + "-web", body);
    }

    void delete(AppKey application) {
        ObjectNode body = Json.mapper().createObjectNode();
        body.putObject("preconditions").put("uid", "u").put("resourceVersion", "1");
        write("delete", "deployments", "shop", application.name() + "-web", body);
    }

    void write(String verb, String resource, String namespace, String name, ObjectNode body) {
        tick();
        writes.add(new ApiWrite(EDGE, now(), verb, resource, namespace, name, 200, body));
    }

    long next(String topic, int partition) {
        return records.stream()
                .filter(r -> r.topic().equals(topic) && r.partition() == partition)
                .count();
    }

    RecordedKafkaRecord record(String topic, @Nullable String id, @Nullable String key, @Nullable String value) {
        tick();
        String hash = value == null ? "" : Sha256.hex(value.getBytes(StandardCharsets.UTF_8));
        RecordedKafkaRecord record = new RecordedKafkaRecord(topic, 0, next(topic, 0), millis, id, key, value, hash);
        records.add(record);
        return record;
    }

    /** Replaces the value of a record. */
    void replace(RecordedKafkaRecord record, UnaryOperator<String> value) {
        String text = value.apply(String.valueOf(record.value()));
        records.set(
                records.indexOf(record),
                new RecordedKafkaRecord(
                        record.topic(),
                        record.partition(),
                        record.offset(),
                        record.at(),
                        record.id(),
                        record.key(),
                        text,
                        Sha256.hex(text.getBytes(StandardCharsets.UTF_8))));
    }

    /** Returns the record of a topic at an offset. */
    RecordedKafkaRecord at(String topic, int offset) {
        return records.stream()
                .filter(r -> r.topic().equals(topic) && r.offset() == offset)
                .findFirst()
                .orElseThrow();
    }
}
