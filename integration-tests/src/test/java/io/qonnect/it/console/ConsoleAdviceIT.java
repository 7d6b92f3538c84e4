package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.AdvisedTeams;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page Advice, against a gateway with recorded topics. */
@Tag("slow")
class ConsoleAdviceIT {
    @Test
    void leadsFromTheOverviewToAPreview() throws IOException {
        try (RecordedGateway gateway = AdvisedTeams.gateway();
                Browser browser = new Browser()) {
            gateway.advise();
            browser.driver().executeCdpCommand("Network.enable", Map.of());
            browser.driver()
                    .executeCdpCommand(
                            "Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", "Bearer team")));
            browser.open("http://127.0.0.1:" + gateway.port() + "/");
            browser.click("Allowing the tier cloud saves 96 % of the cost of " + AdvisedTeams.CONFINED);

            browser.awaitText(
                    "details[open]",
                    "set placement " + AdvisedTeams.CONFINED + " --component worker --tier any",
                    "1 component would move",
                    "cloud-cost");
            browser.assertAccessible();
            browser.click("Ask again now");
            browser.awaitText("[aria-label='What if']", "Only for worker", "1 component would move", "--tier any");
            browser.assertAccessible();
            browser.width(375);
            browser.assertAccessible();
            assertThat(browser.errors()).isEmpty();
        }
    }

    @Test
    void keepsMarkupAsText() throws IOException {
        try (RecordedGateway gateway = AdvisedTeams.gateway();
                Browser browser = new Browser()) {
            // an unchecked record, as any Kafka client with the right could write it
            Wish wish = gateway.read(
                    state -> Objects.requireNonNull(state.view().wishes().get(AdvisedTeams.THIRSTY)));
            ApplicationSpec spec = wish.wanted().orElseThrow();
            QosSpec qos = new QosSpec(
                    spec.qos().weights(),
                    spec.qos().algorithm(),
                    List.of(new Constraint("power.node", Constraint.Op.lt, 0, "<b>0</b> W", false, null)),
                    spec.qos().whenUnknown(),
                    List.of());
            gateway.add(
                    Topics.APPLICATIONS,
                    wish.application().toString(),
                    wish.withGeneration(wish.generation() + 100)
                            .withSpec(spec.withQos(qos)
                                    .withComponents(
                                            List.of(spec.components().get(0).withName("second")))));
            gateway.advise();
            browser.driver().executeCdpCommand("Network.enable", Map.of());
            browser.driver()
                    .executeCdpCommand(
                            "Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", "Bearer admin")));
            browser.open("http://127.0.0.1:" + gateway.port() + "/advice");

            browser.awaitText("main", "Dropping the constraint power.node below <b>0</b> W");
            assertThat(browser.errors()).isEmpty();
        }
    }
}
