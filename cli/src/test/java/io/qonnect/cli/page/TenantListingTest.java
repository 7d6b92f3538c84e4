package io.qonnect.cli.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.status.TenantStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import org.junit.jupiter.api.Test;

class TenantListingTest {
    private final FederationView view = new FederationView();
    private long offset;

    @Test
    void keepsTheReleasedColumnsInTheirPlaces() {
        List<String> released = List.of("TENANT", "COMPONENTS", "CPU", "MEMORY", "CLUSTERS", "HOSTS", "KINDS");

        assertThat(ResourceListings.TENANTS.titles(true).subList(0, 7)).isEqualTo(released);
        assertThat(ResourceListings.TENANTS.titles(false).subList(0, 6)).isEqualTo(released.subList(0, 6));
    }

    @Test
    void listsTheDefaultAndEachNamespaceUnderIt() {
        limit(Tenant.DEFAULT, new Tenant.Quota(10, null, null, 5L << 30, false, null));
        limit("shop", new Tenant.Quota(null, 8000L, null, null, true, null));
        publishClaim("blog");
        publishClaim("shop");

        assertThat(TenantStatus.all(view))
                .extracting(status -> String.join(
                        "|", ResourceListings.TENANTS.lines(status, false).get(0)))
                .containsExactly(
                        "blog|1 of 10|0|0|all|-|2Gi of 5Gi|no|default",
                        "default.tenant|10 each|-|-|all|-|5Gi each|no|own",
                        "shop|1|0 of 8|0|all|-|2Gi|yes|own");
    }

    private void limit(String name, Tenant.Quota quota) {
        put(Topics.TENANTS, name, Tenant.builder(name, offset).quota(quota).build());
    }

    private void publishClaim(String name) {
        String document = """
                {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: %s}, spec: {components: [{name: db, manifests: [
                 {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}]}]}}""".formatted(name);
        put(
                Topics.APPLICATIONS,
                name + "/" + name,
                ApplicationReader.read(document.getBytes(UTF_8)).orElseThrow().wish(offset));
    }

    private void put(String topic, String key, Object value) {
        view.accept(new TopicRecord(topic, 0, offset++, 0, key, Json.bytes(value), null, false));
    }
}
