package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the entry of a component whose data moves. */
class DataEntryTest {
    private static final String INGRESS =
            "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: db}, spec: {defaultBackend: {service: {name: db, port: {number: 80}}}}}";

    private final DataLead db = new DataLead();
    private final DocumentLead shop = db.shop;

    private void serveAndDrain(String entry, boolean connected) {
        UnaryOperator<ClusterRegistration> network = connected ? DocumentLead::connected : UnaryOperator.identity();
        Stream.of("a", "b").forEach(cluster -> shop.lead.declare(cluster, network));
        shop.publish(
                spec("", DataLead.withService("entry: " + entry, INGRESS)), DataLead.SHEET, "db-entry a=0.9 b=0.5");
        shop.obey("db-entry");
        db.runs("db", "a", 1);
        shop.obey("db-entry");
        shop.lead.declare("a", open -> network.apply(open).asDraining());
    }

    @Test
    void anEntryThatStaysKeepsItsCluster() {
        serveAndDrain("Stays", true);

        db.arrive();

        assertThat(shop.states()).containsExactly("db@b:Serving", "db-entry@a:Serving");
    }

    @Test
    void theDataStaysWhereItsEntryHasAWayToIt() {
        serveAndDrain("Stays", false);

        assertThat(db.status().transfer()).isNull();
        assertThat(shop.pending("db")).contains("db-entry in a has no network path to b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEntryThatFollowsGetsTheNameWhenTheDataHasArrived(boolean connected) {
        serveAndDrain("{policy: Follows, overlap: 20s}", connected);
        db.advanceTo(Transfer.Step.Restore);
        assertThat(shop.lead.decision().copiesOf("db-entry"))
                .extracting(Copy::cluster)
                .containsExactly("a");
        assertThat(shop.lead.decision().pending("db-entry")).isNull();

        db.arrive();
        shop.obey("db-entry");
        shop.lead.pass(shop.lead.steadyFor());

        assertThat(shop.states()).containsExactly("db@b:Serving", "db-entry@a:Draining", "db-entry@b:Serving");
        assertThat(shop.lead.the("db-entry", "b").unannounced()).isFalse();
    }
}
