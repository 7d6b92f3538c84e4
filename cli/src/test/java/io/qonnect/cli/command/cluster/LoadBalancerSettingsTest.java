package io.qonnect.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.admission.cluster.ClusterReader;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.changes.input.ConnectivityHints;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.link.LoadBalancerSettings;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests how {@code join} and {@code set cluster} declare the load balancer settings of a cluster. */
class LoadBalancerSettingsTest {
    private static ClusterRegistration join(String options) {
        JoinCommand join = new JoinCommand();
        new CommandLine(join).parseArgs(("gke --tier cloud " + options).split(" ", -1));
        return join.registration();
    }

    @Test
    void joinDeclaresThemAndSetClusterTakesThemBack() {
        ClusterRegistration joined = join(
                "--expose load-balancer --load-balancer-class example.com/lb"
                        + " --load-balancer-annotation example.com/tags=a=b,c --load-balancer-source-ranges 10.0.0.0/8,2001:db8::/32");

        assertThat(ClusterReader.read("gke", Json.bytes(joined))
                        .orElseThrow()
                        .connectivityOrNone()
                        .loadBalancer())
                .isEqualTo(new LoadBalancerSettings(
                        Map.of("example.com/tags", "a=b,c"), "example.com/lb", List.of("10.0.0.0/8", "2001:db8::/32")));
        assertThat(ClusterRegistrationEditor.apply(
                        joined,
                        Map.of(
                                "load-balancer.class",
                                "",
                                "load-balancer.source-ranges",
                                "",
                                "load-balancer.annotation.example.com/tags",
                                "")))
                .isEqualTo(join("--expose load-balancer"));
        assertThat(Json.text(join("--expose load-balancer"))).doesNotContain("loadBalancer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1", "10.0.0.0/33", "10.0.0.256/8", "example.org/8", "1:::2/64", "::/129"})
    void refusesAMalformedRange(String range) {
        assertThatThrownBy(() -> join("--load-balancer-source-ranges " + range))
                .hasMessageContaining("has \"" + range + "\"; it must be an address with a prefix length");
    }

    @Test
    void registrationOfAnotherWriterIsCheckedToo() {
        String record = """
            name: gke
            tier: cloud
            connectivity:
              loadBalancer: {annotations: {"a b": c}, class: "x y", sourceRanges: [all], sourceRange: []}
            """;

        assertThat(ClusterReader.read("gke", record.getBytes(StandardCharsets.UTF_8))
                        .sentences())
                .hasSize(4)
                .allMatch(sentence -> sentence.contains("connectivity.loadBalancer."));
    }

    @Test
    void joinNamesTheDefinitionsThatIstioDoesNotInstall() {
        assertThat(ConnectivityHints.definitions(join("--connectivity istio").connectivityOrNone(), null))
                .get()
                .asString()
                .contains("the Gateway API");
        assertThat(ConnectivityHints.definitions(
                        join("--connectivity istio-multicluster").connectivityOrNone(), null))
                .get()
                .asString()
                .contains("ServiceExport");
        assertThat(ConnectivityHints.definitions(join("--expose nodes").connectivityOrNone(), null))
                .isEmpty();
    }
}
