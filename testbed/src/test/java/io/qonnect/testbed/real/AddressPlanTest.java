package io.qonnect.testbed.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AddressPlanTest {
    private static final AddressPlan PLAN = new AddressPlan(131);

    @Test
    void rangesAreDisjoint() {
        List<AddressPlan> all = AddressPlan.all();
        assertThat(all).hasSizeGreaterThan(100);
        assertThat(all.stream().map(AddressPlan::prefix)).doesNotHaveDuplicates();
        assertDisjoint(all.stream().map(AddressPlan::range).toList());
    }

    @Test
    void separatesCoreAndClusters() {
        assertThat(PLAN.range()).hasToString("10.131.0.0/16");
        assertThat(PLAN.core()).isEqualTo("10.131.0.1");
        List<Subnet> ranges = new ArrayList<>(List.of(Subnet.parse("10.131.0.0/20")));
        IntStream.range(0, AddressPlan.CLUSTERS)
                .forEach(i -> ranges.add(PLAN.cluster(i).range()));
        assertDisjoint(ranges);
        assertThat(ranges).allMatch(PLAN.range()::overlaps);
    }

    @Test
    void separatesNodesServicesAndPods() {
        ClusterAddresses cluster = PLAN.cluster(1);
        List<Subnet> parts = new ArrayList<>(List.of(cluster.services(), Subnet.parse(cluster.control())));
        for (int node = 0; node < ClusterAddresses.NODES; node++) {
            parts.add(Subnet.parse(cluster.node(node)));
            parts.add(cluster.pods(node));
        }
        assertDisjoint(parts);
        assertThat(parts).allMatch(cluster.range()::overlaps);
    }

    @Test
    void rejectsTooManyClustersAndNodes() {
        assertThatThrownBy(() -> PLAN.cluster(AddressPlan.CLUSTERS)).hasMessageContaining("15 clusters");
        assertThatThrownBy(() -> PLAN.cluster(0).node(ClusterAddresses.NODES)).hasMessageContaining("14");
    }

    @Test
    void detectsRangesRoutedByHost() {
        List<Subnet> routed = VirtualNodeNetwork.routed("""
                default via 192.0.2.1 dev eth0
                0.0.0.0/1 via 10.9.0.1 dev tun0
                10.128.0.0/15 via 10.9.0.1 dev tun0
                unreachable 10.140.0.0/16
                local 127.0.0.1 dev lo table local proto kernel scope host src 127.0.0.1
                """);
        assertThat(routed)
                .extracting(Subnet::toString)
                .containsExactly("10.128.0.0/15", "10.140.0.0/16", "127.0.0.1/32");
        assertThat(new AddressPlan(129).range().overlaps(routed.get(0))).isTrue();
        assertThat(new AddressPlan(130).range().overlaps(routed.get(0))).isFalse();
    }

    private static void assertDisjoint(List<Subnet> subnets) {
        for (int i = 0; i < subnets.size(); i++) {
            for (int j = 0; j < i; j++) {
                assertThat(subnets.get(i).overlaps(subnets.get(j)))
                        .as("%s and %s", subnets.get(i), subnets.get(j))
                        .isFalse();
            }
        }
    }
}
