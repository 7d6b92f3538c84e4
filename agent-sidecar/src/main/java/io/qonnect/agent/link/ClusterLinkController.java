package io.qonnect.agent.link;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.loop.AgentLoop;
import io.qonnect.agent.loop.AgentTaskExecutor;
import io.qonnect.agent.loop.ReportSink;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.links.ClusterLinkApplier;
import io.qonnect.agent.reconcile.links.ClusterLinkNamespaceManager;
import io.qonnect.agent.reconcile.links.StandInServiceRegistry;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.LinkReport;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the cross-cluster link objects of each application with the application's newest {@link Links}, and
 * reports the state of the links together with the exported endpoints. An application has links in this cluster only
 * while one of its components, or a caller from another application, runs here. Used only in the event loop's thread.
 */
public final class ClusterLinkController {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterLinkController.class);

    /** Interval at which all objects are written again, which puts back what others have changed or deleted. */
    private static final long REFRESH_MILLIS = 60_000;

    /** The time that a restore gets to send an application's links and endpoints to a restarted agent. */
    private static final long RESTORE_MILLIS = 300_000;

    private static final long FIRST_RETRY_MILLIS = 100;
    private static final long MAX_RETRY_MILLIS = 10_000;
    /**
     * Number of attempts to remove a namespace after its cross-cluster links were deleted. Kubernetes takes a moment to
     * garbage-collect the objects that the links owned.
     */
    private static final int REMOVAL_ATTEMPTS = 5;

    private final AgentLoop loop;
    private final AgentTaskExecutor taskExecutor;
    private final ReportSink reports;
    private final StandInServiceRegistry linked;
    private final Function<AppKey, ClusterLinkApplier> appliers;
    private final ClusterLinkNamespaceManager namespaces;
    private final LeftoverEndpoints leftovers;
    private final Map<AppKey, State> applications = new TreeMap<>();

    /** The applications for which links, or their withdrawal, have arrived. */
    private final Set<AppKey> received = new HashSet<>();

    /** Endpoints of the exported Services by application; null = they are not listed yet. */
    private @Nullable Function<AppKey, Map<String, ServiceEndpoints>> exports;

    /** State of one application's cross-cluster links. */
    private static final class State {
        private final ClusterLinkApplier applier;
        private Links newest;

        /**
         * The cross-cluster links that were last passed to a worker to be applied; null = the links must be applied
         * again.
         */
        private @Nullable Links tried;

        /** The routes of the last cross-cluster links that were applied completely; null = no attempt has ended yet. */
        private @Nullable List<ServiceRoute> routes;

        private final ExportStandby standby = new ExportStandby();

        private @Nullable String problem;
        private @Nullable LinkReport reported;
        private int working;
        private int failures;
        /**
         * Whether other applications in this cluster have used these cross-cluster links to call the application. If
         * so, the application's namespace may contain nothing but the links, and may have to be removed with them.
         */
        private boolean usedByOtherApplications;

        State(ClusterLinkApplier applier, Links newest) {
            this.applier = applier;
            this.newest = newest;
        }
    }

    public ClusterLinkController(
            AgentLoop loop,
            AgentTaskExecutor taskExecutor,
            ReportSink reports,
            StandInServiceRegistry linked,
            Function<AppKey, ClusterLinkApplier> appliers,
            ClusterLinkNamespaceManager namespaces,
            LeftoverEndpoints leftovers) {
        this.loop = loop;
        this.taskExecutor = taskExecutor;
        this.reports = reports;
        this.linked = linked;
        this.appliers = appliers;
        this.namespaces = namespaces;
        this.leftovers = leftovers;
        loop.listen(this::changed);
    }

    /**
     * Stores and applies an application's {@link Links}: the Services and other objects that route its calls between
     * clusters. Links that are older than the stored ones are dropped.
     */
    public void accept(Links links) {
        AppKey application = links.application();
        received.add(application);
        State state = state(application);
        if (!links.stamp().equals(Stamp.NONE) && links.stamp().isBelow(state.newest.stamp())) {
            LOG.warn(
                    "stale links dropped application={} stamp={}",
                    application,
                    links.stamp().text());
            return;
        }
        if (!links.meshExports().equals(state.newest.meshExports())) {
            // the first step out of a standby may equal what is applied, and must still start the wait
            state.tried = null;
        }
        state.newest = links;
        boolean servicesReleased = linked.recordLinks(links);
        applyIfDue(application);
        report(application);
        if (servicesReleased) {
            // A Service no longer routes calls to another cluster, so run the commands again to restore the component's
            // own version of that Service. The worker applies the links first, so that the Service always has
            // endpoints.
            loop.runAgain(application);
        }
    }

    /**
     * Registers routing objects, such as Services and EndpointSlices, that a previous agent process left in the
     * cluster. They are deleted unless the application's newest {@link Links} list them. The deletion waits if those
     * links are missing or have an empty route, as they do during a restore.
     */
    public void found(AppKey application, Collection<ObjectRef> objects) {
        State state = applications.get(application);
        boolean hasEmptyRoute = state != null && state.newest.routes().stream().anyMatch(ServiceRoute::empty);
        if (received.contains(application) && !hasEmptyRoute) {
            deleteUnlisted(application, objects);
        } else {
            taskExecutor.later(RESTORE_MILLIS, () -> deleteUnlisted(application, objects));
        }
    }

    private void deleteUnlisted(AppKey application, Collection<ObjectRef> objects) {
        State state = state(application);
        taskExecutor.work(application, () -> state.applier.remember(objects));
        state.tried = null;
        applyIfDue(application);
    }

    /**
     * Starts reporting the endpoints that other clusters call, once the watches have listed them. An earlier report
     * would wrongly say that there are none.
     */
    public void listed(Function<AppKey, Map<String, ServiceEndpoints>> endpoints) {
        exports = endpoints;
        List.copyOf(applications.keySet()).forEach(this::report);
    }

    private State state(AppKey application) {
        State state = applications.get(application);
        if (state == null) {
            state = new State(appliers.apply(application), Links.none(application));
            applications.put(application, state);
            refreshLater(application, state);
        }
        return state;
    }

    private void refreshLater(AppKey application, State state) {
        taskExecutor.later(REFRESH_MILLIS, () -> {
            if (applications.get(application) == state) {
                taskExecutor.work(application, state.applier::invalidateCache);
                state.tried = null;
                applyIfDue(application);
                refreshLater(application, state);
            }
        });
    }

    /**
     * Applies an application's cross-cluster links again after the application has started or stopped in this cluster.
     * Also applies the links of the applications that it calls, as those links may exist here only for this caller.
     */
    private void changed(AppKey application) {
        applyIfDue(application);
        applications.values().stream()
                .map(state -> state.newest)
                .filter(links -> links.guests().contains(application))
                .toList()
                .forEach(links -> applyIfDue(links.application()));
    }

    private void applyIfDue(AppKey application) {
        State state = applications.get(application);
        if (state == null) {
            return;
        }
        boolean used = loop.runs(application) || state.newest.guests().stream().anyMatch(loop::runs);
        Links wanted = used ? state.standby.nextStep(state.newest) : Links.none(application);
        if (wanted.equals(state.tried)) {
            return;
        }
        state.tried = wanted;
        state.working++;
        taskExecutor.work(application, () -> {
            // apply the newest cross-cluster links, as the original ones may have been replaced while this task was
            // queued
            Links links = taskExecutor.read(() -> Objects.requireNonNullElse(state.tried, wanted));
            state.applier.setPartners(taskExecutor.read(() -> loop.handoverPartners(application)));
            ApiFailure failure = apply(state.applier, links);
            taskExecutor.runInLoop(() -> applied(links, state, failure));
        });
    }

    private @Nullable ApiFailure apply(ClusterLinkApplier applier, Links links) {
        Lock shared = loop.namespaceLocks().shared(links.application().namespace());
        shared.lock();
        try {
            if (!links.guests().isEmpty() && !links.objects().isEmpty()) {
                namespaces.open(links.application());
            }
            applier.apply(links);
            removeLeftovers(applier, links);
            return null;
        } catch (ApiFailure | RuntimeException failure) {
            return ApiFailure.of(failure);
        } finally {
            shared.unlock();
        }
    }

    /**
     * Deletes the endpoints of an earlier agent that the links replace. This precedes the report of the routes,
     * because those endpoints still lead calls to old copies, which the lead removes after the report.
     */
    private void removeLeftovers(ClusterLinkApplier applier, Links links) throws ApiFailure {
        List<ObjectRef> left = leftovers.takeReplacedBy(links);
        if (!left.isEmpty()) {
            applier.remember(left);
            applier.apply(links);
        }
    }

    private void applied(Links links, State state, @Nullable ApiFailure failure) {
        AppKey application = links.application();
        state.working--;
        state.usedByOtherApplications |= !links.guests().isEmpty();
        if (failure == null && state.usedByOtherApplications && links.objects().isEmpty() && !loop.runs(application)) {
            state.usedByOtherApplications = false;
            removeNamespace(application, 1);
        }
        if (failure == null) {
            state.routes = links.routes();
            state.standby.onApplied(links, state.newest);
            exportLater(links, state);
            state.problem = null;
            state.failures = 0;
        } else {
            state.routes = Objects.requireNonNullElse(state.routes, List.of());
            failed(application, state, failure);
        }
        report(application);
    }

    private void exportLater(Links applied, State state) {
        Set<String> waiting = state.standby.waiting(state.newest);
        if (!waiting.isEmpty() && applied.equals(state.tried)) {
            taskExecutor.later(ExportStandby.GATEWAY_SETUP_MILLIS, () -> {
                state.standby.onGatewaySetUp(waiting, state.newest);
                applyIfDue(applied.application());
            });
        }
    }

    private void removeNamespace(AppKey application, int attempt) {
        taskExecutor.later(attempt * MAX_RETRY_MILLIS / REMOVAL_ATTEMPTS, () -> {
            State state = applications.get(application);
            if (!loop.runs(application) && (state == null || !state.usedByOtherApplications)) {
                taskExecutor.work(application, () -> {
                    if (!isRemoved(application) && attempt < REMOVAL_ATTEMPTS) {
                        taskExecutor.runInLoop(() -> removeNamespace(application, attempt + 1));
                    }
                });
            }
        });
    }

    private boolean isRemoved(AppKey application) {
        Lock exclusive = loop.namespaceLocks().exclusive(application.namespace());
        exclusive.lock();
        try {
            return namespaces.remove(application);
        } catch (ApiFailure failure) {
            LOG.info("a namespace could not be removed name={} why={}", application.namespace(), failure.getMessage());
            return false;
        } finally {
            exclusive.unlock();
        }
    }

    private void failed(AppKey application, State state, ApiFailure failure) {
        String problem = failure.getMessage()
                + (failure.lacksPermission()
                        ? ". Give the agent the rights of its driver: `qonnect rbac --connectivity DRIVER`"
                        : "");
        if (!problem.equals(state.problem)) {
            LOG.warn("links will be applied again application={} why={}", application, problem, failure.getCause());
        }
        state.problem = problem;
        int failures = ++state.failures;
        long pause = Math.min(MAX_RETRY_MILLIS, FIRST_RETRY_MILLIS << Math.min(failures - 1, 7));
        taskExecutor.later(Math.max(pause, failure.waitMillis()), () -> {
            if (state.failures == failures) {
                state.tried = null;
                applyIfDue(application);
            }
        });
    }

    /** Reports the cross-cluster links of an application, if they or their endpoints have changed. */
    public void report(AppKey application) {
        State state = applications.get(application);
        if (state == null || state.routes == null || (exports == null && state.problem == null)) {
            return;
        }
        if (state.newest.equals(Links.none(application)) && state.working == 0 && state.problem == null) {
            applications.remove(application);
            reports.forgetLinks(application);
            return;
        }
        Map<String, ServiceEndpoints> endpoints =
                new TreeMap<>(exports == null ? Map.of() : exports.apply(application));
        state.newest.meshExports().keySet().stream()
                .filter(state.standby::isOnStandby)
                .forEach(service -> endpoints.computeIfPresent(service, (name, known) -> known.onStandby()));
        LinkReport report = new LinkReport(application, state.routes, endpoints, state.problem);
        if (!report.equals(state.reported)) {
            state.reported = report;
            reports.links(report);
        }
    }
}
