package io.qonnect.client.backup;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.CopyDetails;
import io.qonnect.kb.report.ObjectReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Restores backups from before a component got some of its objects. */
class NewerClaimCheckTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final String WEB = component("web", "", statefulSet("web"));
    private static final String FILES =
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";

    @Test
    void refusesToDeleteAClaimThatTheBackupLacks() {
        RestorePlan plan = plan(running(0, "StatefulSet/web", "PersistentVolumeClaim/files"), WEB);

        assertThat(plan.published()).isEmpty();
        assertThat(plan.reasons())
                .singleElement()
                .asString()
                .contains("PersistentVolumeClaim files", "edge", "--allow-empty-data");
    }

    @Test
    void refusesToDeleteACustomResourceOnlyIfOperatorsHaveMadeClaims() {
        ComponentReport report = running(0, "StatefulSet/web", "Cluster/pg");

        assertThat(plan(report, WEB).published()).isNotEmpty();
        assertThat(plan(report.withClaims(List.of("pg-1")), WEB).published()).isEmpty();
    }

    @Test
    void refusesIfTheReportIsCutOffAndHasMoreObjectsThanTheBackup() {
        assertThat(plan(running(1), WEB).published()).isNotEmpty();
        assertThat(plan(running(2), WEB).published()).isEmpty();
    }

    @Test
    void restoresABackupThatLacksOnlyObjectsWithoutData() {
        ComponentReport report = running(0, "StatefulSet/web", "ConfigMap/new", "PersistentVolumeClaim/files");

        assertThat(plan(report, component("web", "", statefulSet("web"), FILES)).published())
                .containsOnlyKeys(SHOP);
    }

    /** A new lead does not know which component has the claim, so it cannot order a hand-over. */
    @Test
    void refusesIfTheBackupHasTheClaimInAnotherComponent() {
        ComponentReport report = running(0, "StatefulSet/web", "PersistentVolumeClaim/files");

        assertThat(plan(report, WEB, component("db", "", statefulSet("db"), FILES))
                        .published())
                .isEmpty();
    }

    private static ComponentReport running(int unnamed, String... ids) {
        List<ObjectReport> objects = Stream.of(ids)
                .map(id -> new ObjectReport(ObjectIds.kind(id), ObjectIds.name(id), ObjectReport.State.Ready, null))
                .toList();
        return ComponentReport.builder(SHOP.component("web"), new Stamp(1, 1), 9, CopyCondition.Available)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .details(new CopyDetails(objects, unnamed, List.of(), 0, 0))
                .build();
    }

    private static RestorePlan plan(ComponentReport report, String... components) {
        FederationView view = new FederationView();
        ClusterRegistration edge = ClusterRegistration.open("edge", Tier.edge, null, null, Map.of(), Map.of());
        view.accept(TopicRecord.withoutHeaders(Topics.CLUSTERS, 0, 0, 0, "edge", Json.bytes(edge)));
        view.accept(TopicRecord.withoutHeaders(
                Topics.reports("edge"),
                0,
                0,
                0,
                Report.COMPONENT_KEY + report.component(),
                Json.bytes(Report.of("agent", 1, report))));
        Backup backup =
                TestBackups.backup(List.of(), Map.of(SHOP, ApplicationExporter.document(SHOP, spec("", components))));
        return RestorePlan.of(backup, Map.of(), Map.of(), List.of()).requiringData(view);
    }
}
