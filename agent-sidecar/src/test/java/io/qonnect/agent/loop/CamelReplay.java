package io.qonnect.agent.loop;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.WatchFeed;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.BuiltImage;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Runs an agent against an in-memory cluster that replays a recording of the real Camel K operator. */
final class CamelReplay {
    static final String CAMEL = "camel.apache.org/v1";

    final InMemoryMemberApi api = new InMemoryMemberApi();
    final SimulatedThreads threads = new SimulatedThreads();
    final RecordedReports reports = new RecordedReports();
    final AgentLoop loop = AgentFixture.started(api, threads, reports);
    final ComponentKey key;
    private final ObjectRef ref;
    private final Deque<JsonNode> changes = new ArrayDeque<>();

    /** @param name name and namespace of the recorded object */
    CamelReplay(String recording, String kind, String name) {
        key = new AppKey(name, name).component(name);
        ref = new ObjectRef(CAMEL, kind, name, name);
        resource(recording + ".jsonl")
                .lines()
                .forEach(line -> changes.add(Json.tryRead(line.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                        .orElseThrow()));
        api.make(yaml("{apiVersion: %s, kind: IntegrationPlatform, metadata: {name: camel-k, namespace: camel-k},"
                        .formatted(CAMEL)
                + " status: {phase: Ready, build: {registry: {address: registry.example, organization: kits}}}}"));
        api.make(yaml("{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: %1$s, namespace: %1$s}}"
                .formatted(name)));
    }

    static String resource(String name) {
        try {
            return Files.readString(Path.of("src/test/resources/camel-k", name));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static ObjectNode yaml(String text) {
        return (ObjectNode) StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }

    CamelReplay run(String spec, BuiltImage... images) {
        JsonNode object = yaml("{apiVersion: %s, kind: %s, metadata: {name: %3$s, namespace: %3$s}, spec: {%4$s}}"
                .formatted(CAMEL, ref.kind(), ref.name(), spec));
        loop.onCommand(Command.builder(key, new Stamp(1, 1), 1, Command.Action.Run)
                .replicas(1)
                .objects(List.of(object))
                .images(List.of(images))
                .build());
        return this;
    }

    /** Returns the object as the agent has applied it. */
    JsonNode applied() {
        return api.find(ref).orElseThrow();
    }

    /** Replays the recorded changes up to the given second, and returns the agent's last report. */
    ComponentReport until(double second) {
        long end = (long) (second * 1000);
        while (!changes.isEmpty() && changes.getFirst().path("millis").asLong() <= end) {
            JsonNode change = changes.removeFirst();
            threads.pass(change.path("millis").asLong() - threads.clock().millis());
            play((ObjectNode) change.path("object"), change.has("deleted"));
        }
        threads.pass(end - threads.clock().millis());
        return reports.components.get(reports.components.size() - 1);
    }

    private void play(ObjectNode object, boolean deleted) {
        switch (object.path("kind").asText()) {
            case "Pod" -> {
                api.make(object);
                if (deleted) {
                    api.deletedByOthers(ObjectRef.of(object));
                }
                WatchFeed.pod(loop, object, deleted);
            }
            case "IntegrationKit" -> api.make(object);
            default ->
                api.find(ref).ifPresent(live -> {
                    // the Integration of a Pipe has the labels and annotations of the Pipe
                    ObjectNode metadata = object.withObject("/metadata");
                    metadata.set("labels", live.at("/metadata/labels"));
                    metadata.withObject("/annotations")
                            .set(
                                    OwnershipLabeler.STAMP,
                                    live.at("/metadata/annotations").path(OwnershipLabeler.STAMP));
                    WatchFeed.object(loop, object);
                });
        }
    }

    /** Returns the reasons for which the lead would raise a warning. */
    List<String> faults() {
        return reports.components.stream()
                .filter(report -> report.reason() != null && !report.hasNormalWaitReason())
                .map(ComponentReport::reason)
                .distinct()
                .toList();
    }

    /** Returns the reported conditions, without consecutive duplicates. */
    List<CopyCondition> conditions() {
        List<CopyCondition> all = new ArrayList<>();
        for (ComponentReport report : reports.components) {
            if (all.isEmpty() || all.getLast() != report.condition()) {
                all.add(report.condition());
            }
        }
        return all;
    }
}
