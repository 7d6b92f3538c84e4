package io.qonnect.agent;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.kafka.AgentKafkaSettings;
import io.qonnect.agent.kafka.CommandOpener;
import io.qonnect.agent.kafka.CommandReader;
import io.qonnect.agent.kafka.CommandTracer;
import io.qonnect.agent.kafka.ReportProducer;
import io.qonnect.agent.kinds.OperatorDiscovery;
import io.qonnect.agent.kubernetes.ApiDiscovery;
import io.qonnect.agent.kubernetes.ClusterClassReader;
import io.qonnect.agent.kubernetes.ClusterLinkObjectFinder;
import io.qonnect.agent.kubernetes.KubeMemberClusterApi;
import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.kubernetes.stores.AgentKeyStore;
import io.qonnect.agent.kubernetes.stores.FenceLeaseStore;
import io.qonnect.agent.kubernetes.watch.KubeEventReader;
import io.qonnect.agent.kubernetes.watch.MemberClusterWatch;
import io.qonnect.agent.latency.LatencyProbe;
import io.qonnect.agent.link.ClusterLinkController;
import io.qonnect.agent.link.LeftoverEndpoints;
import io.qonnect.agent.link.ProbeServer;
import io.qonnect.agent.loop.AgentLoop;
import io.qonnect.agent.loop.ThreadedAgentTaskExecutor;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.links.ClusterLinkApplier;
import io.qonnect.agent.reconcile.links.ClusterLinkNamespaceManager;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.telemetry.ReadyFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the agent of one cluster. The agent first lists what runs in the cluster and reads its commands. Only then does
 * it take over from the previous agent, which may be healthy while this one is not yet able to work. From then on it
 * executes commands and sends reports until it is closed.
 */
