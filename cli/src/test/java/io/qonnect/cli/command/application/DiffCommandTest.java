package io.qonnect.cli.command.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.versions.SpecDiffGenerator;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiffCommandTest {
    private final FederationView view = new FederationView();

    @Test
    void unchangedFileDiffersOnlyAfterTheClustersOfItsTenantChange() {
        Application file = new Application(Bookinfo.KEY, Bookinfo.spec().build());
        Application stored = allow(1, "fog-cost").restrictToClusters(file);
        view.accept(TopicRecord.withoutHeaders(
                Topics.APPLICATIONS, 0, 0, 0, "bookinfo/bookinfo", Json.bytes(stored.wish(2))));
        assertThat(new DiffCommand().ofFile(view, file)).isEmpty();

        allow(3, "fog-energy");
        assertThat(new DiffCommand().ofFile(view, file)).contains("fog-cost", "fog-energy");
    }

    @Test
    void previewOfARollbackKeepsTheClustersOfTheTenant() {
        Application earlier = new Application(Bookinfo.KEY, Bookinfo.spec().build());
        Application stored = allow(1, "fog-cost").restrictToClusters(earlier);

        assertThat(RollbackCommand.diff(view, SpecDiffGenerator.Side.of(2, stored.spec()), 0, earlier))
                .isEmpty();
    }

    private Tenant allow(long offset, String cluster) {
        Tenant tenant =
                Tenant.builder("bookinfo", offset).clusters(List.of(cluster)).build();
        view.accept(TopicRecord.withoutHeaders(Topics.TENANTS, 0, offset, 0, "bookinfo", Json.bytes(tenant)));
        return tenant;
    }
}
