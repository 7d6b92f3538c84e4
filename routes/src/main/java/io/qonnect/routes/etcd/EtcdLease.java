package io.qonnect.routes.etcd;

import io.etcd.jetcd.KeyValue;
import io.qonnect.kb.access.etcd.EtcdAccess;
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
 * The lease of one replica in etcd. While no replica leads, this replica campaigns. While this replica leads, it renews
 * the lease every ttl/5. The leader key is watched, and also read once per ttl. A standby reads the key every ttl/4
 * while it has no watch or etcd does not answer.
 *
 * <p>Correctness does not depend on callbacks, watches or the wall clock; a watch only wakes the lease thread earlier.
 * All work happens on that thread; the public methods may be called from any thread.
 */
public final class EtcdLease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdLease.class);

    private final String name;
    private final Duration ttl;
    private final EtcdKeys keys;
    private final EtcdCalls calls;
    private final StandbyKey standby;
    private final LeaseListener events;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "lease"));
    private final CompletableFuture<Boolean> contended = new CompletableFuture<>();

    // accessed only by the lease thread
    private @Nullable Held held;
    private long noCampaignUntil = System.nanoTime();
    private int watched = -1;
    private @Nullable ScheduledFuture<?> next;
    private boolean closed;

    /** Whether the last step found another leader, and a watch will report the end of that leader. */
    private boolean awaitsDeletion;

    private String lastWarning = "";

    /** The lease while this replica holds it. Times are monotonic nanoseconds. */
    private record Held(long lease, long epoch, LeaseGuard guard, long renewAt, long readAt) {

        Held withReadAt(long nanos) {
            return new Held(lease, epoch, guard, renewAt, nanos);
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
    public EtcdLease(EtcdAccess etcd, String systemId, String name, Duration ttl, LeaseListener events) {
        this.name = name;
        this.ttl = ttl;
        this.events = events;
        keys = new EtcdKeys(systemId);
        calls = new EtcdCalls(etcd, ttl.dividedBy(5));
        standby = new StandbyKey(calls, keys.standby(name), ttl);
    }

    /** Connects and loads the classes for the first campaign, without campaigning. Failures are only logged. */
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

    /** Starts to campaign while no replica leads. */
    public void start() {
        thread.execute(this::step);
    }

    /**
     * Returns a future that completes when the first campaign has a result, or when etcd has returned the current
     * leader.
     */
    public CompletableFuture<Boolean> contended() {
        return contended;
    }

    /**
     * Ends the term of the given epoch by revoking its lease, and does not campaign for {@code stayOut}. Does nothing
     * if the lease belongs to another term.
     */
    public void giveUp(long epoch, Duration stayOut) {
        thread.execute(() -> {
            Held mine = held;
            boolean ofAnotherTerm = mine != null && mine.epoch != epoch;
            if (closed || ofAnotherTerm) {
                return;
            }
            held = null;
            noCampaignUntil = System.nanoTime() + stayOut.toNanos();
            if (mine != null) {
                revoke(mine.lease);
            }
            schedule(stayOut.toNanos());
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
        Held mine = held;
        held = null;
        if (mine != null) {
            revoke(mine.lease);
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
            if (held != null) {
                hold(held, now);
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
        Held mine = held;
        long delay = mine != null
                ? Math.min(mine.renewAt, mine.readAt) - now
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

    private void hold(Held mine, long now) throws EtcdUnavailable {
        if (now - mine.renewAt >= 0) {
            renew(mine);
        } else if (now - mine.readAt >= 0) {
            held = mine.withReadAt(now + ttl.toNanos() / 4);
            EtcdCalls.Read leader = calls.read(keys.leader());
            Optional<KeyValue> key = leader.value();
            if (key.map(KeyValue::getLease).orElse(0L) != mine.lease) {
                lose(mine, key.isEmpty() ? "the leader key is gone" : "another replica holds the leader key");
            } else {
                watch(leader.revision());
                held = mine.withReadAt(now + ttl.toNanos());
            }
        }
    }

    private void renew(Held mine) throws EtcdUnavailable {
        long sentAt = System.nanoTime();
        held = new Held(mine.lease, mine.epoch, mine.guard, mine.guard.nextAttempt(sentAt), mine.readAt);
        if (!calls.renew(mine.lease)) {
            lose(mine, "etcd does not know the lease any more");
            return;
        }
        LeaseGuard guard = mine.guard.renewed(sentAt);
        held = new Held(mine.lease, mine.epoch, guard, guard.nextRenewal(sentAt), mine.readAt);
        lastWarning = "";
        events.renewed(guard.mayActUntil());
    }

    private void lose(Held mine, String why) {
        held = null;
        LOG.info("The lease was lost. epoch={} why={}", mine.epoch, why);
        events.lost(why);
        revoke(mine.lease);
    }

    private void contend() throws EtcdUnavailable {
        EtcdCalls.Read leader = calls.read(keys.leader());
        if (leader.value().isEmpty()) {
            campaign();
        }
        if (held == null) {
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
        held = new Held(lease, epoch.get(), guard, guard.nextRenewal(sentAt), sentAt + ttl.toNanos() / 4);
        LOG.info("This replica won the campaign. epoch={}", epoch.get());
        events.granted(epoch.get(), guard.mayActUntil());
    }

    private Optional<Long> create(long lease) throws EtcdUnavailable {
        String value = Json.text(Map.of("name", name, "since", Instant.now().toString()));
        try {
            EtcdCalls.Created created = calls.create(keys.leader(), value, lease, keys.base());
            return created.created() ? Optional.of(epoch(created.createRevision(), created.read())) : Optional.empty();
        } catch (EtcdUnavailable unknown) {
            return readBack(lease, unknown);
        }
    }

    /** Reads the leader key to find out whether a campaign with unknown outcome was won. */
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
        return base.map(EtcdCalls::number).orElse(0L) + createRevision;
    }

    private void watch(long after) throws EtcdUnavailable {
        if (watched != calls.connection()) {
            calls.watchGone(keys.leader(), after, () -> wake(false), () -> wake(true));
            watched = calls.connection();
        }
    }

    /** Wakes the lease thread. Called from an event loop, so it must not block. */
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
                    held = held == null ? null : held.withReadAt(System.nanoTime());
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
