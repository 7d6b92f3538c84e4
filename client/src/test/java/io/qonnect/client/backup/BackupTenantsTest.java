package io.qonnect.client.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BackupTenantsTest {
    private static final Tenant.Quota BASIC = new Tenant.Quota(2, null, null, null, false, null);
    private static final Tenant FALLBACK =
            Tenant.builder(Tenant.DEFAULT, 0).quota(BASIC).build();
    private static final Tenant PLAIN =
            Tenant.builder("plain", 0).clusters(List.of("edge")).quota(BASIC).build();
    private static final Tenant SHOP = new Tenant(
            "shop",
            0,
            false,
            List.of("edge"),
            List.of(),
            List.of(),
            new Tenant.Quota(2, null, null, 1L << 30, true, 10),
            Map.of("priorityClasses", List.of("high")),
            "hub/main",
            false,
            false);

    private static String backup(Tenant... tenants) {
        FederationView view = new FederationView();
        for (Tenant tenant : tenants) {
            view.accept(TopicRecord.withoutHeaders(Topics.TENANTS, 0, 0, 0, tenant.namespace(), Json.bytes(tenant)));
        }
        return Backup.of(view).text();
    }

    @Test
    void keepsEveryFieldAndTheOwner() {
        assertThat(Backup.parse(backup(FALLBACK, PLAIN, SHOP)).tenants()).containsExactly(FALLBACK, PLAIN, SHOP);
    }

    @Test
    void anEarlierReleaseFindsOnlyWhatItCanRead() throws IOException {
        JsonNode known = Json.mapper().readTree(backup(FALLBACK, PLAIN, SHOP)).path("tenants");

        assertThat(known.findValuesAsText("name")).containsExactly("plain", "shop");
        assertThat(known.at("/1/spec")).isEqualTo(known.at("/0/spec"));
        assertThat(backup(PLAIN)).doesNotContain("extendedTenants");
    }
}
