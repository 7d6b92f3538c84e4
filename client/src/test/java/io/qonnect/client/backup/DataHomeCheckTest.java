package io.qonnect.client.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.dryrun.simulation.DataFederation;
import io.qonnect.client.publish.ApplicationExporter;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.data.Transfer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DataHomeCheckTest {
    private static RestorePlan plan(FederationView view) {
        Backup backup = new Backup(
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
}
