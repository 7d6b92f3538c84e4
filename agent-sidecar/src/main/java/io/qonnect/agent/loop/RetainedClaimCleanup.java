package io.qonnect.agent.loop;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.claims.ClaimRetention;
import io.qonnect.agent.reconcile.claims.RetainedClaim;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ExpiringClaim;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the retained claims, and deletes each when its time is over. Used only in the event loop's thread. */
final class RetainedClaimCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(RetainedClaimCleanup.class);

    /** Interval of the checks. The first one comes this long after the start, when the agent knows its commands. */
    private static final long CHECK_MILLIS = 60_000;

    /** Key of the worker that reads the retained claims of all applications. */
    private static final AppKey ALL = new AppKey("qonnect-system", "claims");

    private final ClaimRetention retention;
    private final LoopContext loop;
    private final Consumer<ComponentKey> requeue;
    private final Consumer<ComponentKey> expired;
    private @Nullable Consumer<List<ExpiringClaim>> sink;
    private @Nullable List<ExpiringClaim> reported;
    private Set<RetainedClaim> seen = Set.of();
    private boolean loaded;
    private boolean checkScheduled;

    /**
     * Creates the cleanup.
     *
     * @param requeue executes a component's newest command again
     * @param expired called with the component that had a claim, after the claim's time was found to be over
     */
    RetainedClaimCleanup(
            LoopContext loop,
            ClaimRetention retention,
            Consumer<ComponentKey> requeue,
            Consumer<ComponentKey> expired) {
        this.loop = loop;
        this.retention = retention;
        this.requeue = requeue;
        this.expired = expired;
    }

    /** Reads the claims that earlier agents retained. */
    void begin() {
        loop.tasks().work(ALL, () -> {
            try {
                retention.load();
                loop.tasks().runInLoop(() -> {
                    loaded = true;
                    update();
                });
            } catch (ApiFailure failure) {
                LOG.info("the retained claims will be read again why={}", failure.getMessage());
                loop.tasks().runInLoop(() -> loop.tasks().later(CHECK_MILLIS, this::begin));
            }
        });
    }

    void reportTo(Consumer<List<ExpiringClaim>> receiver) {
        sink = receiver;
        update();
    }

    /** Reports the claims if they have changed, and lets running components take back the newly retained ones that they want. */
    void update() {
        List<RetainedClaim> claims = retention.known();
        List<ExpiringClaim> report =
                claims.stream().map(RetainedClaim::toReport).toList();
        boolean unused = !retention.isEnabled() && reported == null && report.isEmpty();
        if (loaded && sink != null && !unused && !report.equals(reported)) {
            reported = report;
            sink.accept(report);
        }
        Set<RetainedClaim> before = seen;
        seen = Set.copyOf(claims);
        if (!claims.isEmpty() && !checkScheduled) {
            checkScheduled = true;
            loop.tasks().later(CHECK_MILLIS, this::check);
        }
        claims.stream()
                .filter(claim -> !before.contains(claim))
                .flatMap(claim -> users(claim).stream())
                .distinct()
                .toList()
                .forEach(requeue);
    }

    private void check() {
        checkScheduled = false;
        for (RetainedClaim claim : retention.known()) {
            if (!claim.expires().isAfter(loop.clock().instant()) && users(claim).isEmpty()) {
                loop.tasks().work(claim.component().application(), () -> expire(claim));
            }
        }
        update();
    }

    private void expire(RetainedClaim claim) {
        try {
            retention.expire(claim.ref());
            loop.tasks().runInLoop(() -> {
                update();
                expired.accept(claim.component());
            });
        } catch (ApiFailure failure) {
            LOG.info(
                    "an expired claim will be deleted later claim={} why={}",
                    claim.ref().text(),
                    failure.getMessage());
        }
    }

    private List<ComponentKey> users(RetainedClaim claim) {
        return loop.componentsIn(claim.ref().namespace()).values().stream()
                .map(state -> state.command)
                .filter(command -> command != null && claim.isWantedBy(command))
                .map(Command::component)
                .toList();
    }
}
