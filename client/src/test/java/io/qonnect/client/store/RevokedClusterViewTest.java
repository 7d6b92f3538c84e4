package io.qonnect.client.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.backup.Backup;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.SentSecretList;
import io.qonnect.client.status.component.LedFleet;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.disclosure.SentSecret;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The view of the revoked cluster shop-1, whose agent goes on reporting. */
class RevokedClusterViewTest {
    private final LedFleet fleet = new LedFleet(2)
            .publish(Spread.all(List.of()), 1, null)
            .settle()
            .declare("shop-1", ClusterRegistration::asRevoked)
            .run(5);

    @Test
    void showsTheClusterAsRevokedAndNoneOfItsReports() {
        FederationView view = fleet.view();

        assertThat(ClusterStatus.all(view)).extracting(ClusterStatus::label).startsWith("Revoked");
        assertThat(view.heartbeat("shop-1")).isEmpty();
        assertThat(view.report("shop-1", LedFleet.APP.component("till"))).isEmpty();
        assertThat(view.silences().isLost("shop-1")).isTrue();
        assertThat(view.report("shop-2", LedFleet.APP.component("till"))).isPresent();
    }

    @Test
    void letsItsCopiesBeForgottenAndThenListsItNoMore() {
        assertThat(ClusterDrainStatus.of(fleet.view(), "shop-1"))
                .returns(false, ClusterDrainStatus::ready)
                .returns(true, ClusterDrainStatus::canAllBeForgotten);

        FederationView view =
                fleet.declare("shop-1", ClusterRegistration::asForgotten).run(5).view();

        assertThat(ClusterDrainStatus.of(view, "shop-1").isEmpty()).isTrue();
        assertThat(ClusterStatus.all(view)).extracting(ClusterStatus::cluster).containsExactly("shop-2");
        assertThat(view.clusters()).as("doctor misses none of its topics").containsOnlyKeys("shop-2");
        assertThat(Backup.of(view).clusters())
                .filteredOn(ClusterRegistration::revoked)
                .hasSize(1);
        assertThat(view.heartbeat("shop-1")).isEmpty();
    }

    @Test
    void listsOnlyTheSecretsOfShownApplications() {
        FederationView view = fleet.view();
        List<SentSecret> sent = List.of(
                new SentSecret("shop-1", AppKey.parse("gone"), "Secret/a"),
                new SentSecret("shop-1", AppKey.parse("other"), "Secret/b"),
                new SentSecret("shop-2", AppKey.parse("gone"), "Secret/c"));
        sent.forEach(secret -> view.accept(TopicRecord.withoutHeaders(
                Topics.SENT_SECRETS, 0, sent.indexOf(secret), 0, secret.key(), Json.bytes(secret))));

        SentSecretList list = SentSecretList.of(view, "shop-1", AppKey.parse("gone")::equals);

        assertThat(list.secrets()).containsExactly(new SentSecretList.Entry(AppKey.parse("gone"), "Secret/a", false));
        assertThat(list.fromStart()).isTrue();
    }

    @Test
    void saysWhatEndsTheRemovalOfItsCopies() {
        fleet.settle();

        assertThat(fleet.application().troubles()).singleElement().asString().contains("remove shop-1 --forget");
        assertThat(OperationProgress.blockedRemovals(fleet.view(), LedFleet.APP))
                .anyMatch(sentence -> sentence.contains("remove shop-1 --forget"));
    }
}
