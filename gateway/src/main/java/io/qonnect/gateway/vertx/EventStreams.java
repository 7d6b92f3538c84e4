package io.qonnect.gateway.vertx;

import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.gateway.model.FederationModelChanges;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The open streams of server-sent events. An event only names what has changed, and the client then fetches the current
 * data. So a client that reconnects needs no replay of missed events. Used on the event loop only.
 */
final class EventStreams {
    private static final Duration CHANGE_INTERVAL = Duration.ofMillis(200);
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);

    /** The time after which a stream ends, so that its user's rights are looked up again. */
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    private static final int MAX_NAMED = 100;

    private final FederationModel model;
    private final GatewayLimits limits;
    private final InstantSource clock;
    private final Set<Subscriber> subscribers = new LinkedHashSet<>();

    /**
     * A client with an open stream.
     *
     * @param namespaces the namespaces that had applications when the user's rights were looked up
     */
    private record Subscriber(
            HttpServerResponse response, String client, Rights rights, Set<String> namespaces, Instant ends) {}

    /**
     * The heartbeat event of a stream.
     *
     * @param current false = the gateway has lost contact with Kafka, and its data may be outdated
     * @param currentAt the last time at which the gateway was known to have all records; null = never
     */
    record HeartbeatEvent(
            Instant at, boolean current, @Nullable Instant currentAt) {}

    /**
     * The event that lists what has changed.
     *
     * @param all whether more has changed than the lists contain
     */
    record Change(List<AppKey> applications, List<String> clusters, boolean all) {}

    EventStreams(Vertx vertx, FederationModel model, GatewayLimits limits, InstantSource clock) {
        this.clock = clock;
        this.model = model;
        this.limits = limits;
        vertx.setPeriodic(CHANGE_INTERVAL.toMillis(), id -> sendChanges());
        vertx.setPeriodic(HEARTBEAT_INTERVAL.toMillis(), id -> sendHeartbeats());
    }

    void open(HttpServerResponse response, User user, String client, Set<String> namespaces) {
        long own =
                subscribers.stream().filter(one -> one.client().equals(client)).count();
        if (own >= limits.streamsPerUser() || subscribers.size() >= limits.streams()) {
            throw new ApiError(429, "Too many event streams are open. Close one, or try again later.");
        }
        if (response.closed()) {
            return;
        }
        Instant latest = clock.instant().plus(LIFETIME);
        Instant ends =
                Optional.ofNullable(user.expires()).filter(latest::isAfter).orElse(latest);
        Subscriber subscriber = new Subscriber(response, client, user.rights(), namespaces, ends);
        subscribers.add(subscriber);
        ReplySender.beginStream(response, "text/event-stream");
        response.closeHandler(closed -> subscribers.remove(subscriber));
        send(subscriber, "retry: 1000\n" + heartbeatEvent());
    }

    private void sendHeartbeats() {
        String heartbeat = heartbeatEvent();
        List.copyOf(subscribers).forEach(subscriber -> send(subscriber, heartbeat));
    }

    private String heartbeatEvent() {
        Instant now = clock.instant();
        return event(
                "beat",
                new HeartbeatEvent(now, model.isCurrent(now), model.currentAt().orElse(null)));
    }

    private void sendChanges() {
        FederationModelChanges changes = model.takeChanges();
        Instant now = clock.instant();
        Map<Rights, Optional<String>> events = new HashMap<>();
        for (Subscriber subscriber : List.copyOf(subscribers)) {
            if (now.isAfter(subscriber.ends()) || lacksPermissionsFor(changes, subscriber)) {
                subscribers.remove(subscriber);
                subscriber.response().end(event("expired", Map.of()));
            } else {
                events.computeIfAbsent(subscriber.rights(), rights -> changeEvent(changes, rights))
                        .ifPresent(event -> send(subscriber, event));
            }
        }
    }

    /**
     * Returns whether an application has changed in a namespace for which the user's rights were not looked up when the
     * stream opened. The stream is then ended, so that the client reconnects and its rights are looked up again.
     */
    private static boolean lacksPermissionsFor(FederationModelChanges changes, Subscriber subscriber) {
        return changes.applications().stream()
                .map(AppKey::namespace)
                .anyMatch(namespace -> !subscriber.rights().mayView(namespace)
                        && !subscriber.namespaces().contains(namespace));
    }

    private static Optional<String> changeEvent(FederationModelChanges changes, Rights rights) {
        List<AppKey> applications = changes.applicationsFor(rights);
        List<String> clusters = changes.clusters().stream().sorted().toList();
        if (applications.isEmpty() && clusters.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(event(
                "change",
                new Change(
                        applications.stream().limit(MAX_NAMED).toList(),
                        clusters.stream().limit(MAX_NAMED).toList(),
                        Math.max(applications.size(), clusters.size()) > MAX_NAMED)));
    }

    /** Sends an event. A client that does not read is dropped, so that it cannot fill the memory. */
    private void send(Subscriber subscriber, String event) {
        HttpServerResponse response = subscriber.response();
        if (response.closed() || response.writeQueueFull()) {
            subscribers.remove(subscriber);
            response.reset();
        } else {
            response.write(event);
        }
    }

    private static String event(String name, Object data) {
        return "event: " + name + "\ndata: " + Json.text(data) + "\n\n";
    }
}
