package io.qonnect.it.lead;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.client.etcd.EtcdHttpClient;
import io.qonnect.client.etcd.EtcdInspector;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsTools
class LeaseIT {
    private static final Duration TTL = Contenders.TTL;

    @TempDir
    Path folder;

    private Etcd etcd;
    private final Contenders contenders = new Contenders();

    @BeforeEach
    void start() {
        etcd = Etcd.start(
                "etcd", ExternalToolProvider.ofUser().etcd(ProgressListener.SILENT), folder, Etcd.Options.TEST);
    }

    @AfterEach
    void stop() {
        etcd.resume();
        contenders.close();
        etcd.close();
    }

    private LeaseRecorder contender(String name) {
        return contenders.start(name, etcd.endpoint());
    }

    /**
     * The next replica must take over when the lead stops. The lease's TTL is so long that neither expiry nor polling
     * can cause the takeover in time, so the test passes only if the watch on the leader key works.
     */
    @Test
    void passesToNextWithHigherEpochOnStop() {
        Duration ttl = Duration.ofMinutes(5);
        LeaseRecorder first = contenders.start("lead-1", ttl, etcd.endpoint());
        await().until(first::leads);
        LeaseRecorder second = contenders.start("lead-2", ttl, etcd.endpoint());
        second.lease().contended().join();
        assertThat(second.epochs()).isEmpty();

        first.lease().close();
        await().until(second::leads);

        assertThat(second.epochs().get(0)).isGreaterThan(first.epochs().get(0));
    }

    /**
     * A standby must notice a deletion of the leader key that happens after the standby has read the key, but before
     * its watch has started in the background.
     */
    @Test
    void passesToNextThatHasJustReadTheKey() {
        Duration ttl = Duration.ofMinutes(10);
        LeaseRecorder leader = contenders.start("lead-0", ttl, etcd.endpoint());
        await().until(leader::leads);
        for (int i = 1; i <= 20; i++) {
            LeaseRecorder next = contenders.start("lead-" + i, ttl, etcd.endpoint());
            next.lease().contended().join();

            leader.lease().close();

            await().pollDelay(Duration.ZERO).until(next::leads);
            leader = next;
        }
    }

    @Test
    void listsStandbyUntilItLeads() {
        EtcdHttpClient gateway = new EtcdHttpClient(etcd.endpoint());
        LeaseRecorder first = contender("lead-1");
        await().until(first::leads);
        contender("lead-2");
        await().untilAsserted(
                        () -> assertThat(EtcdInspector.inspect(gateway, "it").standbys())
                                .isEqualTo(Map.of("lead-2", ProductVersion.CURRENT)));

        first.lease().close();

        await().atMost(TTL.multipliedBy(10))
                .until(() -> EtcdInspector.inspect(gateway, "it").standbys().isEmpty());
    }

    @Test
    void isRenewedPastItsTtl() {
        LeaseRecorder lead = contender("lead-1");
        await().atMost(Duration.ofSeconds(15)).until(() -> lead.renewals() > 15);

        assertThat(lead.epochs()).hasSize(1);
        assertThat(lead.losses()).isEmpty();
        assertThat(lead.mayActUntil() - System.nanoTime())
                .isLessThanOrEqualTo(TTL.toNanos() / 3 * 2)
                .isPositive();
    }

    @Test
    void pausesWhileEtcdIsPaused() {
        LeaseRecorder lead = contender("lead-1");
        await().until(() -> lead.renewals() > 1);

        etcd.pause();
        await().atMost(TTL).until(() -> !lead.leads());
        assertThat(lead.losses()).isEmpty();
        etcd.resume();

        await().atMost(Duration.ofSeconds(10))
                .until(() -> lead.leads() || !lead.losses().isEmpty());
        // Expect one or two epochs: the lease may expire while etcd is paused, or survive because a newly elected etcd
        // leader extends all leases by their full TTL.
        assertThat(lead.epochs()).hasSizeBetween(1, 2);
    }

    @Test
    void isLostWhenKeyIsOverwritten() {
        LeaseRecorder lead = contender("lead-1");
        await().until(lead::leads);

        new EtcdHttpClient(etcd.endpoint()).put("/qonnect/it/leader", "somebody");

        await().atMost(TTL).until(() -> !lead.losses().isEmpty());
        assertThat(lead.losses().get(0)).isEqualTo("another replica holds the leader key");
    }

    @Test
    void passesToNextAfterTtlWhenHolderDies() {
        LeaseRecorder first = contender("lead-1");
        await().until(first::leads);
        LeaseRecorder second = contender("lead-2");
        second.lease().contended().join();

        first.die();

        await().atMost(TTL.plusSeconds(2)).until(second::leads);
    }

    @Test
    void addsBaseToEpochs() {
        new EtcdHttpClient(etcd.endpoint()).put("/qonnect/it/base", "41");
        LeaseRecorder lead = contender("lead-1");
        await().until(lead::leads);
        long before = lead.epochs().get(0);
        assertThat(before).isGreaterThan(42);

        etcd.replaceEmpty();

        await().atMost(Duration.ofSeconds(10)).until(() -> lead.epochs().size() == 2);
        assertThat(lead.losses()).containsExactly("etcd does not know the lease any more");
        assertThat(lead.epochs().get(1)).isLessThan(before);
    }

    @Test
    void respectsBackOff() {
        LeaseRecorder lead = contender("lead-1");
        await().until(lead::leads);
        long gaveUp = System.nanoTime();

        lead.lease().giveUp(lead.epochs().get(0), Duration.ofMillis(700));

        await().until(() -> lead.epochs().size() == 2);
        assertThat(lead.grantedAt() - gaveUp)
                .isGreaterThanOrEqualTo(Duration.ofMillis(700).toNanos());
        assertThat(lead.losses()).isEmpty();
    }

    @Test
    void ignoresEndOfEarlierTerm() {
        LeaseRecorder lead = contender("lead-1");
        await().until(lead::leads);

        lead.lease().giveUp(lead.epochs().get(0) - 1, Duration.ofHours(1));
        int renewals = lead.renewals();

        await().until(() -> lead.renewals() > renewals + 3);
        assertThat(lead.epochs()).hasSize(1);
    }
}
