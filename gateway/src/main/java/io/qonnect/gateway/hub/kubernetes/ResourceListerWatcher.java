package io.qonnect.gateway.hub.kubernetes;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.kubernetes.client.common.KubernetesListObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.informer.ListerWatcher;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.Pair;
import io.kubernetes.client.openapi.models.V1ListMeta;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Status;
import io.kubernetes.client.util.CallGeneratorParams;
import io.kubernetes.client.util.Watch;
import io.kubernetes.client.util.Watchable;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.gateway.hub.HubResource;
import io.qonnect.gateway.hub.ResourceParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import okhttp3.OkHttpClient;
import okhttp3.Response;

/**
 * Lists and watches the resources of one kind for an informer. The Kubernetes client's own implementation is not used,
 * because its parser rejects a whole list if one object is nested too deeply. After a failed request, the informer
 * lists again instead of resuming its watch: etcd may have been restored from a backup, which invalidates the last
 * known resource version.
 */
final class ResourceListerWatcher implements ListerWatcher<ResourceListerWatcher.Item, ResourceListerWatcher.Items> {
    /** The informer asks the server to end each watch within ten minutes. A longer silence means a dead connection. */
    private static final Duration WATCH_SILENCE = Duration.ofMinutes(11);

    private final ApiClient api;
    private final String path;
    private final OkHttpClient watching;

    /** A resource in the form that the informer needs. */
    record Item(HubResource resource) implements KubernetesObject {
        @Override
        public V1ObjectMeta getMetadata() {
            return new V1ObjectMeta()
                    .namespace(resource.namespace())
                    .name(resource.name())
                    .uid(resource.uid())
                    .resourceVersion(resource.resourceVersion());
        }

        @Override
        public String getApiVersion() {
            return ApplicationReader.API_VERSION;
        }

        @Override
        public String getKind() {
            return HubClient.kindOf(resource);
        }
    }

    record Items(V1ListMeta metadata, List<Item> items) implements KubernetesListObject {
        @Override
        public V1ListMeta getMetadata() {
            return metadata;
        }

        @Override
        public List<Item> getItems() {
            return items;
        }

        @Override
        public String getApiVersion() {
            return ApplicationReader.API_VERSION;
        }

        @Override
        public String getKind() {
            return "List";
        }
    }

    ResourceListerWatcher(ApiClient api, String path) {
        this.api = api;
        this.path = path;
        watching = api.getHttpClient().newBuilder().readTimeout(WATCH_SILENCE).build();
    }

    /** Lists the current resources, ignoring the resource version that the informer passes. */
    @Override
    public Items list(CallGeneratorParams parameters) throws ApiException {
        Items list = new Items(new V1ListMeta(), new ArrayList<>());
        try (Response response = get(api.getHttpClient(), List.of());
                JsonParser in = ResourceParser.open(HubClient.body(response))) {
            ResourceParser.fields(in, name -> {
                if (name.equals("metadata")) {
                    JsonNode metadata = ResourceParser.tree(in);
                    list.metadata()
                            .setResourceVersion(metadata.path("resourceVersion").asText());
                }
                while (name.equals("items") && in.nextToken() == JsonToken.START_OBJECT) {
                    list.items().add(new Item(ResourceParser.resource(in)));
                }
            });
            return list;
        } catch (IOException e) {
            throw new ApiException(e.toString());
        }
    }

    @Override
    public Watchable<Item> watch(CallGeneratorParams parameters) throws ApiException {
        try {
            Response response = get(
                    watching,
                    List.of(
                            new Pair("watch", "true"),
                            new Pair("resourceVersion", parameters.resourceVersion),
                            new Pair("timeoutSeconds", String.valueOf(parameters.timeoutSeconds))));
            if (!response.isSuccessful()) {
                response.close();
                throw new ApiException("the watch was answered with " + response.code());
            }
            return new Events(response);
        } catch (IOException e) {
            // do not pass e as the cause: the informer would then only restart its watch instead of listing again
            throw new ApiException(e.toString());
        }
    }

    private Response get(OkHttpClient client, List<Pair> query) throws IOException {
        return client.newCall(HubClient.request(api, "GET", path, query, "application/json", null))
                .execute();
    }

    /** The events of one watch, each on its own line. */
    @SuppressWarnings("IterableAndIterator") // the client's Watchable interface extends both Iterable and Iterator
    private static final class Events implements Watchable<Item> {
        private final Response response;

        Events(Response response) {
            this.response = response;
        }

        @Override
        public boolean hasNext() {
            try {
                return !response.body().source().exhausted();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Watch.Response<Item> next() {
            Watch.Response<Item> event = new Watch.Response<>();
            try (JsonParser in = ResourceParser.open(new ByteArrayInputStream(
                    response.body().source().readUtf8LineStrict().getBytes(StandardCharsets.UTF_8)))) {
                ResourceParser.fields(in, name -> {
                    if (name.equals("type")) {
                        event.type = in.getText();
                    } else if ("ERROR".equals(event.type)) {
                        JsonNode status = ResourceParser.tree(in);
                        event.status = new V1Status()
                                .code(status.path("code").asInt())
                                .message(status.path("message").asText());
                    } else {
                        event.object = new Item(ResourceParser.resource(in));
                    }
                });
                return event;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Iterator<Watch.Response<Item>> iterator() {
            return this;
        }

        @Override
        public void close() {
            response.close();
        }
    }
}
