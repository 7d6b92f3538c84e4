package io.qonnect.kb.record;

import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.ComponentSize;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.placement.Placement.PlacedCopy;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.report.ReportPosition;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.score.ScoreTerm;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One record of every type, by the name of its golden file. */
final class GoldenRecords {
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05.678Z");
    private static final ComponentKey REVIEWS = Bookinfo.KEY.component("reviews");
    private static final Stamp STAMP = new Stamp(7, 12);

    private GoldenRecords() {}

    static Map<String, Object> all() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put(
                "wish",
                Bookinfo.spec()
                        .only(Objective.energy)
                        .constraint("power.node", Constraint.Op.lte, 3, "3 W")
                        .wish(Bookinfo.KEY, 42));
        all.putAll(new TreeMap<>(GoldenDataRecords.all()));
        all.put("wish-deleted", SpecBuilder.deleted(Bookinfo.KEY, 43));
        all.put("cluster-registration", registration());
        all.put("cluster-profile", PaperTestbed.profile(Tier.fog, PaperTestbed.Kind.energy));
        all.put("score-sheet", sheet());
        all.put("rescore", new RescoreRequest(Bookinfo.KEY, 42, Map.of("reviews", List.of("fog-energy"))));
        all.put("decision-barrier", Decision.barrier(new Stamp(7, 0), "c2a9", "qonnect", AT, "lead-1"));
        all.put("decision", decision());
        all.put("decision-exclusive", exclusiveDecision());
        all.put("placement", placement());
        all.put("command", command());
        all.put("report-heartbeat", Report.of("f00d", 1, Heartbeat.builder(1000).build()));
        all.put(
                "report-heartbeat-kinds",
                Report.of(
                        "f00d",
                        1,
                        Heartbeat.builder(1000)
                                .missingKinds(List.of("Widget of example.org/v1"))
                                .build()));
        all.put(
                "report-heartbeat-fenced",
                Report.of(
                        "f00d", 1, Heartbeat.builder(1000).fenceMillis(40_000L).build()));
        all.put("command-exclusive", exclusiveCommand());
        all.put("report-component", componentReport());
        all.put("report-node", nodeReport());
        putLinks(all);
        all.put("event", event());
        all.put("order", new OperatorOrder(OperatorOrder.Kind.Resume, Bookinfo.KEY, STAMP, AT, null, null));
        all.put("dead-letter", deadLetter());
        return all;
    }

    private static void putLinks(Map<String, Object> all) {
        List<ServiceRoute> routes = List.of(TestRecords.route("reviews", "reviews", "fog-energy", "node ports"));
        ProbePeers.Peer peer = TestRecords.peer("fog-energy", "node ports", "192.0.2.7", 30946);
        ServiceEndpoints endpoints = ServiceEndpoints.of(
                List.of(new Endpoint(
                        "10.42.0.5", Map.of("http", 9080), "details-0", "bookinfo-details", Map.of(), Map.of())),
                List.of(Endpoint.of("192.0.2.8", Map.of("http", 30080))));
        all.put(
                "cluster-registration-connected",
                registration()
                        .withConnectivity(TestRecords.connectivity(
                                ConnectivityDriverType.ISTIO_MULTICLUSTER,
                                "berlin",
                                ServiceExposureMode.LOAD_BALANCER,
                                Map.of("edge-cost", "12 ms"))));
        all.put(
                "links",
                TestRecords.links(
                        Bookinfo.KEY,
                        STAMP,
                        routes,
                        List.of(Json.mapper().createObjectNode().put("kind", "Service"))));
        all.put("peers", new ProbePeers(List.of(peer), false));
        all.put(
                "report-links",
                Report.of("f00d", 4, new LinkReport(Bookinfo.KEY, routes, Map.of("details", endpoints), null)));
        all.put(
                "report-network",
                Report.of(
                        "f00d",
                        5,
                        new NetworkReport(
                                endpoints,
                                List.of("10.42.0.0/24"),
                                List.of(new NetworkReport.Connection(peer, 12.5, 900, null)))));
    }

    private static ClusterRegistration registration() {
        return ClusterRegistration.builder("fog-energy", Tier.fog)
                .region("Europe_Berlin")
                .gatewayAddress("10.0.0.7")
                .labels(Map.of("zone", "b"))
                .facts(Map.of("cost.node", "16.3884 EUR/h"))
                .cordoned(true)
                .draining(true)
                .build();
    }

    private static ScoreSheet sheet() {
        ScoreTerm term =
                new ScoreTerm(Objective.energy, 2.4042, "W", 1, 1, 1, FactState.Fresh, "label", AT, Map.of(), 0, null);
        ComponentScores reviews = ComponentScores.withoutOffers(
                "reviews",
                List.of(
                        TestRecords.candidate("fog-energy", 1, 0, List.of(term)),
                        TestRecords.candidate("fog-cost", 0.5, 0, List.of())),
                2,
                Map.of("TierMismatch", 6, "Cordoned", 1),
                List.of(new ClusterRejection("fog-performance", "Cordoned", "fog-performance is cordoned.")));
        return TestRecords.sheet(Bookinfo.KEY, 42, 99, RankingAlgorithm.Borda, false, List.of(reviews));
    }

    private static Copy copy() {
        return Copy.builder("reviews", "fog-energy", CopyState.Serving, STAMP)
                .generation(42)
                .replicas(1)
                .request(Bookinfo.REQUEST)
                .bindings(List.of(new ProviderBinding("ratings", "edge-energy", "ratings.bookinfo.svc", 9080)))
                .wasAvailable(true)
                .reason("It is available.")
                .build();
    }

    private static Decision decision() {
        return Decision.change(new Stamp(7, 12), "c2a9", "qonnect", AT, "lead-1")
                .application(Bookinfo.KEY)
                .generation(42)
                .copies(List.of(copy()))
                .pending(List.of(
                        new PendingComponent("ratings", Map.of("NotReady", 3), "No edge cluster is ready.", 1, null)))
                .trigger(new DecisionTrigger("WishChanged", "Generation 42 was accepted."))
                .cited(new DecisionInputs(42, 99, Map.of("fog-energy", 17L)))
                .choices(List.of(TestRecords.choice(
                        "reviews", "fog-energy", null, 1, List.of("It needs the least power, 2.4 W."))))
                .build();
    }

    private static Placement placement() {
        PlacedCopy copy = TestRecords.placedCopy("fog-energy", CopyState.Serving, STAMP, 42, 1, "It is available.");
        return TestRecords.placement(REVIEWS, STAMP, 42, false, List.of(copy), null, AT);
    }

    private static Command command() {
        return Command.builder(REVIEWS, STAMP, 42, Command.Action.Run)
                .replicas(1)
                .objects(Bookinfo.components().get(2).manifests())
                .build();
    }

    private static Command exclusiveCommand() {
        return Command.builder(REVIEWS, STAMP, 42, Command.Action.Run)
                .replicas(1)
                .lastReport(new ReportPosition("f00d", 17))
                .build();
    }

    private static Decision exclusiveDecision() {
        Copy copy = Copy.builder("reviews", "fog-energy", CopyState.Serving, STAMP)
                .generation(42)
                .replicas(1)
                .request(Bookinfo.REQUEST)
                .wasAvailable(true)
                .reason("It is available.")
                .graceSeconds(30)
                .lastReport(new ReportPosition("f00d", 17))
                .previousSize(new ComponentSize(2, Bookinfo.REQUEST.times(2)))
                .claims(true)
                .build();
        return Decision.change(new Stamp(7, 12), "c2a9", "qonnect", AT, "lead-1")
                .application(Bookinfo.KEY)
                .generation(42)
                .copies(List.of(copy))
                .build();
    }

    private static Report componentReport() {
        return Report.of(
                "f00d",
                2,
                ComponentReport.builder(REVIEWS, STAMP, 42, CopyCondition.Available)
                        .podsScheduled(true)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .message("All is well.")
                        .build());
    }

    private static Report nodeReport() {
        return Report.of(
                "f00d",
                3,
                NodeReport.builder("node-1")
                        .allocatable(new Resources(6000, 7_160_844_288L, 4_114_046_976L, 110))
                        .requested(Bookinfo.REQUEST)
                        .labels(Map.of("topology.kubernetes.io/region", "Europe_Berlin"))
                        .readings(Map.of("power.node", new NodeReading("0.0024042", "kWh/h", AT, "label")))
                        .build());
    }

    private static Event event() {
        return Event.of(
                AT,
                Event.Severity.Normal,
                "PlacementDecided",
                "lead-1",
                Bookinfo.KEY.toString(),
                "reviews",
                "fog-energy",
                "reviews goes to fog-energy.");
    }

    private static DeadLetter deadLetter() {
        byte[] garbage = "garbage".getBytes(StandardCharsets.UTF_8);
        return TestRecords.deadLetter(
                "qonnect.specs.v1",
                0,
                41,
                "TYPE",
                List.of("line 1, column 1: the document is \"garbage\"; it must be an object."),
                "bookinfo",
                garbage.length,
                Sha256.hex(garbage),
                Base64.getEncoder().encodeToString(garbage));
    }
}
