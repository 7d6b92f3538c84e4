package io.qonnect.testbed.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.history.ApiWrite;
import io.qonnect.testbed.history.RemainingManagedObject;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reads two things from the member clusters: the agents' writes, from the audit logs, and the objects that currently
 * exist.
 */
final class MemberAuditReader {
    private static final String AGENT = "qonnect-agent";
    private static final String MANAGED = "app.kubernetes.io/managed-by=qonnect";

    /**
     * The resource whose writes are left out of the history, because agent and watchdog renew their Leases all the
     * time.
     */
    private static final String LEASES = "leases";

    private MemberAuditReader() {}

    /** Returns the writes of all agents, ordered by the time the API server received them. */
    static List<ApiWrite> writes(Federation federation) {
        List<ApiWrite> writes = new ArrayList<>();
        for (TestbedClusterSpec cluster : federation.clusters()) {
            Path log = federation.auditLog(cluster.name());
            if (Files.exists(log)) {
                lines(log).forEach(line -> write(cluster.name(), line).ifPresent(writes::add));
            }
        }
        writes.sort(Comparator.comparing(ApiWrite::at));
        return writes;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Parses one audit event. Returns empty if the event is not a write by an agent, or if the line is incomplete
     * because the API server was killed.
     */
    private static Optional<ApiWrite> write(String cluster, String line) {
        Optional<JsonNode> read = Json.tryRead(line.getBytes(StandardCharsets.UTF_8), JsonNode.class);
        if (read.isEmpty()) {
            return Optional.empty();
        }
        JsonNode event = read.get();
        JsonNode target = event.path("objectRef");
        boolean dry = event.path("dryRun").asBoolean()
                || event.path("requestURI").asText().contains("dryRun=");
        boolean byAgent = event.at("/user/username").asText().equals(AGENT)
                && event.path("stage").asText().equals("ResponseComplete");
        boolean isLease = target.path("resource").asText().equals(LEASES);
        if (!byAgent || dry || isLease || target.has("subresource")) {
            return Optional.empty();
        }
        JsonNode body = event.path("requestObject");
        String name = target.path("name").asText();
        return Optional.of(new ApiWrite(
                cluster,
                Instant.parse(event.path("requestReceivedTimestamp").asText()),
                event.path("verb").asText(),
                target.path("resource").asText(),
                target.path("namespace").asText(),
                name.isEmpty() ? body.at("/metadata/name").asText() : name,
                event.at("/responseStatus/code").asInt(),
                body));
    }

    /** Returns the Deployments managed by QONNECT in all member clusters. */
    static List<RemainingManagedObject> objects(Federation federation) {
        List<RemainingManagedObject> objects = new ArrayList<>();
        for (TestbedClusterSpec cluster : federation.clusters()) {
            for (JsonNode object :
                    federation.member(cluster.name()).view().list(ApiResource.DEPLOYMENTS, null, MANAGED)) {
                JsonNode metadata = object.path("metadata");
                objects.add(new RemainingManagedObject(
                        cluster.name(),
                        ApiResource.DEPLOYMENTS.plural(),
                        metadata.path("namespace").asText(),
                        metadata.path("name").asText(),
                        metadata.path("labels").path("qonnect.io/application").asText(),
                        metadata.path("labels").path("qonnect.io/component").asText(),
                        metadata.path("annotations").path("qonnect.io/stamp").asText()));
            }
        }
        return objects;
    }
}
