package io.qonnect.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.command.inspect.GetCommand.ResourceType;
import io.qonnect.cli.page.ResourceListing;
import io.qonnect.cli.page.ResourceListings;
import io.qonnect.client.status.sources.LatestReadings;
import io.qonnect.client.status.sources.SourceStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class GetCommandTest {
    private final List<TopicRecord> entries = new ArrayList<>();

    /** All topics of a large federation together would not fit into the memory of the command line. */
    @ParameterizedTest
    @EnumSource
    void readsOnlyTheTopicsOfTheListing(ResourceType what) {
        assertThat(what.parts()).doesNotContain(ViewTopic.Events, ViewTopic.Sheets, ViewTopic.Placements);
    }

    static Stream<Arguments> listings() {
        return Stream.of(
                Arguments.of(ResourceType.apps, ResourceListings.APPS),
                Arguments.of(ResourceType.components, ResourceListings.COMPONENTS),
                Arguments.of(ResourceType.clusters, ResourceListings.CLUSTERS),
                Arguments.of(ResourceType.leads, ResourceListings.leads(view -> 5L)));
    }

    @ParameterizedTest
    @MethodSource("listings")
    void listsTheSameAsWithAllTopics(ResourceType what, ResourceListing<?> listing) {
        PaperTestbed.registrations().forEach(r -> put(Topics.CLUSTERS, r.name(), r));
        PaperTestbed.profiles().forEach(p -> put(Topics.CLUSTER_PROFILES, p.cluster(), p));
        put(Topics.APPLICATIONS, Bookinfo.KEY.toString(), Bookinfo.wish(1, Objective.cost));
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", Instant.EPOCH, "lead-1"));
        put(Topics.DECISIONS, Bookinfo.KEY.toString(), decision());
        put(Topics.reports("fog-cost"), "component/details", Report.of("i", 1, report()));

        List<?> all = listing.items().apply(view(List.of(ViewTopic.values())));
        assertThat(all).isNotEmpty();
        assertThat(listing.items().apply(view(what.parts()))).isEqualTo(all);
    }

    private FederationView view(List<ViewTopic> parts) {
        FederationView view = new FederationView();
        entries.stream()
                .filter(e -> parts.stream().anyMatch(p -> p.has(e.topic())))
                .forEach(view::accept);
        return view;
    }

    private void put(String topic, String key, Object value) {
        entries.add(TopicRecord.withoutHeaders(topic, 0, entries.size(), 1_000, key, Json.bytes(value)));
    }

    private static ComponentReport report() {
        return ComponentReport.builder(Bookinfo.KEY.component("details"), new Stamp(5, 1), 1, CopyCondition.Available)
                .podsScheduled(true)
                .readyReplicas(1)
                .wantedReplicas(1)
                .build();
    }

    private static Decision decision() {
        Copy copy = Copy.builder("details", "fog-cost", CopyState.Serving, new Stamp(5, 1))
                .generation(1)
                .replicas(1)
                .request(Resources.ZERO)
                .build();
        return Bookinfo.decision(copy);
    }

    /**
     * The listing of applications needs the cluster registrations. Without them, every cluster would seem to have no
     * connectivity driver, and failing calls would not be shown.
     */
    @Test
    void readsNetworksOfClustersForApplications() {
        assertThat(GetCommand.ResourceType.apps.parts()).contains(ViewTopic.Clusters);
    }

    @Test
    void listsASourceThatReachesNothingWithItsReason() {
        LatestReadings readings = new LatestReadings();
        readings.accept(TopicRecord.withoutHeaders(
                Topics.READINGS,
                0,
                0,
                0,
                null,
                Json.bytes(Map.of(
                        "selector",
                        Map.of("region", "de"),
                        "metric",
                        "carbon.intensity",
                        "source",
                        "grid",
                        "problem",
                        "HTTP 401"))));
        ResourceListing<SourceStatus> listing =
                ResourceListings.sources(readings, Clock.fixed(Instant.ofEpochSecond(180), ZoneOffset.UTC));
        assertThat(listing.table(listing.items().apply(new FederationView()), false)
                        .rowsOnly())
                .containsIgnoringWhitespaces("grid Failing nothing 3 min - Nothing matches region=de. HTTP 401");
    }
}
