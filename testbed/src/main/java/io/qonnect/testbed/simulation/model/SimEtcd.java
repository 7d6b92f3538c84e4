package io.qonnect.testbed.simulation.model;

import io.qonnect.testbed.simulation.DiscreteEventEngine;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the leader key in etcd. The key is bound to a lease that expires by the server's clock; its create revision
 * is the epoch.
 */
public final class SimEtcd {
    private final DiscreteEventEngine engine;
    private final long ttl;
    private @Nullable String holder;
    private long expires;
    private long revision = 100;

    /** Leases that etcd has lost. Their holders have not noticed the loss yet. */
    private final Set<String> lost = new TreeSet<>();

    public SimEtcd(DiscreteEventEngine engine, long ttl) {
        this.engine = engine;
        this.ttl = ttl;
    }

    /** Creates the leader key if it is absent and returns the epoch; empty if another lease holds the key. */
    public OptionalLong campaign(String lease) {
        expire();
        if (holder != null) {
            return OptionalLong.empty();
        }
        holder = lease;
        expires = engine.now() + ttl;
        revision += 1 + engine.random("etcd").nextInt(3);
        return OptionalLong.of(revision);
    }

    /** Renews a lease; returns false if the lease no longer exists. */
    public boolean renew(String lease) {
        expire();
        if (!lease.equals(holder)) {
            return false;
        }
        expires = engine.now() + ttl;
        return true;
    }

    public void revoke(String lease) {
        if (lease.equals(holder)) {
            holder = null;
        }
    }

    /** Makes etcd lose the lease of the current holder. */
    public void lose() {
        if (holder != null) {
            lost.add(holder);
        }
        holder = null;
    }

    /** Restores etcd from a recent backup: the lease is lost, and revision numbers are reused. */
    public void restore() {
        lose();
        revision -= Math.min(revision - 100, engine.random("restore").nextInt(1, 4));
    }

    /**
     * Whether a correct replica may still believe that it holds the lease: either the lease is valid, or etcd lost the
     * lease without the holder's knowledge.
     */
    public boolean mayAssumeLeaseHeld(String lease) {
        return lost.contains(lease) || (lease.equals(holder) && engine.now() < expires);
    }

    public long revision() {
        return revision;
    }

    private void expire() {
        if (holder != null && engine.now() >= expires) {
            holder = null;
        }
    }
}
