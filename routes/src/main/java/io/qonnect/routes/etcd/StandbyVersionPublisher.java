package io.qonnect.routes.etcd;

import io.etcd.jetcd.ByteSequence;
import io.qonnect.kb.record.ProductVersion;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the version of a standby replica in an etcd key. Kafka cannot show that version, because a standby writes
 * no records. The key has its own lease, and expires once the replica leads or exits. Not thread safe.
 */
final class StandbyVersionPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyVersionPublisher.class);
    private static final int RENEWALS_PER_LIFETIME = 3;
    private static final long NO_LEASE = 0;

    /**
     * Delay before a failed call is retried. The delay is long, because each failure closes the connection that the
     * election also uses.
     */
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final EtcdLeaseClient calls;
    private final ByteSequence key;
    private final Duration interval;
    private long lease = NO_LEASE;
    private long dueAt = System.nanoTime();

    StandbyVersionPublisher(EtcdLeaseClient calls, ByteSequence key, Duration interval) {
        this.calls = calls;
        this.key = key;
        this.interval = interval;
    }

    /** Writes the key or renews its lease, if that is due. */
    void renewIfDue() {
        long now = System.nanoTime();
        if (now - dueAt < 0) {
            return;
        }
        try {
            if (lease == NO_LEASE || !calls.renew(lease)) {
                long granted = calls.grant(interval.multipliedBy(RENEWALS_PER_LIFETIME));
                calls.put(key, ProductVersion.CURRENT, granted);
                lease = granted;
            }
            dueAt = now + interval.toNanos();
        } catch (EtcdUnavailable e) {
            dueAt = now + RETRY_INTERVAL.toNanos();
            LOG.info(
                    "The version of this standby was not written to etcd; retrying. key={} why={}",
                    key,
                    e.getMessage());
        }
    }
}
