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
import io.micrometer.core.instrument.Metrics;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.connections.LogThrottle;
import io.qonnect.gateway.hub.ApplicationResourceReconciler;
import io.qonnect.gateway.hub.HubApi;
import io.qonnect.gateway.hub.HubMetrics;
import io.qonnect.gateway.hub.HubResource;
import io.qonnect.gateway.hub.HubSettings;
import io.qonnect.gateway.hub.TenantResourceReconciler;
import io.qonnect.gateway.hub.kubernetes.ResourceListerWatcher.Item;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.telemetry.Telemetry;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link ApplicationResourceReconciler} and the {@link TenantResourceReconciler} whenever a resource or its counterpart in Kafka changes. Every gateway replica
 * watches the resources, but only the elected leader reconciles them.
 */
public final class HubController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HubController.class);
    private static final int WORKERS = 4;

    /** The start of a tenant's id in the queue, which is {@link HubResource#id} with an empty namespace. */
    private static final String TENANT = "/";

    /** The delay of a tenant's status after a change of one of its applications, so that many changes cause one update. */
    private static final Duration USE_DELAY = Duration.ofSeconds(1);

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
    private final TenantClient tenants;
    private final TenantResourceReconciler tenantReconciler;
    private final HubElection election;
    private final HubMetrics metrics;
    private final FederationModel model;

    /** Creates a controller without starting it. Fails if the credentials for the hub cluster cannot be read. */
    public HubController(HubSettings settings, FederationModel model, UserChangeWriter writer) throws IOException {
        this.model = model;
        ApiClient api = connect(settings.kubeconfig());
        informer = new DefaultSharedIndexInformer<>(
                Item.class,
                new ResourceListerWatcher(api, HubClient.RESOURCES),
                RESYNC.toMillis(),
                new Cache<>(),
                (type, failure) -> warn(
                        HubMetrics.Step.watch,
                        "The resources of the hub cannot be read, and are asked for again. Applications run on.",
                        failure));
        client = new HubClient(
                api,
                () -> informer.getIndexer().list().stream().map(Item::resource).toList());
        tenants = new TenantClient(
                api,
                client,
                RESYNC,
                failure -> warn(
                        HubMetrics.Step.watch,
                        "The tenants of the hub cannot be read, and are asked for again. Their limits stay.",
                        failure));
        Clock clock = Clock.systemUTC();
        reconciler = new ApplicationResourceReconciler(settings.author(), client, tenants, model, writer, clock);
        tenantReconciler =
                new TenantResourceReconciler(settings.author(), tenants, client::resources, model, writer, clock);
        election = new HubElection(
                api,
                settings.leaseNamespace(),
                this::queueOnElection,
                failure -> warn(HubMetrics.Step.lease, "The lease of the hub cannot be read or renewed.", failure));
        metrics = new HubMetrics(
                Metrics.globalRegistry,
                election::isLeader,
                () -> Stream.concat(
                        client.resources().stream(),
                        tenants.cachedNames().stream().flatMap(name -> tenants.cached(name).stream())),
                settings.webhook());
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
                queueTenantOf(item.resource().namespace());
            }
        });
        model.listen(new FederationModel.Listener() {
            @Override
            public void applicationChanged(AppKey application) {
                queue.add(application.namespace() + "/" + application.name());
                queueTenantOf(application.namespace());
            }

            @Override
            public void rulesChanged() {
                queueAll();
            }
        });
        if (Telemetry.hasMetrics()) {
            Telemetry.beforeScrape(() -> CompletableFuture.runAsync(metrics::refresh));
        }
        informer.run();
        tenants.watch(tenant -> {
            tenantReconciler.observe(tenant);
            queue.add(tenant.id());
            client.resources().stream()
                    .filter(resource -> ApplicationResourceReconciler.waitsFor(tenant, resource))
                    .forEach(resource -> queue.add(resource.id()));
        });
        threads.execute(election::campaign);
        for (int worker = 0; worker < WORKERS; worker++) {
            threads.execute(this::work);
        }
    }

    private void queueAll() {
        tenants.cachedNames().forEach(name -> queue.add(TENANT + name));
        informer.getIndexer().listKeys().forEach(queue::add);
    }

    /** Queues the resource that shows the use of a namespace, or whose deletion may wait for it. */
    private void queueTenantOf(String namespace) {
        tenants.cached(namespace)
                .or(() -> tenants.cached(Tenant.DEFAULT))
                .ifPresent(tenant -> queue.addAfter(tenant.id(), USE_DELAY));
    }

    private void queueOnElection() {
        queueAll();
        reconciler.ownedApplications().forEach(application -> queue.add(application.toString()));
        tenantReconciler.ownedTenants().forEach(name -> queue.add(TENANT + name));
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
        try {
            (id.startsWith(TENANT) ? reconcileTenant(id) : reconcileApplication(id))
                    .ifPresent(delay -> queue.addAfter(id, delay));
            queue.forget(id);
        } catch (HubApi.StaleResourceException changed) {
            queue.addRateLimited(id);
        } catch (IOException | RuntimeException e) {
            warn(HubMetrics.Step.reconcile, "A resource cannot be reconciled now, and is tried again.", e);
            queue.addRateLimited(id);
        }
    }

    private Optional<Duration> reconcileApplication(String id) throws IOException {
        Item item = informer.getIndexer().getByKey(id);
        if (item != null) {
            return isDue(item.resource()) ? reconciler.reconcile(item.resource()) : Optional.empty();
        }
        reconciler.forget(id);
        client.forget(id);
        return election.isLeader() && Stream.of(id.split("/", 2)).allMatch(DnsLabel::is)
                ? reconciler.reconcileMissing(AppKey.parse(id))
                : Optional.empty();
    }

    private Optional<Duration> reconcileTenant(String id) throws IOException {
        String name = id.substring(TENANT.length());
        HubResource resource = tenants.cached(name).orElse(null);
        if (resource != null) {
            return isDue(resource) ? tenantReconciler.reconcile(resource) : Optional.empty();
        }
        tenantReconciler.forget(name);
        client.forget(id);
        return election.isLeader() ? tenantReconciler.reconcileMissing(name) : Optional.empty();
    }

    private boolean isDue(HubResource resource) {
        return election.isLeader() && !client.isOutdated(resource);
    }

    private synchronized void warn(HubMetrics.Step step, String sentence, Throwable failure) {
        metrics.countFailure(step);
        if (!threads.isShutdown() && throttle.isDue(sentence, System.nanoTime())) {
            LOG.warn("{} why={}", sentence, failure.toString());
        }
    }

    @Override
    public void close() {
        threads.shutdown();
        election.close();
        informer.stop();
        tenants.stop();
        queue.shutDown();
        threads.shutdownNow();
        metrics.close();
    }
}
