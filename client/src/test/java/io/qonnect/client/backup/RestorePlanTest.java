package io.qonnect.client.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestorePlanTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final AppKey BANK = AppKey.parse("bank");
    private static final AppKey BLOG = AppKey.parse("blog");

    private final Backup backup = backup(line("shop", "x"), line("bank", "x"), line("blog", "x"));
    private final Map<AppKey, Wish> known = Map.of(
            SHOP,
            Wish.builder(SHOP, 7, ApplicationSpecHasher.DELETED).deleted(true).build(),
            BANK,
            ApplicationReader.read(line("bank", "y").getBytes(StandardCharsets.UTF_8))
                    .orElseThrow()
                    .wish(3));

    @Test
    void saysWhyItSkips() {
        RestorePlan plan = RestorePlan.of(backup, known, Map.of(), List.of());

        assertThat(plan.published()).containsOnlyKeys(BLOG);
        assertThat(plan.rebuilds()).isTrue();
        assertThat(plan.reasons())
                .satisfiesExactly(
                        existing -> assertThat(existing).contains("bank"),
                        deleted -> assertThat(deleted).contains("shop", "--app"));
        assertThat(plan.existing()).hasSize(1);
        assertThat(plan.deleted()).hasSize(1);
    }

    @Test
    void bringsBackOnlyNamedApplicationsAndReplacesNone() {
        RestorePlan plan = RestorePlan.of(backup, known, Map.of(), List.of(SHOP, BANK));

        assertThat(plan.published()).containsOnlyKeys(SHOP);
        assertThat(plan.existing()).containsExactly(BANK);
        assertThat(plan.rebuilds()).isFalse();
    }

    /**
     * An application that Kafka does not know may still run in a cluster that has not reported yet, so the restore must
     * wait for the clusters.
     */
    @Test
    void waitsForClustersWhenKafkaDoesNotKnowANamedApplication() {
        assertThat(RestorePlan.of(backup, known, Map.of(), List.of(BLOG)).rebuilds())
                .isTrue();
    }

    @Test
    void refusesNameThatIsNotInTheBackup() {
        assertThatThrownBy(() -> RestorePlan.of(backup, known, Map.of(), List.of(AppKey.parse("shob"))))
                .hasMessage("The backup has no application shob; it has bank, blog, shop.");
    }

    @Test
    void restoresTheOthersBesideAnEncryptedApplication() {
        Backup older = backup(line("shop", "ENC[AES256_GCM,data:Tr7o,type:str]"), line("bank", "x"));
        RestorePlan plan = RestorePlan.of(older, Map.of(), Map.of(), List.of());

        assertThat(plan.published()).containsOnlyKeys(BANK);
        assertThat(plan.reasons())
                .singleElement()
                .asString()
                .startsWith("shop is refused")
                .contains("SOPS");
    }

    private static Backup backup(String... applications) {
        return Backup.parse(
                "{\"apiVersion\":\"qonnect.io/v1alpha1\",\"kind\":\"Backup\",\"clusters\":0,\"applications\":"
                        + applications.length + "}\n" + String.join("\n", applications));
    }

    private static String line(String name, String password) {
        return ("{'apiVersion':'qonnect.io/v1alpha1','kind':'Application','metadata':{'name':'" + name
                        + "'},'spec':{'components':"
                        + "[{'name':'a','manifests':[{'apiVersion':'v1','kind':'Secret','metadata':{'name':'s'},'stringData':{'p':'"
                        + password + "'}}]}]}}")
                .replace('\'', '"');
    }
}
