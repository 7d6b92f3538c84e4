package io.qonnect.admission.application;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.cronJob;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.read;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataCheckTest {
    private static final String DATA = "data: {store: keys}";
    private static final String DB = statefulSet("db");
    private static final String KEYS =
            "RESTIC_PASSWORD: aGlkZGVu, AWS_ACCESS_KEY_ID: aGlkZGVu, AWS_SECRET_ACCESS_KEY: aGlkZGVu";
    private static final String EXTERNAL =
            "{apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: vault}, spec: {target: {name: keys}}}";

    private static String secret(String content) {
        return "{apiVersion: v1, kind: Secret, metadata: {name: keys}, " + content + "}";
    }

    private static void assertAccepted(String fields, String... components) {
        assertThat(read(fields, components).sentences()).isEmpty();
    }

    /** Asserts that an application is refused for one reason, and only because it has {@code data}. */
    private static void assertRefused(String expected, String fields, String... components) {
        assertThat(read(fields, components).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo(ErrorCodes.CANNOT_MOVE_DATA);
            assertThat(problem.sentence()).contains(expected).doesNotContain("hidden", "aGlkZGVu");
        });
        assertAccepted(
                fields,
                List.of(components).stream()
                        .map(component -> component.replace(DATA + ",", ""))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        volumeMode: Block                                        | no block devices
        volumeName: disk-7                                       | a new, empty volume
        selector: {matchLabels: {disk: fast}}                    | selects existing volumes
        storageClassName: ''                                     | asks for an existing volume
        dataSource: {kind: PersistentVolumeClaim, name: seed}    | filled twice
        dataSourceRef: {kind: PersistentVolumeClaim, name: seed} | filled twice
        """)
    void refusesClaimsThatCannotBeMadeAgain(String field, String expected) {
        String listed = claim("files").replace("accessModes", field + ", accessModes");
        assertRefused(expected, "", component("db", DATA, listed, deployment("web", "files")));
        assertRefused(expected, "", component("db", DATA, DB.replace("accessModes", field + ", accessModes")));
    }

    @Test
    void refusesAClaimThatCannotBeWritten() {
        assertRefused("has only ReadOnlyMany", "", component("db", DATA, DB.replace("ReadWriteOnce", "ReadOnlyMany")));
    }

    @Test
    void refusesClaimsWithOtherUsers() {
        String db = component("db", DATA, DB);
        assertRefused(
                "data-db-*, which web lists or mounts too",
                "",
                db,
                component("web", "", deployment("web", "data-db-0")));
        assertRefused("data-db-*, which web lists or mounts too", "", db, component("web", "", claim("data-db-0")));
        assertRefused(
                "files, which fog lists",
                "",
                component("edge", "tier: edge, " + DATA, claim("files"), deployment("edge", "files")),
                component("fog", "tier: fog", claim("files"), deployment("fog", "files")));
    }

    @Test
    void refusesMountsThatWouldStayBehind() {
        String db = component("db", DATA, DB, deployment("web", "files"));
        assertRefused("files that no component lists", "", db);
        assertRefused("files of disk", "claims: {files: SameEverywhere}", db, component("disk", "", claim("files")));
        String other = component("other", "", deployment("other", "files"));
        assertRefused("files together with other", "claims: {files: Disposable}", db, other);
        assertAccepted("claims: {files: Disposable}", db);
        assertAccepted("claims: {files: SameEverywhere}", db, other);
        assertAccepted("", component("db", DATA, DB, deployment("web", "data-db-0")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'*': Disposable", "data-db-*: SameEverywhere", "data-db-1: Disposable"})
    void refusesOwnClaimsThatAreSaidNotToMove(String policy) {
        assertRefused(
                "all PVCs that a component with data lists move",
                "claims: {" + policy + "}",
                component("db", DATA, DB));
    }

    @Test
    void refusesDataWithoutClaimsOrPods() {
        assertRefused("db has no PVC", "", component("db", DATA, deployment("web")));
        assertRefused("db has no Deployment or StatefulSet", "", component("db", DATA, claim("files")));
    }

    @Test
    void acceptsABackupOnlyInTheComponentOfItsClaim() {
        assertAccepted("", component("db", DATA, DB, backup("data-db-0")));
        assertAccepted("", component("db", DATA, DB, claim("dumps"), backup("data-db-0", "dumps")));
        assertAccepted("", component("db", DATA, claim("files"), deployment("web", "files"), backup("files")));
        assertRefused("dumps that no component lists", "", component("db", DATA, DB, backup("dumps")));
        assertRefused(
                "into db, where a backup CronJob",
                "",
                component("db", DATA, DB),
                component("backup", "", backup("data-db-0")));
    }

    @ParameterizedTest
    @CsvSource({
        "/spec, false",
        "/spec/jobTemplate, false",
        "/spec/jobTemplate/spec/template, false",
        "/spec/jobTemplate/spec/template/spec/containers/0/env/0, false",
        "/spec/jobTemplate/spec/template/spec/containers/0/image, true",
        "/spec/suspend, true"
    })
    void acceptsOnlyIgnoredFieldsOfACronJobThatLeaveThePermit(String pointer, boolean accepted) {
        String db = component(
                "db", DATA + ", ignoreDifferences: [{kind: CronJob, jsonPointers: [" + pointer + "]}]", DB, backup());
        if (accepted) {
            assertAccepted("", db);
        } else {
            assertRefused("must get the variable", "", db);
        }
    }

    private static String backup(String... claims) {
        return cronJob("dump", "schedule: '@daily'", claims);
    }

    @Test
    void refusesPodsThatAMoveCannotStop() {
        List.of(
                        job("setup"),
                        deployment("probe").replace("Deployment", "DaemonSet"),
                        "{apiVersion: camel.apache.org/v1, kind: Integration, metadata: {name: feed}, spec: {flows: []}}")
                .forEach(
                        object -> assertRefused("only the pods of Deployments", "", component("db", DATA, DB, object)));
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql.cnpg.io/v1, Cluster, false",
        "keda.sh/v1alpha1, ScaledJob, false",
        "monitoring.coreos.com/v1, Prometheus, false",
        "monitoring.coreos.com/v1, ServiceMonitor, true",
        "cert-manager.io/v1, Certificate, true",
        "gateway.networking.k8s.io/v1, HTTPRoute, true"
    })
    void acceptsOnlyCustomResourcesWithoutClaimsAndPods(String version, String kind, boolean accepted) {
        String db = component("db", DATA, DB, "{apiVersion: " + version + ", kind: " + kind + ", metadata: {name: a}}");
        if (accepted) {
            assertAccepted("", db);
        } else {
            assertRefused("its operator may create PVCs or pods", "", db);
        }
    }

    @Test
    void refusesSpread() {
        assertRefused("is given with data", "", component("db", "spread: {clusters: All}, " + DATA, DB));
    }

    @Test
    void acceptsStrictFencingAndAdoption() {
        assertAccepted("failover: {fencing: Strict}, adopt: true", component("db", DATA, DB));
    }

    @Test
    void refusesTheNamesThatTheAgentUses() {
        String own = DB.replace("image: main", "image: main, env: [{name: QONNECT_DATA_STAY, value: '1'}]");
        assertRefused("sets the variable", "", component("db", DATA, own));
        for (String name : List.of("qonnect-data.shop.db", "qonnect-mover-db")) {
            String object = "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}}";
            assertRefused("Remove or rename it", "", component("db", DATA, DB), component("web", "", object));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/spec, false",
        "/spec/template/spec, false",
        "/spec/template/spec/initContainers, false",
        "/spec/template/spec/containers/0, false",
        "/spec/template/spec/containers/0/env, false",
        "/spec/template/spec/containers/0/env/1, false",
        "/spec/template/spec/containers/0/env/1/valueFrom, false",
        "/spec/template/spec/containers/0/env/0/value, true",
        "/spec/template/spec/containers/0/envFrom, true",
        "/spec/template/spec/containers/0/image, true",
        "/spec/replicas, true"
    })
    void acceptsOnlyIgnoredFieldsThatLeaveThePermit(String pointer, boolean accepted) {
        String db = component(
                "db",
                DATA + ", ignoreDifferences: [{kind: StatefulSet, jsonPointers: [" + pointer + "]}]",
                DB.replace("image: main", "image: main, env: [{name: A, value: b}]"));
        if (accepted) {
            assertAccepted("", db);
        } else {
            assertRefused("must get the variable", "", db);
        }
    }

    @Test
    void checksTheKeysOfTheStore() {
        assertRefused("lacks RESTIC_REPOSITORY;", "", component("db", DATA, DB, secret("data: {" + KEYS + "}")));
        for (String content : List.of(
                "stringData: {RESTIC_REPOSITORY: 'sftp:hidden', " + KEYS + "}",
                "data: {RESTIC_REPOSITORY: aGlkZGVu, " + KEYS + "}")) {
            assertRefused(
                    "does not begin with s3:", "", component("db", DATA, DB), component("web", "", secret(content)));
        }
        assertAccepted("", component("db", DATA, DB, secret("data: {RESTIC_REPOSITORY: czM6aG9zdC9h, " + KEYS + "}")));
    }

    @Test
    void refusesAStoreWithPlaceholders() {
        assertRefused(
                "has placeholders",
                "",
                component(
                        "db",
                        DATA + ", connectivity: [{target: s3}]",
                        DB,
                        secret("stringData: {RESTIC_REPOSITORY: 's3:http://${s3.address}/hidden', " + KEYS + "}")),
                component(
                        "s3",
                        "",
                        "{apiVersion: v1, kind: Service, metadata: {name: s3}, spec: {ports: [{port: 80}]}}"));
    }

    @Test
    void refusesAStoreThatWouldNotReachTheDestination() {
        String db = component("db", DATA, DB);
        String keys = secret("data: {RESTIC_REPOSITORY: czM6aG9zdC9h, " + KEYS + "}");
        assertRefused("List it in db", "", db, component("web", "", EXTERNAL));
        assertRefused("List it in db", "", db, component("a", "tier: fog", keys), component("b", "tier: edge", keys));
        assertAccepted("", component("db", DATA, DB, EXTERNAL));
    }

    @Test
    void addsNothingToTheProblemOfARefusedWorkload() {
        assertThat(read("", component("db", DATA, DB.replace("apps/v1", "apps/v2")))
                        .problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.KIND_NOT_ALLOWED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptsTheExample(boolean withSecrets) throws IOException {
        Path folder = Path.of("../examples/postgres");
        String application = Files.readString(folder.resolve("application.yaml"));
        String secrets = Files.readString(folder.resolve("README.md")).split("```(yaml)?", -1)[1];

        ReadResult<Application> read = ApplicationReader.read(ManifestFileInliner.inline(
                StrictDocumentParser.inspect(Texts.bytes(
                        withSecrets ? application.replace("# manifestFiles", "manifestFiles") : application)),
                name -> Optional.of(Texts.bytes(secrets))));

        assertThat(read.sentences()).isEmpty();
        assertThat(read.orElseThrow().spec().components().get(0).manifests()).hasSize(withSecrets ? 4 : 2);
    }
}
