package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.ObjectAction;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.kb.report.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ObjectEventTest {
    private final DocumentLead shop = new DocumentLead();

    @BeforeEach
    void webServes() {
        shop.publish(spec("", component("web", "", deployment("web"))), "web a=0.9");
        shop.lead.settle();
        shop.lead.events.clear();
    }

    @Test
    void eachActionAndEachUndoneWorkIsOneEvent() {
        var first =
                new ObjectAction(ObjectAction.Kind.Deleted, "ConfigMap/one", Instant.EPOCH, "ConfigMap one is deleted");
        var second = new ObjectAction(
                ObjectAction.Kind.Retained, "PersistentVolumeClaim/two", Instant.EPOCH, "two is retained");

        shop.reports("web", "a", report -> report.withActions(List.of(first)).withNotes(noAddress("for 30 s")));
        shop.reports(
                "web", "a", report -> report.withActions(List.of(first, second)).withNotes(noAddress("for 60 s")));

        assertThat(shop.lead.eventCodes()).containsExactly("ObjectDeleted", "WorkNotDone", "ClaimRetained");
        assertThat(shop.lead.events.get(0).message()).isEqualTo("web in a: ConfigMap one is deleted");
    }

    @Test
    void expiredClaimIsAnEventAndARestoredOneIsNot() {
        retains(List.of(
                new ExpiringClaim(LeadFixture.APP, "expired", Instant.EPOCH),
                new ExpiringClaim(LeadFixture.APP, "restored", Instant.EPOCH.plus(Duration.ofDays(1)))));

        retains(List.of());

        assertThat(shop.lead.events)
                .singleElement()
                .extracting(Event::message)
                .asString()
                .contains("PersistentVolumeClaim expired in a is deleted");
    }

    private static List<ObjectNote> noAddress(String time) {
        return List.of(
                new ObjectNote(ObjectNote.Kind.NoAddress, "Service/web", "Service web has had no address " + time));
    }

    private void retains(List<ExpiringClaim> claims) {
        shop.lead.report(
                "a",
                Report.of(
                        shop.lead.incarnation("a"),
                        shop.lead.next("a"),
                        Heartbeat.builder(250).build(),
                        claims));
    }
}
