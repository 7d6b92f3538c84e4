package io.qonnect.client.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.InterruptedRollout;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RestoreKeyCheckTest {
    private static final AppKey SHOP = new AppKey("shop", "shop");
    private static final AppKey BLOG = new AppKey("blog", "blog");

    private final Keyring keys = Keyring.generate();
    private final String id = keys.newest().id();
    private final FederationView view = new FederationView();

    /** Returns an application with a Secret; a null keyring leaves its value in clear. */
    private static JsonNode document(AppKey application, @Nullable Keyring sealedFor) throws SealException {
        JsonNode document = Json.tryRead(
                        """
                {"apiVersion": "API", "kind": "Application", "metadata": {"name": "NAME", "namespace": "NAME"}, "spec": {"components": [
                  {"name": "db", "manifests": [
                    {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "stringData": {"password": "hunter2"}},
                    {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "db"}, "spec": {"selector": {"matchLabels": {"app": "db"}},
                      "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "db:1"}]}}}}]}]}}
                """.replace("API", ApplicationReader.API_VERSION)
                                .replace("NAME", application.name())
                                .getBytes(StandardCharsets.UTF_8),
                        JsonNode.class)
                .orElseThrow();
        if (sealedFor != null) {
            SecretSealer.seal(document, application.namespace(), sealedFor, secret -> List.of());
        }
        return document;
    }

    private Backup backup() throws SealException {
        return Backup.parse(
                TestBackups.backup(List.of(), Map.of(SHOP, document(SHOP, keys), BLOG, document(BLOG, null)))
                        .text());
    }

    private RestoreKeyCheck check() throws SealException {
        return new RestoreKeyCheck(backup(), List.of(SHOP, BLOG));
    }

    private void announce(Keyring held, boolean undone, @Nullable String problem) {
        put(Topics.KEYS, SealingStatus.KEY, new SealingStatus(held.newest(), held.keyIds(), false, undone, problem));
    }

    private void put(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, 0, 0, key, Json.bytes(value)));
    }

    @Test
    void onlyTheHeaderOfASealedBackupNamesKeys() throws SealException {
        assertThat(backup().text().lines().findFirst().orElseThrow()).contains("\"keys\":[\"" + id + "\"]");
        assertThat(TestBackups.backup(List.of(), Map.of(BLOG, document(BLOG, null)))
                        .text())
                .doesNotContain("\"keys\"");
    }

    @Test
    void acceptsAKeyringThatWasRotatedSince() throws SealException {
        announce(keys.rotated(), false, null);

        check().require(view);

        assertThat(check().awaited(view)).isEmpty();
        assertThat(check().refusals(view)).isEmpty();
    }

    @Test
    void namesTheMissingKeyAndItsApplications() throws SealException {
        Keyring other = Keyring.generate();
        announce(other, false, null);
        RestoreKeyCheck check = check();

        assertThatThrownBy(() -> check.requireIfKnown(view))
                .hasMessageContainingAll(id, "Secrets of shop.", other.newest().id(), "keys import");
        RestorePlan others =
                RestorePlan.of(backup(), Map.of(), Map.of(), List.of()).refusing(check.refusals(view));
        assertThat(others.published()).containsOnlyKeys(BLOG);
        assertThat(others.refused()).containsOnlyKeys(SHOP);
    }

    @Test
    void doesNotBelieveAnAnnouncementWhoseKeysAreGone() throws SealException {
        announce(keys, false, "The key file does not exist.");
        RestoreKeyCheck check = check();

        assertThatThrownBy(() -> check.require(view)).hasMessageContaining("The key file does not exist.");
    }

    @Test
    void waitsOnAnEmptyKafkaAndRefusesWhereStreamsRunsWithoutKeys() throws SealException {
        RestoreKeyCheck check = check();
        check.requireIfKnown(view);
        assertThat(check.awaited(view).orElseThrow()).contains(id);

        PaperTestbed.profiles().forEach(profile -> put(Topics.CLUSTER_PROFILES, profile.cluster(), profile));

        assertThatThrownBy(() -> check.requireIfKnown(view)).hasMessageContaining("has announced no key");
        new RestoreKeyCheck(backup(), List.of(BLOG)).requireIfKnown(view);
    }

    @Test
    void needsTheKeyOfABaseline() throws SealException {
        Keyring earlier = Keyring.generate();
        UnfinishedRollout rollout = new UnfinishedRollout(
                document(SHOP, earlier),
                List.of(),
                3,
                new InterruptedRollout(InterruptedRollout.State.Halted, 1, null, Map.of()));
        Backup backup = new Backup(
                List.of(),
                Map.of(SHOP, document(SHOP, keys)),
                Map.of(),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(SHOP, rollout));
        announce(keys, false, null);

        assertThatThrownBy(() -> new RestoreKeyCheck(backup, List.of(SHOP)).require(view))
                .hasMessageContaining("needs the key " + earlier.newest().id());
    }

    @Test
    void sealsClearValuesOnlyForAFederationThatSeals() throws SealException {
        Backup backup = backup();
        RestorePlan plan = RestorePlan.of(backup, Map.of(), Map.of(), List.of());
        assertThat(plan.sealedFor(view, backup)).isEqualTo(plan);
        announce(keys, true, null);
        assertThat(plan.sealedFor(view, backup)).isEqualTo(plan);

        announce(keys, false, null);

        Map<AppKey, JsonNode> sent = plan.sealedFor(view, backup).published();
        assertThat(sent.toString()).doesNotContain("hunter2");
        assertThat(sent).containsEntry(SHOP, plan.published().get(SHOP));
        JsonNode blog = Objects.requireNonNull(sent.get(BLOG));
        SecretSealer.open(blog, "blog", keys);
        assertThat(blog).isEqualTo(plan.published().get(BLOG));
    }
}
