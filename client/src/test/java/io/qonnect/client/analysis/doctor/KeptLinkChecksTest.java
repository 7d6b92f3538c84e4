package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeptLinkChecksTest {
    private static final ComponentSpec WEB = Bookinfo.unconnected().get(0);
    private static final ComponentSpec CALLER =
            WEB.withForeignServices(List.of(new CrossAppServiceRef(new AppKey("bank", "ledger"), "db")));

    private final FederationView view = new FederationView();

    @Test
    void namesTheNewestKeptVersionThatHasALink() {
        put(Topics.TENANTS, Tenant.builder("bank", 1).build());
        put(Topics.APPLICATIONS, version(WEB, 5));
        KeptVersions kept = key -> List.of(version(CALLER, 3), version(CALLER, 4), version(WEB, 5));

        assertThat(FindingStandards.checked(KeptLinkChecks.ofKeptVersions(view, kept)))
                .satisfiesExactly(
                        warning(Area.connections, RunbookEntry.LINK_KEPT, "version 4", "bookinfo", "db.bank"));

        put(Topics.APPLICATIONS, version(CALLER, 6));
        assertThat(FindingStandards.checked(KeptLinkChecks.ofKeptVersions(view, kept)))
                .isEmpty();
    }

    private static Wish version(ComponentSpec component, long generation) {
        return new SpecBuilder().component(component).wish(Bookinfo.KEY, generation);
    }

    private void put(String topic, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, 0, 0, "", Json.bytes(value)));
    }
}
