package io.qonnect.gateway.hub.kubernetes;

import io.kubernetes.client.extended.workqueue.DefaultRateLimitingQueue;
import io.kubernetes.client.extended.workqueue.RateLimitingQueue;
import io.kubernetes.client.extended.workqueue.ratelimiter.ItemExponentialFailureRateLimiter;
import io.kubernetes.client.informer.ResourceEventHandler;
import io.kubernetes.client.informer.SharedIndexInformer;
import io.kubernetes.client.informer.cache.Cache;
import io.kubernetes.client.informer.impl.DefaultSharedIndexInformer;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.KubeConfig;
import io.qonnect.connections.LogThrottle;
import io.qonnect.gateway.api.UserChangeWriter;
import io.qonnect.gateway.hub.ApplicationResourceReconciler;
import io.qonnect.gateway.hub.HubApi;
import io.qonnect.gateway.hub.HubSettings;
import io.qonnect.gateway.hub.kubernetes.ApplicationListerWatcher.Item;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link ApplicationResourceReconciler} whenever a resource or its application changes. Every gateway replica
 * watches the resources, but only the elected leader reconciles them.
 */
public final class HubController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HubController.class);
    private static final int WORKERS = 4;

    /**
     * The interval at which every resource is reconciled without an event, for retries. A resync sends no request
     * unless something differs.
     */
    private static final Duration RESYNC = Duration.ofSeconds(30);

    private final ExecutorService threads = Executors.newCachedThreadPool(task -> new Thread(task, "hub"));
    private final LogThrottle throttle = new LogThrottle();
    private final RateLimitingQueue<String> queue = new DefaultRateLimitingQueue<>(
            threads, new ItemExponentialFailureRateLimiter<>(Duration.ofMillis(200), Duration.ofSeconds(10)));
    private final SharedIndexInformer<Item> informer;
    private final HubClient client;
    private final ApplicationResourceReconciler reconciler;
    private final HubElection election;
    private final FederationModel model;

    /** Creates a controller without starting it. Fails if the credentials for the hub cluster cannot be read. */
    public HubController(HubSettings settings, FederationModel model, UserChangeWriter writer) throws IOException {
        this.model = model;
        ApiClient api = connect(settings.kubeconfig());
        informer = new DefaultSharedIndexInformer<>(
                Item.class,
                new ApplicationListerWatcher(api),
                RESYNC.toMillis(),
                new Cache<>(),
                (type, failure) -> warn(
                        "The resources of the hub cannot be read, and are asked for again. Applications run on.",
                        failure));
        client = new HubClient(
                api,
                () -> informer.getIndexer().list().stream().map(Item::resource).toList());
        reconciler = new ApplicationResourceReconciler(settings.owner(), client, model, writer, Clock.systemUTC());
        election = new HubElection(
                api,
                settings.leaseNamespace(),
                this::queueOnElection,
                failure -> warn("The lease of the hub cannot be read or renewed.", failure));
    }

    private static ApiClient connect(@Nullable Path kubeconfig) throws IOException {
        try {
            return (kubeconfig == null ? ClientBuilder.cluster() : ClientBuilder.kubeconfig(read(kubeconfig)))
                    .setReadTimeout(Duration.ofSeconds(30))
                    .build();
        } catch (RuntimeException e) {
            // the Kubernetes client throws unchecked exceptions for a malformed file and for missing variables
            throw new IOException(e.toString(), e);
        }
    }

    private static KubeConfig read(Path file) throws IOException {
        try (Reader text = Files.newBufferedReader(file)) {
            KubeConfig config = KubeConfig.loadKubeConfig(text);
            config.setFile(file.toFile());
            return config;
        }
    }

    public void start() {
        informer.addEventHandler(new ResourceEventHandler<>() {
            @Override
            public void onAdd(Item item) {
                reconciler.observe(item.resource());
                queue.add(item.resource().id());
            }

            @Override
            public void onUpdate(Item old, Item item) {
                reconciler.observe(item.resource());
                queue.add(item.resource().id());
                // the generation also rises when a deletion begins
                if (old.resource().generation() != item.resource().generation()) {
                    queueRefused(item.resource().namespace());
                }
            }

            @Override
            public void onDelete(Item item, boolean finalStateUnknown) {
                queue.add(item.resource().id());
            }
        });
        model.listen(new FederationModel.Listener() {
            @Override
            public void applicationChanged(AppKey application) {
                queue.add(application.namespace() + "/" + application.name());
            }

            @Override
            public void rulesChanged() {
                queueAll();
            }
        });
        informer.run();
        threads.execute(election::campaign);
        for (int worker = 0; worker < WORKERS; worker++) {
            threads.execute(this::work);
        }
    }

    private void queueAll() {
        informer.getIndexer().listKeys().forEach(queue::add);
    }

    private void queueOnElection() {
        queueAll();
        reconciler.ownedApplications().forEach(application -> queue.add(application.toString()));
    }

    /** Queues the resources that may have waited for objects which a neighbour now gives up. */
    private void queueRefused(String namespace) {
        client.resources().stream()
                .filter(resource ->
                        resource.namespace().equals(namespace) && ApplicationResourceReconciler.isRefused(resource))
                .forEach(resource -> queue.add(resource.id()));
    }

    private void work() {
        try {
            for (String id = queue.get(); id != null; id = queue.get()) {
                reconcile(id);
                queue.done(id);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void reconcile(String id) {
        Item item = informer.getIndexer().getByKey(id);
        try {
            if (item == null) {
                reconciler.forget(id);
                client.forget(id);
                if (election.isLeader() && Stream.of(id.split("/", 2)).allMatch(DnsLabel::is)) {
                    reconciler.reconcileMissing(AppKey.parse(id)).ifPresent(delay -> queue.addAfter(id, delay));
                }
            } else if (election.isLeader() && !client.isOutdated(item.resource())) {
                reconciler.reconcile(item.resource()).ifPresent(delay -> queue.addAfter(id, delay));
            }
            queue.forget(id);
        } catch (HubApi.StaleResourceException changed) {
            queue.addRateLimited(id);
        } catch (IOException | RuntimeException e) {
            warn("A resource cannot be reconciled now, and is tried again.", e);
            queue.addRateLimited(id);
        }
    }

    private synchronized void warn(String sentence, Throwable failure) {
        if (!threads.isShutdown() && throttle.isDue(sentence, System.nanoTime())) {
            LOG.warn("{} why={}", sentence, failure.toString());
        }
    }

    @Override
    public void close() {
        threads.shutdown();
        election.close();
        informer.stop();
        queue.shutDown();
        threads.shutdownNow();
    }
}
