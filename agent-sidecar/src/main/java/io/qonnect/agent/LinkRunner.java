package io.qonnect.agent;

import io.qonnect.agent.kubernetes.ClusterSetReader;
import io.qonnect.agent.kubernetes.ExportWatch;
import io.qonnect.agent.kubernetes.KubeClients;
import io.qonnect.agent.kubernetes.LinkObjectFinder;
import io.qonnect.agent.link.ClusterSetState;
import io.qonnect.agent.link.ExportedServices;
import io.qonnect.agent.link.LinkKeeper;
import io.qonnect.agent.link.LinkListener;
import io.qonnect.agent.link.WayProber;
import io.qonnect.agent.loop.ReportSink;
import io.qonnect.agent.loop.Threads;
import io.qonnect.agent.loop.Workers;
import io.qonnect.agent.reconcile.ApiFailure;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.Peers;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.NetworkReport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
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
 * Runs what the links between clusters need. Nothing is started until the lead sends the first links or peers, so a
 * cluster without a driver pays nothing.
 */
final class LinkRunner implements LinkListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkRunner.class);

    private static final int CHECKERS = 8;
    private static final int CONNECT_MILLIS = 2_000;

    private final KubeClients clients;
    private final Threads threads;
    private final ReportSink reports;
    private final LinkKeeper keeper;
    private final ExportedServices exported = new ExportedServices();
    private final ExportWatch watch;
    private final WayProber ways;
    private final ExecutorService checkers = Workers.of(CHECKERS, "ways");

    /** Runs DNS look-ups and lists, which may block for seconds. */
    private final RoundTimer lookUps = new RoundTimer("links");

    private final ProbeRounds agents;

    /** Has a thread of its own, so that addresses that do not answer delay no measurement between clusters. */
    private final ProbeRounds addresses;

    private volatile boolean started;

    // used in the loop's thread
    private boolean listed;
    private @Nullable NetworkReport reported;

    LinkRunner(KubeClients clients, Threads threads, ReportSink reports, LinkKeeper keeper) {
        this.clients = clients;
        this.threads = threads;
        this.reports = reports;
        this.keeper = keeper;
        this.watch = new ExportWatch(clients, threads, exported, this::changed, this::listed);
        this.ways = new WayProber(threads, this::check, new Outside(), keeper::accept, keeper::report);
        this.agents = new ProbeRounds("peers", () -> threads.tell(this::reportNetwork));
        this.addresses = new ProbeRounds("addresses", () -> threads.tell(this::reportNetwork));
    }

    private synchronized void check(Runnable task) {
        if (!checkers.isShutdown()) {
            checkers.execute(() -> RoundTimer.runLogged(task));
        }
    }

    private final class Outside implements WayProber.Outside {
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
        public ClusterSetState clusterSet() throws ApiFailure {
            return ClusterSetReader.read(clients.calls());
        }
    }

    @Override
    public void links(Links links) {
        threads.tell(() -> ways.accept(links));
        start();
    }

    @Override
    public void peers(Peers newest) {
        if (!newest.withoutDriver()) {
            start();
        }
        Map<Boolean, List<Peers.Peer>> named =
                newest.peers().stream().collect(Collectors.partitioningBy(Peers.Peer::namedByApplication));
        agents.probe(named.getOrDefault(false, List.of()));
        addresses.probe(named.getOrDefault(true, List.of()));
    }

    private synchronized void start() {
        if (!started) {
            started = true;
            watch.start();
            // not at once: the links that were read with these must be known before anything counts as left over
            lookUps.later(this::findLeftovers);
            lookUps.repeat(() -> threads.tell(this::resolveBalancers));
        }
    }

    private void findLeftovers() {
        try {
            LinkObjectFinder.find(clients.calls())
                    .forEach((application, objects) -> threads.tell(() -> keeper.found(application, objects)));
        } catch (ApiFailure failure) {
            LOG.info("the objects of links cannot be listed yet why={}", failure.getMessage());
            lookUps.later(this::findLeftovers);
        }
    }

    private void listed() {
        listed = true;
        // load balancers must have their addresses before the first report, which would take them away otherwise
        resolveBalancers(() -> {
            keeper.listed(application -> ways.addTo(exported.of(application), application));
            reportNetwork();
        });
    }

    private void changed(ExportedServices.Service service) {
        if (listed && !exported.isResolved(service)) {
            resolveBalancers();
        }
        report(service);
    }

    private void report(ExportedServices.Service service) {
        AppKey application = service.application();
        if (application == null) {
            reportNetwork();
        } else {
            keeper.report(application);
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

    /** Looks up the addresses of the load balancers, as an EndpointSlice takes no names and theirs change. */
    private void resolveBalancers(Runnable then) {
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
            threads.tell(() -> {
                if (exported.resolved(addresses)) {
                    exported.all().forEach(this::report);
                }
                then.run();
            });
        });
    }

    @Override
    public synchronized void close() {
        started = true;
        watch.close();
        checkers.shutdownNow();
        agents.close();
        addresses.close();
        lookUps.close();
    }
}
