package io.qonnect.client.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReportTombstoneTest {
    private static final ComponentKey WEB = ComponentKey.parse("team/shop/web");

    private final FederationView view = new FederationView();

    @Test
    void removesOnlyTheReportOfItsKey() {
        add(
                "component/team/shop/web",
                "'component': {'component': 'team/shop/web', 'stamp': {'epoch': 1, 'seq': 1}, 'condition': 'Gone'}");
        add("links/team/shop", "'links': {'application': 'team/shop', 'routes': [], 'exports': {}}");

        add(null, null);
        add("component/team/shop/other", null);
        add("links/NO NAME/shop", null);
        assertThat(view.report("edge", WEB)).isPresent();

        add("component/team/shop/web", null);
        assertThat(view.report("edge", WEB)).isEmpty();
        assertThat(view.network().links("edge")).containsOnlyKeys(WEB.application());

        add("links/team/shop", null);
        assertThat(view.network().links("edge")).isEmpty();
    }

    @Test
    void ignoresTombstonesWithMalformedKeysInEveryTopic() {
        for (String topic : List.of(
                Topics.APPLICATIONS,
                Topics.TENANTS,
                Topics.CLUSTERS,
                Topics.CLUSTER_PROFILES,
                Topics.SCORE_SHEETS,
                Topics.DECISIONS,
                Topics.EVENTS,
                Topics.reports("edge"),
                Topics.deadLetters(Topics.SPECS),
                Topics.PLACEMENTS)) {
            FederationView empty = new FederationView();
            long offset = 0;
            for (String key : Arrays.asList(null, "", "shop", "team/NO NAME/web", "a/b/c/d")) {
                TopicRecord tombstone = TopicRecord.withoutHeaders(topic, 0, offset++, 0, key, null);
                assertThatCode(() -> empty.accept(tombstone)).as(topic).doesNotThrowAnyException();
            }
        }
    }

    private void add(@Nullable String key, @Nullable String body) {
        String json = ("{'incarnation': 'a', 'sequence': 1, " + body + "}").replace('\'', '"');
        view.accept(new TopicRecord(
                Topics.reports("edge"),
                0,
                0,
                0,
                key,
                body == null ? null : json.getBytes(StandardCharsets.UTF_8),
                null,
                false));
    }
}
