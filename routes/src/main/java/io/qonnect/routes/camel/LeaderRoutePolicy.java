package io.qonnect.routes.camel;

import io.qonnect.connections.LogThrottle;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.Route;
import org.apache.camel.ServiceStatus;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.support.RoutePolicySupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Camel route policy that starts routes when this replica becomes the leader, and stops them when it no longer leads.
 * One policy may serve several routes. A route that fails to start is retried while this replica leads.
 *
 * <p>Routes are stopped rather than suspended, because a suspended Kafka route still processes a record. A stopping
 * route may finish the records that it has already polled, because its Kafka consumer would otherwise skip them for
 * good.
 */
public final class LeaderRoutePolicy extends RoutePolicySupport {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderRoutePolicy.class);
    private static final String NAMESPACE = "lead";

    private final EtcdClusterService service;
    private final List<Route> routes = new CopyOnWriteArrayList<>();
    private final AtomicBoolean listenerRegistered = new AtomicBoolean();
    private final Duration retryDelay;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "leader-routes"));

    // accessed only by this policy's thread
    private final Map<String, LogThrottle> logThrottles = new HashMap<>();
    private boolean retryScheduled;

    /**
     * Creates a policy without routes.
     *
     * @param retryDelay delay before a failed route is retried
     */
    LeaderRoutePolicy(EtcdClusterService service, Duration retryDelay) {
        this.service = service;
        this.retryDelay = retryDelay;
    }

    @Override
    public void onInit(Route route) {
        route.setAutoStartup(false);
        routes.add(route);
        try {
            if (listenerRegistered.compareAndSet(false, true)) {
                CamelClusterView view = service.getView(NAMESPACE);
                view.addEventListener((CamelClusterEventListener.Leadership) (changed, leader) -> reconcile());
            }
            route.getCamelContext().addStartupListener((context, alreadyStarted) -> reconcile());
        } catch (Exception e) {
            throw new IllegalStateException("route " + route.getId() + " cannot be bound to the leader", e);
        }
    }

    @Override
    public void onRemove(Route route) {
        routes.remove(route);
    }

    private void reconcile() {
        try {
            thread.execute(() -> routes.forEach(this::reconcile));
        } catch (RejectedExecutionException e) {
            LOG.debug("Leadership changed while the routes were stopping.", e);
        }
    }

    private void reconcile(Route route) {
        if (!route.getCamelContext().isStarted()) {
            return;
        }
        try {
            ServiceStatus status = controller(route).getRouteStatus(route.getId());
            if (status == null) {
                // no status yet: Camel is still adding the route
                scheduleRetry();
            } else if (service.leads() && !status.isStarted()) {
                startRoute(route);
            } else if (!service.leads() && status.isStarted()) {
                stopRoute(route);
            }
        } catch (Exception e) {
            String why = e.toString();
            if (logThrottles
                    .computeIfAbsent(route.getId(), id -> new LogThrottle())
                    .isDue(why, System.nanoTime())) {
                LOG.warn(
                        "A route could not be started or stopped after a change of leadership; retrying. route={} why={}",
                        route.getId(),
                        why);
            }
            scheduleRetry();
        }
    }

    /** Schedules another attempt to start or stop all routes, unless an attempt is already scheduled. */
    private void scheduleRetry() {
        if (!retryScheduled) {
            retryScheduled = true;
            var _ = thread.schedule(
                    () -> {
                        retryScheduled = false;
                        routes.forEach(this::reconcile);
                    },
                    retryDelay.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
    }

    @Override
    protected void doStop() throws Exception {
        thread.shutdownNow();
        super.doStop();
    }
}
