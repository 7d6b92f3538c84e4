package io.qonnect.testbed.simulation.central;

import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.leadership.LeaseGuard;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The lease of one lead replica. A running replica either campaigns for the lease or renews the lease that it holds.
 */
final class SimLease {
    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final SimLead lead;
    private final String name;
    private final Duration ttl;
    private @Nullable String heldLease;
    private @Nullable LeaseGuard guard;
    private int campaigns;
    private long noCampaignUntil;

    SimLease(SimEnvironment world, SimLead lead, String name, Duration ttl) {
        this.world = world;
        this.engine = world.engine;
        this.lead = lead;
        this.name = name;
        this.ttl = ttl;
    }

    /** Starts campaigning for leadership. A new process does not know about leases of its predecessor. */
    void start(int incarnation) {
        heldLease = null;
        guard = null;
        engine.after(engine.span(name, 0, 300), name + " lease", () -> runIteration(incarnation));
    }

    /** Returns the lease that the replica believes it holds; null = none. */
    @Nullable
    String heldLease() {
        return heldLease;
    }

    /** Gives the lease up at the end of a term. In most cases the lease is revoked; otherwise it is left to expire. */
    void giveUp(long backOff) {
        noCampaignUntil = engine.now() + backOff;
        String old = heldLease;
        heldLease = null;
        guard = null;
        if (old != null && engine.chance(name, 0.7)) {
            engine.after(engine.span(name, 1, 20), name + " revokes", () -> world.etcd.revoke(old));
        }
    }

    private void runIteration(int incarnation) {
        lead.runWhenAwake(incarnation, () -> {
            if (heldLease != null) {
                renew(incarnation, heldLease);
            } else if (engine.now() >= noCampaignUntil) {
                campaign(incarnation);
            }
            engine.after(ttl.toNanos() / 5, name + " lease", () -> runIteration(incarnation));
        });
    }

    private void campaign(int incarnation) {
        String wanted = name + "/" + incarnation + "/" + ++campaigns;
        long sentAt = engine.now();
        engine.after(engine.span(name, 1, 15), name + " campaigns", () -> {
            var epoch = world.etcd.campaign(wanted);
            if (epoch.isEmpty()) {
                return;
            }
            engine.after(
                    engine.span(name, 1, 15),
                    name + " won",
                    () -> lead.runWhenAwake(incarnation, () -> {
                        engine.trace(() -> name + " is granted epoch " + epoch.getAsLong());
                        heldLease = wanted;
                        guard = LeaseGuard.granted(ttl, sentAt);
                        lead.granted(epoch.getAsLong(), wanted);
                        lead.handle(new LeadInput.LeaseRenewed(guard == null ? 0 : guard.mayActUntil()));
                    }));
        });
    }

    private void renew(int incarnation, String lease) {
        long sentAt = engine.now();
        if (world.injects(name, Fault.RenewalUnsent)) {
            return;
        }
        engine.after(engine.span(name, 1, 30), name + " renews", () -> {
            boolean renewed = world.etcd.renew(lease);
            engine.after(
                    engine.span(name, 1, 30),
                    name + " renewed",
                    () -> lead.runWhenAwake(incarnation, () -> {
                        if (!lease.equals(heldLease) || guard == null) {
                            return;
                        }
                        if (renewed) {
                            guard = guard.renewed(sentAt);
                            lead.handle(new LeadInput.LeaseRenewed(guard.mayActUntil()));
                            lead.requestLogOffsets();
                        } else {
                            lead.handle(new LeadInput.LeaseLost("the lease is gone"));
                        }
                    }));
        });
    }
}
