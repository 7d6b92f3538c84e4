package io.qonnect.client.changes.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.ServerDryRun;
import io.qonnect.client.changes.warning.PublishWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.status.explain.MoveByHandExplainer;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.tenant.ClusterLimit;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves components by hand through the reader, Intake's checks, Score and the lead's rules. */
class MoveByHandTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final String CLAIM =
            ", {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";

    private final FederationView view = new FederationView();
    private long offset;

    private void take(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, 0, key, Json.bytes(value)));
    }

    private static ReadResult<Application> read(String metadata, String moreManifests) {
        return ApplicationReader.read("""
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: shop%s}
                spec:
                  qos: {weights: {energy: 1}}
                  components:
                  - name: web
                    tier: [fog, edge]
                    placement: {clusterAffinity: {exclude: [edge-cost]}}
                    manifests: [{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}},
                      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}%s]
                """.formatted(metadata, moreManifests).getBytes(StandardCharsets.UTF_8));
    }

    /** Lets web serve in fog-energy, the best of the paper's clusters for it. */
    private ApplicationSpec serving(String moreManifests) {
        Wish wish =
                read(", labels: {team: retail}", moreManifests).orElseThrow().wish(7);
        PaperTestbed.registrations().forEach(cluster -> take(Topics.CLUSTERS, cluster.name(), cluster));
        for (ClusterProfile profile : PaperTestbed.profiles()) {
            String reports = Topics.reports(profile.cluster());
            take(Topics.CLUSTER_PROFILES, profile.cluster(), profile);
            take(
                    reports,
                    "node/n",
                    Report.of(
                            "a",
                            1,
                            NodeReport.builder("n")
                                    .allocatable(profile.capacity().allocatable())
                                    .requested(Resources.ZERO)
                                    .build()));
            take(reports, "heartbeat", Report.of("a", 2, Heartbeat.builder(250).build()));
        }
        take(Topics.APPLICATIONS, SHOP.toString(), wish);
        offset = 0;
        Stamp stamp = new Stamp(1, 1);
        take(Topics.DECISIONS, "", Decision.barrier(new Stamp(1, 0), "t", "qonnect", Instant.EPOCH, "lead"));
        take(
                Topics.DECISIONS,
                "",
                Decision.change(stamp, "t", "qonnect", Instant.EPOCH, "lead")
                        .application(SHOP)
                        .generation(7)
                        .copies(List.of(Copy.builder("web", "fog-energy", CopyState.Serving, stamp)
                                .generation(7)
                                .replicas(1)
                                .request(Resources.ZERO)
                                .wasAvailable(true)
                                .claims(moreManifests.equals(CLAIM))
                                .build()))
                        .choices(List.of(TestRecords.choice("web", "fog-energy", null, 1, List.of())))
                        .build());
        return wish.wanted().orElseThrow();
    }

    private static ApplicationSpec republished(ApplicationSpec spec) {
        return Optional.ofNullable(ApplicationChange.republishing(SHOP, spec, ChangeHeaders.NONE)
                        .orElseThrow()
                        .request()
                        .spec())
                .orElseThrow();
    }

    private DryRunResult outlook(ApplicationSpec spec) {
        return new ServerDryRun(DryRunSnapshot.of(view))
                .run(new Application(SHOP, spec).wish(8), List.of())
                .outlook();
    }

    private DryRunResult move(ApplicationSpec spec, String cluster) {
        MoveByHand move = new MoveByHand(SHOP, "web", cluster);
        ApplicationSpec moved = republished(move.applyTo(spec));
        DryRunResult outlook = outlook(moved);
        move.requirePossible(view, moved, outlook);
        return outlook;
    }

    @ParameterizedTest
    @ValueSource(strings = {"fog-cost", "edge-performance", "fog-energy"})
    void goesToTheChosenClusterWhateverItsScoreOrTier(String cluster) {
        assertThat(move(serving(""), cluster).places())
                .containsExactly(new DryRunResult.Place("web", "fog-energy", cluster, null, null));
    }

    @ParameterizedTest
    @CsvSource({"cloud-cost, tier", "edge-cost, exclude", "fog-typo, There is no cluster"})
    void refusesAClusterThatCannotTakeTheComponent(String cluster, String reason) {
        ApplicationSpec spec = serving("");
        assertThatThrownBy(() -> move(spec, cluster))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining(reason);
    }

    @Test
    void neverPartsAComponentFromItsData() {
        ApplicationSpec spec = serving(CLAIM);
        assertThatThrownBy(() -> move(spec, "fog-cost"))
                .hasMessageContaining("web cannot move to fog-cost")
                .hasMessageContaining("data");
    }

    @Test
    void goesOnServingWhileTheChosenClusterIsGone() {
        assertThat(outlook(serving("").withMovesByHand(Map.of("web", "gone"))).places())
                .containsExactly(new DryRunResult.Place("web", "fog-energy", "fog-energy", null, null));
    }

    @Test
    void handingBackRestoresWhatTheApplicationSaid() {
        ApplicationSpec written =
                read(", labels: {team: retail}", "").orElseThrow().spec();
        ApplicationSpec moved = republished(new MoveByHand(SHOP, "web", "fog-cost").applyTo(written));
        assertThat(moved.movesByHand()).isEqualTo(Map.of("web", "fog-cost"));
        assertThat(republished(new MoveByHand(SHOP, "web", null).applyTo(moved)))
                .isEqualTo(written);
        assertThat(PublishWarnings.ofChange(SHOP, written, Map.of(SHOP, new Application(SHOP, moved).wish(1))))
                .extracting(Warning::code)
                .containsExactly(WarningCode.HANDED_BACK);
    }

    @ParameterizedTest
    @ValueSource(strings = {", labels: {team: retail}", ", annotations: {move.qonnect.io/web: fog-cost}"})
    void metadataMakesANewVersionWithTheSameHash(String metadata) {
        Wish plain = read("", "").orElseThrow().wish(1);
        Wish marked = read(metadata, "").orElseThrow().wish(2);
        assertThat(marked.hash()).isEqualTo(plain.hash());
        assertThat(ChangeAdmission.isSameVersion(plain, marked)).isFalse();
        assertThat(Json.tryRead(Json.bytes(marked), Wish.class)).contains(marked);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"move.qonnect.io/db: fog-cost", "move.qonnect.io/web: Not A Cluster", "move.qonnect.io/web: [a]"
            })
    void refusesAnAnnotationThatNamesNothing(String annotation) {
        assertThat(read(", annotations: {" + annotation + "}", "").problems())
                .singleElement()
                .extracting(Problem::path)
                .asString()
                .startsWith("metadata.annotations");
    }

    @Test
    void stillAcceptsLabelsThatKubernetesWouldRefuse() {
        assertThat(read(", labels: {v: 2, team: retail, bad key: x, nested: {a: b}, text: <b>}", "")
                        .orElseThrow()
                        .spec()
                        .labels())
                .isEqualTo(Map.of("v", "2", "team", "retail"));
    }

    @Test
    void saysThatTheMoveWasByHandAndHowToHandBack() {
        ApplicationSpec spec = serving("");
        assertThat(move(spec, "edge-performance")
                        .explanation()
                        .components()
                        .get(0)
                        .why())
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line).doesNotContain("tier"))
                .anySatisfy(line -> assertThat(line).contains("by hand"));

        Wish moved = new Application(SHOP, spec.withMovesByHand(Map.of("web", "fog-cost"))).wish(8);
        take(Topics.APPLICATIONS, SHOP.toString(), moved);
        assertThat(AppExplanation.of(view, SHOP, Optional.empty())
                        .components()
                        .get(0)
                        .why())
                .last()
                .asString()
                .endsWith("goes there as soon as it can. To hand it back: ./qonnect move shop/web --hand-back");
        take(Topics.APPLICATIONS, SHOP.toString(), moved.withGeneration(9).ownedBy("hub/main"));
        assertThat(MoveByHandExplainer.ofAll(view, SHOP))
                .singleElement()
                .asString()
                .endsWith("applications.qonnect.io shop move.qonnect.io/web-");
    }

    @Test
    void waitsWithAHintWhileStreamsHasNotStoredTheMove() {
        serving("");
        OperationProgress waiting = OperationProgress.of(OperationProgress.Outcome.Waiting, List.of("waiting"));
        assertThat(new MoveByHand(SHOP, "web", "fog-cost")
                        .progress(view, waiting)
                        .help())
                .contains("earlier release of Streams");
    }

    @Test
    void isNotDoneWhileTheComponentServesElsewhere() {
        take(
                Topics.APPLICATIONS,
                SHOP.toString(),
                new Application(SHOP, serving("").withMovesByHand(Map.of("web", "fog-cost"))).wish(8));
        OperationProgress served = OperationProgress.of(OperationProgress.Outcome.Done, List.of());
        assertThat(new MoveByHand(SHOP, "web", "fog-cost")
                        .progress(view, served)
                        .outcome())
                .isEqualTo(OperationProgress.Outcome.Pending);
    }

    @Test
    void staysWithinTheClustersOfTheTenant() {
        ApplicationSpec confined =
                new ClusterLimit(List.of("fog-energy")).applyTo(serving("").withMovesByHand(Map.of("web", "fog-cost")));
        assertThat(outlook(confined).places())
                .containsExactly(new DryRunResult.Place("web", "fog-energy", "fog-energy", null, null));
    }

    private static ApplicationSpec spread(ApplicationSpec spec, Spread spread) {
        return spec.withComponents(List.of(spec.components().get(0).withSpread(spread)));
    }

    @Test
    void givesOneSlotTheClusterAndLeavesTheBestOneAlone() {
        assertThat(move(spread(serving(""), Spread.over(2, null)), "edge-performance")
                        .places())
                .extracting(DryRunResult.Place::then)
                .containsExactlyInAnyOrder("fog-energy", "edge-performance");
    }

    @Test
    void saysWhyNoSlotTakesTheCluster() {
        ApplicationSpec spec = spread(serving(""), Spread.over(2, "rack"));
        assertThatThrownBy(() -> move(spec, "fog-cost"))
                .hasMessageContaining("web cannot move to fog-cost")
                .hasMessageContaining("Slot 2: ");
    }

    @Test
    void refusesALostClusterWhoseProfileIsStillReady() {
        ApplicationSpec spec = serving("");
        view.silences().acceptHeartbeat("fog-cost", Heartbeat.builder(250).build(), 60_000);
        view.silences().acceptHeartbeat("fog-energy", Heartbeat.builder(250).build(), 70_000);
        take(
                Topics.DECISIONS,
                "",
                Decision.change(new Stamp(1, 2), "t", "qonnect", Instant.EPOCH, "lead")
                        .application(AppKey.parse("till"))
                        .generation(1)
                        .outages(List.of(new Outage("web", "fog-cost", true, Instant.ofEpochSecond(60), null, null)))
                        .build());

        assertThatThrownBy(() -> move(spec, "fog-cost"))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining("fog-cost is lost");
    }
}
