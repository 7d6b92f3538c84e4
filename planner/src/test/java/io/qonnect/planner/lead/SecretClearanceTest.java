package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.UndeclaredCopy;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.kb.tenant.ClusterLimit;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster's reports never get it the Secrets of a component whose declaration rules it out. Here a is in the cloud and b at the edge. */
class SecretClearanceTest {
    private static final String SECRET =
            "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: hunter2}}";
    private static final String CLAIM =
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
    private static final String CLOUD = "tier: cloud";
    private static final String EU = "placement: {clusterAffinity: {labelSelector: {matchLabels: {jurisdiction: eu}}}}";
    private static final String ONLY_A = "db a=0.5 b=TierMismatch";

    private final DocumentLead shop = new DocumentLead();
    private final Set<Long> withSecrets = new HashSet<>();

    @BeforeEach
    void declareTiers() {
        shop.lead.declare("a", cluster -> cluster.withTier(Tier.cloud));
    }

    private static String deployment(String name) {
        return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: main, image: nginx, envFrom: [{secretRef: {name: db}}]}]}}}}"
                .formatted(name);
    }

    private static String component(String name, String declaration, String... manifests) {
        return "{name: %s, %s, manifests: [%s]}".formatted(name, declaration, String.join(", ", manifests));
    }

    private static String db(String declaration, String... more) {
        return component(
                "db",
                declaration,
                Stream.concat(Stream.of(deployment("db")), Stream.of(more)).toArray(String[]::new));
    }

    private static ApplicationSpec spec(String options, String... components) {
        String document = "apiVersion: %s\nkind: Application\nmetadata: {name: shop}\nspec: {%s components: [%s]}"
                .formatted(ApplicationReader.API_VERSION, options, String.join(", ", components));
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .spec();
    }

    private void publish(ApplicationSpec spec, String... sheet) {
        shop.publish(spec, sheet);
        if (spec.toString().contains("hunter2")) {
            withSecrets.add(shop.lead.generation());
        }
    }

    private void reportsRunning(String component, String cluster, long epoch) {
        shop.lead.report(
                cluster,
                ComponentReport.builder(
                                LeadFixture.APP.component(component), new Stamp(epoch, 1), 0, CopyCondition.Available)
                        .podsScheduled(true)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .build());
    }

    private void profile(String cluster, List<String> untrusted) {
        shop.lead.give(new LeadInput.ProfileRead(ClusterProfile.builder(cluster)
                .registered(true)
                .tier(Tier.edge)
                .labels(Map.of("jurisdiction", "eu"))
                .ready(true)
                .capacity(Capacity.NONE)
                .incarnation("")
                .sequence(0)
                .untrustedLabels(untrusted)
                .build()));
        shop.lead.drain();
    }

    private void passAllDeadlines() {
        shop.lead.pass(shop.lead.progressDeadline().multipliedBy(2));
    }

    /** Checks all decisions so far, since one decision with such a copy is enough to send the command. */
    private void assertNoSecretWentToB() {
        assertThat(shop.lead.log.stream().flatMap(decision -> decision.copies().stream()))
                .noneMatch(copy ->
                        copy.cluster().equals("b") && copy.state().runs() && withSecrets.contains(copy.generation()));
    }

    private void assertWaitsForOperator() {
        assertThat(shop.states()).isEmpty();
        assertThat(shop.pending("db"))
                .contains(
                        PendingReason.SECRETS_WITHHELD.code(),
                        "b reports a copy of db",
                        "If the copy is yours",
                        "If not, exclude b");
        assertNoSecretWentToB();
    }

    private void restoreWithCopyInB() {
        reportsRunning("db", "b", 1);
        publish(spec("", db(CLOUD, SECRET, CLAIM)), ONLY_A);
    }

    @ParameterizedTest
    @ValueSource(strings = {CLOUD, EU, "placement: {clusterAffinity: {clusterNames: [a]}}"})
    void neitherAdoptsNorStopsNorReplacesACopyOutsideItsDeclaration(String declaration) {
        reportsRunning("db", "b", 1);
        publish(spec("", db(declaration, SECRET)), "db a=0.5 b=NotInAffinity");
        passAllDeadlines();

        assertWaitsForOperator();
        assertThat(shop.lead.eventCodes()).containsOnlyOnce(EventReasons.SECRETS_WITHHELD);
    }

    @Test
    void holdsACopyOutsideItsTenantsClusters() {
        reportsRunning("db", "b", 1);
        publish(
                new ClusterLimit(List.of("a")).applyTo(spec("", db("tier: edge", SECRET))),
                "db a=TierMismatch b=NotInAffinity");

        assertWaitsForOperator();
    }

    @Test
    void holdsACopyThatUsesTheSecretOfAnotherComponent() {
        reportsRunning("db", "b", 1);
        publish(
                spec("", db(CLOUD), component("base", CLOUD, deployment("base"), SECRET)),
                ONLY_A,
                "base a=0.5 b=TierMismatch");

        assertThat(shop.states()).containsExactly("base@a:Preparing");
        assertThat(shop.pending("db")).contains(PendingReason.SECRETS_WITHHELD.code());
    }

    @Test
    void boundsAnEntryByTheDeclarationOfItsPods() {
        String ingress =
                "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: db}, spec: {tls: [{secretName: db}], defaultBackend: {service: {name: db, port: {number: 80}}}}}";
        String service =
                "{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 80}]}}";
        String entry = EntrySpec.nameFor("db");
        reportsRunning(entry, "b", 1);
        publish(spec("", db(CLOUD + ", entry: Stays", SECRET, service, ingress)), ONLY_A, entry + " a=0.5 b=0.5");
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("db@a:Serving");
        assertThat(shop.pending(entry)).contains(PendingReason.SECRETS_WITHHELD.code());

        publish(
                spec(
                        "",
                        db(
                                CLOUD + ", entry: Stays, placement: {clusterAffinity: {exclude: [b]}}",
                                SECRET,
                                service,
                                ingress)),
                ONLY_A,
                entry + " a=0.5 b=0.5");

        assertThat(shop.states()).contains(entry + "@a:Preparing");
        assertNoSecretWentToB();
    }

    @Test
    void keepsWaitingThroughANewVersionASilenceAndANewLead() {
        restoreWithCopyInB();
        publish(spec("", db(CLOUD + ", replicas: 2", SECRET, CLAIM)), ONLY_A);
        shop.loseCluster("b");
        shop.replaceLead();
        passAllDeadlines();

        assertWaitsForOperator();
    }

    @Test
    void recordsTheHomeOfTheDataForALeadThatDoesNotKnowUndeclaredCopies() {
        restoreWithCopyInB();

        assertThat(shop.lead.decision().homes()).containsExactly(Map.entry("db", "b"));
        assertThat(shop.lead.decision().choices()).isEmpty();
    }

    @Test
    void adoptsTheCopyWhenAVersionAllowsItsClusterAndKeepsItWhenTheNextDoesNot() {
        restoreWithCopyInB();

        publish(spec("", db("tier: [cloud, edge]", SECRET, CLAIM)), "db a=0.9 b=0.1");
        shop.lead.settle();
        publish(spec("", db(CLOUD, SECRET, CLAIM)), ONLY_A);
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("db@b:Serving");
        assertThat(shop.lead.decision().undeclared()).isEmpty();
        assertThat(shop.command("db", "b").generation()).isEqualTo(3);
    }

    @Test
    void adoptsTheCopyWhenItsClusterIsDeclaredToFit() {
        restoreWithCopyInB();

        shop.lead.declare("b", cluster -> cluster.withTier(Tier.cloud));
        shop.lead.sheet("db a=0.9 b=0.1");
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("db@b:Serving");
        assertThat(shop.lead.decision().pending()).isEmpty();
    }

    @Test
    void waitsForAnAcceptedCopyWhoseClusterIsLost() {
        restoreWithCopyInB();
        shop.loseCluster("b");

        publish(spec("", db("tier: [cloud, edge]", SECRET, CLAIM)), "db a=0.9 b=NotReady");
        assertThat(shop.states()).isEmpty();

        shop.lead.heal("b");
        passAllDeadlines();
        assertThat(shop.states()).containsExactly("db@b:Preparing");
    }

    @Test
    void startsElsewhereAndStopsTheCopyWhenItsClusterIsExcluded() {
        restoreWithCopyInB();

        publish(spec("", db(CLOUD + ", placement: {clusterAffinity: {exclude: [b]}}", SECRET, CLAIM)), ONLY_A);
        shop.lead.settle();
        passAllDeadlines();

        assertThat(shop.states()).containsExactly("db@a:Serving", "db@b:Retired");
        assertThat(shop.command("db", "b").objects()).isEmpty();
        assertNoSecretWentToB();
    }

    @Test
    void startsElsewhereWhenTheClusterIsForgotten() {
        restoreWithCopyInB();

        shop.lead.declare("b", ClusterRegistration::asForgotten);

        assertThat(shop.states()).containsExactly("db@a:Preparing");
        assertThat(shop.lead.decision().undeclared()).isEmpty();
    }

    @Test
    void adoptsTheCopyInsideTheDeclarationWhateverStampAnotherClaims() {
        reportsRunning("db", "a", 1);
        reportsRunning("db", "b", 4);
        publish(spec("", db(CLOUD, SECRET)), ONLY_A);
        shop.lead.settle();
        passAllDeadlines();

        assertThat(shop.states()).containsExactly("db@a:Serving");
        assertThat(shop.lead.decision().pending()).isEmpty();
        assertThat(shop.lead.decision().undeclared())
                .extracting(UndeclaredCopy::cluster)
                .containsExactly("b");
    }

    @Test
    void stopsNoCopyOfAnExclusiveComponentOnTheWordOfAnotherCluster() {
        shop.lead.watch(2_000, "a", "b");
        reportsRunning("db", "a", 1);
        reportsRunning("db", "b", 4);
        publish(spec("failover: {fencing: Strict},", db(CLOUD, SECRET)), ONLY_A);
        passAllDeadlines();
        assertWaitsForOperator();

        shop.lead.declare("b", ClusterRegistration::asForgotten);

        assertThat(shop.states()).containsExactly("db@a:Preparing");
    }

    @Test
    void forgetsTheCopyWithItsApplication() {
        restoreWithCopyInB();

        shop.publish(SpecBuilder.deleted(LeadFixture.APP, 2));
        passAllDeadlines();

        assertThat(shop.lead.decision().undeclared()).isEmpty();
        assertNoSecretWentToB();
    }

    @Test
    void adoptsAComponentWithoutSecretsAnywhereButSendsItNoneLater() {
        reportsRunning("db", "b", 1);
        publish(spec("", db(CLOUD, CLAIM)), ONLY_A);
        shop.lead.settle();
        assertThat(shop.states()).containsExactly("db@b:Serving");

        publish(spec("", db(CLOUD, CLAIM, SECRET)), ONLY_A);
        shop.replaceLead();
        passAllDeadlines();

        assertThat(shop.states()).containsExactly("db@b:Serving");
        assertThat(shop.pending("db")).contains(PendingReason.SECRETS_WITHHELD.code(), PendingReason.DATA_KEPT.code());
        assertNoSecretWentToB();
    }

    @Test
    void handsNoSecretOverToAClusterThatOnlyClaimedTheDonor() {
        reportsRunning("db", "b", 1);
        publish(spec("", db(CLOUD, CLAIM)), ONLY_A);
        shop.lead.settle();

        publish(spec("", component("store", CLOUD, deployment("db"), CLAIM, SECRET)), "store a=0.5 b=TierMismatch");
        passAllDeadlines();

        assertThat(shop.states()).containsExactly("db@b:Serving");
        assertThat(shop.pending("store")).contains(PendingReason.SECRETS_WITHHELD.code());
        assertNoSecretWentToB();
    }

    @Test
    void renamesAComponentThatItsDataKeepsOutsideItsTier() {
        publish(spec("", db("tier: edge", CLAIM, SECRET)), "db b=0.5 a=TierMismatch");
        shop.lead.settle();

        publish(spec("", component("store", CLOUD, deployment("db"), CLAIM, SECRET)), "store a=0.5 b=TierMismatch");
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("store@b:Serving");
    }

    @Test
    void sendsNoNewVersionToAnExcludedClusterThatReportsAReasonToStay() {
        publish(spec("", db("tier: [cloud, edge]", SECRET)), "db b=0.9 a=0.1");
        shop.lead.settle();
        shop.reports(
                "db",
                "b",
                report -> report.withNotes(List.of(new ObjectNote(
                        ObjectNote.Kind.PartialRollout, "Deployment/db", "Deployment db runs two revisions"))));
        withSecrets.clear();

        publish(
                spec("", db("tier: [cloud, edge], placement: {clusterAffinity: {exclude: [b]}}", SECRET)),
                "db a=0.1 b=NotInAffinity");

        assertThat(shop.pending("db")).contains(PendingReason.SECRETS_WITHHELD.code(), PendingReason.IN_FORCE.code());
        assertNoSecretWentToB();
    }

    @Test
    void startsNoCopyOnScoresThatAreOlderThanTheRegistration() {
        publish(spec("", db(CLOUD, SECRET)), "db b=0.9 a=0.1");

        assertThat(shop.states()).containsExactly("db@a:Preparing");
    }

    @Test
    void adoptsByAReportedLabelOnlyWhileItIsTrusted() {
        profile("b", List.of("jurisdiction"));
        reportsRunning("db", "b", 1);
        publish(spec("", db(EU, SECRET)), "db a=NotInAffinity b=LabelNotDeclared");
        assertWaitsForOperator();

        profile("b", List.of());

        assertThat(shop.states()).containsExactly("db@b:Preparing");
    }

    @Test
    void keepsAndUpdatesACopyWhenDeclaredLabelsBecomeRequired() {
        profile("b", List.of());
        publish(spec("", db(EU, SECRET)), "db b=0.5 a=NotInAffinity");
        shop.lead.settle();

        profile("b", List.of("jurisdiction"));
        publish(spec("", db(EU + ", replicas: 2", SECRET)), "db b=0.5 a=NotInAffinity");

        assertThat(shop.command("db", "b").replicas()).isEqualTo(2);
        assertThat(shop.lead.decision().pending()).isEmpty();
    }

    @Test
    void movesAComponentToADeclaredLabelForItsFirstSecret() {
        shop.lead.declare("a", cluster -> cluster.withLabels(Map.of("jurisdiction", "eu")));
        profile("b", List.of("jurisdiction"));
        publish(spec("", db(EU)), "db b=0.9 a=0.1");
        shop.lead.settle();

        publish(spec("", db(EU, SECRET)), "db b=0.9 a=0.1");
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("db@a:Serving");
        assertNoSecretWentToB();
    }

    @Test
    void waitsForNewScoresBeforeItAdoptsAnAcceptedCopy() {
        reportsRunning("db", "b", 1);
        publish(spec("", db(CLOUD, SECRET)), ONLY_A);

        shop.lead.declare("b", cluster -> cluster.withTier(Tier.cloud));
        assertThat(shop.states()).isEmpty();

        shop.lead.sheet("db a=0.5 b=0.5");
        assertThat(shop.states()).containsExactly("db@b:Preparing");
    }
}
