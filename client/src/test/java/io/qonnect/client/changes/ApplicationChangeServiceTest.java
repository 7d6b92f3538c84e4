package io.qonnect.client.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.client.backup.Backup;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.progress.ChangeVerdict;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.versions.SpecDiffGenerator;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the command line, the API and the hub predict, and what they publish for a stored version. */
class ApplicationChangeServiceTest {
    private static final AppKey SHOP = new AppKey("shop", "shop");
    private static final String POD = "{metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}";
    private static final String WEB =
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: "
                    + POD + "}}";
    private static final String BALANCER =
            "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}}";
    private static final String CLAIM =
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, labels: {mark: here}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}";

    private final FederationView view = new FederationView();
    private final List<TopicRecord> pending = new ArrayList<>();
    private final InMemoryAccess access = new InMemoryAccess(view, pending, new ArrayList<>());

    @ParameterizedTest
    @CsvSource({"Stays, false", "Follows, false", "Stays, true", "Follows, true"})
    void republishesAnEntryWithoutTheTenantsClusters(String policy, boolean earlierRelease) {
        Wish stored = tenant("edge", "fog")
                .restrictToClusters(read(
                        "shop", "", "{name: web, entry: " + policy + ", manifests: [" + WEB + ", " + BALANCER + "]}"))
                .wish(7);
        ApplicationChange change = republish(store(earlierRelease ? asReleased(stored) : stored));

        assertThat(text(change)).doesNotContain("edge", "fog");
        assertThat(access.service().check(change.request())).satisfies(result -> {
            assertThat(result.problems()).isEmpty();
            assertThat(result.noEffect()).isNotNull();
        });
    }

    @Test
    void keepsTheNamesThatTheUserWrote() {
        Application written =
                read("shop", "placement: {clusterAffinity: {clusterNames: [cloud, edge]}},", component(WEB));
        assertThat(republish(store(tenant("edge", "fog")
                                .restrictToClusters(written)
                                .wish(7)))
                        .request()
                        .spec())
                .isEqualTo(written.spec());
    }

    @Test
    void keepsASingleNameOfAnEarlierReleaseBecauseTheUserMayHaveWrittenIt() {
        assertThat(text(republish(store(asReleased(tenant("edge")
                        .restrictToClusters(read("shop", "", component(WEB)))
                        .wish(7))))))
                .contains("edge");
    }

    @Test
    void backupRestoresTheLimitWithoutWritingItIntoTheDocument() {
        Wish stored = store(tenant("fog", "edge")
                .restrictToClusters(read(
                        "shop",
                        "",
                        "{name: a, placement: {clusterAffinity: {clusterNames: [edge, cloud]}}, manifests: [" + CLAIM
                                + "]}, " + component(WEB)))
                .wish(7));
        Backup backup = Backup.parse(Backup.of(view).text());
        byte[] document =
                Json.bytes(Objects.requireNonNull(backup.applications().get(SHOP)));

        assertThat(new String(document, StandardCharsets.UTF_8)).doesNotContain("fog");
        ChangeRequest restore =
                ChangeRequest.publishing(ApplicationReader.read(document).orElseThrow(), backup.headers(SHOP, null));
        assertThat(ChangeAdmission.decide(restore, new NamespaceState(), Optional.empty(), 0, null)
                        .wish()
                        .spec())
                .isEqualTo(stored.spec());
    }

    @Test
    void unchangedFileHasNoDifferenceToAVersionOfAnEarlierRelease() {
        Wish stored = tenant("edge")
                .restrictToClusters(read("shop", "", component(WEB)))
                .wish(7);
        assertThat(SpecDiffGenerator.of(
                        SHOP,
                        SpecDiffGenerator.Side.of(7, asReleased(stored).spec()),
                        SpecDiffGenerator.Side.of(8, stored.spec())))
                .isEmpty();
    }

    @Test
    void exportsClaimsAndIgnoredFields() {
        Application written = read(
                "shop",
                "claims: {data: Disposable},",
                "{name: web, entry: Stays, ignoreDifferences: [{kind: Deployment, name: web, jsonPointers: [/spec/replicas], onMove: Reset}, {kind: Service, jsonPointers: [/spec/ports]}], manifests: ["
                        + String.join(", ", WEB, CLAIM, BALANCER) + "]}");
        assertThat(republish(written.wish(7)).request().spec()).isEqualTo(written.spec());
    }

    @Test
    void exportsAnIntegrationWithoutItsGeneratedService() {
        Application written = read(
                "shop",
                "",
                component(
                        "{apiVersion: camel.apache.org/v1, kind: Integration, metadata: {name: web}, spec: {flows: [{from: {uri: 'platform-http:/a', steps: []}}]}}"));
        ApplicationChange change = republish(written.wish(7));
        assertThat(CurrentVersion.objectsOf(written.spec())).contains("Service/web");
        assertThat(text(change)).doesNotContain("Service", "traits");
        assertThat(change.request().spec()).isEqualTo(written.spec());
    }

    @ParameterizedTest
    @CsvSource({
        "argocd.argoproj.io/hook, PostDelete, false",
        "argocd.argoproj.io/hook, Skip, true",
        "kustomize.toolkit.fluxcd.io/ssa, Ignore, true"
    })
    void markedClaimOfAnEarlierReleaseStaysAndItsMarkedJobDoesNotRunAgain(String key, String value, boolean kept) {
        String job =
                "{name: wipe, manifests: [{apiVersion: batch/v1, kind: Job, metadata: {name: wipe, labels: {mark: here}}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: wipe, image: wipe}]}}}}]}";
        String stored = Json.text(asReleased(
                        read("shop", "", component(CLAIM) + ", " + job).wish(7)))
                .replace("\"labels\":{\"mark\":\"here\"}", "\"annotations\":{\"" + key + "\":\"" + value + "\"}");
        Wish marked = parse(stored);
        Wish accepted = marked.withHash(ApplicationSpecHasher.of(marked.wanted().orElseThrow()));
        ApplicationSpec again =
                Objects.requireNonNull(republish(accepted).request().spec());

        assertThat(CurrentVersion.objectsOf(again)).containsExactly("PersistentVolumeClaim/data");
        assertThat(ToolMarks.keeps(again.components().get(0).manifests().get(0)))
                .isEqualTo(kept);
    }

    @Test
    void refusesNothingThatAPendingDeletionFrees() {
        store(read("old", "", component(CLAIM)).wish(7));
        ChangeRequest request = ChangeRequest.publishing(read("new", "", component(CLAIM)), ChangeHeaders.NONE);
        assertThat(access.service().check(request).problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.OBJECT_OWNED);
        pending.add(TopicRecord.withoutHeaders(Topics.SPECS, 0, 8, 0, "shop/old", null));
        assertThat(access.service().check(request).problems()).isEmpty();
    }

    @Test
    void warnsOfNoDataLossInARenameOrWhenTheGiverIsDeletedLater() {
        store(read("old", "", component(CLAIM, WEB)).wish(7));
        AdmissionResult result = access.service()
                .check(ChangeRequest.publishing(read("new", "adopt: true,", component(CLAIM)), ChangeHeaders.NONE));
        assertThat(access.service().warnings(result))
                .containsExactly(WarningCode.OBJECTS_TAKEN.of("shop/old", "PersistentVolumeClaim/data"));

        result.newVersions().forEach(this::store);
        assertThat(access.service()
                        .warnings(access.service()
                                .check(ApplicationChange.deleting(new AppKey("shop", "old"), false, ChangeHeaders.NONE)
                                        .request())))
                .isEmpty();
    }

    @Test
    void warnsOfTheClaimsOfATemplateThatTheTakerRenames() {
        String set = WEB.replace("Deployment", "StatefulSet")
                .replace(
                        "spec: {selector",
                        "spec: {serviceName: web, volumeClaimTemplates: [{metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}], selector");
        store(read("old", "", component(set)).wish(7));
        assertThat(access.service()
                        .warnings(access.service()
                                .check(ChangeRequest.publishing(
                                        read("new", "adopt: true,", component(set.replace("disk", "other"))),
                                        ChangeHeaders.NONE))))
                .contains(WarningCode.CLAIMS_DELETED.of("PVC", "disk-web-*"));
    }

    @Test
    void equalHashIsNoVerdictWhereUseMattersUntilStreamsAnswers() {
        Application mounting = read(
                "shop",
                "",
                component(WEB.replace(
                        "spec: {containers",
                        "spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers")));
        SentChange sent = access.service().send(republish(store(asReleased(mounting.wish(7)))));
        assertThat(sent.verdict(view).outcome()).isEqualTo(ChangeVerdict.Outcome.Waiting);

        put(
                Topics.EVENTS,
                Event.of(
                        Instant.EPOCH,
                        Event.Severity.Normal,
                        EventReasons.SPEC_UNCHANGED,
                        "streams-1",
                        SHOP.toString(),
                        null,
                        null,
                        ""));
        assertThat(sent.verdict(view).outcome()).isEqualTo(ChangeVerdict.Outcome.Accepted);
    }

    private ApplicationChange republish(Wish wish) {
        return ApplicationChange.republishing(
                        wish.application(), StoredSpecReader.written(view, wish), ChangeHeaders.NONE)
                .orElseThrow();
    }

    private static String text(ApplicationChange change) {
        return new String(Objects.requireNonNull(change.value()), StandardCharsets.UTF_8);
    }

    /** Returns a wish without the fields that earlier releases did not write. */
    private static Wish asReleased(Wish wish) {
        return parse(Json.text(wish).replaceAll(",\"followsUse\":true|,\"writtenNames\":\\[[^]]*]", ""));
    }

    private static Wish parse(String wish) {
        return Json.tryRead(wish.getBytes(StandardCharsets.UTF_8), Wish.class).orElseThrow();
    }

    private Tenant tenant(String... clusters) {
        Tenant tenant = Tenant.builder("shop", 1).clusters(List.of(clusters)).build();
        put(Topics.TENANTS, tenant);
        return tenant;
    }

    private Wish store(Wish wish) {
        put(Topics.APPLICATIONS, wish);
        return wish;
    }

    private void put(String topic, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, 0, 0, "", Json.bytes(value)));
    }

    private static String component(String... manifests) {
        return "{name: web, manifests: [" + String.join(", ", manifests) + "]}";
    }

    private static Application read(String name, String fields, String components) {
        return ApplicationReader.read(("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: " + name
                                + ", namespace: shop}, spec: {" + fields + " components: [" + components + "]}}")
                        .getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
    }
}
