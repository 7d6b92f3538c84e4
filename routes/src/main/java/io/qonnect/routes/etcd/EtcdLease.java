package io.qonnect.routes.etcd;

import io.etcd.jetcd.KeyValue;
import io.qonnect.connections.etcd.EtcdConnectionSettings;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.leadership.LeaseGuard;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lease of one replica in etcd. While no replica leads, this replica campaigns for leadership. While this replica
 * leads, it renews the lease five times per time to live (TTL).
 *
 * <p>The etcd key that names the leader is watched, and also read once per TTL. A standby reads the key four times per
 * TTL while it has no watch or etcd does not answer.
 *
 * <p>Correctness does not depend on callbacks, watches or the wall clock; a watch only wakes the lease thread earlier.
 * All work happens on that thread; the public methods may be called from any thread.
 */
public final class EtcdLease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdLease.class);

    private final String name;
    private final Duration ttl;
    private final EtcdKeys keys;
    private final EtcdLeaseClient calls;
    private final StandbyVersionPublisher standby;
    private final LeaseListener listener;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "lease"));
    private final CompletableFuture<Boolean> contended = new CompletableFuture<>();

    // accessed only by the lease thread
    private @Nullable HeldLease heldLease;
    private long noCampaignUntil = System.nanoTime();
    private int watched = -1;
    private @Nullable ScheduledFuture<?> next;
    private boolean closed;

    /**
     * Whether another replica leads and a watch will report the deletion of its etcd key. While this is true, the key
     * is polled less often.
     */
    private boolean awaitsDeletion;

    private String lastWarning = "";

    /**
     * The etcd lease that this replica holds as the leader.
     *
     * @param lease id of the lease in etcd
     * @param renewAt the {@link System#nanoTime} at which to renew the lease
     * @param readAt the {@link System#nanoTime} at which to check that the leader key still belongs to this lease
     */
    private record HeldLease(long lease, long epoch, LeaseGuard guard, long renewAt, long readAt) {

        HeldLease withReadAt(long nanos) {
            return new HeldLease(lease, epoch, guard, renewAt, nanos);
        }
    }

    /**
     * Creates a lease that does not campaign yet.
     *
     * @param etcd addresses and credentials of etcd
     * @param systemId id of the installation
     * @param name name of this replica, for display
     * @param ttl time to live; whole seconds, at least 1
     */
    public EtcdLease(EtcdConnectionSettings etcd, String systemId, String name, Duration ttl, LeaseListener listener) {
        this.name = name;
        this.ttl = ttl;
        this.listener = listener;
        keys = new EtcdKeys(systemId);
        calls = new EtcdLeaseClient(etcd, ttl.dividedBy(5));
        standby = new StandbyVersionPublisher(calls, keys.standby(name), ttl);
    }

    /**
     * Makes a few trial calls to etcd, so that connecting and class loading do not slow down the first election. Does
     * not try to become the lead. Failures are only logged.
     */
    public void warmUp() {
        thread.execute(() -> {
            try {
                calls.get(keys.leader());
                calls.revoke(calls.grant(ttl));
            } catch (EtcdUnavailable e) {
                warnOnce(e.getMessage());
            }
        });
    }

    /** Joins the leader election. From now on, this replica tries to acquire the lease whenever there is no leader. */
    public void start() {
        thread.execute(this::step);
    }

    /**
     * Returns a future that completes once this replica has taken part in the leader election: it has either tried to
     * become the leader, or found that there already is one.
     */
    public CompletableFuture<Boolean> contended() {
        return contended;
    }

    /**
     * Resigns as the leader by revoking the lease.
     *
     * @param epoch the leader epoch to end. The call is ignored if this replica now holds the lease for another epoch
     * @param campaignBackoff how long to stay out of the election, so that another replica can win
     */
    public void giveUp(long epoch, Duration campaignBackoff) {
        thread.execute(() -> {
            HeldLease currentLease = heldLease;
            boolean ofAnotherTerm = currentLease != null && currentLease.epoch != epoch;
            if (closed || ofAnotherTerm) {
                return;
            }
            heldLease = null;
            noCampaignUntil = System.nanoTime() + campaignBackoff.toNanos();
            if (currentLease != null) {
                revoke(currentLease.lease);
            }
            schedule(campaignBackoff.toNanos());
        });
    }

    /** Revokes the lease and stops. Returns when etcd has answered, or after one second. */
    @Override
    public void close() {
        if (thread.isShutdown()) {
            return;
        }
        CompletableFuture<Void> done = CompletableFuture.runAsync(this::end, thread);
        thread.shutdown();
        try {
            done.get(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("The lease could not be revoked; it will expire. why={}", e.toString());
        }
    }

    private void end() {
        closed = true;
        if (next != null) {
            next.cancel(false);
        }
        HeldLease currentLease = heldLease;
        heldLease = null;
        if (currentLease != null) {
            revoke(currentLease.lease);
        }
        calls.close();
    }

    private void step() {
        if (closed) {
            return;
        }
        awaitsDeletion = false;
        long now = System.nanoTime();
        try {
            if (heldLease != null) {
                hold(heldLease, now);
            } else if (now - noCampaignUntil >= 0) {
                contend();
            }
        } catch (EtcdUnavailable e) {
            warnOnce(e.getMessage());
        } catch (RuntimeException | Error e) {
            // keep the loop running after any failure, such as a thread that cannot be created: otherwise this replica
            // would look healthy but never campaign again
            LOG.error("The lease loop continues after an unexpected failure.", e);
        }
        scheduleNext();
    }

    private void scheduleNext() {
        long now = System.nanoTime();
        HeldLease currentLease = heldLease;
        long delay = currentLease != null
                ? Math.min(currentLease.renewAt, currentLease.readAt) - now
                : Math.max(awaitsDeletion ? ttl.toNanos() : ttl.toNanos() / 4, noCampaignUntil - now);
        schedule(Math.max(0, delay));
    }

    private void schedule(long delayNanos) {
        if (next != null) {
            next.cancel(false);
        }
        if (!closed) {
            next = thread.schedule(this::step, delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void hold(HeldLease currentLease, long now) throws EtcdUnavailable {
        if (now - currentLease.renewAt >= 0) {
            renew(currentLease);
        } else if (now - currentLease.readAt >= 0) {
            heldLease = currentLease.withReadAt(now + ttl.toNanos() / 4);
            EtcdLeaseClient.GetResult leader = calls.read(keys.leader());
            Optional<KeyValue> key = leader.value();
            if (key.map(KeyValue::getLease).orElse(0L) != currentLease.lease) {
                lose(currentLease, key.isEmpty() ? "the leader key is gone" : "another replica holds the leader key");
            } else {
                watch(leader.revision());
                heldLease = currentLease.withReadAt(now + ttl.toNanos());
            }
        }
    }

    private void renew(HeldLease currentLease) throws EtcdUnavailable {
        long sentAt = System.nanoTime();
        heldLease = new HeldLease(
                currentLease.lease,
                currentLease.epoch,
                currentLease.guard,
                currentLease.guard.nextAttempt(sentAt),
                currentLease.readAt);
        if (!calls.renew(currentLease.lease)) {
            lose(currentLease, "etcd does not know the lease any more");
            return;
        }
        LeaseGuard guard = currentLease.guard.renewed(sentAt);
        heldLease = new HeldLease(
                currentLease.lease, currentLease.epoch, guard, guard.nextRenewal(sentAt), currentLease.readAt);
        lastWarning = "";
        listener.renewed(guard.mayActUntil());
    }

    private void lose(HeldLease currentLease, String why) {
        heldLease = null;
        LOG.info("The lease was lost. epoch={} why={}", currentLease.epoch, why);
        listener.lost(why);
        revoke(currentLease.lease);
    }

    private void contend() throws EtcdUnavailable {
        EtcdLeaseClient.GetResult leader = calls.read(keys.leader());
        if (leader.value().isEmpty()) {
            campaign();
        }
        if (heldLease == null) {
            watch(leader.revision());
        }
        lastWarning = "";
        contended.complete(true);
        if (leader.value().isPresent()) {
            standby.renewIfDue();
            awaitsDeletion = watched == calls.connection();
        }
    }

    private void campaign() throws EtcdUnavailable {
        long sentAt = System.nanoTime();
        long lease = calls.grant(ttl);
        Optional<Long> epoch = Optional.empty();
        try {
            epoch = create(lease);
        } catch (NumberFormatException e) {
            warnOnce("the base epoch in etcd is not a number: " + e.getMessage());
        }
        if (epoch.isEmpty()) {
            revoke(lease);
            return;
        }
        LeaseGuard guard = LeaseGuard.granted(ttl, sentAt);
        heldLease = new HeldLease(lease, epoch.get(), guard, guard.nextRenewal(sentAt), sentAt + ttl.toNanos() / 4);
        LOG.info("This replica won the campaign. epoch={}", epoch.get());
        listener.granted(epoch.get(), guard.mayActUntil());
    }

    private Optional<Long> create(long lease) throws EtcdUnavailable {
        String value = Json.text(Map.of("name", name, "since", Instant.now().toString()));
        try {
            EtcdLeaseClient.CreateResult created = calls.create(keys.leader(), value, lease, keys.base());
            return created.created() ? Optional.of(epoch(created.createRevision(), created.read())) : Optional.empty();
        } catch (EtcdUnavailable unknown) {
            return readBack(lease, unknown);
        }
    }

    /**
     * Finds out whether this replica became the leader although its request to create the leader key failed or timed
     * out. Such a request may still have taken effect. Returns the new leader epoch if the key is bound to
     * {@code lease}, and empty otherwise.
     */
    private Optional<Long> readBack(long lease, EtcdUnavailable unknown) throws EtcdUnavailable {
        warnOnce(unknown.getMessage());
        long until = System.nanoTime() + ttl.toNanos();
        while (true) {
            try {
                Optional<KeyValue> key = calls.get(keys.leader());
                return key.isPresent() && key.get().getLease() == lease
                        ? Optional.of(epoch(key.get().getCreateRevision(), calls.get(keys.base())))
                        : Optional.empty();
            } catch (EtcdUnavailable e) {
                if (System.nanoTime() - until >= 0) {
                    throw e;
                }
            }
        }
    }

    private static long epoch(long createRevision, Optional<KeyValue> base) {
        return base.map(EtcdLeaseClient::number).orElse(0L) + createRevision;
    }

    private void watch(long after) throws EtcdUnavailable {
        if (watched != calls.connection()) {
            calls.watchGone(keys.leader(), after, () -> wake(false), () -> wake(true));
            watched = calls.connection();
        }
    }

    /**
     * Passes an event of the watch on the leader key to the lease thread. Called from the etcd client's event loop, so
     * it must not block.
     *
     * @param watchEnded true if the watch has ended and must be set up again; false if the key was deleted
     */
    private void wake(boolean watchEnded) {
        if (thread.isShutdown()) {
            return;
        }
        try {
            thread.execute(() -> {
                if (watchEnded) {
                    watched = -1;
                    if (awaitsDeletion) {
                        awaitsDeletion = false;
                        scheduleNext();
                    }
                } else {
                    heldLease = heldLease == null ? null : heldLease.withReadAt(System.nanoTime());
                    step();
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("A watch ended after its lease was closed.", e);
        }
    }

    private void revoke(long lease) {
        try {
            calls.revoke(lease);
        } catch (EtcdUnavailable e) {
            warnOnce(e.getMessage());
        }
    }

    private void warnOnce(@Nullable String what) {
        String text = String.valueOf(what);
        if (!text.equals(lastWarning)) {
            lastWarning = text;
            LOG.warn("A call to etcd failed; retrying. why={}", text);
        }
    }
}
