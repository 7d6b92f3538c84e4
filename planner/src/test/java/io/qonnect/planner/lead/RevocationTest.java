package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.SecretScope;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.liveness.ClusterState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lead's decisions when an operator revokes the cluster b, whose agent goes on reporting. */
class RevocationTest {
    private static final String SECRET =
            ", {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: x}}";
    private static final String CLAIM =
            ", {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
    private static final String DEPLOYMENT =
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: nginx}]}}}}";
    private static final String B_IS_BEST = "db b=0.9 a=0.1";
    private final DocumentLead shop = new DocumentLead();

    private static ApplicationSpec spec(String options, String fields, String more) {
        String document =
                "apiVersion: %s\nkind: Application\nmetadata: {name: shop}\nspec: {%s components: [{name: db, %s manifests: [%s]}]}"
                        .formatted(ApplicationReader.API_VERSION, options, fields, DEPLOYMENT + more);
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .spec();
    }

    private void servesInB(String options, String more) {
        shop.publish(spec(options, "", more), B_IS_BEST);
        shop.lead.settle();
        assertThat(shop.states()).containsExactly("db@b:Serving");
    }

    private void revoke() {
        shop.lead.declare("b", ClusterRegistration::asRevoked);
    }

    private void forget() {
        shop.lead.declare("b", cluster -> cluster.asRevoked().asForgotten());
    }

    private void nameOnly() {
        shop.lead.declare("b", cluster -> cluster.withSecrets(SecretScope.Named));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "failover: {cluster: {tolerationSeconds: 3600}},"})
    void replacesAComponentAtOnce(String options) {
        servesInB(options, SECRET);

        revoke();

        assertThat(shop.states()).containsExactly("db@a:Preparing", "db@b:Stranded");
        assertThat(shop.lead.eventCodes()).containsOnlyOnce(EventReasons.CLUSTER_REVOKED);
    }

    @Test
    void believesNeitherHeartbeatsNorAnAvailableCopy() {
        servesInB("", SECRET);
        revoke();

        shop.lead.says("db", "b", CopyCondition.Available);
        shop.lead.pass(Duration.ofSeconds(5));

        assertThat(shop.lead.core().state("b")).isEqualTo(ClusterState.Lost);
        assertThat(shop.lead.state("db", "b")).isEqualTo(CopyState.Stranded);
    }

    @Test
    void believesNoReportThatACopyIsGone() {
        servesInB("", SECRET);
        revoke();
        shop.lead.lasts("db", "a");
        shop.lead.pass(shop.lead.drainGrace().multipliedBy(2));

        shop.lead.says("db", "b", CopyCondition.Gone);

        assertThat(shop.states()).containsExactly("db@a:Serving", "db@b:Retired");
    }

    @Test
    void aNewLeadAdoptsNoCopyThatItReadBeforeTheRevocation() {
        shop.lead.report(
                "b",
                ComponentReport.builder(LeadFixture.APP.component("db"), new Stamp(1, 1), 0, CopyCondition.Available)
                        .podsScheduled(true)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .build());
        revoke();
        shop.lead = new LeadFixture(shop.lead, record -> record instanceof LeadInput.ReportRead);
        shop.lead.pass(Duration.ofSeconds(2));

        shop.publish(spec("", "", ""), B_IS_BEST);

        assertThat(shop.states()).containsExactly("db@a:Preparing");
        assertThat(shop.lead.eventCodes()).contains(EventReasons.CLUSTER_REVOKED);
    }

    @Test
    void isNotHeldUpByAMassFailure() {
        shop.lead.cluster("c");
        shop.lead.cluster("d");
        servesInB("", SECRET);
        shop.lead.silence("b", "c", "d");
        shop.lead.pass(Duration.ofSeconds(10));
        assertThat(shop.lead.core().view().isMassFailure()).isTrue();

        revoke();

        assertThat(shop.states()).containsExactly("db@a:Preparing", "db@b:Stranded");
    }

    @Test
    void letsDataWaitUntilTheClusterIsForgotten() {
        servesInB("", SECRET + CLAIM);
        revoke();
        shop.lead.pass(Duration.ofMinutes(2));
        assertThat(shop.states()).containsExactly("db@b:Stranded");

        forget();

        assertThat(shop.states()).contains("db@a:Preparing");
        assertThat(shop.lead.core().view().clusters()).containsOnlyKeys("a");
    }

    @Test
    void trustsNoWatchdogOfARevokedCluster() {
        shop.lead.watch(2_000, "a", "b");
        servesInB("failover: {fencing: Strict},", SECRET);
        revoke();
        shop.lead.silence("b");
        shop.lead.pass(Duration.ofMinutes(5));
        assertThat(shop.states()).containsExactly("db@b:Stranded");
        assertThat(shop.pending("db")).contains("is revoked");

        forget();

        assertThat(shop.states()).containsExactly("db@a:Preparing");
    }

    @Test
    void stopsCountingOnASite() {
        shop.publish(spec("", "spread: {clusters: All},", SECRET), "db");
        shop.lead.pass(Duration.ofSeconds(30));
        shop.lead.settle();

        revoke();

        assertThat(shop.states()).containsExactly("db@a:Serving", "db@b:Retired");
    }

    @Test
    void hearsTheClusterAgainAfterAnUndo() {
        servesInB("", SECRET + CLAIM);
        revoke();

        shop.lead.declare("b", cluster -> cluster.asRevoked().asReinstated());
        shop.lead.pass(Duration.ofSeconds(5));
        shop.lead.says("db", "b", CopyCondition.Available);

        assertThat(shop.states()).containsExactly("db@b:Serving");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                                                              | a
        tier: edge,                                                                     | b
        placement: {clusterAffinity: {clusterNames: [a, b]}},                           | b
        placement: {clusterAffinity: {exclude: [c]}},                                   | a
        """)
    void placesSecretsInANamedClusterOnlyIfTheComponentNamesIt(String fields, String cluster) {
        nameOnly();

        shop.publish(spec("", fields, SECRET), B_IS_BEST);

        assertThat(shop.states()).containsExactly("db@" + cluster + ":Preparing");
    }

    @Test
    void placesAComponentWithoutSecretsInANamedCluster() {
        nameOnly();
        servesInB("", "");
    }

    @Test
    void sendsNoNewSecretToDataInAClusterThatBecomesNamed() {
        servesInB("", SECRET + CLAIM);
        nameOnly();

        shop.publish(spec("", "replicas: 2,", SECRET + CLAIM), "db a=0.1 b=NotNamed");

        assertThat(shop.lead.the("db", "b").generation()).isEqualTo(1);
        assertThat(shop.pending("db")).contains(PendingReason.SECRETS_WITHHELD.code());
    }

    @Test
    void takesNoNamedClusterAsASiteOfSecrets() {
        nameOnly();

        shop.publish(spec("", "spread: {clusters: All},", SECRET), "db");
        shop.lead.pass(Duration.ofSeconds(5));

        assertThat(shop.states()).containsExactly("db@a:Preparing");
    }
}
