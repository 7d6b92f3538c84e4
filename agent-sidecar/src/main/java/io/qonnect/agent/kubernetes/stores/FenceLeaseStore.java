package io.qonnect.agent.kubernetes.stores;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.fence.FenceLease;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.client.QueryParameter;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.FencedWorkloadMarker;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The two Leases through which the agent and the watchdog of a cluster detect each other. Each process writes one Lease
 * and reads the other. The timestamps in the Leases are mainly for human readers.
 */
public final class FenceLeaseStore {
    private static final String AGENT = "qonnect-agent";
    private static final String WATCHDOG = FencedWorkloadMarker.WATCHDOG_LEASE.name();
    private static final String HEARTBEAT_ANNOTATION = "qonnect.io/beat";
    private static final String COLLECTION =
            "/apis/coordination.k8s.io/v1/namespaces/" + KubeHttpClient.AGENT_NAMESPACE + "/leases";
    private static final String JSON = "application/json";
    private static final DateTimeFormatter MICRO_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private final KubeHttpClient http;

    public FenceLeaseStore(KubeHttpClient http) {
        this.http = http;
    }

    /**
     * Content of the agent's Lease.
     *
     * @param beat the random id of the agent's process, and the number of its newest renewal
     * @param written when it was written, by the clock of the agent's machine
     */
    public record AgentLeaseState(FenceLease beat, Instant written) {}

    /** Reads the agent's Lease from the API server's store; empty = the agent never wrote one. */
    public Optional<AgentLeaseState> agent() throws ApiFailure {
        return read(AGENT)
                .map(l -> new AgentLeaseState(
                        new FenceLease(
                                l.at("/spec/holderIdentity").asText(),
                                l.path("metadata")
                                        .path("annotations")
                                        .path(HEARTBEAT_ANNOTATION)
                                        .asLong()),
                        instant(l.at("/spec/renewTime").asText())));
    }

    /** Parses a timestamp; returns the epoch if it is invalid. */
    private static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException unreadable) {
            return Instant.EPOCH;
        }
    }

    /** Returns the version of the agent's Lease; empty = there is none. */
    public Optional<String> agentVersion() throws ApiFailure {
        return read(AGENT).map(FenceLeaseStore::version);
    }

    /**
     * Writes the agent's Lease and returns its new version.
     *
     * @param version version last read or written, a precondition that keeps a delayed write from undoing a newer one;
     *     empty = there is no Lease
     */
    public String writeAgent(FenceLease lease, Optional<String> version) throws ApiFailure {
        ObjectNode object = lease(AGENT, lease.incarnation());
        object.withObject("/metadata/annotations").put(HEARTBEAT_ANNOTATION, Long.toString(lease.beat()));
        return write(AGENT, object, version, AgentOwnedFields.MANAGER);
    }

    /**
     * Content of the watchdog's Lease.
     *
     * @param version changes with every renewal
     * @param fenceMillis time without a heartbeat after which exclusive workloads are stopped
     */
    public record WatchdogLeaseState(String version, long fenceMillis) {}

    /** Reads the watchdog's Lease; empty = there never was one. */
    public Optional<WatchdogLeaseState> watchdog() throws ApiFailure {
        return read(WATCHDOG)
                .map(l -> new WatchdogLeaseState(
                        version(l), l.at("/spec/leaseDurationSeconds").asLong() * 1_000));
    }

    /** Writes the watchdog's Lease. If several watchdogs run, any of them may renew it, so conflicts are ignored. */
    public void writeWatchdog(String holder, Duration fence, boolean stopsOperated) throws ApiFailure {
        ObjectNode object = lease(WATCHDOG, holder);
        object.withObject("/spec").put("leaseDurationSeconds", fence.toSeconds());
        if (stopsOperated) {
            object.withObject("/metadata/annotations").put(FencedWorkloadMarker.STOPS_OPERATED, "true");
        }
        try {
            write(WATCHDOG, object, read(WATCHDOG).map(FenceLeaseStore::version), WATCHDOG);
        } catch (ApiFailure failure) {
            if (!failure.isConflict()) {
                throw failure;
            }
        }
    }

    private static String version(JsonNode lease) {
        return lease.at("/metadata/resourceVersion").asText();
    }

    private Optional<JsonNode> read(String name) throws ApiFailure {
        try {
            return Optional.of(http.get(COLLECTION + "/" + name));
        } catch (ApiFailure failure) {
            if (failure.isNotFound()) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private static ObjectNode lease(String name, String holder) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", "coordination.k8s.io/v1").put("kind", "Lease");
        object.withObject("/metadata")
                .put("name", name)
                .withObject("/labels")
                .put(OwnershipLabeler.MANAGED_BY, OwnershipLabeler.QONNECT);
        object.withObject("/spec").put("holderIdentity", holder).put("renewTime", microTime(Instant.now()));
        return object;
    }

    /**
     * Formats a {@code MicroTime}. The server requires exactly six decimal places, and {@link Instant#toString} omits
     * trailing zeros.
     */
    static String microTime(Instant time) {
        return MICRO_TIME.format(time);
    }

    private String write(String name, ObjectNode lease, Optional<String> version, String manager) throws ApiFailure {
        QueryParameter by = new QueryParameter("fieldManager", manager);
        if (version.isEmpty()) {
            return version(http.send("POST", COLLECTION, lease, JSON, by));
        }
        lease.withObject("/metadata").put("resourceVersion", version.get());
        return version(http.send("PUT", COLLECTION + "/" + name, lease, JSON, by));
    }
}
