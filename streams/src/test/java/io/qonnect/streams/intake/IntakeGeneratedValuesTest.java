package io.qonnect.streams.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.application.GeneratedValue.Form;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.generated.ObjectField;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.IgnoredFields;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.seal.SealException;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.intake.SealingSettings.Mode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that Intake keeps generated values for a writer that reads nothing. */
class IntakeGeneratedValuesTest {
    private static final String PASSWORD = "Secret/db/password";
    private static final String CHECKSUM = "Deployment/web/spec/template/metadata/annotations/checksum";
    private static final String CONTAINER = "Deployment/web/spec/template/spec/containers/web/";

    private final SealingFixture intake = new SealingFixture();
    private boolean seals;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void secondRenderingChangesNothing(boolean sealing) throws SealException {
        start(sealing);
        // a command line of 0.1.0 lists no generated values
        publish(SealingFixture.document("db", "", component("web", chart("first", "ann"))));

        assertThat(publish("db", "", chart("second", "ann"))).isEqualTo(EventReasons.SPEC_UNCHANGED);

        assertThat(intake.events)
                .last()
                .extracting(StreamEffect.EmitEvent::unchanged)
                .isEqualTo(new Event.Unchanged(1, 0));
        assertThat(stored("db", PASSWORD)).isEqualTo("first");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checksumChangesOnlyWithWhatItsPodsRead(boolean sealing) throws SealException {
        start(sealing);
        publish("db", "", chart("first", "ann"));

        publish("db", "", chart("second", "ann") + ", " + SealingFixture.secret("other", "stringData: {a: b}"));
        assertThat(stored("db", CHECKSUM)).isEqualTo("sum-first");

        publish("db", "", chart("third", "bob"));
        assertThat(stored("db", CHECKSUM)).isEqualTo("sum-third");
        assertThat(stored("db", "Secret/db/user")).isEqualTo("bob");
        assertThat(stored("db", PASSWORD)).isEqualTo("first");
    }

    @Test
    void keepsValueThatWasStoredBeforeSealingBegan() throws SealException {
        publish("db", "", chart("first", "ann"));
        start(true);

        assertThat(publish("db", "", chart("second", "ann"))).isEqualTo(EventReasons.SPEC_UNCHANGED);
        assertThat(stored("db", PASSWORD)).isEqualTo("first");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsValuesWhenTheChartWritesThemElsewhereInTheirLists(boolean sealing) throws SealException {
        start(sealing);
        publish("db", "", chart("first", "ann"));

        publish(
                "db",
                "",
                chart("second", "ann")
                        .replace("args: [", "args: [--verbose, ")
                        .replace("env: [", "env: [{name: A, value: a}, ")
                        .replace("stringData: {password: second, ", "data: {password: c2Vjb25k}, stringData: {"));

        for (String place : List.of(PASSWORD, CONTAINER + "env/TOKEN/value", CONTAINER + "args/--token=")) {
            assertThat(stored("db", place)).as(place).isEqualTo("first");
        }
        assertThat(stored("db", CONTAINER + "env/A/value")).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void renamedApplicationKeepsTheValuesOfItsObjects(boolean sealing) throws SealException {
        start(sealing);
        publish("db", "", chart("first", "ann"));

        assertThat(publish("store", "", chart("second", "ann"))).isEqualTo(ErrorCodes.OBJECT_OWNED);
        publish("store", "adopt: true,", chart("second", "ann"));

        assertThat(stored("store", PASSWORD)).isEqualTo("first");
        assertThat(ignored("store")).isEmpty();
    }

    @Test
    void secretThatComesBackGetsItsLastValue() throws SealException {
        publish(SealingFixture.document("db", "stringData: {password: older}"));
        publish(SealingFixture.document("db", "stringData: {password: last}"));
        publish("db", "", "{apiVersion: v1, kind: ConfigMap, metadata: {name: off-for-now}}");

        publish("db", "", chart("fresh", "ann"));

        assertThat(stored("db", PASSWORD)).isEqualTo("last");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void adoptionLeavesUnknownValuesToTheClusterUntilTheyAreGiven(boolean sealing) {
        start(sealing);
        publish("db", "adopt: true,", chart("first", "ann"));
        assertThat(publish("db", "adopt: true,", chart("second", "ann"))).isEqualTo(EventReasons.SPEC_UNCHANGED);

        publish("db", "", chart("third", "ann"));
        assertThat(ignored("db"))
                .contains(new IgnoredFields("Secret", "db", List.of("/data/password"), IgnoredFields.OnMove.Wait));

        publish(SealingFixture.document("db", "adopt: true,", component("web", chart("running", "ann"))));
        publish("db", "adopt: true,", chart("fourth", "ann"));
        assertThat(ignored("db")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{password: fresh}",
                "{kind: ConfigMap, password: fresh}",
                "{kind: Secret, metadata: {name: other}, stringData: {password: fresh}}"
            })
    void valueNeverLeavesItsSecret(String template) throws SealException {
        String copier = "{apiVersion: a.example/v1, kind: Copier, metadata: {name: c}, spec: TEMPLATE}";
        String place = "Copier.a.example/c/spec/password";
        String secret = copier.replace("TEMPLATE", SealingFixture.secret("db", "stringData: {password: hidden}"));
        publish("db", "", secret);
        assertThat(publish(listing(
                        SealingFixture.document("db", "", component("web", secret.replace("hidden", "fresh"))), place)))
                .isEqualTo(EventReasons.SPEC_UNCHANGED);

        publish(listing(
                SealingFixture.document("db", "", component("web", copier.replace("TEMPLATE", template))), place));

        assertThat(stored("db", place)).isEqualTo("fresh");
    }

    /** The first version is blocked by the release's objects, so its password has never run. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void adoptionDoesNotTrustAnEarlierAttempt(boolean withdrawn) {
        publish("db", "", chart("first", "ann"));
        if (withdrawn) {
            publish("db", "adopt: true,", SealingFixture.secret("other", "stringData: {a: b}"));
        }

        publish("db", "adopt: true,", chart("second", "ann"));

        assertThat(ignored("db")).flatMap(IgnoredFields::jsonPointers).contains("/data/password");
    }

    @Test
    void secretOfEachTierKeepsItsOwnValue() {
        String tiers = Stream.of("cloud", "edge")
                .map(tier -> component(
                        tier + ", tier: " + tier,
                        SealingFixture.secret("db", "stringData: {password: first-" + tier + "}")))
                .collect(Collectors.joining(", "));
        String document = listing(SealingFixture.document("db", "", tiers), PASSWORD);
        publish(document);

        assertThat(publish(document.replace("first", "second"))).isEqualTo(EventReasons.SPEC_UNCHANGED);
    }

    @Test
    void readingRecordsAgainLeavesTheHistoryAsItWas() {
        publish("db", "", chart("first", "ann"));
        publish("db", "", chart("second", "bob"));
        publish(SealingFixture.document("db", "stringData: {password: renewed}"));
        Map<String, Wish> history = Map.copyOf(intake.versions);

        intake.specs.forEach(record -> intake.apply(intake.core.spec(record)));

        assertThat(intake.versions).isEqualTo(history);
    }

    @ParameterizedTest
    @ValueSource(strings = {"''", "'null'", "'[null]'", "'[{}]'", "'[{\"place\"'", "[a]"})
    void refusesDamagedList(String list) {
        String document = SealingFixture.withPassword("")
                .replace(
                        "namespace: shop",
                        "namespace: shop, annotations: {" + GeneratedValueAnnotation.KEY + ": " + list + "}");

        assertThat(publish(document)).isEqualTo(ErrorCodes.VALUE);
    }

    private void start(boolean sealing) {
        seals = sealing;
        if (sealing) {
            intake.start(new SealingSettings(Mode.On, true), intake.keys);
        }
    }

    private static String chart(String random, String user) {
        return """
                {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: %1$s, user: %2$s}},
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}},
                 template: {metadata: {labels: {a: b}, annotations: {checksum: sum-%1$s}},
                  spec: {volumes: [{name: v, secret: {secretName: db}}],
                   containers: [{name: web, image: web, args: [--token, %1$s], env: [{name: TOKEN, value: %1$s}]}]}}}}
                """.formatted(random, user);
    }

    private static String component(String name, String manifests) {
        return "{name: " + name + ", manifests: [" + manifests + "]}";
    }

    private static String listing(String document, String... places) {
        return GeneratedValueAnnotation.with(
                        StrictDocumentParser.read(document.getBytes(UTF_8))
                                .orElseThrow()
                                .value(),
                        Stream.of(places)
                                .map(place -> new GeneratedValue(
                                        place, place.equals(CHECKSUM) ? Form.CHECKSUM : Form.RANDOM, 0, List.of()))
                                .toList())
                .toString();
    }

    private String publish(String name, String fields, String manifests) {
        return publish(listing(
                SealingFixture.document(name, fields, component("web", manifests)),
                PASSWORD,
                CHECKSUM,
                CONTAINER + "env/TOKEN/value",
                CONTAINER + "args/--token="));
    }

    private String publish(String document) {
        return intake.publish(seals ? intake.sealed(document) : document);
    }

    private String stored(String name, String place) throws SealException {
        ApplicationSpec spec = SealedSpecs.open(intake.wish(name).wanted().orElseThrow(), "shop", intake.keys);
        return Objects.requireNonNull(
                        ObjectField.byPlace(spec.components().get(0).manifests())
                                .get(place))
                .text()
                .orElseThrow();
    }

    private List<IgnoredFields> ignored(String name) {
        return intake.wish(name).wanted().orElseThrow().components().get(0).ignoreDifferences();
    }
}
