package io.qonnect.client.changes.seal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SecretSealer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seals files as people write them, and opens the result with the private key. */
class SecretsFileTest {
    private static final Keyring KEYS = Keyring.generate();
    private static final String HEAD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db, namespace: shop}\n";

    @Test
    void changesOnlyTheValuesAndTheNameOfTheirSection() throws SealException {
        String file = """
                # the shop 🛒
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: settings}
                data:
                    mode:   'fast'  # stays
                ---
                ---
                apiVersion: v1
                kind: Secret
                metadata: {name: db, namespace: shop}
                stringData:   # for the database
                  # rotated in May
                  password: "hunter2"   # ask Ann

                  config: |
                    user: ann
                    password: hunter2

                # the end
                type: Opaque
                """;

        assertThat(shortened(seal(file)))
                .isEqualTo(file.replace("stringData", "data")
                        .replace("\"hunter2\"", "SEALED")
                        .replace("|\n    user: ann\n    password: hunter2", "SEALED"));
    }

    @Test
    void movesTextsWithTheirCommentsToAnExistingDataSection() throws SealException {
        assertThat(shortened(seal(HEAD + """
                stringData: # texts
                  # above
                  "a#b": hunter2 # behind
                  both: hunter2
                # of the type
                type: Opaque
                data:
                    both: YQ== # twice
                """))).isEqualTo(HEAD + """
                # of the type
                type: Opaque
                data:
                    both: SEALED # twice
                    # texts
                    # above
                    "a#b": SEALED # behind
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stringData: {a: hunter2, b: ''}",
                "data: {a: YQ==}\nstringData: {b: hunter2}",
                "stringData: {b: hunter2}\ndata:\n  a: YQ==\n",
                "data:\n  a: YQ==\nstringData:\n  b: >-\n    hunter2\n    and more",
                "data: {}\nstringData:\n  a: hunter2",
                "stringData:\n  a:\t\"hunter2\"\t# tabs\n  b: |\n    \thunter2\n",
                "stringData:\n  a:\n    hunter2\n    on two lines\n  b: yes\n  c: !!str 1234",
                "stringData:\n  a: |+\n    hunter2\n\n\ntype: Opaque",
                "stringData:\n  a: &password hunter2\n  b: *password",
                "stringData:\n  <<: {a: hunter2}\n  b: hunter2",
                "stringData:\n  a: 'hünter2 🔑'\n  b: hunter2",
            })
    void opensToTheSameSecret(String sections) throws SealException {
        seal(HEAD + sections);
        assertThat(seal((HEAD + sections + "\n").replace("\n", "\r\n")).replace("\r\n", ""))
                .doesNotContain("\n", "\r");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"db\",\"namespace\":\"shop\"},\"stringData\":{\"a\":\"hunter2\"}}",
                "{\n\t\"kind\": \"Secret\",\n\t\"metadata\": {\"name\": \"db\", \"namespace\": \"shop\"},\n\t\"stringData\": {\"a\": \"hunter2\"}\n}",
                "{kind: Secret, metadata: {name: db, namespace: shop}, data: {b: YQ==}, stringData: {a: hunter2}}",
                "kind: List\nitems:\n- stringData:\n    a: hunter2\n  data:\n    b: YQ==\n  kind: Secret\n  metadata: {name: db, namespace: shop}",
                "kind: List\nitems:\n- {kind: Secret, metadata: {name: a, namespace: shop}, stringData: &all {a: hunter2}}\n- {kind: Secret, metadata: {name: b, namespace: shop}, stringData: *all}",
                "apiVersion: qonnect.io/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec:\n  components:\n  - manifests:\n    - {kind: Secret, metadata: {name: db}, stringData: {a: hunter2}}",
                "apiVersion: a.example/v1\nkind: Copier\nmetadata: {name: c, namespace: shop}\nspec:\n  template: {kind: Secret, data: {a: '{{ hunter2 }}'}}",
                "\uFEFF" + HEAD + "stringData: {a: hunter2}\n\uFEFF---\n" + HEAD + "stringData: {a: hunter2}",
            })
    void findsSecretsInAnyForm(String file) throws SealException {
        seal(file);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data:\nstringData:\n  a: hunter2",
                "stringData:\n  unset:\n  a: hunter2",
                "data:\n  a:\n  b: YQ==\nstringData:\n  a: hunter2\n  unset:"
            })
    void toleratesKeysWithoutValues(String sections) {
        String sealed =
                read(HEAD + sections).then(file -> file.seal(KEYS.newest())).orElseThrow();

        assertThat(shortened(sealed)).contains("a: SEALED").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "    team: retail\n"})
    void removesTheCopyThatKubectlHasLeft(String otherAnnotation) {
        String file = """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata:
                  name: shop
                  annotations:
                    kubectl.kubernetes.io/last-applied-configuration: |
                      {"stringData": {"a": "hunter2"}}
                %sspec: {components: [{manifests: [{kind: Secret, metadata: {name: db}, stringData: {a: hunter2}}]}]}
                """.formatted(otherAnnotation);

        assertThat(read(file).then(read -> read.seal(KEYS.newest())).orElseThrow())
                .contains(otherAnnotation)
                .doesNotContain("hunter2");
    }

    @Test
    void sealsANewValueAndKeepsTheOthers() throws SealException {
        String first = seal(HEAD + "stringData:\n  a: hunter2\n");

        assertThat(read(first).orElseThrow().clearValues()).isEmpty();
        assertThat(read(first + "stringData:\n  b: hunter2\n")
                        .then(file -> file.seal(KEYS.newest()))
                        .orElseThrow())
                .startsWith(first)
                .doesNotContain("hunter2", "stringData");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "data: {a: hunter2!} | BASE64",
                "stringData: {a: 12345} | TYPE",
                "stringData: {a: 0400} | TYPE",
                "stringData: hunter2 | TYPE",
                "stringdata: {a: hunter2} | UNKNOWN_FIELD",
                "stringData: {a: '***'} | MASKED_SECRET",
                "stringData: {a: 'ENC[AES256_GCM,data:hunter2]'} | ENCRYPTED",
                "data: {a: 'sealed:hunter2'} | SEALED_VALUE",
                "stringData: {a: 'sealed:eyJhunter2'} | SEALED_VALUE",
            })
    void refusesWhatSealingWouldHide(String sections, String code) {
        assertThat(read(HEAD + sections).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo(code);
            assertThat(problem.sentence()).doesNotContain("hunter2", "12345", "0400");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kind: secret\ndata: {a: YQ==}",
                "kind: 'Secret '\ndata: {a: YQ==}",
                "kind: Ｓecret\ndata: {a: YQ==}",
                "kind: Secert\nstringData: {a: b}",
                "stringData: {a: b}"
            })
    void doesNotPassOverASecretWhoseKindIsMisspelt(String fields) {
        assertThat(read("apiVersion: v1\nmetadata: {name: db}\n" + fields).problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.KIND_NOT_ALLOWED);
    }

    @Test
    void refusesAValueThatWasSealedForAnotherName() throws SealException {
        assertThat(read(seal(HEAD + "stringData: {a: hunter2}").replace("name: db", "name: other"))
                        .problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.SEALED_PLACE);
    }

    @Test
    void refusesAValueThatAnotherObjectShares() {
        String file =
                "kind: List\nitems:\n- {kind: Secret, metadata: {name: a, namespace: shop}, stringData: &all {a: hunter2}}\n- {kind: ConfigMap, data: *all}";

        assertThat(read(file).then(read -> read.seal(KEYS.newest())).problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.YAML_ALIAS);
    }

    @Test
    void neverGuessesANamespace() {
        String manifest = "kind: Secret\nmetadata: {name: db}\nstringData: {a: hunter2}";
        String application =
                "{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: web, namespace: shop}, spec: {components: [{manifests: [{kind: Secret, metadata: {name: db}, stringData: {a: b}}]}]}}";

        assertThat(read(manifest).sentences()).singleElement().asString().contains("-n");
        assertThat(SecretsFile.read(bytes(HEAD + "stringData: {a: b}"), "bank")
                        .orElseThrow()
                        .clearValues())
                .containsExactly("bank/db/a");
        assertThat(SecretsFile.read(bytes(application), "bank").problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.FOREIGN_NAMESPACE);
    }

    @Test
    void refusesAFileThatSealingMakesTooLarge() {
        assertThat(read(HEAD + "stringData: {a: " + "x".repeat(900_000) + "}")
                        .then(file -> file.seal(KEYS.newest()))
                        .problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.TOO_LARGE);
    }

    /** Seals a file, and checks that the result hides the values, opens to the same documents, and is not changed by sealing. */
    private static String seal(String file) throws SealException {
        String sealed = read(file).then(read -> read.seal(KEYS.newest())).orElseThrow();
        List<JsonNode> opened = documents(sealed);
        for (JsonNode document : opened) {
            SecretSealer.open(document, "shop", KEYS);
        }
        assertThat(sealed).doesNotContain("hunter2");
        assertThat(opened).isEqualTo(documents(file));
        assertThat(read(sealed).then(again -> again.seal(KEYS.newest())).orElseThrow())
                .isEqualTo(sealed);
        return sealed;
    }

    private static List<JsonNode> documents(String text) {
        return StrictDocumentParser.readFile(bytes(text)).orElseThrow().stream()
                .map(LocatedValue::value)
                .toList();
    }

    private static ReadResult<SecretsFile> read(String text) {
        return SecretsFile.read(bytes(text), null);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String shortened(String text) {
        return text.replaceAll("sealed:[\\w.-]+", "SEALED");
    }
}
