package io.qonnect.client.store.versions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.changes.operation.Rollback;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.kb.topic.VersionTopicKeys;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ApplicationVersionCollectorTest {
    private final ApplicationVersionCollector fold = new ApplicationVersionCollector();

    private static Wish wish(long generation, String setting) {
        return Shop.of(setting, "secret-" + setting)
                .wish(generation)
                .published("ci", Instant.ofEpochSecond(generation));
    }

    private void inForce(Wish wish) {
        fold.accept(TopicRecord.withoutHeaders(Topics.APPLICATIONS, 0, 0, 0, "shop/shop", Json.bytes(wish)));
    }

    private void slot(int slot, @Nullable Wish wish) {
        fold.accept(TopicRecord.withoutHeaders(
                Topics.VERSIONS,
                0,
                0,
                0,
                VersionTopicKeys.key(Shop.KEY, slot),
                wish == null ? null : Json.bytes(wish)));
    }

    private void accept(Wish... wishes) {
        for (int i = 0; i < wishes.length; i++) {
            slot(i, wishes[i]);
            inForce(wishes[i]);
        }
    }

    @Test
    void knowsTheWishInForceWithoutTheTopicOfVersions() {
        inForce(Shop.of("b", "x").wish(9));
        inForce(Shop.of("a", "x").wish(4));
        assertThat(fold.of(Shop.KEY))
                .extracting(ApplicationVersionMetadata::generation)
                .containsExactly(9L);
        assertThatThrownBy(() -> Rollback.of(fold, new FederationView(), new FederationView(), Shop.KEY, null, false))
                .hasMessage("No version of shop before generation 9 is kept.");
    }

    @Test
    void listsTheLastTenOnceEachAndFollowsTombstones() {
        for (int i = 0; i < 13; i++) {
            slot(i % VersionTopicKeys.COUNT, wish(i, "v" + i));
        }
        inForce(wish(13, "v13"));
        assertThat(fold.of(Shop.KEY))
                .extracting(ApplicationVersionMetadata::generation)
                .containsExactly(13L, 12L, 11L, 10L, 9L, 8L, 7L, 6L, 5L, 4L);
        assertThat(fold.spec(Shop.KEY, 5)).isEqualTo(wish(5, "v5").wanted());
        assertThat(fold.spec(Shop.KEY, 3)).isEmpty();
        for (int i = 0; i < VersionTopicKeys.COUNT; i++) {
            slot(i, null);
        }
        assertThat(fold.of(Shop.KEY))
                .extracting(ApplicationVersionMetadata::generation)
                .containsExactly(13L);
    }

    @Test
    void keepsTheAuthorWhenAnOlderStreamsWritesTheWishAgain() {
        accept(wish(4, "a"));
        inForce(wish(4, "a").published(null, null));
        assertThat(fold.of(Shop.KEY))
                .extracting(ApplicationVersionMetadata::author)
                .containsExactly("ci");
    }

    @Test
    void skipsRecordsThatAreNoWishOfTheirKey() {
        fold.accept(TopicRecord.withoutHeaders(Topics.VERSIONS, 0, 0, 0, "shop/shop/0", "{".getBytes(UTF_8)));
        fold.accept(TopicRecord.withoutHeaders(Topics.VERSIONS, 0, 0, 0, "bank/bank/0", Json.bytes(wish(1, "a"))));
        assertThat(fold.of(Shop.KEY)).isEmpty();
        assertThat(fold.of(AppKey.parse("bank"))).isEmpty();
    }

    @Test
    void rollsBackPastADeletionToTheSameWishWithItsSecrets() {
        accept(wish(1, "a"), wish(3, "b"), SpecBuilder.deleted(Shop.KEY, 4), wish(8, "c"));
        Rollback rollback = Rollback.of(fold, new FederationView(), new FederationView(), Shop.KEY, null, false);
        assertThat(rollback.expected()).isEqualTo(ExpectedGeneration.of(8));
        assertThat(ApplicationReader.read(Json.bytes(ApplicationExporter.document(Shop.KEY, rollback.content())))
                        .orElseThrow()
                        .wish(9)
                        .hash())
                .isEqualTo(wish(3, "b").hash());
        assertThatThrownBy(() -> Rollback.of(fold, new FederationView(), new FederationView(), Shop.KEY, 4L, false))
                .hasMessageContaining("is the deletion of shop");
        assertThatThrownBy(() -> Rollback.of(fold, new FederationView(), new FederationView(), Shop.KEY, 2L, false))
                .hasMessageEndingWith("Those kept: 8, 4, 3, 1.");
    }

    @Test
    void saysWhatEachVersionChanged() {
        accept(wish(1, "a"), wish(2, "b"), wish(3, "a"), SpecBuilder.deleted(Shop.KEY, 4), wish(5, "c"));
        assertThat(HistoryEntry.of(VersionHistory.of(fold, Shop.KEY)))
                .extracting(HistoryEntry::change)
                .containsExactly(null, "changed web", "back to 1", "deleted", "published anew");
    }
}
