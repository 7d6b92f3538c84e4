package io.qonnect.streams.intake;

import static io.qonnect.streams.intake.SealingFixture.PASSWORD;
import static io.qonnect.streams.intake.SealingFixture.document;
import static io.qonnect.streams.intake.SealingFixture.secret;
import static io.qonnect.streams.intake.SealingFixture.withPassword;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.intake.SealingSettings.Mode;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that stored versions are converted in place when sealing begins or is undone. */
class ResealerTest {
    private final SealingFixture intake = new SealingFixture();

    @BeforeEach
    void publishInClear() {
        intake.start(Mode.Off);
        for (int i = 0; i < 12; i++) {
            intake.publish(withPassword("" + i), ChangeHeaders.by("ci"));
        }
        intake.publish(document("gone", "stringData: {a: " + PASSWORD + "}"));
        intake.publish(document("gone", "type: Opaque"));
    }

    @Test
    void sealsUnderTheSameGenerationsAndUndoRestoresEveryRecord() {
        Map<String, Wish> applications = Map.copyOf(intake.applications);
        Map<String, Wish> versions = Map.copyOf(intake.versions);
        intake.start(Mode.On);
        intake.reseal();
        intake.assertNothingIsClear();
        assertThat(intake.written())
                .doesNotContain(intake.specs.stream()
                        .limit(13)
                        .map(record -> ApplicationReader.read(Objects.requireNonNull(record.value()))
                                .orElseThrow()
                                .wish(0)
                                .hash())
                        .toList());
        assertThat(intake.wish("db")).extracting(Wish::generation, Wish::author).containsExactly(11L, "ci");
        assertThat(intake.publish(intake.sealed(withPassword("11")))).isEqualTo(EventReasons.SPEC_UNCHANGED);

        intake.start(Mode.Undo);
        intake.reseal();
        assertThat(intake.applications).isEqualTo(applications);
        assertThat(intake.versions).isEqualTo(versions);
        assertThat(intake.written()).doesNotContain("sealed:");
        assertThat(intake.status().undone()).isTrue();
        assertThat(intake.publish(intake.sealed(withPassword("11")))).isEqualTo(EventReasons.SPEC_UNCHANGED);
        assertThat(intake.messages(EventReasons.RESEALING_COMPLETED))
                .hasSize(2)
                .last()
                .asString()
                .endsWith("in clear.");
    }

    @Test
    void aRecordThatOvertakesThePassChangesNothing() {
        intake.start(Mode.On);
        assertThat(intake.publish(intake.sealed(withPassword("11")))).isEqualTo(EventReasons.SPEC_UNCHANGED);
        assertThat(Json.text(intake.wish("db"))).doesNotContain(PASSWORD);
    }

    @Test
    void aHandOverDuringThePassWritesNothingInClear() {
        intake.publish(document(
                "giver",
                "",
                "{name: web, manifests: [" + secret("a", "stringData: {a: " + PASSWORD + "}") + ", "
                        + secret("b", "type: Opaque") + "]}"));
        intake.start(Mode.On);
        intake.lost = effect -> {
            assertThat(effect.toString()).doesNotContain(PASSWORD);
            return false;
        };
        intake.publish(
                document("taker", "adopt: true,", "{name: web, manifests: [" + secret("b", "type: Opaque") + "]}"));
        assertThat(intake.wish("giver").generation()).isEqualTo(15);
        assertThat(intake.versions.values())
                .filteredOn(wish -> wish.application().name().equals("giver"))
                .hasSize(2)
                .noneMatch(wish -> wish.toString().contains(PASSWORD));
    }

