package io.qonnect.testbed.sim.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.testbed.sim.store.Kind;
import io.qonnect.testbed.sim.store.StoredObject;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A request to delete one object. */
final class DeleteOperation {
    private final WriteOperations writes;
    private final RequestTarget target;
    private final JsonNode body;
    private final WriteOptions options;

    DeleteOperation(WriteOperations writes, RequestTarget target, @Nullable JsonNode body, WriteOptions options) {
        this.writes = writes;
        this.target = target;
        this.body = body == null ? MissingNode.getInstance() : body;
        this.options = options;
    }

    @Nullable
    StoredObject run(StoredObject live) {
        checkPreconditions(live);
        long grace = grace(live);
        ObjectNode next = live.copy();
        ObjectNode metadata = next.withObject("/metadata");
        String policy = body.path("propagationPolicy").asText();
        if (!live.deleting()) {
            if (policy.equals("Foreground")) {
                metadata.withArray("finalizers").add(WriteOperations.FOREGROUND);
            } else if (policy.equals("Orphan")) {
                metadata.withArray("finalizers").add(WriteOperations.ORPHAN);
            }
        }
        boolean deletionDeferred = grace > 0
                || !metadata.path("finalizers").isEmpty()
                || live.kind().is("Namespace");
        if (!deletionDeferred) {
            if (!options.dryRun()) {
                writes.store().remove(live);
            }
            return null;
        }
        long before = metadata.path("deletionGracePeriodSeconds").asLong(Long.MAX_VALUE);
        if (live.deleting() && grace >= before) {
            return live;
        }
        if (!live.deleting() && live.kind().has(Kind.Trait.GENERATION)) {
            metadata.put("generation", metadata.path("generation").asLong() + 1);
        }
        metadata.put(
                "deletionTimestamp",
                Instant.parse(writes.now()).plusSeconds(grace).toString());
        metadata.put("deletionGracePeriodSeconds", grace);
        if (live.kind().is("Namespace")) {
            metadata.remove("deletionGracePeriodSeconds");
            next.withObject("/status").put("phase", "Terminating");
        }
        return writes.marked(live, next, options);
    }

    private void checkPreconditions(StoredObject live) {
        JsonNode wanted = body.path("preconditions");
        String uid = wanted.path("uid").asText();
        if (!uid.isEmpty() && !uid.equals(live.uid())) {
            throw mismatch("UID", uid, live.uid(), "The object might have been deleted and then recreated");
        }
        String version = wanted.path("resourceVersion").asText();
        if (!version.isEmpty() && !version.equals(Long.toString(live.version()))) {
            throw mismatch(
                    "ResourceVersion", version, Long.toString(live.version()), "The object might have been modified");
        }
    }

    private StatusError mismatch(String what, String wanted, String is, String hint) {
        StatusError refusal = StatusError.about(
                target.kind(),
                target.name(),
                409,
                "Conflict",
                "Operation cannot be fulfilled on " + target.kind().qualified() + " \"" + target.name() + "\": the "
                        + what + " in the precondition (" + wanted + ") does not match the " + what + " in record ("
                        + is + "). " + hint);
        return refusal.ofKind(target.kind());
    }

    /** Returns the grace period of the deletion in seconds. Only a pod that runs on a node has a grace period. */
    private long grace(StoredObject live) {
        if (!live.kind().is("Pod")) {
            return 0;
        }
        JsonNode spec = live.object().path("spec");
        String phase = live.object().path("status").path("phase").asText();
        boolean runs =
                !spec.path("nodeName").asText().isEmpty() && !phase.equals("Succeeded") && !phase.equals("Failed");
        long usual = spec.path("terminationGracePeriodSeconds").asLong(30);
        return runs ? body.path("gracePeriodSeconds").asLong(usual) : 0;
    }
}
