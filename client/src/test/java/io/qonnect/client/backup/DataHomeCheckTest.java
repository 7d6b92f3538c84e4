package io.qonnect.client.backup;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.client.changes.dryrun.simulation.DataFederation;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.data.Transfer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DataHomeCheckTest {
    private static RestorePlan plan(FederationView view) {
        Backup backup = TestBackups.backup(
                List.of(),
                Map.of(
                        DataFederation.APP,
                        ApplicationExporter.document(DataFederation.APP, DataFederation.spec("", ""))));
        return RestorePlan.of(backup, Map.of(), Map.of(), List.of()).requiringData(view);
    }

    @Test
    void restoresAnApplicationWhoseDataIsReported() {
        assertThat(plan(new DataFederation("").view()).published()).containsOnlyKeys(DataFederation.APP);
    }

    @Test
    void refusesAnApplicationWhoseDataIsNotReported() {
        RestorePlan plan = plan(new FederationView());

        assertThat(plan.published()).isEmpty();
        assertThat(plan.reasons())
                .singleElement()
                .asString()
                .contains("No cluster reports the data of db", "--allow-empty-data");
    }

    @Test
    void anIncompleteCopyDoesNotCount() {
        DataFederation federation =
                new DataFederation("").drain().runUntil(Transfer.Step.Save).declare(ClusterRegistration::asForgotten);

        assertThat(plan(federation.view()).published()).isEmpty();
    }

    private static RestorePlan planWithoutData(DataFederation federation, String fields) {
        ApplicationSpec earlier = spec("", component("db", fields, statefulSet("db")));
        Backup backup = TestBackups.backup(
                List.of(), Map.of(DataFederation.APP, ApplicationExporter.document(DataFederation.APP, earlier)));
        return RestorePlan.of(backup, Map.of(), Map.of(), List.of()).requiringData(federation.view());
    }

    @Test
    void aBackupWithoutDataMustKeepTheComponentWhereItsDataHasMoved() {
        DataFederation moved = new DataFederation("").drain().run(60);

        assertThat(planWithoutData(moved, "").published()).isNotEmpty();
        assertThat(planWithoutData(moved, "placement: {clusterAffinity: {clusterNames: [" + DataFederation.HOME + "]}}")
                        .reasons())
                .singleElement()
                .asString()
                .contains("older than the field data of db");
    }

    @Test
    void aBackupWithoutDataCannotFindAStoppedComponent() {
        DataFederation stopped = new DataFederation("").drain().runUntil(Transfer.Step.Restore);

        assertThat(planWithoutData(stopped, "").published()).isEmpty();
    }
}
