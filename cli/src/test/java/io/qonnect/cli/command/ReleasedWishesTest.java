package io.qonnect.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.seal.VersionSealer;
import io.qonnect.client.backup.Backup;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.RecordedMove;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.OutputReconciler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that this version restarts nothing that an earlier release placed: the wishes of that release must keep their
 * hash and their objects.
 */
class ReleasedWishesTest {
    private static final String RELEASES = "io.qonnect.cli.command.ReleasedOutputTest#releases";

    @ParameterizedTest
    @MethodSource(RELEASES)
    void rendersTheObjectsThatTheReleaseSent(Path release) throws IOException {
        FederationView view = view(release);
        OutputReconciler output = new OutputReconciler();
        view.wishes().values().forEach(output::onWish);
        view.decisionState().decisions().values().forEach(decision -> output.onDecision(decision, null));
        Map<String, List<JsonNode>> rendered = new TreeMap<>();
        for (ComponentOutputRecord record : output.next(Integer.MAX_VALUE)) {
            String cluster = record.cluster();
            if (cluster != null) {
                rendered.put(Topics.commands(cluster) + " " + record.key(), objects(record.value()));
            }
        }
        Map<String, byte @Nullable []> sent = new TreeMap<>();
        ReleasedOutputTest.records(release)
                .forEach(record -> sent.put(record.topic() + " " + record.key(), record.value()));

        assertThat(rendered)
                .isNotEmpty()
                .allSatisfy((place, objects) -> assertThat(objects).isEqualTo(objects(sent.get(place))));
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void keepsTheHashesOfStoredWishes(Path release) throws IOException {
        assertThat(view(release).wishes().values())
                .filteredOn(wish -> !wish.deleted())
                .isNotEmpty()
                .allSatisfy(wish -> assertThat(
                                ApplicationSpecHasher.of(wish.wanted().orElseThrow()))
                        .isEqualTo(wish.hash()));
    }

    @ParameterizedTest
    @MethodSource("io.qonnect.kb.fixture.RecordedMove#all")
    void opensASealedBackupAndSealsItToTheSameHash(RecordedMove move) throws Exception {
        AppKey key = RecordedMove.COMPONENT.application();
        Backup backup = Backup.parse(Files.readString(move.folder().resolve("backup.jsonl")));
        Application saved = ApplicationReader.read(
                        Json.bytes(Objects.requireNonNull(backup.applications().get(key))))
                .orElseThrow();

        Application clear = VersionSealer.open(saved, move.keys()).orElseThrow();

        assertThat(Json.text(clear.spec())).contains("\"password\":\"recorded\"");
        assertThat(view(move.folder()).wishes().get(key))
                .extracting(Wish::hash)
                .isEqualTo(ApplicationSpecHasher.of(
                        VersionSealer.seal(clear, move.keys()).orElseThrow().spec()));
    }

    static List<Path> releasesWithBackup() throws IOException {
        return ReleasedInterfacesTest.releasesWith("backup.jsonl");
    }

    @ParameterizedTest
    @MethodSource("releasesWithBackup")
    void restoresTheBackupOfARelease(Path release) throws IOException {
        FederationView view = view(release);

        Backup backup = Backup.parse(Files.readString(release.resolve("backup.jsonl")));

        assertThat(backup.clusters()).containsExactlyElementsOf(view.clusters().values());
        assertThat(backup.applications())
                .containsOnlyKeys(view.decisionState().decisions().keySet())
                .allSatisfy((key, document) -> assertThat(effect(ApplicationReader.read(Json.bytes(document))
                                .orElseThrow()
                                .spec()))
                        .isEqualTo(effect(Objects.requireNonNull(view.wishes().get(key))
                                .wanted()
                                .orElseThrow())));
    }

    /**
     * Returns a spec without its field {@code converted}, which a backup omits. That field holds notes on the
     * conversion from the format of the QONNECT paper. A restored wish is a new version, so it follows what pods use.
     */
    private static JsonNode effect(ApplicationSpec spec) {
        return Json.mapper().<ObjectNode>valueToTree(spec).without(List.of("converted", "followsUse"));
    }

    private static List<JsonNode> objects(byte @Nullable [] command) {
        return Json.tryRead(Objects.requireNonNull(command), Command.class)
                .orElseThrow()
                .objects();
    }

    private static FederationView view(Path release) throws IOException {
        FederationView view = new FederationView();
        ReleasedOutputTest.records(release).forEach(view::accept);
        return view;
    }
}
