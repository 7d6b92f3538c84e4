package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.change.OwnerRelease;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests deletions, hand-overs and restores with a hub in memory, a clock that the test sets, and Intake's own checks.
 */
class ApplicationResourceReconcilerTest {
    private static final String CLAIM =
            "{\"apiVersion\":\"v1\",\"kind\":\"PersistentVolumeClaim\",\"metadata\":{\"name\":\"data\"},\"spec\":{\"accessModes\":[\"ReadWriteOnce\"],\"resources\":{\"requests\":{\"storage\":\"1Mi\"}}}}";
    private static final String SETTINGS =
            "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"settings\"}}";
    private static final String INVALID = "{\"kind\":\"Typo\"}";

    private final InMemoryHub hub = new InMemoryHub();

    @Test
    void keepsTheFinalizerUntilIntakeHasAnswered() throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(1);
        hub.streamsRuns = false;
        hub.delete("web");
        hub.pass(60);
        assertThat(hub.reason("web")).isEqualTo("Deleting");
        assertThat(hub.inbox).hasSize(1);

        hub.streamsRuns = true;
        hub.pass(2);
        assertThat(hub.resources()).isEmpty();
        assertThat(hub.wish("web").deleted()).isTrue();
    }

    @Test
    void obeysAnOrphanPolicyThatOnlyAWatchEventHasShown() throws IOException {
        hub.apply("web", CLAIM);
        hub.pass(1);
        hub.delete("web");
        hub.edit("web", resource -> resource.withArray("/metadata/finalizers").add("orphan"));
        hub.reconciler.observe(hub.resource("web"));
        hub.edit("web", resource -> resource.withArray("/metadata/finalizers").remove(1));
        hub.streamsRuns = false;
        hub.pass(1);

        hub.restartGateway();
        hub.streamsRuns = true;
        hub.pass(30);
        assertThat(hub.resources()).isEmpty();
        assertThat(hub.wish("web")).matches(OwnerRelease::isReleased);
    }

    @Test
    void releasesUnderAnEarlierStreamsByPublishingAgain() throws IOException {
        hub.streamsKnowsRelease = false;
        hub.apply("web", CLAIM);
        hub.pass(1);
        hub.namespaceIsRemoved = true;
        hub.delete("web");
        hub.pass(4);
        assertThat(hub.resources()).isEmpty();
        assertThat(hub.wish("web")).matches(OwnerRelease::isReleased);
    }

    @Test
    void deletionWaitsForATakerWithATypo() throws IOException {
        hub.apply("old", CLAIM);
        hub.pass(1);
        hub.delete("old");
        hub.pass(10);
        hub.apply("new", CLAIM, INVALID);
        hub.pass(120);
        assertThat(hub.reason("old")).isEqualTo("HandingOver");
        assertThat(hub.wish("old").deleted()).isFalse();

        hub.apply("new", CLAIM);
        hub.pass(3);
        assertThat(hub.resources()).extracting(HubResource::name).containsExactly("new");
        assertThat(hub.wish("new").transfersOrNone().from()).containsEntry("PersistentVolumeClaim/data", "old");
    }

    @Test
    void brokenTakerHoldsNoDeletionWithoutData() throws IOException {
        hub.apply("old", SETTINGS);
        hub.pass(1);
        hub.apply("new", SETTINGS, INVALID);
        hub.delete("old");
        hub.pass(6);
        assertThat(hub.wish("old").deleted()).isTrue();
    }

    @Test
    void splitsADeletedResourceBetweenTwoOthers() throws IOException {
        hub.apply("old", CLAIM, SETTINGS);
        hub.pass(1);
        hub.apply("a", CLAIM);
        hub.apply("b", SETTINGS);
        hub.pass(2);
        hub.delete("old");
        hub.pass(3);
        assertThat(hub.wish("old").transfersOrNone().to())
                .isEqualTo(Map.of("PersistentVolumeClaim/data", "a", "ConfigMap/settings", "b"));
    }

    @Test
    void renamesAnOrphanedResourceAsAWhole() throws IOException {
        hub.apply("old", CLAIM);
        hub.edit("old", resource -> resource.withObject("/spec").put("deletionPolicy", "Orphan"));
        hub.pass(1);
        hub.apply("new", CLAIM);
        hub.pass(2);
        hub.delete("old");
        hub.pass(3);
        assertThat(hub.wish("old").transfersOrNone().to()).containsValue("new");
    }

    @Test
    void releasesAnApplicationWhoseResourceStaysMissingAndOwnsItAgainLater() throws IOException {
        hub.apply("web", CLAIM);
        hub.pass(1);
        ObjectNode backup = hub.remove("web");
        hub.pass(100);
        assertThat(hub.wish("web").owner()).isEqualTo("hub/main");
        hub.pass(30);
        assertThat(hub.wish("web")).matches(OwnerRelease::isReleased);

        hub.restore(backup);
        hub.pass(2);
        assertThat(hub.wish("web").owner()).isEqualTo("hub/main");
    }

    @Test
    void restoredEtcdDoesNotBringADeletedApplicationBack() throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(2);
        ObjectNode backup = hub.copy("web");
        hub.delete("web");
        hub.pass(6);
        hub.restore(backup);
        hub.pass(60);
        assertThat(hub.reason("web")).isEqualTo("Superseded");
        assertThat(hub.wish("web").deleted()).isTrue();
    }

    @Test
    void restoredDeletionDoesNotDeleteALaterApplicationOfThatName() throws IOException {
        hub.apply("web", CLAIM);
        hub.pass(2);
        hub.delete("web");
        ObjectNode backup = hub.copy("web");
        hub.pass(120);
        hub.apply("web", CLAIM);
        hub.pass(2);
        hub.restore(backup);
        hub.pass(30);
        assertThat(hub.wish("web").deleted()).isFalse();
    }

    @Test
    void resourceWithoutItsStatusDeletesNoNewerClaimUntilItIsToldTo() throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(2);
        ObjectNode backup = hub.copy("web").without("status");
        hub.apply("web", SETTINGS, CLAIM);
        hub.pass(2);
        long newest = hub.wish("web").generation();
        hub.restore(backup);
        hub.pass(60);
        assertThat(hub.reason("web")).isEqualTo("Superseded");
        assertThat(hub.wish("web").generation()).isEqualTo(newest);

        hub.edit("web", resource -> resource.withObject("/metadata/annotations").put(HubResource.TAKE_OVER, "1"));
        hub.pass(20);
        assertThat(hub.wish("web").generation()).isGreaterThan(newest);
    }

    @Test
    void resourceWithoutItsStatusDoesNotRepeatATakeOver() throws IOException {
        hub.apply("web", SETTINGS);
        hub.edit("web", resource -> resource.withObject("/metadata/annotations").put(HubResource.TAKE_OVER, "1"));
        hub.pass(3);
        ObjectNode backup = hub.copy("web").without("status");
        hub.spec(
                new AppKey("shop", "web"),
                hub.resource("web").document(),
                ChangeHeaders.NONE.ownedBy("hub/other").takingOver(true));
        hub.restore(backup);
        hub.pass(3);
        assertThat(hub.wish("web").owner()).isEqualTo("hub/other");
        assertThat(hub.resource("web").status().code()).isEqualTo(ErrorCodes.APPLICATION_OWNED);
    }

    @Test
    void listsHeldDeletionsAndResumesOnlyThoseOfTheNamedNamespace() throws IOException {
        List<String> names = List.of("a", "b", "c", "d", "e", "f");
        names.forEach(name -> hub.apply(name, SETTINGS.replace("settings", name)));
        hub.pass(2);
        names.forEach(hub::delete);
        hub.pass(6);
        hub.order(
                new OperatorOrder(OperatorOrder.Kind.ResumeNamespaceDeletions, null, null, Instant.EPOCH, "bank", null),
                "ann");
        hub.pass(3);
        assertThat(hub.held()).hasSize(6);

        hub.order(
                new OperatorOrder(OperatorOrder.Kind.ResumeNamespaceDeletions, null, null, Instant.EPOCH, "shop", null),
                "ann");
        hub.pass(3);
        assertThat(hub.held()).isEmpty();
        assertThat(hub.resources()).isEmpty();
    }

    @Test
    void upgradeAlonePublishesNothingAlthoughTheResourceNowReadsDifferently() throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(2);
        Wish accepted = hub.wish("web");
        ApplicationSpec earlier = accepted.wanted().orElseThrow().withClaims(Map.of(), false);
        hub.put(
                Topics.APPLICATIONS,
                "shop/web",
                Wish.builder(accepted.application(), accepted.generation(), "of the earlier reader")
                        .spec(earlier)
                        .build()
                        .ownedBy("hub/main"));
        hub.pass(700);
        assertThat(hub.wish("web").generation()).isEqualTo(accepted.generation());
        assertThat(hub.resource("web").status().generation()).isEqualTo(accepted.generation());

        hub.apply("web", SETTINGS, CLAIM);
        hub.pass(2);
        assertThat(hub.wish("web").generation()).isGreaterThan(accepted.generation());
    }

    @Test
    void followsLabelsAndMovesWithoutANewGenerationOfTheResource() throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(1);
        Wish first = hub.wish("web");
        String component = first.wanted().orElseThrow().components().get(0).name();

        hub.edit("web", resource -> resource.withObject("/metadata/labels").put("team", "retail"));
        hub.pass(2);
        assertThat(hub.wish("web").wanted().orElseThrow().labels()).isEqualTo(Map.of("team", "retail"));

        hub.restartGateway();
        hub.edit(
                "web",
                resource -> resource.withObject("/metadata/annotations").put("move.qonnect.io/" + component, "fog-2"));
        hub.pass(2);
        assertThat(hub.wish("web").wanted().orElseThrow().movesByHand()).isEqualTo(Map.of(component, "fog-2"));

        hub.edit("web", resource -> resource.withObject("/metadata").remove(List.of("labels", "annotations")));
        hub.pass(2);
        assertThat(hub.wish("web").spec()).isEqualTo(first.spec());
    }

    @Test
    void sendsNewLabelsOnceIfStreamsDoesNotStoreThem() throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(1);
        hub.streamsRuns = false;
        hub.edit("web", resource -> resource.withObject("/metadata/labels").put("team", "retail"));
        hub.pass(60);
        assertThat(hub.inbox).hasSize(1);
    }

    @Test
    void anUpgradeAlonePublishesNoLabels() throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(1);
        hub.streamsRuns = false;
        hub.edit(
                "web",
                resource -> resource.withObject("/metadata/labels").put("kustomize.toolkit.fluxcd.io/name", "apps"));
        hub.restartGateway();
        hub.pass(5);
        assertThat(hub.inbox).isEmpty();
    }

    @Test
    void sendsLabelsAgainThatAnotherReplicaHasReplacedMeanwhile() throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(1);
        label("retail");
        ApplicationResourceReconciler first = hub.reconciler;
        hub.restartGateway();
        label("bank");

        hub.reconciler = first;
        label("retail");
        assertThat(hub.wish("web").wanted().orElseThrow().labels()).isEqualTo(Map.of("team", "retail"));
    }

    private void label(String team) throws IOException {
        hub.edit("web", resource -> resource.withObject("/metadata/labels").put("team", team));
        hub.pass(2);
    }
}
