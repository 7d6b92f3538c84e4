package io.qonnect.streams.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which calls of an accepted version need the consent of the Service's owner. */
class IntakeCallsTest {
    private final List<Wish> accepted = new ArrayList<>();
    private final Map<String, byte[]> store = new TreeMap<>();
    private IntakeCore core = new IntakeCore(this::archived, SealingSetup.OFF);
    private boolean archiveFails;
    private long offset;

    @ParameterizedTest
    @ValueSource(strings = {"shop", "bank", Tenant.DEFAULT})
    void aCallNeedsConsentIfEitherSideHasATenant(String tenant) {
        tenant(tenant);
        assertThat(publish("till", "1", "bank/db", "shop/cart")).containsExactly("db.bank");
    }

    @Test
    void noCallNeedsConsentWithoutTenants() {
        tenant("other");
        assertThat(publish("till", "1", "bank/db")).isEmpty();
    }

    @Test
    void theMarkLeavesTheHashAlone() {
        tenant("shop");
        publish("till", "1", "bank/db");
        assertThat(newest().hash())
                .isEqualTo(ApplicationSpecHasher.of(ApplicationReader.read(bytes(document("till", "1", "bank/db")))
                        .orElseThrow()
                        .spec()));
    }

    @Test
    void aNewImageKeepsTheLinksThatRunAndGainsNone() {
        publish("till", "1", "bank/db");
        tenant("shop");
        assertThat(publish("till", "2", "bank/db", "bank/vault")).containsExactly("vault.bank");
        assertThat(publish("till", "3", "bank/db", "bank/vault")).containsExactly("vault.bank");
        assertThat(publish("second", "1", "bank/db")).containsExactly("db.bank");
    }

    @Test
    void aRollbackGetsTheLinkOfAKeptVersionBack() throws UnreadableRecordException {
        publish("till", "1", "bank/db");
        tenant("shop");
        publish("till", "2");
        publish("till", "3");
        restart();
        assertThat(publish("till", "1", "bank/db")).isEmpty();
    }

    @Test
    void aLinkOfAKeptVersionStaysClosedUntilTheVersionsCanBeRead() throws UnreadableRecordException {
        publish("till", "1", "bank/db");
        tenant("shop");
        publish("till", "2");
        publish("till", "3");
        restart();
        archiveFails = true;
        assertThat(publish("till", "1", "bank/db")).containsExactly("db.bank");

        archiveFails = false;
        assertThat(publish("till", "1", "bank/db")).isEmpty();
    }

    @Test
    void aRenamedApplicationKeepsItsLinks() {
        publish("till", "1", "bank/db");
        tenant("shop");
        send(
                "shop/new",
                document("till", "1", "bank/db")
                        .replace("name: till, namespace", "name: new, namespace")
                        .replace("name: web,", "name: web, adopt: true,"),
                ChangeHeaders.NONE);

        assertThat(accepted)
                .filteredOn(wish -> wish.application().name().equals("new"))
                .singleElement()
                .satisfies(wish -> assertThat(marks(wish)).isEmpty());
    }

    @Test
    void takingAConfigMapBringsNoLinkAlong() {
        String settings = "manifests: [{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}, ";
        send("shop/till", document("till", "1", "bank/db").replace("manifests: [", settings), ChangeHeaders.NONE);
        tenant("shop");
        send(
                "shop/new",
                document("new", "1", "bank/db").replace("manifests: [", "adopt: true, " + settings),
                ChangeHeaders.NONE);

        assertThat(accepted)
                .filteredOn(wish -> wish.application().name().equals("new"))
                .singleElement()
                .satisfies(wish -> assertThat(marks(wish)).containsExactly("db.bank"));
    }

    @Test
    void aRestoreBringsBackWhatTheBackupSays() {
        tenant("shop");
        send(
                "shop/till",
                document("till", "1", "bank/db", "bank/vault"),
                ChangeHeaders.NONE.restoringTo(List.of()).withNeedConsent(List.of("vault.bank")));
        assertThat(marks(newest())).containsExactly("vault.bank");
    }

