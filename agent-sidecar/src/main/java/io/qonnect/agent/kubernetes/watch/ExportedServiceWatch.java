package io.qonnect.agent.kubernetes.watch;

import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.views.ExportedServiceMapper;
import io.qonnect.agent.link.ExportedServiceTracker;
import io.qonnect.agent.loop.AgentTaskExecutor;
import io.qonnect.kb.link.Links;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Watches the exported Services, their EndpointSlices and the nodes, and passes the changes to the event loop's thread.
 */
public final class ExportedServiceWatch implements AutoCloseable {
    private static final String EXPORTED = "?labelSelector=" + Links.EXPORT.replace("/", "%2F");

    private final List<ListWatch<?>> watches = new ArrayList<>();
    private final List<Thread> running = new ArrayList<>();
    private final AgentTaskExecutor taskExecutor;
    private final Runnable allListed;
    private int unlisted;

    /**
     * Creates the watches without starting them.
     *
     * @param changed called with each Service whose endpoints may have changed
     * @param allListed called once every collection has been listed
     */
    public ExportedServiceWatch(
            KubeClients clients,
            AgentTaskExecutor taskExecutor,
            ExportedServiceTracker exported,
            Consumer<ExportedServiceTracker.Service> changed,
            Runnable allListed) {
        this.taskExecutor = taskExecutor;
        this.allListed = allListed;
        KubeHttpClient http = clients.watches();
        ExportedPodCache pods = new ExportedPodCache(clients.calls());
        watches.add(new ListWatch<>(
                http,
                "/api/v1/services" + EXPORTED,
                ExportedServiceMapper::service,
                new ChangeForwarder<ExportedServiceTracker.Service>(
                        ExportedServiceTracker.Service::id,
                        (id, service) -> exported.service(id, service).ifPresent(changed))));
        watches.add(new ListWatch<>(
                http,
                "/apis/discovery.k8s.io/v1/endpointslices" + EXPORTED,
                slice -> ExportedServiceMapper.slice(slice, pods::of),
                new ChangeForwarder<ExportedServiceTracker.Slice>(
                        ExportedServiceTracker.Slice::id,
                        (id, slice) -> exported.slice(id, slice).ifPresent(changed))));
        watches.add(new ListWatch<>(
                http,
                "/api/v1/nodes",
                ExportedServiceMapper::node,
                new ChangeForwarder<ExportedServiceTracker.Node>(ExportedServiceTracker.Node::id, (id, node) -> {
                    if (exported.node(id, node)) {
                        exported.all().forEach(changed);
                    }
                })));
        unlisted = watches.size();
    }

    public synchronized void start() {
        for (ListWatch<?> watch : watches) {
            Thread thread = new Thread(watch, "watch");
            thread.setDaemon(true);
            thread.start();
            running.add(thread);
        }
    }

    /** Stores the fields that the agent keeps of a watched object (its view); a null view removes it. */
    private interface Store<T> {
        void put(String id, @Nullable T view);
    }

    /** Passes the changes of one collection to a store. */
    private final class ChangeForwarder<T> implements ListWatch.Sink<T> {
        private final Function<T, String> id;
        private final Store<T> store;
        private final Set<String> known = new HashSet<>();
        private boolean listed;

        ChangeForwarder(Function<T, String> id, Store<T> store) {
            this.id = id;
            this.store = store;
        }

        @Override
        public void listed(List<T> views) {
            taskExecutor.runInLoop(() -> {
                Set<String> missing = new HashSet<>(known);
                known.clear();
                views.forEach(this::put);
                missing.removeAll(known);
                missing.forEach(gone -> store.put(gone, null));
                if (!listed && --unlisted == 0) {
                    allListed.run();
                }
                listed = true;
            });
        }

        @Override
        public void changed(T view) {
            taskExecutor.runInLoop(() -> put(view));
        }

        @Override
        public void deleted(T view, long version) {
            taskExecutor.runInLoop(() -> {
                known.remove(id.apply(view));
                store.put(id.apply(view), null);
            });
        }

        @Override
        public void clusterRestored() {
            // nothing to do: the watches of the components also detect that the cluster was restored from a backup, and
            // restart the agent
        }

        private void put(T view) {
            known.add(id.apply(view));
            store.put(id.apply(view), view);
        }
    }

    @Override
    public synchronized void close() {
        watches.forEach(ListWatch::close);
        running.forEach(Thread::interrupt);
    }
}
