package io.qonnect.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.ServerLocation;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A network namespace for Kafka, and one for each site, behind a NAT that silently forgets a connection after two idle minutes. */
final class SiteNetwork implements AutoCloseable {
    private final long id = ProcessHandle.current().pid();
    private final String core = "qs" + id;
    private final String subnet = "198.19." + id % 256;
    private final Path folder;
    private final List<String> namespaces = new ArrayList<>(List.of(core));

    SiteNetwork(Path folder) {
        this.folder = folder;
        run("""
        ip netns add %1$s; ip link add %1$s type veth peer name eth0 netns %1$s
        ip address add %2$s.2/30 dev %1$s; ip link set %1$s up
        ip -n %1$s address add %2$s.1/30 dev eth0; ip -n %1$s link set eth0 up; ip -n %1$s link set lo up
        """.formatted(core, subnet));
    }

    ServerLocation kafka() {
        return new ServerLocation(
                subnet + ".1",
                spec -> new ChildProcessSpec(
                        spec.name(), in(core, spec.command()), spec.environment(), spec.log(), false));
    }

    /** Starts an agent that reaches Kafka only through a relay, and its API server directly. */
    void startAgent(ShopFederation shops, String site, Distribution version, PacketRelay line) {
        String own = core + "-" + namespaces.size();
        shops.start(site + "-near", line.end(0, own + "a"), Map.of());
        shops.start(site + "-far", line.end(1, own + "b"), Map.of());
        Operator.eventually(() -> assertThat(run("ip link")).contains(own + "a", own + "b"));
        namespaces.add(own);
        run("""
        ip netns add %1$s; ip link set %1$sa netns %1$s; ip link set %1$sb netns %2$s
        ip -n %2$s address add %3$s.1 peer 192.0.2.%4$d dev %1$sb; ip -n %2$s link set %1$sb addrgenmode none; ip -n %2$s link set %1$sb up
        ip netns exec %1$s sh -ec '
          ip address add 192.0.2.%4$d peer %3$s.1 dev %1$sa; ip link set %1$sa addrgenmode none; ip link set %1$sa up; ip link set lo up
          iptables -t nat -A POSTROUTING -o %1$sa -j MASQUERADE --random
          iptables -A INPUT -i %1$sa -m conntrack --ctstate INVALID -j DROP
          iptables -A OUTPUT -o %1$sa -m conntrack --ctstate INVALID -j DROP
          echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_established
          echo 0 >/proc/sys/net/netfilter/nf_conntrack_tcp_loose'
        """.formatted(own, core, subnet, namespaces.size()));
        int api = URI.create(shops.member(site).apiUrl()).getPort();
        Path socket = folder.resolve(site + ".sock");
        shops.start(
                site + "-api",
                List.of("socat", "UNIX-LISTEN:" + socket + ",fork,backlog=64", "TCP:127.0.0.1:" + api),
                Map.of());
        shops.start(
                site + "-local-api",
                in(
                        own,
                        List.of(
                                "socat",
                                "TCP-LISTEN:" + api + ",bind=127.0.0.1,fork,backlog=64",
                                "UNIX-CONNECT:" + socket)),
                Map.of());
        shops.start(site, in(own, version.agent()), shops.agentSettings(site, "60s"));
    }

    private static List<String> in(String namespace, List<String> command) {
        return Stream.concat(Stream.of("nsenter", "--net=/run/netns/" + namespace), command.stream())
                .toList();
    }

    private String run(String script) {
        return Shell.run(folder.resolve("no-kubeconfig"), script);
    }

    @Override
    public void close() {
        namespaces.forEach(namespace -> run("ip netns delete " + namespace));
    }
}
