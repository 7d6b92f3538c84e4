package io.qonnect.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.command.inspect.GetCommand;
import io.qonnect.cli.command.inspect.GetCommand.ResourceType;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.ResourceListing;
import io.qonnect.cli.page.ResourceListings;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.TopicDump;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks this version against earlier releases. Each release has a folder in {@code src/test/released}. The folder
 * holds the release's exit codes, the records of a running federation, and the output of {@code get -o json} for these
 * records.
 */
public class ReleasedOutputTest {
    static List<Path> releases() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("src/test/released"))) {
            return folders.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void keepsExitCodes(Path release) throws Exception {
        List<String> lines = Files.readAllLines(release.resolve("exit-codes.txt"));
        assertThat(lines).isNotEmpty();
        for (String line : lines) {
            String name = line.substring(0, line.indexOf('\t'));
            assertThat(name + "\t" + ExitCode.class.getField(name).getInt(null)).isEqualTo(line);
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void readsStoredRecords(Path release) throws Exception {
        FederationView view = new FederationView();
        for (TopicRecord record : records(release)) {
            view.accept(record);
            byte[] value = record.value();
            String key = record.key();
            if (value == null
                    || key == null
                    || Topics.clusterOfCommands(record.topic()).isEmpty()) {
                continue;
            }
            if (key.equals(ProbePeers.KEY)) {
                assertThat(Json.tryRead(value, ProbePeers.class)).isPresent();
            } else if (key.startsWith(Links.KEY)) {
                assertThat(Links.KEY + Json.read(value, Links.class).application())
                        .isEqualTo(key);
            } else {
                assertThat(Json.read(value, Command.class).component().toString())
                        .isEqualTo(key);
            }
        }
        assertThat(view.unreadable()).isZero();
        assertThat(view.decisionState().isBehind()).isFalse();
        assertThat(view.decisionState().decisions()).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void keepsOutputOfGetApps(Path release) throws IOException {
        assertThat(differences(release, ResourceType.apps, ResourceListings.APPS))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void keepsOutputOfGetComponents(Path release) throws IOException {
        assertThat(differences(release, ResourceType.components, ResourceListings.COMPONENTS))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void keepsOutputOfGetClusters(Path release) throws IOException {
        assertThat(differences(release, ResourceType.clusters, ResourceListings.CLUSTERS))
                .isEmpty();
    }

    /** Reads the topics that {@code get} reads, and returns how its output differs from that of the release. */
    private static List<String> differences(Path release, ResourceType what, ResourceListing<?> listing)
            throws IOException {
        FederationView view = new FederationView();
        List<TopicRecord> records = records(release);
        // the topics were saved one by one, so without a common end the first clusters would look silent
        long end = records.stream().mapToLong(TopicRecord::timestamp).max().orElseThrow();
        boolean reported =
                records.stream().anyMatch(record -> String.valueOf(record.key()).startsWith(Report.COMPONENT_KEY));
        records.stream()
                .map(record -> reported ? record : answerCommand(record))
                .map(record -> Report.HEARTBEAT_KEY.equals(record.key())
                        ? TopicRecord.withoutHeaders(
                                record.topic(), record.partition(), record.offset(), end, record.key(), record.value())
                        : record)
                .filter(record -> what.parts().stream().anyMatch(part -> part.has(record.topic())))
                .forEach(view::accept);
        List<Object> items = listing.items().apply(view).stream()
                .map(item -> GetCommand.document(view, item))
                .toList();
        JsonNode stored = Json.mapper().readTree(Files.readString(release.resolve("get-" + what + ".json")));
        assertThat(stored.path("items")).isNotEmpty();
        List<String> differences = new ArrayList<>();
        compare("", stored, Json.mapper().readTree(DisplayFormatter.json(Map.of("items", items))), differences);
        return differences;
    }

    /**
     * Converts a command record to the report that an agent would send after executing the command. This is needed for
     * releases whose stored reports are only heartbeats. {@code RecordGoldenTest} checks the format of reports.
     */
    private static TopicRecord answerCommand(TopicRecord record) {
        Optional<String> cluster = Topics.clusterOfCommands(record.topic());
        byte[] value = record.value();
        if (cluster.isEmpty() || value == null) {
            return record;
        }
        Command command = Json.tryRead(value, Command.class).orElseThrow();
        int pods = command.objects().stream()
                .mapToInt(object -> object.at("/spec/replicas").asInt())
                .sum();
        CopyCondition condition = command.action() == Command.Action.Run ? CopyCondition.Available : CopyCondition.Gone;
        ComponentReport report = ComponentReport.builder(
                        command.component(), command.stamp(), command.generation(), condition)
                .podsScheduled(true)
                .readyReplicas(pods)
                .wantedReplicas(pods)
                .build();
        return TopicRecord.withoutHeaders(
                Topics.reports(cluster.get()),
                0,
                record.offset(),
                record.timestamp(),
                Report.COMPONENT_KEY + command.component(),
                Json.bytes(Report.of("agent", record.offset(), report)));
    }

    /**
     * Collects the stored values that are now missing or different. New fields are allowed. The value of
     * {@code lastReport} is not compared and only has to be present, because the agents went on reporting after their
     * topics were stored.
     */
    private static void compare(String path, JsonNode stored, JsonNode now, List<String> differences) {
        if (stored.isObject() && now.isObject()) {
            stored.fieldNames()
                    .forEachRemaining(
                            name -> compare(path + "/" + name, stored.get(name), now.path(name), differences));
        } else if (stored.isArray() && now.isArray() && stored.size() == now.size()) {
            for (int i = 0; i < stored.size(); i++) {
                compare(path + "/" + i, stored.get(i), now.get(i), differences);
            }
        } else if (path.endsWith("/lastReport") ? !now.isTextual() : !stored.equals(now)) {
            differences.add(path + " was " + stored + " and is " + (now.isMissingNode() ? "missing" : now));
        }
    }

    /**
     * Reads the output of {@code kcat -J}. All partitions of the profiles topic have the same content, so their records
     * are treated as those of partition 0.
     */
    public static List<TopicRecord> records(Path release) throws IOException {
        List<TopicRecord> records = new ArrayList<>();
        for (JsonNode record : TopicDump.read(release)) {
            String value = record.path("payload").textValue();
            String topic = record.get("topic").asText();
            records.add(TopicRecord.withoutHeaders(
                    topic,
                    topic.equals(Topics.CLUSTER_PROFILES)
                            ? 0
                            : record.get("partition").asInt(),
                    record.get("offset").asLong(),
                    record.get("ts").asLong(),
                    record.path("key").textValue(),
                    value == null ? null : value.getBytes(UTF_8)));
        }
        return records;
    }
}