    /** A crash in any step may lose the writes to the changelog or those to {@code versions}. */
    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "2, true", "2, false", "6, true"})
    void finishesAfterACrash(int steps, boolean losesChangelog) {
        intake.start(Mode.On);
        for (int i = 0; i < steps; i++) {
            intake.step();
        }
        intake.lost = effect ->
                losesChangelog ? effect instanceof StreamEffect.StoreValue : effect instanceof StreamEffect.Archive;
        intake.step();
        intake.lost = effect -> false;
        intake.start(Mode.On);
        intake.reseal();
        intake.assertNothingIsClear();
    }

    @Test
    void isNotCompleteUntilItHasReadTheVersionsBack() {
        intake.start(Mode.On);
        intake.lost = StreamEffect.Archive.class::isInstance;
        intake.reseal();
        intake.lost = effect -> false;
        intake.unreadable = true;
        intake.reseal();
        assertThat(intake.messages(EventReasons.RESEALING_COMPLETED)).isEmpty();
        assertThat(intake.versionReads).isLessThan(15);
        intake.unreadable = false;
        intake.reseal();
        intake.reseal();
        intake.reseal();
        assertThat(intake.messages(EventReasons.RESEALING_COMPLETED)).hasSize(1);
        intake.assertNothingIsClear();
    }

    @Test
    void doesNotOverwriteAVersionThatTookTheSlotMeanwhile() {
        intake.start(Mode.On);
        intake.step();
        intake.step();
        intake.publish(withPassword("new"));
        intake.reseal();
        assertThat(intake.versions.values())
                .extracting(Wish::generation)
                .contains(14L)
                .doesNotContain(2L);
        intake.assertNothingIsClear();
    }

    @Test
    void sealsAVersionWhoseSuccessorNeverReachedItsSlot() {
        intake.lost = StreamEffect.Archive.class::isInstance;
        intake.publish(withPassword("lost"));
        intake.start(Mode.On);
        intake.step();
        intake.lost = effect -> false;
        intake.reseal();
        intake.assertNothingIsClear();
    }

    @Test
    void laterStartsReadOnlyWhatAnEarlierReleaseMayHaveWritten() {
        intake.start(Mode.On);
        intake.reseal();
        intake.versionReads = 0;
        intake.start(Mode.On);
        intake.reseal();
        assertThat(intake.versionReads).isZero();
        assertThat(intake.messages(EventReasons.RESEALING_COMPLETED)).hasSize(1);

        // an earlier release does not know the announcement in the store
        intake.store.remove(SealingState.KEY);
        intake.start(Mode.Off);
        intake.publish(document("late", "stringData: {a: " + PASSWORD + "}"));
        intake.publish(document("late", "type: Opaque"));
        intake.start(Mode.On);
        intake.reseal();
        intake.assertNothingIsClear();
    }

    @Test
    void namesAVersionThatIsTooLargeToSealAndSealsTheOthers() {
        intake.publish(document("large", "stringData: {a: " + "x".repeat(800_000) + "}"));
        intake.start(Mode.On);
        intake.reseal();
        assertThat(intake.messages(EventReasons.RESEALING_INCOMPLETE))
                .singleElement()
                .asString()
                .contains("1 version stays in clear", "Generation 14 of shop/large");
        assertThat(intake.messages(EventReasons.RESEALING_COMPLETED)).isEmpty();
        intake.assertNothingIsClear();
    }

    @Test
    void beginsWhenTheKeysArrive() {
        intake.start(new SealingSettings(Mode.On, false), null);
        intake.reseal();
        assertThat(intake.announced).isNull();
        intake.giveKeys(intake.keys);
        intake.reseal();
        intake.assertNothingIsClear();
    }

    @Test
    void doesNotBringBackVersionsThatExpireMeanwhile() {
        intake.apply(intake.core.spec(
                IncomingRecord.withoutHeaders(Topics.SPECS, 0, 14, "shop/gone".getBytes(UTF_8), null)));
        intake.start(Mode.On);
        intake.step();
        intake.step();
        intake.apply(intake.core.expireVersions(intake.now));
        intake.reseal();
        assertThat(intake.versions.keySet()).noneMatch(key -> key.startsWith("shop/gone/"));
    }
}
