package io.qonnect.gateway.hub;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The request of an AdmissionReview of {@code admission.k8s.io/v1}.
 *
 * @param resource the object to store; null = it is being deleted
 * @param old the stored object; null = it is being created
 * @param fieldManager the name that the client gives itself; empty = none
 * @param user the name under which the API server has authenticated the client
 */
record AdmissionReview(
        String uid,
        String kind,
        @Nullable HubResource resource,
        @Nullable HubResource old,
        boolean dryRun,
        String fieldManager,
        String user) {
    /** The answer of the webhook. The lines are the reasons of a denial, or else warnings. */
    record Verdict(boolean allowed, List<String> lines) {
        static final Verdict ALLOWED = new Verdict(true, List.of());

        /** Returns a verdict whose last line has the error code of the first problem. */
        static Verdict of(boolean allowed, List<Problem> problems) {
            return new Verdict(
                    allowed,
                    Stream.concat(
                                    problems.stream().map(Problem::sentence),
                                    problems.stream().limit(1).map(first -> "Error code: " + first.code()))
                            .toList());
        }
    }

    static AdmissionReview parse(byte[] body) throws IOException {
        ObjectNode plain = Json.mapper().createObjectNode();
        Map<String, HubResource> objects = new HashMap<>();
        try (JsonParser in = ResourceParser.open(new ByteArrayInputStream(body))) {
            ResourceParser.fields(in, name -> {
                if (name.equals("request")) {
                    ResourceParser.fields(in, field -> {
                        if (List.of("object", "oldObject").contains(field)
                                && in.currentToken() != JsonToken.VALUE_NULL) {
                            objects.put(field, ResourceParser.resource(in));
                        } else if (List.of("uid", "kind", "dryRun", "options", "userInfo")
                                .contains(field)) {
                            plain.set(field, ResourceParser.tree(in));
                        }
                    });
                }
            });
        }
        if (plain.path("uid").asText("").isEmpty()) {
            throw new IOException("the body has no request.uid");
        }
        return new AdmissionReview(
                plain.path("uid").asText(),
                plain.at("/kind/kind").asText(),
                objects.get("object"),
                objects.get("oldObject"),
                plain.path("dryRun").booleanValue(),
                plain.at("/options/fieldManager").asText(),
                plain.at("/userInfo/username").asText());
    }

    /**
     * Returns the resource if its spec or one of its moves by hand is new or changed. Any other update must pass: an invalid resource may have been
     * stored while the webhook was down, and the gateway must still be able to add and remove its finalizer.
     */
    Optional<HubResource> changed() {
        return Optional.ofNullable(resource)
                .filter(next -> next.deletedAt() == null
                        && (old == null
                                || !old.spec().equals(next.spec())
                                || !old.moves()
                                        .entrySet()
                                        .containsAll(next.moves().entrySet())));
    }

    byte[] reply(Verdict verdict) {
        return Json.bytes(replyTree(verdict));
    }

    /** Returns the reply of a mutating webhook that allows the request with one operation of a JSON Patch. */
    byte[] reply(Map<String, Object> operation) {
        ObjectNode reply = replyTree(Verdict.ALLOWED);
        reply.withObject("/response").put("patchType", "JSONPatch").put("patch", Json.bytes(List.of(operation)));
        return Json.bytes(reply);
    }

    private ObjectNode replyTree(Verdict verdict) {
        ObjectNode reply = Json.mapper()
                .createObjectNode()
                .put("apiVersion", "admission.k8s.io/v1")
                .put("kind", "AdmissionReview");
        ObjectNode response = reply.putObject("response").put("uid", uid).put("allowed", verdict.allowed());
        if (verdict.allowed()) {
            verdict.lines().forEach(line -> response.withArray("warnings").add(line));
        } else {
            response.putObject("status").put("code", 400).put("message", "\n" + String.join("\n", verdict.lines()));
        }
        return reply;
    }
}
