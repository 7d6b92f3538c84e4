package io.qonnect.client.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FederationValuesTest {
    private static JsonNode yaml(String text) {
        return StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }

    private static ChartValues after(String earlier, String given) {
        return FederationValues.of("local", yaml(earlier), new ChartValues().merge(yaml(given)), null);
    }

    @Test
    void optionsWinOverEarlierValuesAndThoseOverRecommendedOnes() {
        ChartValues values = after(
                "{control: {cloudEstimates: false, gateway: {login: oidc}}, agent: {claimRetention: 1h}}",
                "{agent: {claimRetention: 2h}}");
        assertThat(Stream.of("control.cloudEstimates", "control.sealing.enabled", "agent.claimRetention")
                        .map(path -> values.get(path).asText()))
                .containsExactly("false", "true", "2h");
    }

    @ParameterizedTest
    @CsvSource({"'{}', true", "'{console: {enabled: false}}', false"})
    void theConsoleIsAsItWasAfterSingleSignOnIsUndone(String first, boolean enabled) {
        String withLogin =
                after(first, "{control: {gateway: {login: oidc}}}").json().toString();

        assertThat(after(withLogin, "{control: {gateway: {login: kubernetes}}}")
                        .get("console.enabled")
                        .asBoolean())
                .isEqualTo(enabled);
    }

    @ParameterizedTest
    @CsvSource({"LoadBalancer, kafka.example.org", "NodePort, ''"})
    void theAddressStaysUnlessTheKindOfServiceChanges(String type, String host) {
        assertThat(after("{kafka: {external: {host: kafka.example.org}}}", "{kafka: {external: {type: " + type + "}}}")
                        .get(BundledBroker.HOST)
                        .asText())
                .isEqualTo(host);
    }

    @Test
    void refusesWhatWouldLoseTheFederation() {
        assertThatThrownBy(() -> after("{kafka: {storage: ''}}", "{}")).hasMessageContaining("would lose");
        assertThatThrownBy(() -> after("{agent: {cluster: paris}}", "{}")).hasMessageContaining("cannot be renamed");
        assertThatThrownBy(() -> FederationValues.of(
                        "local", yaml("{}"), new ChartValues(), new OwnKafka("other:9092", Map.of(), false)))
                .hasMessageContaining("would remove");
    }
}
