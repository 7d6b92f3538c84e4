package io.qonnect.client.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.NewestSpecFinder;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.client.status.progress.ChangeVerdict;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.client.store.versions.HistoryEntry;
import io.qonnect.client.store.versions.SpecDiffGenerator;
import io.qonnect.client.store.versions.VersionHistory;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what writers send, predict and compare in a federation that seals. */
class SealedChangeTest {
    private static final AppKey SHOP = new AppKey("shop", "shop");
    private static final String SECRET =
            "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {user: ann, password: hunter2}}";

    private final Keyring keys = Keyring.generate();
    private final FederationView view = new FederationView();
    private final ApplicationVersionCollector versions = new ApplicationVersionCollector();
    private final List<TopicRecord> specs = new ArrayList<>();

    private final InMemoryAccess access = new InMemoryAccess(view, specs, specs);

    @BeforeEach
    void announceTheKey() {
        put(Topics.KEYS, SealingStatus.KEY, TestRecords.sealingStatus(keys.newest(), keys.keyIds(), false, false));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SECRET,
                "{apiVersion: v1, kind: \"S\\x65cret\", metadata: {name: db}, immutable: yes, stringData: {password: hunter2, on_call: no}}",
                "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: &all {password: hunter2}}, {apiVersion: v1, kind: Secret, metadata: {name: b}, stringData: *all}",
                "{apiVersion: v1, kind: List, items: [" + SECRET + "]}",
                "{apiVersion: a.example/v1, kind: Copier, metadata: {name: c, annotations: {kubectl.kubernetes.io/last-applied-configuration: hunter2}}, spec: {template: "
                        + SECRET + "}}",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}, {apiVersion: v1, kind: Secret, metadata: {name: t, annotations: {helm.sh/hook: test}}, stringData: {password: hunter2}}",
            })
    void sendsNoClearValueAndTheDocumentOpensToTheSameApplication(String manifests) throws Exception {
        ApplicationChange change = change(manifests);
        access.service().send(change);

        JsonNode sent = Json.mapper().readTree(specs.get(0).value());
        assertThat(sent.toString()).doesNotContain("hunter2");
        SecretSealer.open(sent, "shop", keys);
        assertThat(ApplicationReader.read(Json.bytes(sent)).orElseThrow().spec())
                .isEqualTo(change.request().spec());
    }

    @Test
    void sendsNothingIfSealingMakesTheDocumentTooLarge() {
        ApplicationChange change = change(SECRET.replace("hunter2", "x".repeat(900_000)));

        assertThatThrownBy(() -> access.service().send(change))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining("once its Secrets are sealed");
        assertThat(specs).isEmpty();
    }

    @Test
    void refusesTooManyValuesBeforeItSealsAny() {
        String values = IntStream.range(0, 5_000).mapToObj(i -> "k" + i + ": v").collect(Collectors.joining(", "));

        assertThat(access.service()
                        .seal(change(SECRET.replace("user: ann", values)))
                        .sentences())
                .singleElement()
                .asString()
                .contains("5001 values");
    }

    @Test
    void onlyIntakeCanSayThatASealedDocumentIsUnchanged() throws SealException {
        Wish stored = store(SECRET, 7);
        ApplicationChange again = ApplicationChange.republishing(
                        SHOP, StoredSpecReader.written(view, stored), ChangeHeaders.NONE)
                .orElseThrow();
        SentChange sent = access.service().send(again);
        assertThat(sent.needsEvents(view, access.service().check(again.request())))
                .isTrue();
        assertThat(sent.verdict(view).outcome()).isEqualTo(ChangeVerdict.Outcome.Waiting);

        put(
                Topics.EVENTS,
                SHOP.toString(),
                new Event(
                        Instant.EPOCH,
                        Event.Severity.Normal,
                        EventReasons.SPEC_UNCHANGED,
                        "streams",
                        SHOP.toString(),
                        null,
                        null,
                        "",
                        null,
                        new Event.Unchanged(20, 7)));
        assertThat(sent.verdict(view).outcome()).isEqualTo(ChangeVerdict.Outcome.Accepted);
    }

    @Test
    void aChangeAfterAnUnchangedPublishExpectsTheGenerationInForce() throws SealException {
        store(SECRET, 7);
        access.service().send(change(SECRET));
        assertThat(newest().wish()).extracting(Wish::generation).isEqualTo(7L);

        specs.clear();
        access.service().send(change(SECRET.replace("user:", "login:")));
        assertThat(newest().wish()).extracting(Wish::generation).isEqualTo(20L);
    }

    @Test
    void repeatingAConditionalPublishIsNotRefused() throws SealException {
        store(SECRET, 7);
        ChangeHeaders outdated = ChangeHeaders.NONE.expecting(ExpectedGeneration.of(3));

        assertThat(access.service()
                        .check(change(SECRET).request().withHeaders(outdated))
                        .problems())
                .isEmpty();
        assertThat(access.service()
                        .check(change(SECRET.replace("user:", "login:"))
                                .request()
                                .withHeaders(outdated))
                        .problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.GENERATION_CONFLICT);
    }

    @Test
    void aDiffOfStoredVersionsShowsOnlyTheValueThatChanged() throws SealException {
        Wish first = store(SECRET, 7);

        assertThat(diff(first, store(SECRET, 8).spec())).isEmpty();
        assertThat(diff(first, store(SECRET.replace("hunter2", "other"), 9).spec()))
                .containsExactly("- password: '*** (before)'", "+ password: '*** (after)'");
    }

    @Test
    void aDiffWithAFileSaysThatItsValuesAreSealedAnew() throws SealException {
        Wish stored = store(SECRET, 7);
        ApplicationChange clear = change(SECRET);

        assertThat(diff(stored, clear.request().spec()))
                .containsExactly(
                        "- password: '***'",
                        "- user: '***'",
                        "+ password: '*** (sealed anew)'",
                        "+ user: '*** (sealed anew)'")
                .isEqualTo(diff(
                        stored,
                        access.service().seal(clear).orElseThrow().request().spec()));
    }

    @Test
    void historyDoesNotTakeNewCiphertextForAChange() throws SealException {
        Wish first = store(SECRET, 7);
        keep(new Application(SHOP, asStored(SECRET).withLabels(Map.of("team", "retail"))).wish(8));
        store(SECRET.replace("hunter2", "other"), 9);
        store(SECRET, 10);

        assertThat(HistoryEntry.of(VersionHistory.of(versions, SHOP)))
                .extracting(HistoryEntry::change)
                .containsExactly(
                        null, "changed labels", "changed web; changed labels", "back to " + first.generation());
    }

    @Test
    void sendsTheStoredPasswordAndLeavesTheChecksumToIntake() throws Exception {
        String chart = SECRET + """
                , {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}},
                 template: {metadata: {labels: {a: b}, annotations: {checksum: sum-of-hunter2}},
                  spec: {containers: [{name: web, image: web, envFrom: [{secretRef: {name: db}}]}]}}}}""";
        Wish stored = store(chart, 7);
        ApplicationChange rendered = change(chart.replace("hunter2", "fresh"));
        JsonNode document = GeneratedValueAnnotation.with(
                StrictDocumentParser.read(Objects.requireNonNull(rendered.value()))
                        .orElseThrow()
                        .value(),
                List.of(
                        new GeneratedValue("Secret/db/password", GeneratedValue.Form.RANDOM, 0, List.of()),
                        new GeneratedValue(
                                "Deployment/web/spec/template/metadata/annotations/checksum",
                                GeneratedValue.Form.CHECKSUM,
                                1,
                                List.of())));

        ApplicationChange kept = access.service()
                .keepGeneratedValues(new ApplicationChange(rendered.request(), Json.bytes(document), false), note -> {})
                .orElseThrow();
        access.service().send(kept);

        assertThat(diff(stored, kept.request().spec())).hasSize(2).allMatch(line -> line.contains("user"));
        JsonNode sent = Json.mapper().readTree(specs.get(0).value());
        SecretSealer.open(sent, "shop", keys);
        assertThat(sent.findValuesAsText("password")).containsExactly("hunter2");
        assertThat(sent.findValuesAsText("checksum")).containsExactly("sum-of-fresh");
        assertThat(newest().wish()).extracting(Wish::generation).isEqualTo(7L);
    }

    private NewestSpecFinder.NewestSpec newest() {
        return NewestSpecFinder.newest(view, SHOP, specs, KeptVersions.NONE);
    }

    /** Returns the changed lines of a diff, without their indentation. */
    private static List<String> diff(Wish from, @Nullable ApplicationSpec to) {
        return SpecDiffGenerator.of(SHOP, SpecDiffGenerator.Side.of(1, from.spec()), SpecDiffGenerator.Side.of(2, to))
                .lines()
                .filter(line -> line.matches("[-+] .*"))
                .map(line -> line.replaceFirst(" +", " "))
                .toList();
    }

    private Wish store(String manifests, long generation) throws SealException {
        return keep(new Application(SHOP, asStored(manifests)).wish(generation));
    }

    /** Seals a version as Intake does. */
    private ApplicationSpec asStored(String manifests) throws SealException {
        return SealedSpecs.edit(
                Objects.requireNonNull(change(manifests).request().spec()),
                manifest -> SecretSealer.seal(manifest, "shop", keys, any -> List.of()));
    }

    private Wish keep(Wish wish) {
        put(Topics.APPLICATIONS, SHOP.toString(), wish);
        put(Topics.VERSIONS, SHOP + "/" + wish.generation() % 10, wish);
        return wish;
    }

    private void put(String topic, String key, Object value) {
        TopicRecord record = TopicRecord.withoutHeaders(topic, 0, 0, 0, key, Json.bytes(value));
        view.accept(record);
        versions.accept(record);
    }

    private static ApplicationChange change(String manifests) {
        byte[] document =
                ("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {components: [{name: web, manifests: ["
                                + manifests + "]}]}}")
                        .getBytes(StandardCharsets.UTF_8);
        return ApplicationChange.publishing(
                ApplicationReader.read(document).orElseThrow(), document, ChangeHeaders.NONE);
    }
}
