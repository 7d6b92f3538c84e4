package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.pods.CopyContents;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SpreadPagesTest {
    private static final AppKey SHOPS = AppKey.parse("shops");
    private static final Stamp STAMP = new Stamp(5, 1);
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");
    private static final int SITES = 500;

    private final FederationView view = new FederationView();
    private long offset;

    /** Runs a backend in 2 of 3 clusters and a till at 500 sites, of which two are offline. A halted version fails at one. */
    @BeforeEach
    void runShops() {
        SpecBuilder spec = new SpecBuilder()
                .component(Bookinfo.component("backend", Tier.cloud).withSpread(Spread.over(3, "zone")))
                .component(Bookinfo.component("till", Tier.edge, "backend").withSpread(Spread.all(List.of())));
        put(Topics.APPLICATIONS, SHOPS.toString(), AT, spec.wish(SHOPS, 7));
        List<Copy> copies = new ArrayList<>(List.of(
                copy(Slot.numbered("backend", 1), "cloud-a", 7), copy(Slot.numbered("backend", 2), "cloud-b", 7)));
        for (int i = 1; i <= SITES; i++) {
            copies.add(copy(Slot.site("till", "shop-" + i), "shop-" + i, i == 42 ? 7 : 5));
        }
        put(Topics.DECISIONS, "", AT, Decision.barrier(new Stamp(5, 0), "t", "s", AT, "lead-1"));
        put(
                Topics.DECISIONS,
                SHOPS.toString(),
                AT,
                Decision.change(STAMP, "t", "s", AT, "lead-1")
                        .application(SHOPS)
                        .generation(7)
                        .copies(copies)
                        .choices(copies.subList(0, 2).stream()
                                .map(copy -> TestRecords.choice("backend", copy.cluster(), null, 1, List.of())
                                        .forSlot(copy.slot()))
                                .toList())
                        .pending(List.of(PendingComponent.of(
                                Slot.numbered("backend", 3), Map.of("TierMismatch", SITES), "backend fits nowhere")))
                        .rollout(new Rollout(
                                Rollout.State.Halted,
                                5L,
                                7,
                                1,
                                3,
                                List.of("till"),
                                "till failed in shop-42",
                                Map.of(),
                                List.of()))
                        .build());
        for (Copy copy : copies) {
            boolean fails = copy.cluster().equals("shop-42");
            ComponentReport report = ComponentReport.builder(
                            SHOPS.component(copy.component()),
                            STAMP,
                            copy.generation(),
                            fails ? CopyCondition.Failed : CopyCondition.Available)
                    .podsScheduled(true)
                    .readyReplicas(fails ? 0 : 1)
                    .wantedReplicas(1)
                    .message(fails ? "exit code 1" : null)
                    .build();
            put(
                    Topics.reports(copy.cluster()),
                    Report.COMPONENT_KEY + report.component(),
                    AT,
                    Report.of("agent", 1, report));
            boolean offline = Set.of("shop-7", "shop-9").contains(copy.cluster());
            put(
                    Topics.reports(copy.cluster()),
                    Report.HEARTBEAT_KEY,
                    offline ? AT : AT.plusSeconds(60),
                    Report.of("agent", 2, Heartbeat.builder(1000).build()));
        }
    }

    @Test
    void componentsHaveOneLineForAllSites() {
        assertThat(table(ResourceListings.COMPONENTS))
                .containsExactly(
                        "APPLICATION | COMPONENT | STATE | CLUSTER | COPY | READY | GENERATION | HEALTH | ACTIVITY | REASON",
                        "shops | backend | Partial | cloud-a | Serving | 1/1 | 7 | Degraded | Waiting | -",
                        "shops | backend | Partial | cloud-b | Serving | 1/1 | 7 | Degraded | Waiting | -",
                        "shops | backend | Partial | - | Pending | - | - | Degraded | Waiting | serves in 2 of 3 clusters; no cluster fits: 500 clusters are in another tier",
                        "shops | till | Stalled | All | 497 of 500, 1 failing, 2 offline | - | 7 (1), 5 (499) | Degraded | Held | till fails in shop-42: exit code 1");
    }

    @Test
    void sitesAreListedWithTheExceptionsFirst() {
        assertThat(table(SiteListing.SITES.filtered(site -> site.component().equals("till"))))
                .hasSize(1 + SITES)
                .startsWith(
                        "APPLICATION | COMPONENT | CLUSTER | STATE | READY | GENERATION | SINCE | REASON",
                        "shops | till | shop-42 | Failing | 0/1 | 7 | 2026-01-02T03:04:05Z | exit code 1",
                        "shops | till | shop-7 | Offline | 1/1 | 5 | 2026-01-02T03:04:05Z | shop-7 sends no heartbeats");
    }

    @Test
    void aSiteWhoseOldPodServesSaysWhyTheNewOneWaits() {
        ComponentReport report = ComponentReport.builder(SHOPS.component("till"), STAMP, 7, CopyCondition.Progressing)
                .readyReplicas(1)
                .wantedReplicas(1)
                .reason(ComponentReport.UNSCHEDULABLE)
                .message("1 node(s) were unschedulable")
                .build();
        put(Topics.reports("shop-42"), Report.COMPONENT_KEY + report.component(), AT, Report.of("agent", 3, report));

        assertThat(table(SiteListing.SITES))
                .anySatisfy(line -> assertThat(line).contains("shop-42", "were unschedulable"));
    }

    @Test
    void pagesAndListsStayShort() {
        String page = AppDescriptionFormatter.text(view, SHOPS, new SuggestedCommandFormatter("qonnect", ""));

        assertThat(page.lines()).hasSizeLessThan(60);
        assertThat(page)
                .contains(
                        "till serves in 497 of 500 sites, 1 failing, 2 offline.",
                        "halted in wave 1 of 3: 1 of 500 copies has generation 7",
                        "qonnect resume shops",
                        "498 sites");
        assertThat(Json.bytes(AppStatus.of(view, SHOPS))).hasSizeLessThan(3000);
        assertThat(PodListing.notes(CopyContents.all(view))).hasSizeLessThan(20);
    }

    @Test
    void logsNameTenSitesOrTheOneThatIsAskedFor() {
        assertThat(PodLogsFormatter.lines(view, SHOPS, "till", Optional.empty()))
                .startsWith("# till in shop-42")
                .endsWith("# till is in 490 more clusters; name one with --cluster");
        assertThat(PodLogsFormatter.lines(view, SHOPS, null, Optional.of("shop-499")))
                .hasSize(2)
                .startsWith("# till in shop-499");
    }

    private <T> List<String> table(ResourceListing<T> listing) {
        return listing.table(listing.items().apply(view), false)
                .text()
                .lines()
                .map(line -> line.strip().replaceAll(" {2,}", " | "))
                .toList();
    }

    private static Copy copy(Slot slot, String cluster, long generation) {
        return Copy.builder(slot.component(), cluster, CopyState.Serving, STAMP)
                .slotId(slot.id())
                .generation(generation)
                .replicas(1)
                .build();
    }

    private void put(String topic, String key, Instant at, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, at.toEpochMilli(), key, Json.bytes(value)));
    }
}
