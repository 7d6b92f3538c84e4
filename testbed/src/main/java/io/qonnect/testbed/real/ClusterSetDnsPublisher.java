package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.ListWatcher;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Writes the hosts files from which CoreDNS serves the names of the Multi-Cluster Services API. There is one file per
 * cluster, and one for clients outside the clusters.
 *
 * <p>{@code NAME.NAMESPACE.svc.clusterset.local} resolves to that Service in the clusters where it has a ready
 * endpoint, as ranked by {@link ExportingClusterRanker}. A cluster that is unreachable for some seconds is left out of
 * the answers. Inside that cluster, only local Services resolve meanwhile.
 */
final class ClusterSetDnsPublisher implements AutoCloseable {
    static final ApiResource SLICES = new ApiResource("discovery.k8s.io/v1", "endpointslices");
    private static final String SUFFIX = ".svc.clusterset.local";

    /**
     * Passed to {@link #seenFrom} in place of a cluster name, to get the DNS answers for clients outside all clusters.
     */
    private static final String CORE = "";

    private static final int DNS_PORT = 53;
    private static final int PROBE_MILLIS = 500;
    private static final int ANSWER_MILLIS = 1000;
    private static final int MAX_MISSED_PROBES = 3;

    private final Path folder;
    private final Map<String, Member> members = new HashMap<>();
    private final Map<Path, String> written = new HashMap<>();
    private final ExportingClusterRanker exported = new ExportingClusterRanker();
    private final ScheduledExecutorService prober = Executors.newScheduledThreadPool(2, task -> {
        Thread thread = new Thread(task, "cluster-set-probe");
        thread.setDaemon(true);
        return thread;
    });

    /** Watches the Services and EndpointSlices of one cluster, and probes whether the cluster is reachable. */
    private final class Member {
        private final String gateway;
        private final ListWatcher services;
        private final ListWatcher slices;
        private final ScheduledFuture<?> probes;
        private int missed;
        private boolean excluded;

        Member(ClusterApiClient view, String gateway) {
            this.gateway = gateway;
            this.probes =
                    prober.scheduleWithFixedDelay(() -> probe(this), PROBE_MILLIS, PROBE_MILLIS, TimeUnit.MILLISECONDS);
            this.services = watcher(view, ApiResource.SERVICES);
            this.slices = watcher(view, SLICES);
            services.start();
            slices.start();
        }

        boolean isReachable() {
            return missed < MAX_MISSED_PROBES;
        }

        void forget() {
            probes.cancel(false);
            services.close();
            slices.close();
        }

        /**
         * Returns the addresses of this cluster's ready Services, keyed by rank and then by Service name. The rank
         * comes from {@link ExportingClusterRanker}; addresses with a lower rank come first in a DNS answer.
         */
        SortedMap<Integer, SortedMap<String, SortedSet<String>>> names(String cluster) {
            SortedMap<Integer, List<JsonNode>> places = new TreeMap<>();
            services.objects()
                    .forEach(service -> places.computeIfAbsent(
                                    exported.rankOf(service, cluster), none -> new ArrayList<>())
                            .add(service));
            SortedMap<Integer, SortedMap<String, SortedSet<String>>> names = new TreeMap<>();
            places.forEach((place, all) -> names.put(place, ReadyServiceFinder.of(all, slices.objects())));
            return names;
        }
    }

    ClusterSetDnsPublisher(Path folder) {
        this.folder = Folders.create(folder);
        write();
    }

    /** Returns the hosts file for the DNS server that answers clients outside the clusters. */
    Path ofCore() {
        return folder.resolve("core.hosts");
    }

    /** Returns the hosts file for a cluster's DNS server. */
    Path of(String cluster) {
        return folder.resolve("cluster-" + cluster + ".hosts");
    }

    /**
     * Starts watching the Services of a cluster.
     *
     * @param gateway address of the cluster's DNS server, which is probed to see whether the cluster is reachable
     */
    synchronized void add(ClusterApiClient view, String gateway) {
        members.put(view.cluster(), new Member(view, gateway));
        write();
    }

    synchronized void remove(String cluster) {
        Member member = members.remove(cluster);
        if (member != null) {
            member.forget();
            write();
        }
    }

    /** Makes the DNS names of a component's Services resolve to the given clusters, in the given order. */
    synchronized void setServingClusters(ComponentKey component, List<String> in) {
        exported.setServingClusters(component, in);
        write();
    }

    /**
     * Removes a cluster's Services from all DNS answers, also within that cluster, until {@link #include}. Used while
     * the cluster's pod status is outdated.
     */
    synchronized void exclude(String cluster) {
        setExcluded(cluster, true);
    }

    /** Adds the Services of a cluster to the DNS answers again after {@link #exclude}. */
    synchronized void include(String cluster) {
        setExcluded(cluster, false);
    }

    private void setExcluded(String cluster, boolean leftOut) {
        Member member = members.get(cluster);
        if (member != null) {
            member.excluded = leftOut;
            write();
        }
    }

    private void probe(Member member) {
        boolean answers = acceptsConnection(member.gateway);
        synchronized (this) {
            boolean before = member.isReachable();
            member.missed = answers ? 0 : member.missed + 1;
            if (member.isReachable() != before) {
                member.services.reconnect();
                member.slices.reconnect();
                write();
            }
        }
    }

    private static boolean acceptsConnection(String gateway) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(gateway, DNS_PORT), ANSWER_MILLIS);
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    /** Returns the addresses of a Service in all reachable clusters, as seen from outside the clusters. */
    synchronized List<String> addresses(String service) {
        return seenFrom(CORE).getOrDefault(service, List.of());
    }

    private SortedMap<String, List<String>> seenFrom(String viewer) {
        Member own = members.get(viewer);
        SortedMap<Integer, SortedMap<String, SortedSet<String>>> places = new TreeMap<>();
        members.forEach((cluster, member) -> {
            boolean reached = member == own || (member.isReachable() && (own == null || own.isReachable()));
            if (reached && !member.excluded) {
                member.names(cluster).forEach((place, names) -> {
                    SortedMap<String, SortedSet<String>> there = places.computeIfAbsent(place, none -> new TreeMap<>());
                    names.forEach((name, addresses) ->
                            there.computeIfAbsent(name, none -> new TreeSet<>()).addAll(addresses));
                });
            }
        });
        SortedMap<String, List<String>> seen = new TreeMap<>();
        places.forEach((place, names) -> names.forEach((name, addresses) -> {
            List<String> better = seen.computeIfAbsent(name, none -> new ArrayList<>());
            if (place != ExportingClusterRanker.LAST || better.isEmpty()) {
                better.addAll(addresses);
            }
        }));
        return seen;
    }

    private synchronized void write() {
        write(ofCore(), seenFrom(CORE));
        members.keySet().forEach(cluster -> write(of(cluster), seenFrom(cluster)));
    }

    private void write(Path file, SortedMap<String, List<String>> names) {
        StringBuilder text = new StringBuilder();
        names.forEach((name, addresses) -> addresses.forEach(address ->
                text.append(address).append(' ').append(name).append(SUFFIX).append('\n')));
        if (!text.toString().equals(written.put(file, text.toString()))) {
            ConfigFiles.write(file, text.toString());
        }
    }

    @Override
    public synchronized void close() {
        prober.shutdownNow();
        members.values().forEach(Member::forget);
        members.clear();
    }

    private ListWatcher watcher(ClusterApiClient view, ApiResource resource) {
        return new ListWatcher(
                view, ListWatcher.Selection.all(resource), ListWatcher.Recovery.RESUME, change -> write());
    }
}
