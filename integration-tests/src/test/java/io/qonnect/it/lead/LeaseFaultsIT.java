package io.qonnect.it.lead;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.etcd.EtcdHttpClient;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.network.ProxyDirection;
import io.qonnect.testbed.network.TcpProxy;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks who leads when etcd or the connection to it fails. */
@NeedsTools
class LeaseFaultsIT {
    private static final Duration TTL = Contenders.TTL;
    private static final Duration SOON = Duration.ofSeconds(15);

    @TempDir
    Path folder;

    private final Contenders contenders = new Contenders();
    private final List<Etcd> etcds = new ArrayList<>();
    private final List<TcpProxy> proxies = new ArrayList<>();

    @AfterEach
    void stop() {
        proxies.forEach(TcpProxy::heal);
        contenders.close();
        proxies.forEach(TcpProxy::close);
        etcds.forEach(Etcd::close);
    }

    private String one(Etcd.Options options) {
        etcds.add(Etcd.start("etcd", ExternalToolProvider.ofUser().etcd(ProgressListener.SILENT), folder, options));
        return etcds.get(0).endpoint();
    }

    private String[] three() {
        etcds.addAll(
                Etcd.start(3, ExternalToolProvider.ofUser().etcd(ProgressListener.SILENT), folder, Etcd.Options.TEST));
        return etcds.stream().map(Etcd::endpoint).toArray(String[]::new);
    }

    private TcpProxy before(String endpoint) {
        TcpProxy proxy = TcpProxy.to(URI.create(endpoint).getPort());
        proxies.add(proxy);
        return proxy;
    }

    private static String through(TcpProxy proxy) {
        return "http://127.0.0.1:" + proxy.port();
    }

    @Test
    void isolatedLeadStopsBeforeAnotherLeads() {
        String etcd = one(Etcd.Options.TEST);
        TcpProxy proxy = before(etcd);
        LeaseRecorder first = contenders.start("lead-1", through(proxy));
        await().until(first::leads);
        LeaseRecorder second = contenders.start("lead-2", etcd);
        second.lease().contended().join();

        proxy.cut();
        await().atMost(SOON).until(second::leads);
        assertThat(first.mayActUntil() - second.grantedAt())
                .as("how long both led, ns")
                .isNegative();
        proxy.heal();

        await().atMost(SOON).until(() -> !first.losses().isEmpty());
        assertThat(first.epochs()).hasSize(1);
        assertThat(second.leads()).isTrue();
    }

    @Test
    void recoversFromLostCampaignResponse() {
        String etcd = one(Etcd.Options.TEST);
        TcpProxy proxy = before(etcd);
        proxy.applyFault(ProxyDirection.toServer, (bytes, arrivedNanos, on) -> {
            // Drop etcd's response to the campaign request, which is the only request that contains the field "name".
            if (new String(bytes, StandardCharsets.ISO_8859_1).contains("\"name\"")) {
                proxy.cut(ProxyDirection.toClient);
            }
            on.write(bytes);
        });
        LeaseRecorder first = contenders.start("lead-1", through(proxy));
        EtcdHttpClient keys = new EtcdHttpClient(etcd);
        await().atMost(SOON).until(() -> keys.get("/qonnect/it/leader").isPresent());
        LeaseRecorder second = contenders.start("lead-2", etcd);
        second.lease().contended().join();
        assertThat(first.epochs()).as("it does not know of its victory").isEmpty();
        proxy.heal();

        await().atMost(SOON).until(() -> first.leads() || second.leads());
        boolean won = first.leads();
        assertThat(won).isNotEqualTo(second.leads());
        LeaseRecorder winner = won ? first : second;
        int renewals = winner.renewals();
        await().atMost(SOON).until(() -> winner.renewals() > renewals + 5);
        assertThat(first.epochs().size() + second.epochs().size()).isEqualTo(1);
    }

    @Tag("slow")
    @Test
    void lossOfOneEtcdMemberEndsAtMostOneTerm() {
        LeaseRecorder lead = contenders.start("lead-1", three());
        await().atMost(SOON).until(lead::leads);

        for (Etcd etcd : etcds) {
            int terms = lead.epochs().size();
            etcd.kill();
            int renewals = lead.renewals();
            await().atMost(SOON).until(() -> lead.leads() && lead.renewals() > renewals + 3);
            assertThat(lead.epochs().size()).as(etcd.name() + " was killed").isLessThanOrEqualTo(terms + 1);
            etcd.restart();
        }
        assertThat(lead.epochs()).isSorted().doesNotHaveDuplicates();
    }

    @Tag("slow")
    @Test
    void hasLeaderOnlyWithEtcdQuorum() {
        String[] endpoints = three();
        LeaseRecorder first = contenders.start("lead-1", endpoints);
        await().atMost(SOON).until(first::leads);
        LeaseRecorder second = contenders.start("lead-2", endpoints);
        second.lease().contended().join();

        etcds.get(0).kill();
        etcds.get(1).kill();
        await().atMost(TTL.plusSeconds(1)).until(() -> !first.leads());
        assertThat(second.leads()).isFalse();
        etcds.get(0).restart();

        await().atMost(SOON).until(() -> first.leads() || second.leads());
        assertThat(first.leads()).isNotEqualTo(second.leads());
    }

    /**
     * Checks that a lead limits its retries when etcd has lost its quorum. The remaining etcd member refuses each
     * request at once, so the test counts the connections that the retries open.
     */
    @Test
    void limitsRetriesWithoutQuorum() {
        TcpProxy proxy = before(three()[2]);
        AtomicInteger connections = new AtomicInteger();
        proxy.applyFault(ProxyDirection.toServer, (bytes, arrivedNanos, on) -> {
            if (new String(bytes, StandardCharsets.ISO_8859_1).startsWith("PRI * HTTP/2.0")) {
                connections.incrementAndGet();
            }
            on.write(bytes);
        });
        LeaseRecorder lead = contenders.start("lead-1", through(proxy));
        await().atMost(SOON).until(lead::leads);

        etcds.get(0).kill();
        etcds.get(1).kill();
        await().atMost(SOON).until(() -> !lead.leads());

        int before = connections.get();
        await().during(TTL).atMost(TTL.plusSeconds(1)).until(() -> connections.get() - before < 50);
        assertThat(connections).hasValueGreaterThan(before);
    }

    @Tag("slow")
    @Test
    void fullEtcdKeepsLeaderButElectsNone() {
        String etcd = one(Etcd.Options.TEST.quota(16 << 20));
        EtcdHttpClient keys = new EtcdHttpClient(etcd);
        LeaseRecorder lead = contenders.start("lead-1", etcd);
        await().atMost(SOON).until(lead::leads);

        fill(keys);

        assertThat(keys.alarms().at("/alarms/0/alarm").asText()).isEqualTo("NOSPACE");
        int renewals = lead.renewals();
        await().atMost(SOON).until(() -> lead.renewals() > renewals + 8);
        assertThat(lead.epochs()).hasSize(1);
        LeaseRecorder standby = contenders.start("lead-2", etcd);
        standby.lease().contended().join();
        lead.lease().close();
        await().during(TTL).atMost(TTL.plusSeconds(1)).until(() -> !standby.leads());
    }

    private static void fill(EtcdHttpClient keys) {
        String mebibyte = "x".repeat(1 << 20);
        try {
            for (int i = 0; i < 100; i++) {
                keys.put("/other/" + i, mebibyte);
            }
        } catch (RequestFailed full) {
            return;
        }
        throw new AssertionError("it took 100 MiB");
    }
}
