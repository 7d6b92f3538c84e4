package io.qonnect.it.real;

import static io.qonnect.it.real.DataApplication.COMPONENT;
import static io.qonnect.it.real.JournalManifests.object;
import static io.qonnect.it.real.JournalManifests.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.FailedTransfer;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** An application of {@link JournalManifests} in a namespace of its name, which a test moves from one cluster to another. */
final class JournalApplication implements AutoCloseable {
    final String name;
    final String source;
    final String destination;

    private final DataFederation federation;
    private final RealFederation real;
    private final DataDecisions decisions;

    JournalApplication(DataFederation federation, String name, String source, String destination) {
        this.federation = federation;
        this.real = federation.real();
        this.name = name;
        this.source = source;
        this.destination = destination;
        this.decisions = new DataDecisions(real, name);
    }

    /** Returns the application's document, which names no cluster. */
    ObjectNode document(ObjectNode... manifests) {
        ObjectNode document = object(
                "qonnect.io/v1alpha1",
                "Application",
                name,
                "spec: {components: [{name: db, data: {store: store, maxPause: 3m}}]}");
        ObjectNode store = object("v1", "Secret", "store", "");
        federation.store().secret().forEach(store.putObject("stringData")::put);
        document.withArray("/spec/components/0/manifests").add(store).addAll(List.of(manifests));
        return document;
    }

    /** Publishes a document, and returns all that the command prints. */
    String publish(ObjectNode document, String... options) throws IOException {
        Path file = Files.writeString(real.folder().resolve(name + ".json"), document.toString());
        List<String> command = new ArrayList<>(List.of("publish", "-f", file.toString()));
        command.addAll(List.of(options));
        Operator.Result result = attempt(command.toArray(String[]::new));
        assertThat(result.code()).as("%s", result).isZero();
        return result.out() + result.err();
    }

    void start(ObjectNode... manifests) throws IOException {
        startDocument(document(manifests));
    }

    /** Lets a document serve in the source, and returns what {@code publish} has printed. */
    String startDocument(ObjectNode document) throws IOException {
        document.withObject("/metadata/annotations").put("move.qonnect.io/" + COMPONENT, source);
        String printed = publish(document);
        awaitServingIn(source);
        return printed;
    }

    void moveTo(String cluster) {
        real.run("move", name + "/" + COMPONENT, cluster);
    }

    /** Moves the data, and asserts that the first attempt succeeds. */
    void move() {
        moveTo(destination);
        awaitArrival();
    }

    void awaitArrival() {
        assertThat(awaitEndOfMove().failures()).isEmpty();
        awaitServingIn(destination);
    }

    /** Returns the failure of the move once the source serves again. */
    FailedTransfer awaitFailure() {
        List<FailedTransfer> failures = awaitEndOfMove().failures();
        assertThat(failures).as("the failed moves").isNotEmpty();
        awaitServingIn(source);
        return failures.get(0);
    }

    private DataStatus awaitEndOfMove() {
        return DataApplication.statusIn(decisions.await(
                "the move has ended",
                decision -> DataApplication.isSettledIn(decision, destination)
                        || !DataApplication.statusIn(decision).failures().isEmpty()));
    }

    /** Tries to move the data, and asserts that the move is refused for a reason before it stops the component. */
    void assertMoveRefused(String reason) {
        // the command refuses the move itself if the source has reported the obstacle already
        Operator.Result result = attempt("move", name + "/" + COMPONENT, destination);
        assertThat(result.code() == 0 ? awaitRefusalOfLead() : result.err()).contains(reason);
        assertThat(moves()).noneMatch(Transfer::stopsComponent);
    }

    private String awaitRefusalOfLead() {
        Decision refusal = decisions.await(
                "the move is refused",
                decision -> decision.pending().stream().anyMatch(pending -> !pending.has(PendingReason.DATA_QUEUED)));
        return refusal.pending().get(0).message();
    }

    void awaitServingIn(String cluster) {
        decisions.await(
                "db serves in " + cluster,
                decision -> DataApplication.isSettledIn(decision, cluster)
                        && decision.copiesOf(COMPONENT).stream()
                                .anyMatch(copy -> copy.cluster().equals(cluster) && copy.state() == CopyState.Serving));
    }

    DataDecisions decisions() {
        return decisions;
    }

    /** Returns the move of each decision that has one. */
    List<Transfer> moves() {
        return decisions.all().stream()
                .flatMap(decision ->
                        Optional.ofNullable(DataApplication.statusIn(decision).transfer()).stream())
                .toList();
    }

    /** Waits until {@code doctor} has a finding about the application with some text. */
    void awaitFinding(String text) {
        Awaitility.await()
                .atMost(RealFederation.PATIENCE)
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(
                                yaml(attempt("doctor", "-o", "json").out()).path("findings"))
                        .map(JsonNode::toString)
                        .filteredOn(finding -> finding.contains(name))
                        .anyMatch(finding -> finding.contains(text)));
    }

    /** Asserts that a file in the destination has all that the source has written, and more. */
    void assertContinued(String claim, String file) {
        awaitLonger(
                volume(destination, claim).resolve(file),
                read(volume(source, claim).resolve(file)));
    }

    /** Waits until a file has grown beyond an earlier content. */
    void awaitLonger(Path file, String earlier) {
        eventually(() -> assertThat(file).content().startsWith(earlier).isNotEqualTo(earlier));
    }

    /** Returns the content of a file as soon as it has any. */
    String read(Path file) {
        eventually(() -> assertThat(file).isNotEmptyFile());
        return contentOf(file.toFile());
    }

    /** Returns the folder of a claim as soon as the claim is bound. */
    Path volume(String cluster, String claim) {
        eventually(() -> assertThat(get(cluster, BusyboxApplication.CLAIMS, claim)
                        .at("/status/phase")
                        .asText())
                .isEqualTo("Bound"));
        return federation.folderOf(cluster, get(cluster, BusyboxApplication.CLAIMS, claim));
    }

    /** Creates the namespace in both clusters, as their administrators would. */
    void openNamespaces() {
        for (String cluster : List.of(source, destination)) {
            api(cluster)
                    .create(
                            ApiResource.NAMESPACES,
                            null,
                            JournalManifests.with(
                                    object("v1", "Namespace", name, ""),
                                    "/metadata",
                                    "labels: {qonnect.io/applications: allowed}"));
        }
    }

    JsonNode get(String cluster, ApiResource resource, String object) {
        return api(cluster)
                .get(resource, name, object)
                .orElseThrow(() -> new AssertionError(cluster + " has no " + resource.plural() + "/" + object));
    }

    String uidInSource(ApiResource resource, String object) {
        return get(source, resource, object).at("/metadata/uid").asText();
    }

    ClusterApiClient api(String cluster) {
        return real.federation().member(cluster).view();
    }

    void eventually(ThrowingRunnable assertion) {
        real.awaitAsserted(assertion);
    }

    void delete() {
        real.run("delete", "app", name, "--wait", "--timeout", RealFederation.PATIENCE.toSeconds() + "s");
    }

    private Operator.Result attempt(String... command) {
        return new Operator(real.federation().bootstrapServers()).attempt(command);
    }

    /** Deletes the application if it exists, so that its further attempts to move delay no other test. */
    @Override
    public void close() {
        System.out.println(attempt("describe", "app", name).out());
        attempt("delete", "app", name);
        decisions.close();
    }
}