    @Test
    void theSameDocumentIsFreedOnceTheTenantIsGone() {
        tenant("shop");
        publish("till", "1", "bank/db");
        send("", Json.text(TenantDocumentCodec.deletion("shop")), ChangeHeaders.NONE);
        assertThat(publish("till", "1", "bank/db")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
   Service   | annotations | shop, sales/till, ops/* | true
   Service   | annotations | *                       | true
   Service   | annotations | ''                      | true
   Service   | annotations | shop sales              | false
   Service   | annotations | */till                  | false
   Service   | labels      | shop                    | false
   ConfigMap | annotations | shop                    | false
   """)
    void onlyAServiceMayListItsCallers(String kind, String section, String callers, boolean isAccepted) {
        tenant("bank");
        String spec = kind.equals("Service") ? ", spec: {selector: {app: db}, ports: [{port: 80}]}" : "";
        String object = "{apiVersion: v1, kind: %s, metadata: {name: db, %s: {qonnect.io/callers: '%s'}}%s}"
                .formatted(kind, section, callers, spec);
        send(
                "bank/ledger",
                "{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: ledger, namespace: bank}, spec: {components: [{name: db, manifests: ["
                        + object + ", " + workload("db", "1") + "]}]}}",
                ChangeHeaders.NONE);

        assertThat(accepted).hasSize(isAccepted ? 1 : 0);
    }

    private List<Wish> archived(AppKey application) {
        if (archiveFails) {
            throw new KeptVersions.Unreadable(new IllegalStateException("Kafka is away"));
        }
        return accepted.stream()
                .filter(wish -> wish.application().equals(application))
                .toList();
    }

    private void tenant(String namespace) {
        send("", Json.text(TenantDocumentCodec.of(Tenant.builder(namespace, 0).build())), ChangeHeaders.NONE);
    }

    /** Publishes an application of the namespace {@code shop}, and returns its calls that need consent. */
    private List<String> publish(String name, String image, String... calls) {
        send("shop/" + name, document(name, image, calls), ChangeHeaders.NONE);
        assertThat(newest().generation()).isEqualTo(offset - 1);
        return marks(newest());
    }

    private Wish newest() {
        return accepted.getLast();
    }

    private static List<String> marks(Wish wish) {
        return wish.wanted().orElseThrow().callsNeedingConsent();
    }

    /** Returns an application whose calls are given as {@code NAMESPACE/SERVICE}. */
    private static String document(String name, String image, String... calls) {
        String connectivity = Stream.of(calls)
                .map(call -> "{application: " + call.replace("/", "/ledger, service: ") + "}")
                .collect(Collectors.joining(", "));
        return "{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: %s, namespace: shop}, spec: {components: [{name: web, connectivity: [%s], manifests: [%s]}]}}"
                .formatted(name, connectivity, workload(name, image));
    }

    private static String workload(String name, String image) {
        return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, spec: {selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME}}, spec: {containers: [{name: main, image: 'nginx:TAG'}]}}}}"
                .replace("NAME", name)
                .replace("TAG", image);
    }

    private void send(String key, String value, ChangeHeaders headers) {
        for (StreamEffect effect : core.spec(new IncomingRecord(
                Topics.SPECS,
                0,
                offset++,
                key.isEmpty() ? null : bytes(key),
                bytes(value),
                headers,
                Instant.EPOCH,
                RecordHeaders.CURRENT_REVISION))) {
            if (effect instanceof StreamEffect.Publish publish) {
                accepted.add((Wish) publish.value());
            } else if (effect instanceof StreamEffect.StoreValue keep) {
                store.compute(keep.key(), (any, old) -> keep.value() == null ? null : Json.bytes(keep.value()));
            }
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void restart() throws UnreadableRecordException {
        core = new IntakeCore(this::archived, SealingSetup.OFF);
        for (Map.Entry<String, byte[]> entry : store.entrySet()) {
            core.restore(entry.getKey(), entry.getValue());
        }
    }
}
