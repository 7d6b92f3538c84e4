package io.qonnect.streams.intake.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.connections.KeyringFile;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.intake.IntakeCore;
import io.qonnect.streams.intake.SealingSetup;
import io.qonnect.streams.kafka.Driver;
import io.qonnect.streams.kafka.PollTimeoutPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class IntakeTopologyTest {
    private static final String SPEC = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: shop}
            spec:
              qos:
                weights: {energy: 1}
              components:
              - name: web
                replicas: 1
                manifests:
                - apiVersion: apps/v1
                  kind: Deployment
                  metadata: {name: web}
                  spec:
                    selector: {matchLabels: {app: web}}
                    template:
                      metadata: {labels: {app: web}}
                      spec:
                        containers:
                        - {name: web, image: "example.com/web:1", resources: {requests: {cpu: 100m, memory: 64Mi}}}
            """;

    private final Driver driver = driver();

    @AfterEach
    void close() {
        driver.close();
    }

    @Test
    void writesTheWishUnderItsKeyWithTheOffsetAsGeneration() {
        driver.pipe(Topics.SPECS, null, "garbage {".getBytes(UTF_8));
        driver.pipe(Topics.SPECS, "shop", SPEC.getBytes(UTF_8));
        List<TestRecord<byte[], byte[]>> records = driver.records(Topics.APPLICATIONS);
        assertThat(records).hasSize(1);
        assertThat(new String(records.get(0).key(), UTF_8)).isEqualTo("shop/shop");
        assertThat(new String(records.get(0).headers().lastHeader("ce_type").value(), UTF_8))
                .isEqualTo("io.qonnect.wish.v1");
        assertThat(new String(records.get(0).value(), UTF_8)).contains("\"generation\":1,");
    }

    @Test
    void writesADeadLetterAndAnEventAndGoesOn() {
        driver.pipe(Topics.SPECS, "x", "garbage {".getBytes(UTF_8));
        driver.pipe(Topics.SPECS, null, (byte[]) null);
        driver.pipe(Topics.SPECS, "nobody", (byte[]) null);
        assertThat(driver.values(Topics.deadLetters(Topics.SPECS), DeadLetter.class))
                .extracting(DeadLetter::offset)
                .containsExactly(0L, 1L);
        assertThat(driver.values(Topics.EVENTS, Event.class))
                .extracting(Event::reason)
                .containsExactly("SpecRefused", "SpecRefused", "SpecUnchanged");
        assertThat(driver.records(Topics.APPLICATIONS)).isEmpty();
    }

    @Test
    void deletesForEverAndWritesWishesAgain() {
        driver.pass(Duration.ofMillis(10));
        driver.pipe(Topics.SPECS, "shop", SPEC.getBytes(UTF_8));
        driver.pipe(Topics.SPECS, "shop", (byte[]) null);
        assertThat(driver.values(Topics.APPLICATIONS, Wish.class))
                .extracting(Wish::deleted)
                .containsExactly(false, true);
        driver.pass(Duration.ofMinutes(10));
        assertThat(driver.records(Topics.APPLICATIONS)).singleElement().satisfies(again -> {
            assertThat(new String(again.key(), UTF_8)).isEqualTo("shop/shop");
            assertThat(new String(again.value(), UTF_8)).contains("\"generation\":1,");
        });
    }

    @Test
    void republishesWishesInBatches() {
        driver.pass(Duration.ofMillis(10));
        for (int i = 10; i < 35; i++) {
            String name = "shop" + i;
            driver.pipe(
                    Topics.SPECS,
                    name,
                    SPEC.replace("name: shop", "name: " + name).getBytes(UTF_8));
        }
        assertThat(driver.values(Topics.APPLICATIONS, Wish.class)).hasSize(25);
        driver.pass(Duration.ofMinutes(10));
        List<Wish> again = new ArrayList<>(driver.values(Topics.APPLICATIONS, Wish.class));
        assertThat(again).hasSizeBetween(10, 20);
        for (int i = 0; i < 3; i++) {
            driver.pass(Duration.ofMillis(100));
            again.addAll(driver.values(Topics.APPLICATIONS, Wish.class));
        }
        assertThat(again)
                .extracting(wish -> wish.application().name())
                .isSorted()
                .doesNotHaveDuplicates()
                .hasSize(25);
    }

    @Test
    void warnsWhenInboxWasTruncated() {
        driver.pass(Duration.ofMillis(10));
        driver.pipe(Topics.SPECS, "shop", SPEC.getBytes(UTF_8));
        driver.pass(Duration.ofMinutes(10));
        assertThat(driver.values(Topics.EVENTS, Event.class))
                .extracting(Event::reason)
                .containsExactly("SpecAccepted");

        driver.pass(Duration.ofMillis(100)); // wait until all wishes are republished
        driver.pipe(Topics.SPECS, "shop", (byte[]) null);
        driver.pass(Duration.ofMinutes(10));
        assertThat(driver.values(Topics.EVENTS, Event.class))
                .extracting(Event::reason)
                .containsExactly("SpecAccepted", "InboxBehind");
    }

    @Test
    void takesAuthorConditionAndTimeFromTheRecord() {
        Instant at = Instant.parse("2026-03-02T09:14:07Z");
        ChangeHeaders create = ChangeHeaders.by("ci").expecting(ExpectedGeneration.NONE);
        driver.pipe(Topics.SPECS, "shop", SPEC.getBytes(UTF_8), create, at);
        driver.pipe(Topics.SPECS, "shop", SPEC.replace("web:1", "web:2").getBytes(UTF_8), create, at);
        assertThat(driver.values(Topics.APPLICATIONS, Wish.class))
                .singleElement()
                .satisfies(wish -> {
                    assertThat(wish.author()).isEqualTo("ci");
                    assertThat(wish.at()).isEqualTo(at);
                });
        assertThat(driver.values(Topics.deadLetters(Topics.SPECS), DeadLetter.class))
                .extracting(DeadLetter::code)
                .containsExactly(ErrorCodes.GENERATION_CONFLICT);
        assertThat(driver.values(Topics.EVENTS, Event.class))
                .extracting(Event::author)
                .containsExactly("ci", "ci");
    }

    @Test
    void writesVersionsAndClearsThemLongAfterTheDeletion() {
        driver.pass(Duration.ofMillis(10));
        driver.pipe(Topics.SPECS, "shop", SPEC.getBytes(UTF_8));
        driver.pipe(Topics.SPECS, "shop", (byte[]) null);
        assertThat(driver.values(Topics.VERSIONS, Wish.class))
                .extracting(Wish::generation)
                .containsExactly(0L, 0L, 1L);
        driver.pass(Duration.ofDays(13));
        assertThat(driver.records(Topics.VERSIONS)).isEmpty();
        driver.pass(Duration.ofMillis(100));
        driver.pass(Duration.ofDays(2));
        assertThat(driver.records(Topics.VERSIONS))
                .allMatch(record -> record.value() == null)
                .extracting(record -> new String(record.key(), UTF_8))
                .containsExactly("shop/shop/0", "shop/shop/1");
    }

    /** Creates a driver whose query for the end offset of the inbox always returns 1. */
    private static Driver driver() {
        Topology topology = new Topology();
        IntakeTopology.addTo(
                topology,
                "streams-1",
                () -> CompletableFuture.completedFuture(1L),
                () -> new IntakeCore(KeptVersions.NONE, SealingSetup.OFF),
                () -> new KeyringFile.Content(Optional.empty(), Optional.empty()),
                new PollTimeoutPolicy(Duration.ofMillis(100), System::nanoTime));
        return new Driver(topology);
    }
}
