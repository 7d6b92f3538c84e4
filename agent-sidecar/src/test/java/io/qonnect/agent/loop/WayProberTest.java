package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.link.MultiClusterServiceState;
import io.qonnect.agent.link.ReachabilityProber;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WayProberTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final String OLD = "10.2.0.5";
    private static final String NEW = "198.51.100.7";

    private final SimulatedThreads threads = new SimulatedThreads();
    private final Set<String> open = new HashSet<>(Set.of(OLD + ":80"));
    private final List<String> tried = new ArrayList<>();
    private final List<Links> applied = new ArrayList<>();
    private final List<AppKey> reported = new ArrayList<>();
    private MultiClusterServiceState clusterSet = MultiClusterServiceState.UNREAD;
    private long seq;

    private final ReachabilityProber ways = new ReachabilityProber(
            threads,
            task -> threads.later(1, task),
            new ReachabilityProber.NetworkAccess() {
                @Override
                public boolean accepts(String address, int port) {
                    tried.add(address);
                    return open.contains(address + ":" + port);
                }

                @Override
                public MultiClusterServiceState clusterSet() {
                    return clusterSet;
                }
            },
            applied::add,
            reported::add);

    private void accept(String object) {
        JsonNode json = Json.tryRead(object.replace('\'', '"').getBytes(StandardCharsets.UTF_8), JsonNode.class)
                .orElseThrow();
        ways.accept(TestRecords.links(SHOP, new Stamp(1, ++seq), List.of(), List.of(json)));
    }

    private void leadTo(boolean balancer, String protocol, String... addresses) {
        accept("""
            {'apiVersion': 'discovery.k8s.io/v1', 'kind': 'EndpointSlice',
             'metadata': {'labels': {'kubernetes.io/service-name': 'api'%s}},
             'ports': [{'port': 80, 'protocol': '%s'}, {'port': 90, 'protocol': '%2$s'}], 'endpoints': [%s]}""".formatted(
                        balancer ? ", 'qonnect.io/load-balancer': 'true'" : "",
                        protocol,
                        Stream.of(addresses)
                                .map(address -> "{'addresses': ['" + address + "']}")
                                .collect(Collectors.joining(","))));
    }

    private List<String> called() {
        return applied.getLast().objects().stream()
                .flatMap(slice -> slice.path("endpoints").valueStream())
                .map(endpoint -> endpoint.at("/addresses/0").asText())
                .toList();
    }

    private ServiceEndpoints report() {
        return ways.addTo(Map.of(), SHOP).getOrDefault("api", ServiceEndpoints.NONE);
    }

    @Test
    void keepsOldEndpointsUntilTheLoadBalancerAcceptsConnections() {
        leadTo(false, "TCP", OLD);
        leadTo(true, "TCP", NEW);
        assertThat(report().closed()).containsExactly(NEW);
        threads.pass(90_000);
        assertThat(applied).noneMatch(links -> links.objects().toString().contains(NEW));

        open.add(NEW + ":80");
        threads.pass(4_000);
        assertThat(called()).containsExactly(NEW);
        assertThat(report().closed()).isEmpty();

        tried.clear();
        threads.pass(60_000);
        assertThat(tried).isEmpty();
    }

    @Test
    void givesUpOldEndpointsThatAcceptNothing() {
        leadTo(false, "TCP", OLD);
        leadTo(true, "TCP", NEW);
        threads.pass(10_000);

        open.clear();
        threads.pass(4_000);

        assertThat(called()).containsExactly(NEW);
        assertThat(report().closed()).containsExactly(NEW);
    }

    @Test
    void firstEndpointsAreWrittenAtOnce() {
        leadTo(true, "TCP", NEW);

        assertThat(called()).containsExactly(NEW);
        assertThat(report().closed()).containsExactly(NEW);
    }

    @Test
    void usesOnlyTheOpenAddressesOfALoadBalancer() {
        open.add(NEW + ":90");
        leadTo(true, "TCP", NEW, "198.51.100.8");
        threads.pass(10);

        assertThat(called()).containsExactly(NEW);
    }

    @Test
    void triesNeitherPodsNorUdpPorts() {
        leadTo(false, "TCP", OLD);
        leadTo(true, "UDP", NEW);
        threads.pass(10_000);

        assertThat(tried).isEmpty();
        assertThat(called()).containsExactly(NEW);
    }

    @Test
    void staleLinksDoNotComeBackWithAResult() {
        leadTo(true, "TCP", NEW);
        ways.accept(TestRecords.links(SHOP, new Stamp(0, 9), List.of(), List.of()));
        threads.pass(10);

        assertThat(called()).containsExactly(NEW);
    }

    @Test
    void importCountsAsMissingUntilItIsRead() {
        accept("{'metadata': {'name': 'api'}, 'spec': {'externalName': 'api.shop.svc.clusterset.local'}}");
        assertThat(report().importedFrom()).isEmpty();
        threads.pass(10_000);

        clusterSet = new MultiClusterServiceState(Map.of("shop/api", List.of("b")), Map.of());
        reported.clear();
        threads.pass(6_000);

        assertThat(report().importedFrom()).containsExactly("b");
        assertThat(reported).contains(SHOP);
    }
}