final class Agent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);
    private static final int WORKERS = 8;

    /**
     * Time that Kafka has to acknowledge the last heartbeat. A kubelet kills a process 30 s after asking it to stop.
     */
    private static final Duration LAST_HEARTBEAT_TIMEOUT = Duration.ofSeconds(20);

    /**
     * Interval at which the agent polls for the report topic, as the Kafka client has no callback for topic metadata.
     */
    private static final long TOPIC_POLL_MILLIS = 50;

    /**
     * Interval of the search for Kubernetes kinds that commands need and the API server does not serve. The search
     * sends no request when no kind is missing.
     */
    private static final long KIND_SEARCH_MILLIS = 10_000;

    /** Interval at which the agent checks whether the API server's version or served kinds have changed. */
    private static final long DISCOVERY_MILLIS = 10_000;

    private final AgentSettings settings;
    private final AgentMetrics metrics;

    private final ThreadedAgentTaskExecutor threads = new ThreadedAgentTaskExecutor(WORKERS);
    private final KubeMemberClusterApi api;
    private final String incarnation = UUID.randomUUID().toString();
    private final KubeClients clients;
    private final CountDownLatch watchesListed = new CountDownLatch(1);
    private final CountDownLatch caughtUp = new CountDownLatch(1);
    private final CountDownLatch firstAcknowledgement = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Released after {@code close} has freed all resources. */
    private final CountDownLatch released = new CountDownLatch(1);

    private final FenceLeaseClient fencing;
    private final WatchdogDetector watchdog;
    private final HeartbeatTimer heartbeatTimer;
    private final HeartbeatPacer pacer = new HeartbeatPacer();
    private final ReadyFile ready;
    private final ReportProducer reports;
    private final AgentLoop loop;
    private final MemberClusterWatch watch;
    private final ClusterLinkTaskRunner links;
    private final @Nullable ProbeServer probePort;
    private final CommandOpener opener;
    private final AgentKeyLoader keyLoader;
    private final CommandReader commands;
    private final ActiveAgentMonitor monitor;
    private boolean active = true;

    /** When a heartbeat last said that the API server answers; null = none did. */
    private volatile @Nullable Instant lastAnswered;

    /**
     * Whether this agent has taken over from the cluster's previous agent. Before that it reports nothing and changes
     * nothing.
     */
    private volatile boolean tookOver;

    /** Whether the cluster was restored to an earlier state, so that a new agent has to replace this one. */
    private volatile boolean clusterRestored;

    Agent(AgentSettings settings, AgentMetrics metrics) throws IOException {
        this.settings = settings;
        this.metrics = metrics;
        this.clients = KubeClients.of(settings.kubeconfig());
        this.api = new KubeMemberClusterApi(clients.calls());
        this.fencing = new FenceLeaseClient(new FenceLeaseStore(clients.calls()), incarnation, settings.heartbeat());
        this.monitor = new ActiveAgentMonitor(clients, incarnation, fencing, this::stepDown, this::onClusterRestored);
        this.watchdog = new WatchdogDetector(fencing, settings.heartbeat(), closed);
        this.heartbeatTimer = new HeartbeatTimer(threads, this::sendHeartbeat);

        AgentKafkaSettings kafka =
                new AgentKafkaSettings(settings.kafka(), settings.cluster(), settings.quietInterval());
        this.ready = new ReadyFile(settings.readyFile());
        CommandTracer traces = new CommandTracer();
        this.reports = new ReportProducer(kafka, incarnation, this::onHeartbeatAcknowledged, traces);
        OwnershipLabeler labels = new OwnershipLabeler(settings.systemId());
        ComponentReconciler reconciler = new ComponentReconciler(
                api,
                labels,
                fencing,
                Clock.systemUTC(),
                settings.claimRetention(),
                settings.moverImage(),
                settings.names());
        this.loop = new AgentLoop(reconciler, threads, reports, Clock.systemUTC(), settings.namespaceStays());
        this.watch = new MemberClusterWatch(
                clients.watches(), threads, loop, this::onWatchesListed, this::onClusterRestored);
        // a container without a readiness probe counts as available after running for four heartbeat intervals (4 s by
        // default)
        loop.watched().setMinStability(settings.heartbeat().multipliedBy(4));
        new KubeEventReader(clients.calls(), threads, loop).start();
        this.links = new ClusterLinkTaskRunner(
                settings.cluster(),
                settings.quietInterval(),
                metrics,
                clients,
                threads,
                reports,
                new ClusterLinkController(
                        loop,
                        threads,
                        reports,
                        reconciler.linkedServices(),
                        application -> new ClusterLinkApplier(api, labels, application, Clock.systemUTC()),
                        new ClusterLinkNamespaceManager(api),
                        new LeftoverEndpoints(() -> ClusterLinkObjectFinder.find(clients.calls()))));
        InetSocketAddress probeAddress = settings.probeAddress();
        this.probePort = probeAddress == null ? null : new ProbeServer(probeAddress, settings.cluster());
        this.opener =
                new CommandOpener(settings.cluster(), command -> threads.runInLoop(() -> loop.onCommand(command)));
        this.keyLoader = new AgentKeyLoader(new AgentKeyStore(clients.calls()), opener);
        this.commands = new CommandReader(
                kafka,
                opener::accept,
                links,
                (namespace, policy) -> threads.runInLoop(() -> loop.quotas().onPolicy(namespace, policy)),
                this::takeOver,
                // the callback is queued in the event loop's thread behind the reports of all nodes, so that the first
                // heartbeat follows these reports
                () -> threads.runInLoop(() -> {
                    loop.quotas().begin();
                    caughtUp.countDown();
                }),
                traces);
    }

    private void onWatchesListed() {
        LOG.info("what runs in the cluster is listed cluster={}", settings.cluster());
        watchesListed.countDown();
    }

    private void onHeartbeatAcknowledged(long sequence, long sentNanos) {
        fencing.acknowledged(sequence, sentNanos);
        metrics.heartbeatAcknowledged();
        pacer.onAcknowledged(sentNanos, System.nanoTime());
        firstAcknowledgement.countDown();
    }

    /**
     * Runs the agent and returns when it is closed.
     *
     * @return whether the cluster was restored to an earlier state, so that a new agent has to start and read
     *     everything again
     */
    boolean run() throws InterruptedException {
        start();
        closed.await();
        released.await();
        return clusterRestored;
    }

    private void start() throws InterruptedException {
        watch.start();
        watchdog.start();
        Thread reader = new Thread(commands, "commands");
        reader.setDaemon(true);
        reader.start();
        caughtUp.await();
        startHeartbeats();
        startLatencyProbe();
        if (opener.publicKey() == null) {
            repeat("key", AgentKeyLoader.RETRY_MILLIS, keyLoader);
        }
        repeat("kinds", KIND_SEARCH_MILLIS, this::searchMissingKinds);
        ApiDiscovery discovery = new ApiDiscovery(clients.calls());
        repeat(
                "discovery",
                DISCOVERY_MILLIS,
                new ServedApiReporter(
                        discovery,
                        new OperatorDiscovery(api),
                        new ClusterClassReader(api, settings.names()),
                        this::reportServedApi));
        firstAcknowledgement.await();
        if (closed.getCount() > 0) {
            LOG.info("agent is ready cluster={}", settings.cluster());
            metrics.setActive(isActive());
            ready.create();
        }
    }

    /** Starts the heartbeats, unless another agent has taken over or this one is closing. */
    private synchronized void startHeartbeats() {
        if (active) {
            heartbeatTimer.start(settings.heartbeat());
            threads.runInLoop(() -> loop.reportExpiringClaims(claims -> reports.expiring(heartbeat(false), claims)));
        }
    }

    /**
     * Closes the agent after the cluster's etcd was restored to an earlier state. All cached objects and resource
     * versions are invalid then, so {@link Main} starts a new agent that reads them again.
     */
    private synchronized void onClusterRestored() {
        if (active && !clusterRestored) {
            clusterRestored = true;
            LOG.warn(
                    "the cluster was restored to an earlier state: the agent starts again cluster={}",
                    settings.cluster());
            // close in a new thread: close() ends the watch threads, and one of those threads may have called this
            // method
            new Thread(this::close, "set-back").start();
        }
    }

    /**
     * Makes this process the cluster's active agent, replacing the previous one. This happens only once the process has
     * listed the cluster's objects and can write to the report topic, so that a broken agent never replaces a working
     * one.
     *
     * @return whether this agent has taken over; if not, the caller tries again
     */
    private boolean takeOver() throws InterruptedException {
        if (closed.getCount() == 0) {
            return false;
        }
        if (!reports.isTopicWritable()) {
            var _ = closed.await(TOPIC_POLL_MILLIS, TimeUnit.MILLISECONDS);
            return false;
        }
        if (watchesListed.getCount() > 0) {
            watchesListed.await();
            // newer commands may have arrived in the meantime
            return false;
        }
        watchdog.await();
        if (closed.getCount() == 0) {
            return false;
        }
        try {
            api.inventories();
            keyLoader.run();
            monitor.takeOver();
            List<AppInventory> stored = api.inventories();
            tookOver = true;
            watchdog.end();
            threads.runInLoop(() -> {
                loop.remember(stored);
                loop.onListed();
            });
            monitor.start();
            LOG.info("this agent acts now cluster={} applications={}", settings.cluster(), stored.size());
            return true;
        } catch (ApiFailure failure) {
            LOG.info("the inventories cannot be read yet, trying again why={}", failure.getMessage());
            var _ = closed.await(1, TimeUnit.SECONDS);
            return false;
        }
    }

    private void startLatencyProbe() {
        InetSocketAddress to = settings.latencyTo();
        if (to != null) {
            LatencyProbe latency = new LatencyProbe(to, millis -> threads.runInLoop(() -> loop.onLatency(millis)));
            repeat(
                    "latency",
                    Math.max(
                            LatencyProbe.INTERVAL_MILLIS,
                            settings.quietInterval().toMillis()),
                    latency);
        }
    }

    /** Checks whether a kind that the API server did not serve has been installed since. */
    private void searchMissingKinds() {
        try {
            if (api.findMissingKinds()) {
                threads.runInLoop(loop::onKindFound);
            }
        } catch (ApiFailure failure) {
            LOG.debug("the search for missing kinds failed why={}", failure.getMessage());
        }
    }

    private void reportServedApi(ServedApi served) {
        if (isActive()) {
            reports.api(heartbeat(false), served);
        }
    }

    /** Repeats a task while this agent is active. The task has a thread of its own, as it may block for seconds. */
    private void repeat(String name, long pauseMillis, Runnable task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        do {
                            task.run();
                        } while (!closed.await(pauseMillis, TimeUnit.MILLISECONDS) && isActive());
                    } catch (InterruptedException interrupted) {
                        Thread.currentThread().interrupt();
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Stops all work after another agent has taken over. The process stays alive: if it exited, it would be restarted,
     * take over again, and so make the other agent exit, endlessly.
     */
    private synchronized void stepDown(String other) {
        if (active) {
            LOG.error(
                    "SupersededAgent: another agent (incarnation {}) was started for cluster {} and acts for it now."
                            + " This one acts no more and stays idle until it is restarted. Stop one of the two.",
                    other,
                    settings.cluster());
            stopWork();
            reports.close();
            ready.remove();
        }
    }

    private void stopWork() {
        active = false;
        metrics.setActive(false);
        commands.close();
        watch.close();
        links.close();
        heartbeatTimer.stop();
        monitor.close();
        threads.close();
    }

    private synchronized boolean isActive() {
        return active;
    }

    private void sendHeartbeat() {
        metrics.heartbeatOffered();
        Heartbeat heartbeat = heartbeat(false);
        if (pacer.trySend(heartbeat, System.nanoTime())) {
            reports.heartbeat(heartbeat);
        }
    }

    /**
     * Creates a heartbeat.
     *
     * @param isLast whether the heartbeat announces that this agent is shutting down
     */
    private Heartbeat heartbeat(boolean isLast) {
        boolean answers = monitor.isApiServerReachable();
        if (answers) {
            lastAnswered = Instant.now();
        }
        // a watchdog counts on every heartbeat
        boolean isQuiet = !settings.quietInterval().isZero() && !fencing.hasWatchdogLease();
        return new Heartbeat(
                (isQuiet ? settings.quietInterval() : settings.heartbeat()).toMillis(),
                answers,
                isLast,
                fencing.fenceMillis(),
                api.missingKinds(),
                true,
                ProductVersion.CURRENT,
                answers ? null : lastAnswered,
                opener.publicKey(),
                settings.apiPatience().toMillis(),
                true);
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        if (active) {
            shutDown();
        }
        if (probePort != null) {
            probePort.close();
        }
        released.countDown();
    }

    private void shutDown() {
        stopWork();
        if (tookOver) {
            sendLastHeartbeat();
        }
        reports.close();
        // unblock threads that still wait on one of these latches
        watchesListed.countDown();
        caughtUp.countDown();
        firstAcknowledgement.countDown();
    }

    /**
     * Sends the last heartbeat. It tells QONNECT's lead process to wait for the next agent instead of treating the
     * cluster as lost.
     */
    private void sendLastHeartbeat() {
        try {
            reports.sendFinalHeartbeat(heartbeat(true), LAST_HEARTBEAT_TIMEOUT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
