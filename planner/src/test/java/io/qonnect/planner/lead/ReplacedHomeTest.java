package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.report.CopyCondition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a component whose user has given up its home a, while the copy in b has yet to serve. */
class ReplacedHomeTest {
    private final DataLead db = new DataLead();
    private final DocumentLead shop = db.shop;

    enum Obstacle {
        Drain,
        Cordon,
        Exclusion
    }

    @ParameterizedTest
    @EnumSource
    void theCopyInAClusterThatIsGoneHoldsUpNoStartInTheNewHome(Obstacle obstacle) {
        db.serve();
        shop.loseCluster("a");
        shop.lead.declare("a", ClusterRegistration::asForgotten);
        db.says("db", "b", CopyCondition.Progressing, null, DataLead.current(2, DataLead.BYTES, null));
        shop.loseCluster("b");
        switch (obstacle) {
            case Drain -> db.drain("b");
            case Cordon -> shop.lead.declare("b", open -> open.withCordoned(true));
            case Exclusion ->
                shop.publish(DataLead.database("placement: {clusterAffinity: {exclude: [b]}}"), "db b=Excluded");
        }

        shop.lead.heal("b");
        shop.lead.leaves("db", "b", "db-data");
        shop.lead.pass(shop.lead.blip());

        assertThat(db.tasks()).contains("db@b:Preparing Keep");
    }
}
