package io.qonnect.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.cli.page.DryRunFormatter;
import io.qonnect.cli.page.PlacementExplanationFormatter;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.ApplicationChangeService;
import io.qonnect.client.changes.ChangeAccess;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.ServerDryRun;
import io.qonnect.client.changes.warning.PublishWarnings;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.ShopObjects;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServerDryRunTest {
    private final FederationView view = new FederationView();
    private long offset;

    /**
     * Intake ignores an unchanged wish, so the dry run must not place its components anew. They move only if the gain
     * reaches the minimum that the wish sets.
     */
    @Test
    void unchangedWishMovesNothing() {
        PaperTestbed.registrations().forEach(cluster -> take(Topics.CLUSTERS, cluster.name(), cluster));
        PaperTestbed.profiles().forEach(this::lives);
        Wish wish = details(Objective.energy).wish(Bookinfo.KEY, 7);
        take(Topics.APPLICATIONS, "bookinfo", wish);
        placed("fog-cost", wish.generation());

        assertThat(outlook(details(Objective.energy).build()).places())
                .containsExactly(new DryRunResult.Place("details", "fog-cost", "fog-cost", null, null));
        assertThat(outlook(details(Objective.performance).build()).places())
                .containsExactly(new DryRunResult.Place("details", "fog-cost", "fog-performance", null, null));
    }

    @Test
    void namesWhatWouldBeDeletedButNotWhatIsHandedOver() {
        PaperTestbed.registrations().forEach(cluster -> take(Topics.CLUSTERS, cluster.name(), cluster));
        PaperTestbed.profiles().forEach(this::lives);
        Wish wish = ShopObjects.spec(ShopObjects.component(
                        "details",
                        ShopObjects.deployment("web"),
                        ShopObjects.service("old"),
                        ShopObjects.claim("data")))
                .wish(Bookinfo.KEY, 7);
        take(Topics.APPLICATIONS, "bookinfo", wish);
        placed("fog-cost", wish.generation());
        ApplicationSpec renamed = ShopObjects.spec(ShopObjects.component("web", ShopObjects.deployment("web")))
                .build();

        assertThat(DryRunFormatter.text(outlook(renamed))).endsWith("""

                PersistentVolumeClaim data of details would be deleted, with its data.
                Service old of details would be deleted.
                """);
        assertThat(PublishWarnings.ofChange(Bookinfo.KEY, renamed, Map.of(Bookinfo.KEY, wish)))
                .containsExactly(WarningCode.CLAIMS_DELETED.of("PVC", "data"));
    }

    @Test
    void placesARenamedApplicationWhereItsClaimIs() {
        PaperTestbed.registrations().forEach(cluster -> take(Topics.CLUSTERS, cluster.name(), cluster));
        PaperTestbed.profiles().forEach(this::lives);
        Wish wish = ShopObjects.spec(
                        ShopObjects.component("details", ShopObjects.deployment("web"), ShopObjects.claim("data")))
                .wish(Bookinfo.KEY, 7);
        take(Topics.APPLICATIONS, "bookinfo", wish);
        placed("fog-performance", wish.generation(), "Deployment/web", "PersistentVolumeClaim/data");
        ChangeRequest rename = ChangeRequest.publishing(
                new Application(new AppKey("bookinfo", "renamed"), wish.wanted().orElseThrow()),
                ChangeHeaders.NONE
                        .ownedBy("hub/main")
                        .withOffers(new ChangeHeaders.Offers(List.of("bookinfo"), List.of())));
        AdmissionResult admitted = ChangeAdmission.decide(
                rename, NamespaceState.of(Stream.of(wish.ownedBy("hub/main"))), Optional.empty(), 8, null);

        DryRunResult result = new ServerDryRun(DryRunSnapshot.of(view))
                .run(admitted.wish(), admitted.givers())
                .outlook();
        assertThat(result.places())
                .containsExactly(new DryRunResult.Place("details", null, "fog-performance", null, null));
        assertThat(result.deletions()).isEmpty();
    }

    @Test
    void namesObjectsToBeReplaced() {
        PaperTestbed.registrations().forEach(cluster -> take(Topics.CLUSTERS, cluster.name(), cluster));
        PaperTestbed.profiles().forEach(this::lives);
        Wish wish = details(Objective.energy).wish(Bookinfo.KEY, 7);
        take(Topics.APPLICATIONS, "bookinfo", wish);
        placed("fog-energy", wish.generation());
        ApplicationSpec before = details(Objective.energy).build();
        ApplicationSpec after = details(Objective.energy).build();
        after.components().get(0).manifests().stream()
                .filter(object -> object.path("kind").asText().equals("Deployment"))
                .forEach(object -> ((ObjectNode) object.at("/spec/selector/matchLabels")).put("tier", "front"));

        assertThat(ask(after).replacements())
                .containsExactly(
                        "Deployment details-v1 is made anew, as its selector changes; its old pods serve until the"
                                + " new ones are available.");
        assertThat(ask(before).replacements()).isEmpty();
    }

    @Test
    void seesMeasuredDistancesUntilTheyAreOld() {
        PaperTestbed.registrations().forEach(cluster -> take(Topics.CLUSTERS, cluster.name(), cluster));
        PaperTestbed.profiles().forEach(this::lives);
        ComponentSpec any = Bookinfo.component("reviews", Tier.fog, "ratings");
        List<Dependency> dependencies =
                List.of(any.connectivity().get(0).withMaxLatency(new Dependency.Limit(20, "20 ms", false)));
        ApplicationSpec spec = new SpecBuilder()
                .component(ComponentSpec.builder(any.name(), 1, any.request())
                        .tiers(any.tiers())
                        .affinity(any.affinity())
                        .connectivity(dependencies)
                        .manifests(any.manifests())
                        .build())
                .component(Bookinfo.component("ratings", Tier.edge))
                .only(Objective.energy)
                .build();

        measured(Instant.now());
        DryRunResult result = outlook(spec);
        assertThat(result.places()).extracting(DryRunResult.Place::then).containsExactly("fog-cost", "edge-energy");
        assertThat(List.of(DryRunFormatter.text(result), PlacementExplanationFormatter.text(result.explanation())))
                .allSatisfy(text -> assertThat(text)
                        .contains("reviews -> fog-cost: placed together with ratings, in one choice")
                        .contains("reviews in fog-cost calls ratings in edge-energy over 12.00 ms"));

        measured(Instant.now().minusSeconds(600));
        assertThat(DryRunFormatter.text(outlook(spec))).contains("over an unknown distance, which breaks");
    }

    private ServerDryRun.Result ask(ApplicationSpec wanted) {
        return new ServerDryRun(DryRunSnapshot.of(view)).run(new Application(Bookinfo.KEY, wanted).wish(0), List.of());
    }

    private DryRunResult outlook(ApplicationSpec wanted) {
        return ask(wanted).outlook();
    }

    private void measured(Instant at) {
        ProbePeers.Peer peer = TestRecords.peer("edge-energy", "node ports", "10.0.0.1", 30000);
        NetworkReport network = new NetworkReport(
                ServiceEndpoints.NONE, List.of(), List.of(new NetworkReport.Connection(peer, 12.0, 0, null)));
        byte[] value = Json.bytes(Report.of("a", 3, network));
        view.accept(TopicRecord.withoutHeaders(
                Topics.reports("fog-cost"), 0, offset++, at.toEpochMilli(), "network", value));
    }

    @Test
    void clearValuesCountAsSealedWhereTheFederationSeals() {
        PaperTestbed.registrations().forEach(cluster -> take(Topics.CLUSTERS, cluster.name(), cluster));
        PaperTestbed.profiles().forEach(this::lives);
        ObjectNode secret =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", "db");
        secret.putObject("stringData").put("password", "hunter2");
        Wish wish = ShopObjects.spec(ShopObjects.component("web", ShopObjects.deployment("web"), secret))
                .wish(Bookinfo.KEY, 7);
        AdmissionResult admitted = new AdmissionResult(wish, List.of(), List.of(), null);
        ChangeAccess access = new ChangeAccess() {
            @Override
            public FederationView view(Predicate<String> topics) {
                return view;
            }

            @Override
            public void readKeptVersions(ApplicationVersionCollector collector) {}

            @Override
            public void require(Right right) {}

            @Override
            public String author() {
                return "ada";
            }

            @Override
            public Instant now() {
                return Instant.EPOCH;
            }

            @Override
            public long write(ToLongFunction<UserChangeWriter> record) {
                throw new AssertionError("a dry run sends nothing");
            }
        };
        ApplicationChangeService service = new ApplicationChangeService(
                new ChangeContext(access, ChangeHeaders.NONE, new SuggestedCommandFormatter("qonnect", "")));
        assertThat(DryRunFormatter.text(service.preview(admitted).outlook())).doesNotContain("key");

        Keyring keys = Keyring.generate();
        take(Topics.KEYS, SealingStatus.KEY, TestRecords.sealingStatus(keys.newest(), keys.keyIds(), false, false));

        // none of these agents reports a key
        assertThat(DryRunFormatter.text(service.preview(admitted).outlook())).contains("no key");
    }

    private static SpecBuilder details(Objective only) {
        return new SpecBuilder()
                .component(Bookinfo.component("details", Tier.fog))
                .only(only)
                .minImprovementPercent(50);
    }

    private void lives(ClusterProfile profile) {
        String reports = Topics.reports(profile.cluster());
        Resources node = profile.capacity().allocatable();
        take(Topics.CLUSTER_PROFILES, profile.cluster(), profile);
        take(
                reports,
                "node/n",
                Report.of(
                        "a",
                        1,
                        NodeReport.builder("n")
                                .allocatable(node)
                                .requested(Resources.ZERO)
                                .build()));
        take(reports, "heartbeat", Report.of("a", 2, Heartbeat.builder(250).build()));
    }

    private void placed(String cluster, long generation, String... objects) {
        offset = 0;
        Stamp stamp = new Stamp(1, 1);
        take(Topics.DECISIONS, "", Decision.barrier(new Stamp(1, 0), "t", "qonnect", Instant.EPOCH, "lead"));
        take(
                Topics.DECISIONS,
                "",
                Decision.change(stamp, "t", "qonnect", Instant.EPOCH, "lead")
                        .application(Bookinfo.KEY)
                        .generation(generation)
                        .copies(List.of(Copy.builder("details", cluster, CopyState.Serving, stamp)
                                .generation(generation)
                                .replicas(1)
                                .request(Bookinfo.REQUEST)
                                .wasAvailable(true)
                                .build()))
                        .choices(List.of(TestRecords.choice("details", cluster, null, 1, List.of())))
                        .objects(
                                objects.length == 0
                                        ? List.of()
                                        : List.of(new CopyObjects(
                                                "details", cluster, List.of(objects), List.of(), List.of(), false)))
                        .build());
    }

    private void take(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, 0, key, Json.bytes(value)));
    }
}
