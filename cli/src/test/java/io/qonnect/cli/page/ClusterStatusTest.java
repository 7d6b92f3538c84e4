package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {
    private final FederationView view = new FederationView();

    @Test
    void listsUnregisteredClusterThatReports() {
        put(unregistered(null));
        assertThat(ClusterStatus.all(view))
                .extracting(ClusterStatus::state)
                .containsExactly(ClusterStatus.State.Unregistered);
    }

    @Test
    void hidesRemovedClusterThatIsSilent() {
        put(unregistered("no heartbeat for 30 s."));
        assertThat(ClusterStatus.all(view)).isEmpty();
    }

    @Test
    void hidesClusterWithDeletedProfile() {
        put(unregistered(null));
        view.accept(TopicRecord.withoutHeaders(Topics.CLUSTER_PROFILES, 1, 1, 0, "fog-1", null));
        assertThat(view.profiles()).hasSize(1);
        view.accept(TopicRecord.withoutHeaders(Topics.CLUSTER_PROFILES, 0, 1, 0, "fog-1", null));
        assertThat(view.profiles()).isEmpty();
    }

    /**
     * Each heartbeat changes the time of the last report, which alone must not count as a change for {@code --watch}.
     */
    @Test
    void heartbeatIsNoChange() {
        put(unregistered(null));
        ClusterStatus before = heartbeat(1_000);
        ClusterStatus after = heartbeat(2_000);
        assertThat(after).isNotEqualTo(before);
        assertThat(ResourceListings.CLUSTERS.stable().apply(after))
                .isEqualTo(ResourceListings.CLUSTERS.stable().apply(before));
    }

    private ClusterStatus heartbeat(long at) {
        byte[] report = Json.bytes(Report.of("i", at, Heartbeat.builder(1_000).build()));
        view.accept(TopicRecord.withoutHeaders(Topics.reports("fog-1"), 0, at, at, "heartbeat", report));
        return ClusterStatus.all(view).get(0);
    }

    private void put(ClusterProfile profile) {
        view.accept(
                TopicRecord.withoutHeaders(Topics.CLUSTER_PROFILES, 0, 0, 0, profile.cluster(), Json.bytes(profile)));
    }

    private static ClusterProfile unregistered(@Nullable String notReady) {
        return ClusterProfile.builder("fog-1")
                .registered(false)
                .tier(Tier.UNKNOWN)
                .ready(notReady == null)
                .notReadyReason(notReady)
                .capacity(Capacity.NONE)
                .incarnation("i")
                .sequence(1)
                .build();
    }

    @Test
    void healthOfRevokedClusterIsUnknown() {
        ClusterRegistration revoked = ClusterRegistration.open("fog-1", Tier.fog, null, null, Map.of(), Map.of())
                .asRevoked();
        view.accept(TopicRecord.withoutHeaders(Topics.CLUSTERS, 0, 0, 0, "fog-1", Json.bytes(revoked)));
        assertThat(HealthFormatter.cell(ClusterStatus.all(view).get(0))).isEqualTo("Unknown");
    }
}
