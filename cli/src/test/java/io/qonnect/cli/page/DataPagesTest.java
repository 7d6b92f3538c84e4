package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Leftover;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Checks the pages of a component that moves with its data. */
class DataPagesTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final Stamp STAMP = new Stamp(1, 1);

    private final FederationView view = new FederationView();

    private void decide(UnaryOperator<DecisionBuilder> content) {
        Decision barrier = Decision.barrier(new Stamp(1, 0), "t", "qonnect", Instant.EPOCH, "lead");
        Decision decision = content.apply(Decision.change(STAMP, "t", "qonnect", Instant.EPOCH, "lead")
                        .application(SHOP)
                        .generation(1))
                .build();
        ApplicationSpec spec = new SpecBuilder()
                .component(Bookinfo.component("db", Tier.fog).withData(DataSpec.of("keys")))
                .build();
        view.accept(TopicRecord.withoutHeaders(
                Topics.APPLICATIONS,
                0,
                0,
                0,
                SHOP.toString(),
                Json.bytes(Wish.builder(SHOP, 1, "hash").spec(spec).build())));
        view.accept(TopicRecord.withoutHeaders(Topics.DECISIONS, 0, 0, 0, "", Json.bytes(barrier)));
        view.accept(TopicRecord.withoutHeaders(Topics.DECISIONS, 0, 1, 0, "", Json.bytes(decision)));
    }

    private String pages() {
        return AppDescriptionFormatter.text(view, SHOP, new SuggestedCommandFormatter("./qonnect", ""))
                + PlacementExplanationFormatter.text(AppExplanation.of(view, SHOP, Optional.empty()));
    }

    private static Copy working(String cluster, DataTask.Kind kind) {
        return Copy.builder("db", cluster, CopyState.Retired, STAMP)
                .data(DataTask.builder(kind, 1)
                        .store("keys")
                        .transfer("id")
                        .round(2)
                        .build())
                .build();
    }

    @Test
    void showAPauseAsAMove() {
        Transfer move = new Transfer(
                "id",
                "a",
                "b",
                Transfer.Step.Restore,
                2,
                "a is drained",
                false,
                1,
                List.of(),
                Instant.EPOCH,
                Instant.EPOCH,
                3L << 29,
                45,
                null,
                0,
                0,
                null);
        decide(decision -> decision.copies(
                        List.of(working("a", DataTask.Kind.Save), working("b", DataTask.Kind.Restore)))
                .pending(List.of(
                        PendingComponent.of("db", Map.of(PendingReason.DATA_MOVING.code(), 1), "db is stopped")))
                .homes(Map.of("db", "a"))
                .data(Map.of("db", DataStatus.NONE.withTransfer(move))));

        assertThat(pages())
                .contains("Sending", "Receiving", "from a to b (1.5 GiB, predicted pause 45 s)")
                .doesNotContain("Retired", "Pending", "removed");
    }

    @Test
    void showOldClaimsWithTheirTime() {
        decide(decision -> decision.copies(List.of(
                        Copy.builder("db", "b", CopyState.Serving, STAMP).build()))
                .kept(List.of(new RetainedVolumeClaims("db", "a", "data-db-0")))
                .homes(Map.of("db", "b"))
                .data(Map.of("db", DataStatus.NONE.leaving(List.of(Leftover.claims("a", Instant.EPOCH))))));

        assertThat(pages())
                .contains("db keeps old PVCs in a until 1970-01-01T00:00:00Z")
                .doesNotContain("until it is deleted");
    }
}
