package io.qonnect.client.changes.input.generated;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.application.GeneratedValue.Form;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.generated.ConfigComparison;
import io.qonnect.admission.generated.EarlierObjects;
import io.qonnect.admission.generated.GeneratedValueKeeper;
import io.qonnect.admission.generated.KeptValues;
import io.qonnect.admission.generated.ObjectField;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.client.reason.Warning;
import io.qonnect.kb.record.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the finder, the editor and the notes on templates in which RANDOM and OTHER stand for generated text. */
class GeneratedValuesTest {
    private static final String FRESH = "Zq81LmPx0aTr";
    private static final String DATABASE =
            secret("password: RANDOM, copy: RANDOM, url: 'postgres://ann:RANDOM@new-host', cookie: OTHER, user: ann");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "OTHER | RANDOM | false", "OTHER== | RANDOM | false", "RANDOM | RANDOM | true",
                "redis://:RANDOM@cache | COMPOSED | true", "RANDOM,OTHER | MIXED | true",
                        "ann:$2a$10$OTHER | MIXED | false",
                "key=OTHER at=03:00:00 | MIXED | false",
                        "-----BEGIN CERTIFICATE----- OTHER -----END CERTIFICATE----- | CERTIFICATE | false"
            })
    void tellsWhatAValueConsistsOf(String text, Form form, boolean relatedToPassword) {
        assertThat(find(secret("password: RANDOM, user: ann, value: '" + text + "'"))
                        .generated())
                .containsExactly(
                        new GeneratedValue("Secret/db/password", Form.RANDOM, 0, List.of()),
                        new GeneratedValue("Secret/db/value", form, relatedToPassword ? 0 : 1, List.of()));
    }

    @Test
    void keepsChecksumsButNeitherRestartsNorGeneratedNames() {
        GeneratedValueFinder.Result found = find("""
                {kind: ConfigMap, metadata: {name: settings-OTHER}}
                ---
                {kind: Deployment, metadata: {name: web}, spec: {template: {metadata: {annotations: {rollme: RANDOM, checksum/db: RANDOM}},
                  spec: {volumes: [{name: v, configMap: {name: settings-OTHER}}]}}}}
                """);

        assertThat(found.generated()).extracting(GeneratedValue::form).containsExactly(Form.CHECKSUM);
        assertThat(found.changing()).hasSize(3).contains("Deployment/web/spec/template/spec/volumes/v/configMap/name");
    }

    @ParameterizedTest
    @CsvSource({
        "made 2026-03-02T09:00:59Z, made 2026-03-02T09:01:00Z",
        "1772442059, 1772442060",
        "20260302-090059, 20260302-090100",
        "09:00:59.12 UTC m=+0.04, 09:00:59.377 UTC m=+0.051"
    })
    void doesNotKeepTimes(String first, String second) {
        GeneratedValueFinder.Result found = GeneratedValueFinder.compare(
                objects(secret("at: '" + first + "'")), objects(secret("at: '" + second + "'")));

        assertThat(found).isEqualTo(new GeneratedValueFinder.Result(List.of(), List.of("Secret/db/at")));
    }

    @ParameterizedTest
    @CsvSource({"db/password, 1", "Secret/db/url, 1", "db/cookie, 3", "db, 0"})
    void renewsRelatedValuesTogether(String name, int stillKept) {
        GeneratedValueEditor editor = new GeneratedValueEditor(document(DATABASE));

        editor.renew(List.of(name));

        assertThat(GeneratedValueAnnotation.read(editor.document())).hasSize(stillKept);
    }

    @ParameterizedTest
    @ValueSource(strings = {"d", "db/pass", "db/user", "", "Secret"})
    void refusesToRenewWhatIsNotGenerated(String name) {
        assertThatThrownBy(() -> new GeneratedValueEditor(document(DATABASE)).renew(List.of(name)))
                .hasMessageContaining("Secret/db/password");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SECRET",
                "{kind: List, items: [SECRET]}",
                "{kind: Application, spec: {components: [{manifests: [SECRET]}]}}"
            })
    void putsRunningPasswordIntoNewCopyAndChangedUrl(String file) {
        String running =
                "{kind: Secret, metadata: {name: db}, data: {password: bGl2ZQ==}, stringData: {url: 'postgres://ann:live@old-host', user: bob}}";
        GeneratedValueEditor editor = new GeneratedValueEditor(document(DATABASE));

        editor.keepFrom(file.replace("SECRET", running).getBytes(UTF_8), "live.yaml");

        Map<String, String> texts = new HashMap<>();
        ObjectField.byPlace(editor.document().at("/spec/components/0/manifests/0"))
                .forEach((place, field) -> texts.put(place, field.text().orElseThrow()));
        assertThat(texts)
                .containsEntry("Secret/db/password", "live")
                .containsEntry("Secret/db/copy", "live")
                .containsEntry("Secret/db/url", "postgres://ann:live@new-host")
                .containsEntry("Secret/db/user", "ann");
        assertThat(GeneratedValueAnnotation.read(editor.document()))
                .extracting(GeneratedValue::place)
                .containsExactly("Secret/db/cookie");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{broken",
                "Error: release not found",
                "{kind: Secret, metadata: {name: other}, stringData: {password: a}}"
            })
    void refusesFileWithoutTheValues(String file) {
        assertThatThrownBy(
                        () -> new GeneratedValueEditor(document(DATABASE)).keepFrom(file.getBytes(UTF_8), "live.yaml"))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining("live.yaml");
    }

    @Test
    void namesKeyAndFlagWhereItCannotTell() {
        List<Warning> notes = GeneratedValueNotes.of(
                keep(document(DATABASE), secret("password: stored-word, url: stored-word, cookie: stored-word")));

        assertThat(String.join("\n", Warning.texts(notes)))
                .contains("--renew Secret/db/url", "--renew Secret/db/copy")
                .doesNotContain("--renew Secret/db/cookie", "stored-word", FRESH);
    }

    @ParameterizedTest
    @CsvSource({
        "key = StoredToken1;level = info, level = debug;key = StoredToken1, KEPT_BY_LINE",
        "key = StoredToken1 old;level = info, key = StoredToken1 old;level = info, KEPT",
        "key = StoredToken1;key = StoredToken2, key = StoredToken1;key = StoredToken2, KEPT",
        "word = StoredToken1, word = StoredToken1, KEPT"
    })
    void changedSettingReachesAConfigMapIfItsRandomLineIsFound(
            String stored, String expected, KeptValues.Outcome outcome) {
        UnaryOperator<String> config =
                text -> "{kind: ConfigMap, metadata: {name: c}, data: {ini: \"" + text.replace(";", "\\n") + "\"}}";

        KeptValues kept = keep(document(config.apply("level = debug;key = RANDOM")), config.apply(stored));

        assertThat(kept.document().at("/spec/components/0/manifests"))
                .containsExactlyElementsOf(objects(config.apply(expected)));
        assertThat(kept.outcomes().values()).containsExactly(outcome);
    }

    @Test
    void secretIsKeptWholeWhateverLinesItsWriterLists() {
        GeneratedValue guess =
                new GeneratedValue("Secret/db/password", Form.MIXED, 0, List.of(new GeneratedValue.Line("hun", "")));

        KeptValues kept = keep(
                GeneratedValueAnnotation.with(document(secret("password: hunxxxx")), List.of(guess)),
                secret("password: hunter2"));

        assertThat(kept.outcomes().values()).containsExactly(KeptValues.Outcome.KEPT);
    }

    private static KeptValues keep(JsonNode document, String stored) {
        return GeneratedValueKeeper.keep(
                LocatedValue.withoutPosition(document),
                (component, id) -> Optional.of(
                        new EarlierObjects.EarlierObject(objects(stored).get(0), List.of())),
                ConfigComparison.CERTAINLY_SAME);
    }

    private static String secret(String values) {
        return "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {" + values + "}}";
    }

    private static List<JsonNode> objects(String template) {
        return ManifestObjects.in(template.replace("RANDOM", FRESH)
                        .replace("OTHER", "k3JdW9sYb2Ue")
                        .getBytes(UTF_8))
                .toList();
    }

    private static GeneratedValueFinder.Result find(String template) {
        return GeneratedValueFinder.compare(
                objects(template),
                objects(template.replace("RANDOM", "h5NcV7oGi4Ef").replace("OTHER", "T6yBn1RwQ8vM")));
    }

    private static JsonNode document(String template) {
        ObjectNode document = Json.mapper().createObjectNode();
        document.withArray("/spec/components").addObject().putArray("manifests").addAll(objects(template));
        return GeneratedValueAnnotation.with(document, find(template).generated());
    }
}
