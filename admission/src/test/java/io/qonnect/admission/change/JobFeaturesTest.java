package io.qonnect.admission.change;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.read;
import static io.qonnect.admission.fixture.Documents.withMetadata;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.ChangeHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what is admitted of hooks and of Jobs with a deadline, together with other features. Every pod requests 100m of CPU. */
class JobFeaturesTest {
    private static final String ORDERED = "hooks: Ordered";
    private static final String RUN = "run: {finishBy: 8h, takes: 2h}";
    private static final String MIGRATE = withMetadata(job("migrate"), "annotations: {helm.sh/hook: pre-upgrade}");
    private static final String STORE =
            "{apiVersion: v1, kind: Secret, metadata: {name: store}, stringData: {RESTIC_REPOSITORY: 's3:store.example/b', RESTIC_PASSWORD: p, AWS_ACCESS_KEY_ID: i, AWS_SECRET_ACCESS_KEY: k}}";

    private static AdmissionResult publish(String limits, Application application) {
        String tenant =
                "{apiVersion: qonnect.io/v1alpha1, kind: Tenant, metadata: {name: shop}, spec: {" + limits + "}}";
        return ChangeAdmission.decide(
                ChangeRequest.publishing(application, ChangeHeaders.NONE),
                new NamespaceState(),
                Optional.of(TenantDocumentCodec.read(
                                StrictDocumentParser.inspect(tenant.getBytes(StandardCharsets.UTF_8)), 0)
                        .orElseThrow()),
                1,
                Instant.EPOCH);
    }

    @Test
    void aQuotaCountsAHookBesideThePods() {
        Application shop =
                read(ORDERED, component("web", "", deployment("web"), MIGRATE)).orElseThrow();

        assertThat(publish("quota: {cpu: 200m}", shop).problems()).isEmpty();
        assertThat(publish("quota: {cpu: 199m}", shop).problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.TENANT_QUOTA);
    }

    @Test
    void aQuotaCountsAllJobsThatWaitAtOnce() {
        Application shop = read("", component("first", RUN, job("first")), component("second", RUN, job("second")))
                .orElseThrow();

        assertThat(publish("quota: {cpu: 200m}", shop).problems()).isEmpty();
        assertThat(publish("quota: {cpu: 199m}", shop).problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.TENANT_QUOTA);
    }

    @Test
    void refusesAHookInANumberOfClusters() {
        String web = component("web", "spread: {clusters: 2}", deployment("web"), MIGRATE);

        assertThat(read(ORDERED, web.replace("clusters: 2", "clusters: All")).problems())
                .isEmpty();
        assertThat(read(ORDERED, web).problems())
                .extracting(Problem::path)
                .containsExactly("spec.components[0].manifests[1]");
    }

    @Test
    void refusesADeadlineForAHook() {
        assertThat(read(ORDERED, component("report", RUN, job("report"), MIGRATE))
                        .problems())
                .extracting(Problem::code, Problem::path)
                .containsExactly(tuple(ErrorCodes.VALUE, "spec.components[0].run"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"spread: {clusters: 2}", "spread: {clusters: All}", "data: {store: store}"})
    void refusesADeadlineWithSpreadOrData(String field) {
        assertThat(read("", component("report", RUN + ", " + field, job("report"), claim("out"), STORE))
                        .problems())
                .extracting(Problem::code, Problem::path)
                .contains(tuple(ErrorCodes.VALUE, "spec.components[0].run"));
    }

    @Test
    void refusesAWaitingJobOnTheClaimOfDataThatMoves() {
        String db = component("db", "data: {store: store}", deployment("db", "files"), claim("files"), STORE);
        String mounting = job("report")
                .replace("volumes: [", "volumes: [{name: files, persistentVolumeClaim: {claimName: files}}");

        assertThat(read("", db, component("report", RUN, job("report"))).problems())
                .isEmpty();
        assertThat(read("", db, component("report", RUN, mounting)).problems())
                .extracting(Problem::code)
                .contains(ErrorCodes.CANNOT_MOVE_DATA);
    }
}
