package io.qonnect.gateway.hub.kubernetes;

import io.kubernetes.client.informer.ResourceEventHandler;
import io.kubernetes.client.informer.SharedIndexInformer;
import io.kubernetes.client.informer.cache.Cache;
import io.kubernetes.client.informer.impl.DefaultSharedIndexInformer;
import io.kubernetes.client.openapi.ApiClient;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.gateway.hub.HubResource;
import io.qonnect.gateway.hub.ResourceHealth;
import io.qonnect.gateway.hub.TenantApi;
import io.qonnect.gateway.hub.TenantResourceStatus;
import io.qonnect.gateway.hub.kubernetes.ResourceListerWatcher.Item;
import io.qonnect.kb.tenant.Tenant;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import okhttp3.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches and writes the hub's Tenant resources. A hub may lack their definition, or the gateway the right to read them,
 * and then counts as having none. Thread safe.
 */
final class TenantClient implements TenantApi {
    static final String RESOURCES = "/apis/" + ApplicationReader.API_VERSION + "/tenants";
    private static final Logger LOG = LoggerFactory.getLogger(TenantClient.class);
    private static final String DEFINITION =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/tenants.qonnect.io";

    /** The pause before a hub that serves no tenants is asked again. The informer alone would ask every second. */
    private static final Duration NOT_SERVED_PAUSE = Duration.ofSeconds(10);

    private final HubClient client;
    private final SharedIndexInformer<Item> informer;
    private final Consumer<Throwable> onFailure;
    private volatile boolean absenceLogged;

    TenantClient(ApiClient api, HubClient client, Duration resync, Consumer<Throwable> onFailure) {
        this.client = client;
        this.onFailure = onFailure;
        informer = new DefaultSharedIndexInformer<>(
                Item.class,
                new ResourceListerWatcher(api, RESOURCES),
                resync.toMillis(),
                new Cache<>(),
                (type, failure) -> onWatchFailed(failure));
    }

    private void onWatchFailed(Throwable failure) {
        try {
            if (isServed()) {
                onFailure.accept(failure);
                return;
            }
            if (!absenceLogged) {
                absenceLogged = true;
                LOG.info(
                        "The hub has no definition of Tenant resources, or the gateway may not list them. Applications are mirrored as usual.");
            }
            // the informer lists again when this handler returns, so the pause is its back-off
            Thread.sleep(NOT_SERVED_PAUSE.toMillis());
        } catch (IOException unreachable) {
            onFailure.accept(unreachable);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** Starts to watch, and passes every state of a resource to the listener, including the last one before it is gone. */
    void watch(Consumer<HubResource> listener) {
        informer.addEventHandler(new ResourceEventHandler<>() {
            @Override
            public void onAdd(Item item) {
                listener.accept(item.resource());
            }

            @Override
            public void onUpdate(Item old, Item item) {
                listener.accept(item.resource());
            }

            @Override
            public void onDelete(Item item, boolean finalStateUnknown) {
                listener.accept(item.resource());
            }
        });
        informer.run();
    }

    void stop() {
        informer.stop();
    }

    Optional<HubResource> cached(String name) {
        return Optional.ofNullable(informer.getIndexer().getByKey(name)).map(Item::resource);
    }

    List<String> cachedNames() {
        return informer.getIndexer().listKeys();
    }

    @Override
    public boolean hasAny() {
        return !cachedNames().isEmpty();
    }

    @Override
    public boolean isServed() throws IOException {
        try (Response response = client.listByName(RESOURCES, Tenant.DEFAULT)) {
            if (isNotServed(response)) {
                return false;
            }
            HubClient.body(response).close();
            return true;
        }
    }

    @Override
    public Optional<HubResource> find(String name) throws IOException {
        try (Response response = client.listByName(RESOURCES, name)) {
            return isNotServed(response) ? Optional.empty() : HubClient.firstItem(response);
        }
    }

    private static boolean isNotServed(Response response) {
        return response.code() == HttpURLConnection.HTTP_NOT_FOUND
                || response.code() == HttpURLConnection.HTTP_FORBIDDEN;
    }

    @Override
    public HubResource writeFinalizers(HubResource resource, List<String> finalizers) throws IOException {
        return client.writeFinalizers(resource, finalizers);
    }

    @Override
    public HubResource writeStatus(HubResource resource, TenantResourceStatus status) throws IOException {
        return client.patch(resource, "/status", "/status", status);
    }

    @Override
    public void writeEvent(HubResource resource, ResourceHealth health) throws IOException {
        client.writeEvent(resource, health);
    }

    @Override
    public boolean isDefinitionBeingRemoved() throws IOException {
        return client.isTerminating(DEFINITION);
    }
}
