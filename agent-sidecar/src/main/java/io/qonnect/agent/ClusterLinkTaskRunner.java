package io.qonnect.agent;

import io.qonnect.agent.kubernetes.ClusterLinkObjectFinder;
import io.qonnect.agent.kubernetes.MultiClusterServiceReader;
import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.kubernetes.watch.ExportedServiceWatch;
import io.qonnect.agent.link.ClusterLinkController;
import io.qonnect.agent.link.ClusterLinkListener;
import io.qonnect.agent.link.ExportedServiceTracker;
import io.qonnect.agent.link.FoundLinkObject;
import io.qonnect.agent.link.MultiClusterServiceState;
import io.qonnect.agent.link.PeerProber;
import io.qonnect.agent.link.ReachabilityProber;
import io.qonnect.agent.link.RecentAnswerCache;
import io.qonnect.agent.link.RunnerUpProber;
import io.qonnect.agent.loop.AgentTaskExecutor;
import io.qonnect.agent.loop.ReportSink;
import io.qonnect.agent.loop.WorkerPools;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.NetworkReport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the watches, connection probes and DNS look-ups that are needed to route calls between clusters. Nothing starts
 * until the first {@link Links} or {@link ProbePeers} record arrives, so a cluster that uses neither has no overhead.
 */
final class ClusterLinkTaskRunner implements ClusterLinkListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterLinkTaskRunner.class);

    private static final int CHECKERS = 8;
    private static final int CONNECT_MILLIS = 2_000;
    private static final int PROVIDER_PROBERS = 32;

    /** Timeout of a provider's probe, which ends before the next second's probe is due. */
    private static final int PROVIDER_MILLIS = 800;

    private final KubeClients clients;
    private final AgentTaskExecutor taskExecutor;
    private final ReportSink reports;
    private final ClusterLinkController linkController;
    private final ExportedServiceTracker exported = new ExportedServiceTracker();
    private final ExportedServiceWatch watch;
    private final ReachabilityProber routeProber;
    private final ExecutorService checkers = WorkerPools.of(CHECKERS, "ways");
    private final RunnerUpProber runnersUp;

    /** Probes providers. A separate pool keeps silent load balancers from delaying a switch. */
    private final ExecutorService providerProbers = WorkerPools.of(PROVIDER_PROBERS, "providers");

    /** Runs DNS look-ups and list requests, which may block for seconds. */
    private final PeriodicTaskRunner lookUps = new PeriodicTaskRunner("links", Duration.ZERO);

    private final PeerProbeScheduler agents;

    /**
     * Measures the latency to the addresses that applications name. A separate thread keeps unresponsive addresses from
     * delaying the measurements between clusters.
     */
    private final PeerProbeScheduler addresses;

    private volatile boolean started;

    // this flag is used only in the event loop's thread
    private boolean listed;
    private @Nullable NetworkReport reported;

    ClusterLinkTaskRunner(
            String cluster,
            Duration quietInterval,
            RunnerUpProber.Meter meter,
            KubeClients clients,
            AgentTaskExecutor taskExecutor,
            ReportSink reports,
            ClusterLinkController linkController) {
        this.clients = clients;
        this.taskExecutor = taskExecutor;
        this.reports = reports;
        this.linkController = linkController;
        this.watch = new ExportedServiceWatch(clients, taskExecutor, exported, this::changed, this::listed);
        this.routeProber = new ReachabilityProber(
                taskExecutor,
                task -> check(checkers, task),
                new RealNetworkAccess(),
                linkController::accept,
                linkController::report);
        this.runnersUp = new RunnerUpProber(
                cluster,
                taskExecutor,
                task -> check(providerProbers, task),
                new RealProviders(quietInterval),
                meter,
                routeProber::accept);
        this.agents = new PeerProbeScheduler("peers", quietInterval, () -> taskExecutor.runInLoop(this::reportNetwork));
        this.addresses =
                new PeerProbeScheduler("addresses", quietInterval, () -> taskExecutor.runInLoop(this::reportNetwork));
    }

    private synchronized void check(ExecutorService pool, Runnable task) {
        if (!pool.isShutdown()) {
            pool.execute(() -> PeriodicTaskRunner.runLogged(task));
        }
    }

    private final class RealProviders implements RunnerUpProber.Providers {
        private final RecentAnswerCache recent;

        RealProviders(Duration quietInterval) {
            recent = new RecentAnswerCache(quietInterval, peer -> PeerProber.answers(peer, PROVIDER_MILLIS));
        }

        @Override
        public boolean answers(ProbePeers.Peer peer) {
            return recent.answers(peer, System.nanoTime());
        }

        @Override
        public boolean hasReadyPod(AppKey application, String service) {
            // pods that the watch has not listed yet are taken to be ready, as the lead has planned them
            return !listed
                    || !exported.of(application)
                            .getOrDefault(service, ServiceEndpoints.NONE)
                            .pods()
                            .isEmpty();
        }
    }

    private final class RealNetworkAccess implements ReachabilityProber.NetworkAccess {
        @Override
        public boolean accepts(String address, int port) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
                return true;
            } catch (IOException closed) {
                LOG.debug("no connection is accepted address={} port={} why={}", address, port, closed.getMessage());
                return false;
            }
        }

        @Override
        public MultiClusterServiceState clusterSet() throws ApiFailure {
            return MultiClusterServiceReader.read(clients.calls());
        }
    }

    @Override
    public void links(Links links) {
        taskExecutor.runInLoop(() -> runnersUp.accept(links));
        start();
    }

    @Override
    public void peers(ProbePeers newest) {
        if (!newest.withoutDriver()) {
            start();
        }
        Map<Boolean, List<ProbePeers.Peer>> named =
                newest.peers().stream().collect(Collectors.partitioningBy(ProbePeers.Peer::namedByApplication));
        List<ProbePeers.Peer> clusters = named.getOrDefault(false, List.of());
        taskExecutor.runInLoop(() -> runnersUp.setPeers(clusters));
        agents.probe(clusters);
        addresses.probe(named.getOrDefault(true, List.of()));
    }

    private synchronized void start() {
        if (!started) {
            started = true;
            watch.start();
            // search for leftover cross-cluster link objects after a delay, so that all links of the current batch are
            // known first; otherwise an object that those links still need could be deleted
            lookUps.later(this::findLeftovers);
            lookUps.repeat(() -> taskExecutor.runInLoop(this::resolveBalancers));
        }
    }

    private void findLeftovers() {
        try {
            ClusterLinkObjectFinder.find(clients.calls())
                    .forEach((application, objects) -> taskExecutor.runInLoop(() -> linkController.found(
                            application,
                            objects.stream().map(FoundLinkObject::ref).toList())));
        } catch (ApiFailure failure) {
            LOG.info("the objects of links cannot be listed yet why={}", failure.getMessage());
            lookUps.later(this::findLeftovers);
        }
    }

    private void listed() {
        listed = true;
        // resolve the load balancers before the first report, which would otherwise withdraw their addresses
        resolveBalancers(() -> {
            linkController.listed(application -> routeProber.addTo(exported.of(application), application));
            reportNetwork();
        });
    }

    private void changed(ExportedServiceTracker.Service service) {
        if (listed && !exported.isResolved(service)) {
            resolveBalancers();
        }
        report(service);
    }

    private void report(ExportedServiceTracker.Service service) {
        AppKey application = service.application();
        if (application == null) {
            reportNetwork();
        } else {
            linkController.report(application);
        }
    }

    private void reportNetwork() {
        NetworkReport report = new NetworkReport(
                exported.probe(),
                exported.podRanges(),
                Stream.concat(agents.results().stream(), addresses.results().stream())
                        .toList());
        if ((listed || !started) && !report.equals(reported)) {
            reported = report;
            reports.network(report);
        }
    }

    private void resolveBalancers() {
        resolveBalancers(() -> {});
    }

    /**
     * Resolves the host names of the load balancers. An EndpointSlice accepts only IP addresses, and the addresses
     * behind these names change.
     */
    private void resolveBalancers(Runnable callback) {
        Set<String> hosts = exported.balancers();
        lookUps.execute(() -> {
            Map<String, List<String>> addresses = new HashMap<>();
            for (String host : hosts) {
                try {
                    addresses.put(
                            host,
                            Arrays.stream(InetAddress.getAllByName(host))
                                    .map(InetAddress::getHostAddress)
                                    .sorted()
                                    .toList());
                } catch (UnknownHostException unknown) {
                    LOG.info("the name of a load balancer is not known yet host={}", host);
                }
            }
            taskExecutor.runInLoop(() -> {
                if (exported.resolved(addresses)) {
                    exported.all().forEach(this::report);
                }
                callback.run();
            });
        });
    }

    @Override
    public synchronized void close() {
        started = true;
        watch.close();
        checkers.shutdownNow();
        providerProbers.shutdownNow();
        agents.close();
        addresses.close();
        lookUps.close();
    }
}
