package io.qonnect.cli.command.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationNameTest {
    private final FederationView view = new FederationView();
    private long offset;

    private void take(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, 0, key, Json.bytes(value)));
    }

    ApplicationNameTest() {
        Stream.of("bookinfo", "retail/shop", "a/twin", "b/twin", "app/own", "own", "other/bookinfo")
                .map(AppKey::parse)
                .forEach(key -> take(
                        Topics.APPLICATIONS, key.toString(), Bookinfo.spec().wish(key, offset)));
        take(
                Topics.APPLICATIONS,
                "old/shop",
                Wish.builder(AppKey.parse("old/shop"), offset, ApplicationSpecHasher.DELETED)
                        .deleted(true)
                        .build());
    }

    private static String text(ApplicationName.Target target) {
        return target.application() + (target.component() == null ? "" : " " + target.component());
    }

    @ParameterizedTest
    @CsvSource({
        "shop, , retail/shop",
        "app/shop, , retail/shop",
        "bookinfo, , bookinfo/bookinfo",
        "bookinfo, other, other/bookinfo",
        "shop, ml, ml/shop",
        "twin, , twin/twin",
        "app/own, , app/own",
        "application/retail/shop, , retail/shop",
        "applications.qonnect.io/twin, b, b/twin",
        "shop/details, , retail/shop details",
        "component/retail/shop/details, , retail/shop details"
    })
    void readingFindsTheOnlyApplicationOfAName(String typed, @Nullable String namespace, String meant) {
        assertThat(text(new ApplicationName(typed, namespace, ApplicationName.Form.ApplicationOrComponent)
                        .toRead(view)))
                .isEqualTo(meant);
    }

    @ParameterizedTest
    @CsvSource({
        "shop/details, , shop/shop details",
        "shop/details, retail, retail/shop details",
        "retail/shop, , retail/shop",
        "retail/shop/details, , retail/shop details",
        "app/bookinfo/details, , bookinfo/bookinfo details",
        "app/bookinfo, , bookinfo/bookinfo",
        "bookinfo/typo, , bookinfo/bookinfo typo"
    })
    void aChangeNeverGuessesTheNamespace(String typed, @Nullable String namespace, String meant) {
        assertThat(text(new ApplicationName(typed, namespace, ApplicationName.Form.ComponentOrApplication)
                        .toChange(view)))
                .isEqualTo(meant);
    }

    @Test
    void namesTheApplicationsOfTheSameName() {
        assertThat(ApplicationLookup.notFound(view, AppKey.parse("shop")))
                .hasMessage("There is no application \"shop\". Name it with its namespace: retail/shop.");
        assertThat(ApplicationLookup.notFound(view, AppKey.parse("twin"))).hasMessageEndingWith("a/twin or b/twin.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Shop", "a/b/c", "a//b", "/"})
    void refusesWhatIsNoName(String typed) {
        assertThatThrownBy(() -> new ApplicationName(typed, null, ApplicationName.Form.Application))
                .isInstanceOf(RequestFailed.class);
    }
}
