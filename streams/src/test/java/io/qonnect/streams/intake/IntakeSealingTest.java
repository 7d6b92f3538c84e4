package io.qonnect.streams.intake;

import static io.qonnect.streams.intake.SealingFixture.PASSWORD;
import static io.qonnect.streams.intake.SealingFixture.document;
import static io.qonnect.streams.intake.SealingFixture.secret;
import static io.qonnect.streams.intake.SealingFixture.withPassword;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.HostReferenceScanner;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Envelope;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.intake.SealingSettings.Mode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what Intake makes of clear and sealed values in a federation that seals. */
class IntakeSealingTest {
    private static final String SERVICE =
            "{name: db, manifests: [{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}]}";

    private final SealingFixture intake = new SealingFixture();

    @BeforeEach
    void start() {
        intake.start(Mode.On);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stringData: {a: marked-Passw0rd, b: '', c: no}",
                "data: {a: bWFya2VkLVBhc3N3MHJk}",
                "data: {a: YQ==}, stringData: {a: marked-Passw0rd}",
                "data: {}, stringData: {a: 'sealed: marked-Passw0rd'}",
                "data: {a: null}, stringData: {b: marked-Passw0rd}"
            })
    void storesWhatOpensToTheClearDocumentAndTakesEveryRepetitionForUnchanged(String values) throws SealException {
        String clear = document("db", values);
        assertThat(intake.publish(intake.sealed(clear))).isEqualTo(EventReasons.SPEC_ACCEPTED);
        ApplicationSpec stored = intake.wish("db").wanted().orElseThrow();
        assertThat(SealedSpecs.open(stored, "shop", intake.keys))
                .isEqualTo(read(clear).spec());
        assertThat(intake.wish("db").hash()).isNotEqualTo(read(clear).wish(0).hash());
        String exported = document(
                "db", "", "{name: web, manifests: " + stored.components().get(0).manifests() + "}");
        for (String again : List.of(intake.sealed(clear), exported, clear)) {
            assertThat(intake.publish(again, ChangeHeaders.NONE.expecting(ExpectedGeneration.NONE)))
                    .isEqualTo(EventReasons.SPEC_UNCHANGED);
        }
        assertThat(intake.events.stream().map(StreamEffect.EmitEvent::unchanged).filter(Objects::nonNull))
                .containsExactly(new Event.Unchanged(1, 0), new Event.Unchanged(2, 0), new Event.Unchanged(3, 0));
        intake.assertNothingIsClear();
    }

    @Test
    void takesAnotherValueForAChangeWhateverDigestItsWriterClaims() {
        intake.publish(intake.sealed(withPassword("1")));
        String digest = storedValues("db").get(0).digest();
        String claimed = intake.sealed(withPassword("2")).replaceAll("(sealed:[^\"]+)", "$1:" + digest + " ://made-up");
        assertThat(intake.publish(claimed)).isEqualTo(EventReasons.SPEC_ACCEPTED);
        assertThat(intake.written()).doesNotContain("made-up");
    }

    @Test
    void sealsClearValuesAndSaysThatTheyWereExposed() {
        intake.publish(intake.sealed(withPassword("1")));
        assertThat(intake.messages(EventReasons.SECRET_EXPOSED)).isEmpty();
        assertThat(intake.publish(withPassword("2"))).isEqualTo(EventReasons.SPEC_ACCEPTED);
        assertThat(intake.publish(withPassword("3").replace("name: web", "name: WEB")))
                .isEqualTo(ErrorCodes.NAME);
        assertThat(intake.messages(EventReasons.SECRET_EXPOSED))
                .hasSize(2)
                .first()
                .asString()
                .contains("at offset 1", "the Secret \"db\"");
        assertThat(intake.letters).extracting(DeadLetter::sha256).containsExactly("");
        intake.assertNothingIsClear();
    }

    @Test
    void refusesClearValuesOnlyWithTheSecondSetting() {
        intake.start(new SealingSettings(Mode.On, true), intake.keys);
        assertThat(intake.status().refusesClear()).isTrue();
        assertThat(intake.publish(withPassword(""))).isEqualTo(ErrorCodes.CLEAR_SECRET);
        assertThat(intake.publish(
                        intake.sealed(withPassword("")).replace("\"data\":{", "\"data\":{\"more\":\"YQ==\",")))
                .isEqualTo(ErrorCodes.CLEAR_SECRET);
        assertThat(intake.publish(intake.sealed(withPassword("")))).isEqualTo(EventReasons.SPEC_ACCEPTED);
        assertThat(intake.publish(document("empty", "type: Opaque"))).isEqualTo(EventReasons.SPEC_ACCEPTED);
        intake.assertNothingIsClear();
    }

    @Test
    void namesWhyAValueDoesNotOpen() {
        String sealed = intake.sealed(withPassword(""));
        int inCiphertext = sealed.indexOf("..") + 30;
        String changed = sealed.substring(0, inCiphertext)
                + (sealed.charAt(inCiphertext) == 'A' ? 'B' : 'A')
                + sealed.substring(inCiphertext + 1);
        assertThat(intake.publish(changed)).isEqualTo(ErrorCodes.SEALED_VALUE);
        assertThat(intake.publish(sealed.replace("\"shop\"", "\"thief\""))).isEqualTo(ErrorCodes.SEALED_PLACE);
        assertThat(intake.publish(SealingFixture.sealed(withPassword(""), Keyring.generate())))
                .isEqualTo(ErrorCodes.SEALED_KEY);
        assertThat(intake.letters)
                .extracting(DeadLetter::field)
                .containsOnly("spec.components[0].manifests[0].data.password");
        assertThat(intake.written()).doesNotContain("eyJ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "data: {a: marked-Passw0rd} | BASE64",
                "stringData: {a: [marked-Passw0rd, [x]]} | TYPE",
                "stringData: {a: {marked-Passw0rd: x}} | TYPE",
                "stringData: {a: \"***\"} | MASKED_SECRET",
                "data: {a: \"***\"} | MASKED_SECRET",
                "stringData: {a: \"marked-Passw0rd@${db.host}\"} | PLACEHOLDER"
            })
    void checksWhatIsSealedAsIfItWereClear(String values, String code) {
        String clear = document("db", "", "{name: web, manifests: [" + secret("db", values) + "]}, " + SERVICE);
        assertThat(intake.publish(intake.sealed(clear))).isEqualTo(code);
        intake.assertNothingIsClear();
    }

    @Test
    void appliesTheLimitsOfADocumentToWhatIsSealed() throws SealException {
        String content = "{\"stringData\":" + "[".repeat(31) + "]".repeat(31) + "}";
        String jwe = intake.keys.newest().seal(SealedValue.place("shop", "db", "a"), content.getBytes(UTF_8));
        assertThat(intake.publish(document("db", "data: {a: 'sealed:" + jwe + "'}")))
                .isEqualTo(ErrorCodes.TOO_DEEP);
    }

    @Test
    void refusesWhatCouldNotBePublishedAgainOnceSealed() {
        assertThat(intake.publish(document("large", "stringData: {a: " + "x".repeat(800_000) + "}")))
                .isEqualTo(ErrorCodes.TOO_LARGE);
        String many =
                IntStream.rangeClosed(0, 1_000).mapToObj(i -> "k" + i + ": v").collect(Collectors.joining(", "));
        assertThat(intake.publish(document("many", "stringData: {" + many + "}")))
                .isEqualTo(ErrorCodes.TOO_LARGE);
    }

    @Test
    void sealsASecretInACustomResource() {
        String template = "{apiVersion: example.org/v1, kind: Copier, metadata: {name: a}, spec: {templates: ["
                + secret("inner", "stringData: {a: " + PASSWORD + ", b: [1, 2]}") + "]}}";
        String clear = document("db", "", "{name: web, manifests: [" + template + "]}");
        assertThat(intake.publish(intake.sealed(clear))).isEqualTo(EventReasons.SPEC_ACCEPTED);
        assertThat(intake.publish(clear)).isEqualTo(EventReasons.SPEC_UNCHANGED);
        intake.assertNothingIsClear();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "url | pg://me:marked-Passw0rd@${db.address}/x | ${db.address}",
                "url | pg://me:marked-Passw0rd@db.shop.svc:5432 | ://db.shop",
                "DB_HOST | db | ://db",
                "a | db:5432 | ://db",
                "a | db:12345 | ''",
                "a | db | ''",
                "a | ${db.markedword} ${marked.host} | ${db.unfilled}",
                "a | http://marked.example.org | ''",
                "a | cart.sales:31337 | ://cart.sales"
            })
    void recordsOnlyReferencesToWhatTheApplicationNames(String key, String value, String references) {
        String web = "{name: web, connectivity: [{target: db}, {application: sales/cart, service: cart}], manifests: ["
                + secret("db", "stringData: {" + key + ": '" + value + "'}") + "]}";
        String clear = document("db", "", web + ", " + SERVICE);
        assertThat(intake.publish(intake.sealed(clear))).isEqualTo(EventReasons.SPEC_ACCEPTED);
        assertThat(String.join(" ", storedValues("db").get(0).references())).isEqualTo(references);
        List<ComponentSpec> stored = intake.wish("db").wanted().orElseThrow().components();
        JsonNode service = stored.get(1).manifests().get(0);
        assertThat(new HostReferenceScanner(stored.get(0).manifests()).mentions(service))
                .isEqualTo(new HostReferenceScanner(
                                read(clear).spec().components().get(0).manifests())
                        .mentions(service));
        assertThat(intake.publish(clear.replaceFirst(
                        "stringData: \\{.*?'}",
                        Matcher.quoteReplacement(
                                "data: " + stored.get(0).manifests().get(0).path("data")))))
                .isEqualTo(EventReasons.SPEC_UNCHANGED);
    }

    @Test
    void refusesOnlyDocumentsWithSecretsWhileTheKeysAreMissing() {
        intake.publish(intake.sealed(withPassword("1")));
        intake.start(new SealingSettings(Mode.On, false), null);
        assertThat(intake.status().problem()).contains("does not exist", "are refused");
        assertThat(intake.publish(intake.sealed(withPassword("2")))).isEqualTo(ErrorCodes.SEALING_UNAVAILABLE);
        assertThat(intake.publish(withPassword("2"))).isEqualTo(ErrorCodes.SEALING_UNAVAILABLE);
        assertThat(intake.publish(document("other", "", SERVICE))).isEqualTo(EventReasons.SPEC_ACCEPTED);
        intake.giveKeys(null);
        assertThat(intake.messages(EventReasons.SEALING_TROUBLE)).hasSize(1);
        intake.giveKeys(intake.keys);
        assertThat(intake.status().problem()).isNull();
        assertThat(intake.publish(intake.sealed(withPassword("2")))).isEqualTo(EventReasons.SPEC_ACCEPTED);
        intake.assertNothingIsClear();
    }

    @Test
    void keepsItsVerdictsWhenRecordsAreReadAgainWithOtherKeys() {
        intake.publish(withPassword("1"));
        intake.start(new SealingSettings(Mode.On, false), null);
        intake.apply(intake.core.spec(intake.specs.get(0)));
        assertThat(intake.letters).isEmpty();
        assertThat(intake.messages(EventReasons.SECRET_EXPOSED)).hasSize(1);
        intake.publish(withPassword("2"));
        intake.start(Mode.On);
        intake.apply(intake.core.spec(intake.specs.get(1)));
        assertThat(intake.wish("db").generation()).isZero();
    }

    @Test
    void announcesARotationAndResealsNothing() {
        intake.publish(intake.sealed(withPassword("")));
        intake.reseal();
        Wish before = intake.wish("db");
        Keyring rotated = intake.keys.rotated();
        intake.giveKeys(rotated);
        intake.reseal();
        assertThat(intake.status())
                .isEqualTo(TestRecords.sealingStatus(rotated.newest(), rotated.keyIds(), false, false));
        assertThat(intake.publish(intake.sealed(withPassword("")))).isEqualTo(EventReasons.SPEC_UNCHANGED);
        assertThat(intake.publish(SealingFixture.sealed(withPassword(""), rotated)))
                .isEqualTo(EventReasons.SPEC_UNCHANGED);
        assertThat(intake.wish("db")).isSameAs(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neverAnnouncesForeignKeys(boolean stateIsLost) {
        if (stateIsLost) {
            intake.store.clear();
        }
        intake.start(new SealingSettings(Mode.On, false), Keyring.generate());
        assertThat(intake.status().keyIds()).isEqualTo(intake.keys.keyIds());
        assertThat(intake.status().problem()).contains("has none of the keys");
        assertThat(intake.publish(withPassword(""))).isEqualTo(ErrorCodes.SEALING_UNAVAILABLE);
    }

    @Test
    void usesNoKeysBeforeItHasReadTheAnnouncement() {
        intake.store.clear();
        intake.unreadable = true;
        intake.start(Mode.On);
        assertThat(intake.publish(withPassword(""))).isEqualTo(ErrorCodes.SEALING_UNAVAILABLE);
        intake.unreadable = false;
        intake.reseal();
        intake.giveKeys(intake.keys);
        assertThat(intake.publish(withPassword(""))).isEqualTo(EventReasons.SPEC_ACCEPTED);
        assertThat(intake.store).containsKey(SealingState.KEY);
    }

    @Test
    void goesOnSealingWhenTheSettingIsForgotten() {
        intake.start(Mode.Off);
        assertThat(intake.status().problem()).contains("goes on sealing");
        assertThat(intake.publish(withPassword(""))).isEqualTo(EventReasons.SPEC_ACCEPTED);
        intake.assertNothingIsClear();
    }

    @Test
    void beginsAgainWithNewKeysAfterAnUndoWithoutKeys() {
        intake.publish(withPassword(""));
        Keyring fresh = Keyring.generate();
        intake.start(new SealingSettings(Mode.Undo, false), fresh);
        intake.giveKeys(fresh);
        assertThat(intake.status().undone()).isTrue();
        assertThat(intake.status().keyIds()).isEqualTo(intake.keys.keyIds());
        intake.start(new SealingSettings(Mode.On, false), fresh);
        assertThat(intake.status()).isEqualTo(TestRecords.sealingStatus(fresh.newest(), fresh.keyIds(), false, false));
        assertThat(intake.publish(SealingFixture.sealed(withPassword(""), fresh)))
                .isEqualTo(EventReasons.SPEC_ACCEPTED);
    }

    @Test
    void changesNothingInAFederationThatHasNeverSealed() {
        SealingFixture plain = new SealingFixture();
        plain.start(Mode.Off);
        plain.publish(withPassword(""));
        plain.publish(withPassword(""));
        plain.reseal();
        assertThat(plain.publish(plain.sealed(withPassword("")))).isEqualTo(ErrorCodes.SEALED_KEY);
        assertThat(plain.wish("db").hash())
                .isEqualTo(read(withPassword("")).wish(0).hash());
        assertThat(plain.events)
                .extracting(StreamEffect.EmitEvent::reason)
                .containsExactly(EventReasons.SPEC_ACCEPTED, EventReasons.SPEC_UNCHANGED, EventReasons.SPEC_REFUSED);
        assertThat(plain.events).extracting(StreamEffect.EmitEvent::unchanged).containsOnlyNulls();
        assertThat(plain.letters.get(0).sha256()).hasSize(64);
        assertThat(plain.announced).isNull();
        assertThat(plain.versionReads).isZero();
    }

    @Test
    void aPredictionRefusesNoRepetitionThatIntakeAccepts() {
        intake.publish(withPassword("1"));
        ChangeHeaders creating = ChangeHeaders.NONE.expecting(ExpectedGeneration.NONE);
        for (String again : List.of(withPassword("1"), intake.sealed(withPassword("1")))) {
            assertThat(predict(again, creating).problems()).isEmpty();
            assertThat(predict(again, creating).noEffect()).isNull();
        }
        assertThat(predict(withPassword("1").replace("password", "other"), creating)
                        .isRefused())
                .isTrue();
        assertThat(intake.publish(withPassword("2"), creating)).isEqualTo(ErrorCodes.GENERATION_CONFLICT);
    }

    @Test
    void keepsAMaskThatAnEarlierVersionHasAndRefusesANewOne() {
        String masked = document("db", "stringData: {a: '***', b: first}");
        intake.publish(masked, ChangeHeaders.NONE.restoringTo(List.of()));
        assertThat(predict(masked.replace("first", "two"), ChangeHeaders.NONE).problems())
                .isEmpty();
        assertThat(predict(masked.replace("first", "'***'"), ChangeHeaders.NONE).isRefused())
                .isTrue();
        assertThat(intake.publish(intake.sealed(masked.replace("first", "two"))))
                .isEqualTo(EventReasons.SPEC_ACCEPTED);
        assertThat(intake.publish(intake.sealed(masked.replace("first", "'***'"))))
                .isEqualTo(ErrorCodes.MASKED_SECRET);
    }

    @Test
    void keepsAWritersCiphertextOnlyIfItHoldsExactlyTheValueForTheNewestKey() throws SealException {
        String first = intake.sealed(withPassword("1"));
        intake.publish(first);
        assertThat(first).contains(storedValues("db").get(0).jwe());

        String unpadded = intake.keys
                .newest()
                .seal(SealedValue.place("shop", "db", "a"), "{\"stringData\":\"x\"}".getBytes(UTF_8));
        intake.publish(document("db", "data: {a: 'sealed:" + unpadded + "'}"));
        assertThat(storedValues("db").get(0).jwe()).hasSizeGreaterThan(unpadded.length());

        Keyring rotated = intake.keys.rotated();
        intake.giveKeys(rotated);
        intake.publish(first);
        assertThat(Envelope.parse(storedValues("db").get(0).jwe()).keyId())
                .isEqualTo(rotated.newest().id());
    }

    private AdmissionResult predict(String document, ChangeHeaders headers) {
        return ChangeAdmission.decide(
                ChangeRequest.publishing(read(document), headers),
                NamespaceState.of(intake.applications.values().stream()),
                Optional.empty(),
                99,
                null);
    }

    private List<SealedValue> storedValues(String application) {
        return SecretSealer.sealedValues(Json.mapper().valueToTree(intake.wish(application)));
    }

    private static Application read(String document) {
        return ApplicationReader.read(document.getBytes(UTF_8)).orElseThrow();
    }

    @Test
    void aRollbackAfterARotationBringsTheEarlierValueBack() {
        intake.publish(intake.sealed(withPassword("")));
        Wish first = intake.wish("db");
        Keyring rotated = intake.keys.rotated();
        intake.giveKeys(rotated);
        intake.publish(SealingFixture.sealed(withPassword("-new"), rotated));
        assertThat(intake.wish("db").hash()).isNotEqualTo(first.hash());

        intake.publish(document(
                "db",
                "",
                "{name: web, manifests: "
                        + first.wanted().orElseThrow().components().get(0).manifests() + "}"));

        assertThat(intake.wish("db").hash()).isEqualTo(first.hash());
        intake.assertNothingIsClear();
    }

    @Test
    void aTenantIsCheckedAsIfItsSecretsWereClear() {
        intake.publish(
                "{apiVersion: qonnect.io/v1alpha1, kind: Tenant, metadata: {name: shop}, spec: {clusters: [fog], quota: {components: 1}}}");

        intake.publish(intake.sealed(withPassword("")));

        assertThat(intake.wish("db")
                        .wanted()
                        .orElseThrow()
                        .components()
                        .get(0)
                        .affinity()
                        .clusterNames())
                .containsExactly("fog");
        assertThat(intake.publish(intake.sealed(document("more", "stringData: {a: b}"))))
                .isEqualTo(ErrorCodes.TENANT_QUOTA);
        intake.assertNothingIsClear();
    }
}
