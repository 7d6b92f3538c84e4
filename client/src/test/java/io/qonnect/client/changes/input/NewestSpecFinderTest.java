package io.qonnect.client.changes.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.OrphanDeletionFormat;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewestSpecFinderTest {
    private static final AppKey SHOP = new AppKey("shop", "shop");

    private final FederationView view = new FederationView();
    private final List<TopicRecord> inbox = new ArrayList<>();

    @BeforeEach
    void acceptFirstSpec() {
        view.accept(TopicRecord.withoutHeaders(
                Topics.APPLICATIONS,
                0,
                0,
                0,
                "shop/shop",
                Json.bytes(shop("web:1").wish(7))));
    }

    @Test
    void returnsAcceptedSpecWithoutNewerRecords() {
        assertThat(NewestSpecFinder.firstPendingOffset(view, SHOP)).isEqualTo(8);
        assertThat(newest()).contains("web:1");
    }

    @Test
    void prefersSpecThatIsNotAcceptedYet() {
        publish("shop/shop", "web:2");
        publish("bank/bank", "web:3");
        assertThat(newest()).contains("web:2");
        publish(null, "web:4");
        assertThat(newest()).contains("web:4");
    }

    @Test
    void ignoresRefusedAndUnreadableRecords() {
        publish("shop", "web:2");
        DeadLetter letter =
                TestRecords.deadLetter(Topics.SPECS, 0, 8, "OBJECT_OWNED", List.of("It is of bank."), null, 1, "0", "");
        view.accept(TopicRecord.withoutHeaders(Topics.deadLetters(Topics.SPECS), 0, 0, 0, "shop", Json.bytes(letter)));
        inbox.add(TopicRecord.withoutHeaders(
                Topics.SPECS, 0, 9, 0, "shop", "kind: Deployment".getBytes(StandardCharsets.UTF_8)));
        assertThat(newest()).contains("web:1");
    }

    @Test
    void returnsNothingAfterDelete() {
        inbox.add(TopicRecord.withoutHeaders(Topics.SPECS, 0, 8, 0, "shop", null));
        assertThat(newest()).isEmpty();
    }

    /** Intake reads the inbox in order, so every record below the newest accepted record has already been processed. */
    @Test
    void findsOpenOffsetOfUnknownApplication() {
        assertThat(NewestSpecFinder.firstPendingOffset(view, new AppKey("bank", "bank")))
                .isEqualTo(8);
        assertThat(NewestSpecFinder.firstPendingOffset(new FederationView(), SHOP))
                .isZero();
    }

    @Test
    void expectsTheGenerationThatIntakeWillHave() {
        publish("shop", "web:1");
        assertThat(NewestSpecFinder.newest(view, SHOP, inbox, KeptVersions.NONE).wish())
                .extracting(Wish::generation)
                .isEqualTo(7L);
        publish("shop", "web:2");
        publish("shop", "web:2");
        assertThat(NewestSpecFinder.newest(view, SHOP, inbox, KeptVersions.NONE).wish())
                .extracting(Wish::generation)
                .isEqualTo(9L);
        inbox.add(TopicRecord.withoutHeaders(Topics.SPECS, 0, 11, 0, "shop", OrphanDeletionFormat.orphan()));
        assertThat(NewestSpecFinder.newest(view, SHOP, inbox, KeptVersions.NONE).wish())
                .extracting(Wish::generation)
                .isEqualTo(11L);
        assertThat(newest()).isEmpty();
        assertThat(NewestSpecFinder.newest(view, AppKey.parse("bank"), inbox, KeptVersions.NONE)
                        .wish())
                .isNull();
    }

    @Test
    void ignoresRecordThatIntakeHasPassedEvenWithoutItsDeadLetter() {
        publish("shop", "web:2");
        Wish later = Wish.builder(AppKey.parse("bank"), 9, ApplicationSpecHasher.DELETED)
                .deleted(true)
                .build()
                .published(null, Instant.EPOCH);
        view.accept(TopicRecord.withoutHeaders(Topics.APPLICATIONS, 1, 0, 0, "bank/bank", Json.bytes(later)));
        assertThat(newest()).contains("web:1");
    }

    @Test
    void restrictsWaitingSpecsToTheClustersOfTheTenant() {
        Tenant tenant = Tenant.builder("shop", 1).clusters(List.of("edge")).build();
        Wish stored = tenant.restrictToClusters(shop("web:1")).wish(7);
        view.accept(TopicRecord.withoutHeaders(Topics.TENANTS, 0, 0, 0, "shop", Json.bytes(tenant)));
        view.accept(TopicRecord.withoutHeaders(Topics.APPLICATIONS, 0, 1, 0, "shop/shop", Json.bytes(stored)));

        publish("shop", "web:1");
        assertThat(NewestSpecFinder.newest(view, SHOP, inbox, KeptVersions.NONE).wish())
                .extracting(Wish::generation)
                .isEqualTo(7L);
        publish("shop", "web:2");
        assertThat(NewestSpecFinder.newest(view, SHOP, inbox, KeptVersions.NONE).wish())
                .isEqualTo(tenant.restrictToClusters(shop("web:2")).wish(9));
    }

    private void publish(@Nullable String key, String image) {
        inbox.add(TopicRecord.withoutHeaders(Topics.SPECS, 0, 8 + inbox.size(), 0, key, document(image)));
    }

    private Optional<String> newest() {
        return Optional.ofNullable(NewestSpecFinder.newest(view, SHOP, inbox, KeptVersions.NONE)
                        .wish())
                .flatMap(Wish::wanted)
                .map(NewestSpecFinderTest::image);
    }

    private static String image(ApplicationSpec spec) {
        return spec.components()
                .get(0)
                .manifests()
                .get(0)
                .at("/spec/template/spec/containers/0/image")
                .asText();
    }

    private static Application shop(String image) {
        return ApplicationReader.read(document(image)).orElseThrow();
    }

    private static byte[] document(String image) {
        return """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: shop}
                spec:
                  components:
                  - name: web
                    manifests:
                    - apiVersion: apps/v1
                      kind: Deployment
                      metadata: {name: web}
                      spec:
                        selector: {matchLabels: {app: web}}
                        template:
                          metadata: {labels: {app: web}}
                          spec: {containers: [{name: web, image: "%s"}]}
                """.formatted(image).getBytes(StandardCharsets.UTF_8);
    }

    /** An earlier release of Streams calls such a record unchanged, and no later one reads it again. */
    @ParameterizedTest
    @ValueSource(strings = {"labels: {team: retail}", "annotations: {move.qonnect.io/web: fog-2}"})
    void expectsNoGenerationForARecordThatChangesOnlyMetadata(String metadata) {
        byte[] document = new String(document("web:1"), StandardCharsets.UTF_8)
                .replace("{name: shop}", "{name: shop, " + metadata + "}")
                .getBytes(StandardCharsets.UTF_8);
        inbox.add(TopicRecord.withoutHeaders(Topics.SPECS, 0, 8, 0, "shop", document));
        assertThat(NewestSpecFinder.newest(view, SHOP, inbox, KeptVersions.NONE).wish())
                .extracting(Wish::generation)
                .isEqualTo(7L);
    }
}
